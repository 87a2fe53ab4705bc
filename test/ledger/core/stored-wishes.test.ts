// What one user stores and another later applies may do only what its author may do.

import type { Command, Grant } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, cidrScope, grant, MIA, ROOT, worldOfMembers } from '../granted.js'
import { editWire, importOf, markRun, wishing } from '../wish-commands.js'
import { allocate, childNetwork, network } from '../world.js'

/** Networks: 1 is 10.0.0.0/8, 2 is 10.1.0.0/24 and 3 is 10.2.0.0/24. Mia manages 10.1.0.0/16. */
function planned(limits: Partial<Grant> = {}) {
  const world = worldOfMembers()
  for (const cidr of ['10.0.0.0/8', '10.1.0.0/24', '10.2.0.0/24']) world.network(cidr)
  world.result(grant(MIA, 'manage', '10.1.0.0/16', limits))
  return { world, mia: new Caller(world, MIA), root: new Caller(world, ROOT) }
}

const refusalFor = (place: string) => `not-granted manage ${place}, to share its wire`

t.test('every command that writes a wire into the custom fields needs manage on it', t => {
  const writes: readonly ((places: string) => Command)[] = [
    places => editWire(2, places),
    places => ({ ...network('10.1.1.0/24'), subnet: wishing(places) }) as Command,
    places => ({ ...childNetwork(2, 28), subnet: wishing(places) }) as Command,
    places => ({
      type: 'subnet.create',
      vrf: 'default',
      cidr: '10.1.1.0/24',
      description: null,
      tags: [],
      subnet: wishing(places),
    }),
  ]
  for (const write of writes) {
    const { mia } = planned()
    for (const place of ['10.2.0.0/24', '10.2.0.7', '10.9.0.0/24', '10.0.0.0/8', '10.1.9.9'])
      t.equal(mia.tries(write(`10.1.0.0/24, ${place}`)), refusalFor(place))
    t.equal(mia.tries(write('10.1.0.0/24, 10.1.9.0/24')), 'ok', 'hers, made or not')
  }
  t.end()
})

t.test('a stored place may be sent back or removed, and one that means nothing be written', t => {
  const { mia, root } = planned()
  t.equal(root.tries(editWire(2, '10.2.0.0/24')), 'ok')
  for (const places of ['10.2.0.0/24', '10.1.9.0/24,10.2.0.0/24', 'the blue one', null])
    t.equal(mia.tries(editWire(2, places)), 'ok', String(places))
  t.equal(mia.tries(editWire(2, '10.2.0.0/24')), refusalFor('10.2.0.0/24'))
  t.end()
})

t.test('in another VRF the field is free, until its network moves to where DHCP serves', t => {
  const { world, mia } = planned()
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  world.result(grant(MIA, 'manage', cidrScope('10.1.0.0/16', 2)))
  const made = { ...network('10.1.5.0/24', { vrf: 'lab' }), subnet: wishing('10.2.0.0/24') }
  t.equal(mia.tries(made as Command), 'ok')
  const move = { type: 'network.move', id: 4, vrf: 'default', ifRevision: null } as const
  t.equal(mia.tries(move), refusalFor('10.2.0.0/24'))
  t.equal(mia.tries(editWire(4, null)), 'ok')
  t.equal(mia.tries(move), 'ok')
  t.end()
})

t.test("under own_only, a place may not enclose somebody else's network", t => {
  const { world, mia } = planned({ ownOnly: true })
  t.equal(mia.tries(network('10.1.4.0/24')), 'ok')
  t.equal(mia.tries(editWire(4, '10.1.4.0/23')), 'ok')
  world.network('10.1.7.0/24')
  t.match(mia.tries(editWire(4, '10.1.4.0/22')), /^grant-limit own_only/)
  t.end()
})

t.test('to tag a run as an imported scope needs manage, as a take-over opens it', t => {
  const { world, mia, root } = planned()
  world.result(grant(MIA, 'allocate', '10.2.0.0/24'))
  const tags = ['status=dhcp']
  const refused = 'not-granted manage the tag status=dhcp of the run at 10.2.0.1'
  t.equal(mia.tries(allocate(3, { count: 5 }, { tags })), refused)
  t.equal(mia.tries(allocate(3, { count: 5 })), 'ok')
  t.equal(mia.tries(markRun(1)), refused)
  t.equal(root.tries(markRun(1)), 'ok')
  t.equal(mia.tries(markRun(1, 'more')), 'ok', 'it had the tag')
  t.equal(mia.tries(allocate(3, { count: 1 }, { tags })), 'ok', "NetBox's status of an address")
  t.equal(mia.tries(allocate(2, { count: 5 }, { tags })), 'ok')
  t.end()
})

t.test("a member's import has her rights, whoever applies it", t => {
  const { world, mia, root } = planned({ ownOnly: true })
  const applied = (uid: string) => {
    t.equal(root.tries({ type: 'import.apply', uid }), 'ok')
    world.result({ type: 'import.advance', uid, part: 0, step: 0 })
    return world.rows.imports.imports.byKey(uid)
  }
  for (const uid of ['a', 'b']) mia.run(importOf(uid, '10.1.0.1', '10.2.0.1'))
  t.match(applied('a'), { state: 'applied', made: 1, refused: 1, actorId: ROOT })
  t.equal(world.rows.allocation(1)?.creatorId, MIA)
  t.equal(world.figures(3), '254 0 0 254')
  world.result({ type: 'grant.delete', id: 1 })
  t.match(applied('b'), { state: 'stopped', taken: 0 })
  world.result(grant(MIA, 'manage', '10.2.0.0/24'))
  t.match(applied('b'), { state: 'applied', made: 1 })
  t.end()
})
