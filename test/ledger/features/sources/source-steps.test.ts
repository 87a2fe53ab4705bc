// What the steps of a source do to its entries, what they leave alone, and how they are undone.
import type { Command, ImportCommand } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { resize } from '../../reshaping.js'
import { removal } from '../../source-commands.js'
import { allocate, deleteNetwork, expire, HOUR_MS, moveHost, START_MS } from '../../world.js'
import { cloudStep, hostStep, networkStep, reservationStep, SourceWorld } from './source-world.js'

const ifRevision = null

/** The source owns the network 10.0.1.0/24, host 1, a cloud's reservation 1 and the ordinary reservation 2. */
function filledWorld(parent?: string): SourceWorld {
  const world = new SourceWorld()
  const subnet = { gateway: '10.0.1.254', vlanId: null, location: null, customFields: {} }
  const network = networkStep('10.0.1.0/24', { holdHours: 1, description: 'web', subnet })
  world.sync([network, hostStep('10.0.1.5'), cloudStep('10.0.1.1'), reservationStep('10.0.1.9')])
  if (parent !== undefined) world.network(parent)
  return world
}

function snapshot(world: SourceWorld): object[] {
  const rows = [
    world.networkRow(1),
    world.hostRow(1),
    world.reservationRow(1),
    world.reservationRow(2),
  ]
  return [
    ...rows.map(row => ({ ...row, revision: 0, updatedMs: 0 })),
    { figures: world.figures(1) },
  ]
}

t.test('a missing entry keeps the time of the first run that missed it', t => {
  const world = filledWorld()
  const kinds = ['network', 'allocation', 'reservation'] as const
  const mark = (type: 'source.mark-missing' | 'source.mark-listed') =>
    world.sync(kinds.map(kind => ({ type, kind, id: 1, ifRevision })))
  const marks = () =>
    [world.networkRow(1), world.hostRow(1), world.reservationRow(1)].map(row => row.missingSinceMs)
  mark('source.mark-missing')
  world.timeMs += HOUR_MS
  mark('source.mark-missing')
  t.strictSame(marks(), [START_MS, START_MS, START_MS])
  mark('source.mark-listed')
  t.strictSame(marks(), [undefined, undefined, undefined])
  t.same(world.undo(), [])
  t.strictSame(marks(), [START_MS, START_MS, START_MS])
  t.end()
})

t.test('a source changes an entry only after adopting it, and one undo takes back both', t => {
  const world = new SourceWorld()
  world.network('10.0.0.0/24')
  const before = world.allocation(allocate(1))
  world.allocation({ ...allocate(1), holder: 'terraform' })
  world.result({
    type: 'reservation.add',
    networkId: 1,
    ip: '10.0.0.9',
    uid: 'r',
    reason: null,
    expiresMs: null,
  })
  const edit = { type: 'allocation.update', id: 1, ifRevision, set: { hostname: 'web' } } as const
  const others = [
    edit,
    removal('allocation', before),
    hostStep('10.0.0.9'),
    networkStep('10.0.0.0/24', { description: 'x' }),
  ]
  t.same(
    world.sync(others).map(({ code }) => code),
    Array(3).fill('not-owned-by-source'),
  )
  t.equal(world.networkRow(1).description, null)
  const adopt = (id: number): ImportCommand => ({
    type: 'source.adopt',
    kind: 'allocation',
    id,
    ifRevision,
  })
  t.match(world.sync([adopt(1), edit, adopt(2)]), [{ code: 'source-cannot-take', why: 'holder' }])
  const uid = world.lastUid
  t.has(world.hostRow(1), { sourceId: 1, hostname: 'web' })
  t.match(world.sync([adopt(1)], 'git'), [{ code: 'source-cannot-take', why: 'source' }])
  t.same(world.undo(uid), [])
  t.strictSame({ ...world.hostRow(1), revision: before.revision }, before)
  t.end()
})

t.test('a removal respects holds, and its undo restores ids, fields and ownership', t => {
  for (const waitMs of [0, 2 * HOUR_MS]) {
    const world = filledWorld()
    const before = snapshot(world)
    const steps = [
      removal('allocation', world.hostRow(1)),
      removal('reservation', world.reservationRow(2)),
      removal('network', world.networkRow(1)),
    ]
    t.same(world.sync(steps), [])
    t.same(
      [world.networkRow(1), world.hostRow(1).heldUntilMs, world.reservationRow(1).status],
      [null, START_MS + HOUR_MS, 'cancelled'],
    )
    world.timeMs += waitMs
    world.result(expire())
    t.same(world.undo(), [])
    t.strictSame(snapshot(world), before)
    t.strictSame(world.reopened().statistics(1), world.ledger.statistics(1))
  }
  t.end()
})

t.test('an entry stays if it was edited after the preview', t => {
  const world = filledWorld('10.0.0.0/16')
  const steps = [removal('allocation', world.hostRow(1)), removal('network', world.networkRow(1))]
  for (const type of ['allocation.update', 'network.update'] as const)
    world.result({ type, id: 1, ifRevision, set: { description: 'mine' } })
  t.same(
    world.sync(steps).map(({ code }) => code),
    ['revision-mismatch', 'revision-mismatch'],
  )
  t.end()
})

