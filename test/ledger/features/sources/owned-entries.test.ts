// How a source's marks affect the choice of a network, and who may edit a source's reservation.
import { ANY_NETWORK, type Command, type ImportCommand } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { allocate } from '../../world.js'
import { networkStep, reservationStep, SourceWorld } from './source-world.js'

const ifRevision = null
const forget: Command = { type: 'source.forget', name: 'aws' }

/** Network 1 is missing, and network 2 is listed. */
function worldWithMissingNetwork(version?: number): SourceWorld {
  const world = new SourceWorld(true, version)
  world.sync([networkStep('10.0.1.0/24'), networkStep('10.0.2.0/24')])
  world.sync([{ type: 'source.mark-missing', kind: 'network', id: 1, ifRevision }])
  return world
}

function chosenIn(world: SourceWorld): number | null {
  const among = { ids: [], filter: ANY_NETWORK }
  const result = world.result({ ...allocate(0, { count: 1 }), among } as Command)
  return result.type === 'allocation' ? result.allocation.networkId : null
}

t.test('automatic choice skips a missing network, until its source is forgotten', async t => {
  const world = worldWithMissingNetwork()
  t.equal(chosenIn(world), 2)
  world.result(forget)
  t.equal(chosenIn(world), 1)
  t.equal(chosenIn(worldWithMissingNetwork(20)), 1)
})

t.test('an address or a reservation in a missing network gets a warning', async t => {
  const world = worldWithMissingNetwork()
  const warnings = [{ code: 'network-is-missing', cidr: '10.0.1.0/24', source: 'aws' }]
  const place = { vrf: 'default', cidr: '10.0.1.9/32', reason: null, ttlMs: null }
  t.match(world.run(allocate(1, { count: 1 })), { ok: true, warnings })
  t.match(world.run({ type: 'reservation.place', uid: 'u', ...place }), { ok: true, warnings })
  t.notOk('warnings' in world.run(allocate(2, { count: 1 })))
})

const edit: ImportCommand = {
  type: 'reservation.update',
  id: 1,
  ifRevision,
  set: { reason: 'new' },
}
const adopt = (id: number): ImportCommand => ({
  type: 'source.adopt',
  kind: 'reservation',
  id,
  ifRevision,
})

/** An admin has run mia's source, which made reservation 1, and has imported reservation 2 without a source. */
function worldWithReservations() {
  const world = new SourceWorld()
  worldOfMembers(world).result(grant(MIA, 'manage', '10.0.0.0/8'))
  const asMia = (command: Command) => new Caller(world, MIA).run(command)
  const asRoot = (command: Command) => new Caller(world, ROOT).run(command)
  world.sync([networkStep('10.0.1.0/24')], 'aws', asMia)
  world.sync([reservationStep('10.0.1.8')], 'aws', asRoot)
  world.sync([reservationStep('10.0.1.9')], null, asRoot)
  return { world, asMia, asRoot }
}

t.test('a source edits its own reservation whoever ran it, and can undo that', async t => {
  const { world, asMia } = worldWithReservations()
  t.match(asMia(edit as Command), { refusal: { code: 'reservation-not-yours' } })
  t.same(world.sync([edit], 'aws', asMia), [])
  t.equal(world.reservationRow(1).reason, 'new')
  asMia({ type: 'import.undo', uid: world.lastUid })
  t.same(world.finish(world.lastUid).kept, [])
  t.not(world.reservationRow(1).reason, 'new')
})

t.test("a source adopts a forgotten source's reservation, but not a person's", async t => {
  const { world, asMia, asRoot } = worldWithReservations()
  asRoot(forget)
  const refusals = world.sync([adopt(1), edit, adopt(2)], 'aws', asMia)
  t.same(refusals, [
    { code: 'reservation-not-yours', id: 2, holder: world.reservationRow(2).holder },
  ])
  t.equal(world.reservationRow(1).reason, 'new')
})
