// The bugs that the walk (test/ledger/walk) has found, each in the few commands to which it shrank.
import t from 'tap'
import type { Command } from '../../src/ledger/index.js'
import { reserve } from './office.js'
import { allocate, expire, HOUR_MS, network, release, World } from './world.js'

const merge: Command = { type: 'network.merge', id: 1, ifRevision: null, others: [2] }
const grow: Command = { type: 'network.resize', id: 2, ifRevision: null, cidr: '10.0.0.0/26' }

/** Network 2 is the block 10.0.0.16/28, which is allocation 1 of network 1 and has a lease of an hour. */
function networkInBlock(version: number): World {
  const world = new World(true, version)
  world.result(network('10.0.0.0/24', { holdHours: 24 }))
  world.result(allocate(1, { prefixLength: 28 }, { ttlMs: HOUR_MS }))
  world.result(network('10.0.0.16/28'))
  return world
}

function putBlockOnHold(world: World): void {
  world.timeMs += HOUR_MS
  world.result(expire())
}

const cidrReservation: Command = {
  type: 'reservation.place',
  ...{ uid: 'part', vrf: 'default', cidr: '10.0.0.16/30', reason: null, ttlMs: null },
}
const contents = {
  'a reserved address': reserve('10.0.0.20'),
  'a reserved CIDR': cidrReservation,
  'an address': allocate(2),
  'a block': allocate(2, { prefixLength: 30 }),
}
const cases = [
  [
    'a merge with the network around a block',
    merge,
    false,
    ['a reserved address', 'a reserved CIDR'],
  ],
  ['a merge with the network around a block on hold', merge, true, ['a reserved address']],
  ['growing over a block on hold', grow, true, ['an address', 'a block', 'a reserved address']],
] as const

for (const [title, command, isOnHold, names] of cases)
  t.test(`${title} is refused if something lies in the block`, async t => {
    for (const name of names)
      for (const version of [8, 9]) {
        const world = networkInBlock(version)
        world.result(contents[name])
        if (isOnHold) putBlockOnHold(world)
        const before = [world.figures(1), world.figures(2)]
        const proper = { code: 'claim-in-the-way', allocationId: 1, claim: '10.0.0.16/28' }
        // Version 8 threw here, and an entry of its log must never succeed or get another answer.
        const expected = version === 8 ? { code: 'internal-error' } : proper
        t.match(world.refusal(command), expected, `${name}, version ${version}`)
        t.same([world.figures(1), world.figures(2)], before)
        t.same(world.lastChanges(), [])
      }
  })

t.test('an empty network may grow over the block on hold that it lies in', async t => {
  for (const version of [8, 9]) {
    const world = networkInBlock(version)
    putBlockOnHold(world)
    world.result(grow)
    t.equal(world.figures(2), '62 0 16 46', `version ${version}`)
  }
})

t.test('rows stay while a part of the revision that ended them is still in history', async t => {
  for (const version of [8, 9]) {
    const world = new World(true, version)
    world.result(network('10.0.0.0/24'))
    world.result({ type: 'bulk', steps: [allocate(1), allocate(1)] })
    world.result({ type: 'bulk', steps: [release(1), release(2)] })
    const past = { fromRevision: 0, fromId: 0, beforeRevision: world.revision + 1 }
    const limits = { changesBeforeMs: 0, idempotencyBeforeMs: 0, idempotencyMax: null }
    const prune = { type: 'prune', ...limits, changesMax: 1, rowsMax: 1000, past } as const
    world.result(prune)
    t.equal(world.rows.allocation(2) !== null, version === 9, `version ${version}`)
    t.equal(world.ledger.searchPast(past, 10).state, 'end', 'the leader does not wait for them')
    world.result(prune)
    t.equal(world.rows.allocation(2), null, 'they go with the rest of that history')
  }
})