t.test('a network stays if anything in it, at any depth, is not owned', t => {
  const world = filledWorld()
  world.sync([networkStep('10.0.0.0/16')])
  world.allocation(allocate(1, { ip: '10.0.1.20' }))
  const steps = [1, 2].map(id => removal('network', world.networkRow(id)))
  const refusals = ['10.0.1.0/24', '10.0.0.0/16'].map(what => ({
    code: 'source-cannot-remove',
    what,
    why: 'contents',
    taken: '10.0.1.20',
  }))
  t.same(world.rehearse(steps), refusals)
  t.same(world.sync(steps), refusals)
  t.end()
})

t.test('listed contents go to the parent, and return with the undo', t => {
  const world = filledWorld('10.0.0.0/8')
  world.sync([networkStep('10.0.0.0/16')])
  const before = snapshot(world)
  // The first removal changes the revision of the second network.
  const steps = [1, 3].map(id => removal('network', world.networkRow(id)))
  t.same(world.rehearse(steps), [])
  t.same(world.sync(steps), [])
  t.same(
    [world.hostRow(1).networkId, world.reservationRow(2).networkId, world.reservationRow(1).status],
    [2, 2, 'cancelled'],
  )
  t.equal(world.networkRow(2).subnet, null, 'the parent gets no gateway')
  t.same(world.undo(), [])
  t.strictSame(snapshot(world), before)
  t.end()
})

t.test("a cloud's reservations end with their network, and return with its undo", t => {
  const world = new SourceWorld()
  world.network('10.0.1.0/24')
  world.sync([cloudStep('10.0.1.1'), reservationStep('10.0.1.2')], null)
  t.match(world.refusal(deleteNetwork(1)), { code: 'network-in-use', reservations: 1 })
  t.same(world.sync([{ type: 'reservation.mark-cloud', id: 2, ifRevision }], null), [])
  world.result(deleteNetwork(1))
  t.equal(world.reservationRow(2).status, 'cancelled')
  world.result({ type: 'deletion.undo', revision: world.revision })
  for (const id of [1, 2]) t.has(world.reservationRow(id), { status: 'active', isCloud: true })
  t.end()
})

t.test("a source's reservations end with their network, until the source is forgotten", t => {
  const world = filledWorld()
  world.sync([removal('allocation', world.hostRow(1))])
  world.result(deleteNetwork(1))
  world.result({ type: 'deletion.undo', revision: world.revision })
  t.same([world.networkRow(1).sourceId, world.reservationRow(2).sourceId], [1, 1])
  world.result({ type: 'source.forget', name: 'aws' })
  t.match(world.refusal(deleteNetwork(1)), { code: 'network-in-use', reservations: 1 })
  t.end()
})

t.test('a resize, split or move by a person ends the ownership, with a warning', t => {
  const cases: readonly (readonly [Command, what: string, owners: unknown[]])[] = [
    [resize(1, '10.0.0.0/23'), '10.0.1.0/24', [undefined, 1, 1]],
    [
      { type: 'network.split', id: 1, ifRevision, prefixLength: 25 },
      '10.0.1.0/24',
      [undefined, 1, 1],
    ],
    [
      { type: 'network.move', id: 1, ifRevision, vrf: 'lab' },
      '10.0.1.0/24',
      [undefined, undefined, undefined],
    ],
    [moveHost(1, { ip: '10.0.1.6' }), '10.0.1.5', [1, undefined, 1]],
  ]
  for (const [command, what, owners] of cases) {
    const world = filledWorld()
    world.result({ type: 'vrf.create', name: 'lab', description: null })
    t.has(world.run(command), {
      warnings: [{ code: 'source-ownership-ended', what, source: 'aws' }],
    })
    const rows = [
      world.rows.networks.all().at(-1),
      world.hostRow(2) ?? world.hostRow(1),
      world.reservationRow(2),
    ]
    t.strictSame(
      rows.map(row => row?.sourceId),
      owners,
      command.type,
    )
  }
  t.end()
})

t.test('the undo of a move or a cancellation returns the ownership', t => {
  const world = filledWorld()
  const before = snapshot(world)
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  const move = (vrf: string) => ({ type: 'network.move', id: 1, ifRevision, vrf }) as const
  world.result(move('lab'))
  world.result({ type: 'transaction', steps: [move('default')], undoes: world.revision })
  t.strictSame(snapshot(world), before)
  world.result({ type: 'reservation.cancel', id: 1, ifRevision, reason: null })
  const add = {
    type: 'reservation.add',
    networkId: 1,
    ip: '10.0.1.1',
    uid: 'r',
    reason: null,
    expiresMs: null,
  } as const
  world.result({ type: 'transaction', steps: [add], undoes: world.revision })
  t.has(world.reservationRow(3), { sourceId: 1, isCloud: true })
  t.end()
})
