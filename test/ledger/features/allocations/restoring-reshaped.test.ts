// Restoring an allocation after its network was moved, split, merged, resized or deleted, or got a network inside it.
// Network ids count from 1 in the order of creation. The default VRF has id 1, and `red` has id 2.
import type { Test } from 'tap'
import { allocationImage, type Command, type Refusal } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import {
  allocate,
  block,
  deleteNetwork,
  deletePool,
  expire,
  HOUR_MS,
  network,
  pool,
  release,
  restore,
  World,
} from '../../world.js'

const [DEFAULT, RED] = [1, 2]
const WHOLE = network('10.0.0.0/24')
const HELD = network('10.0.0.0/24', { holdHours: 24 })
const LOWER = network('10.0.0.0/25')
const UPPER = network('10.0.0.128/25')
const AROUND = network('10.0.0.0/16')
const HOST = { ip: '10.0.0.200' }
const RUN = { first: '10.0.0.120', last: '10.0.0.130' }

/** Allocation 1 is made in network 1 and released, and then `since` happens. */
type Story = {
  readonly first: Command
  readonly place?: Parameters<typeof allocate>[1]
  readonly since: readonly Command[]
}

function worldAfter({ first, place = HOST, since }: Story, version?: number): World {
  const world = new World(true, version)
  const commands = [vrf('red'), first, allocate(1, place), release(1), ...since]
  for (const command of commands) world.result(command)
  return world
}

function checkAfterRestart(t: Test, world: World): void {
  const reopened = world.reopened()
  for (const { id } of world.rows.image().networks) {
    t.strictSame(reopened.statistics(id), world.ledger.statistics(id))
    t.strictSame(reopened.freeRanges(id, 0n, 99), world.ledger.freeRanges(id, 0n, 99))
  }
}

const returns: Record<string, Story & { readonly into: [networkId: number, vrfId: number] }> = {
  'a move': { first: WHOLE, since: [move(1, 'red'), WHOLE], into: [1, RED] },
  'a move, on hold': { first: HELD, since: [move(1, 'red')], into: [1, RED] },
  'a split': { first: WHOLE, since: [split(1, 25)], into: [2, DEFAULT] },
  'a merge': { first: UPPER, since: [LOWER, merge(2, 1)], into: [2, DEFAULT] },
  'a resize': { first: WHOLE, since: [AROUND, resize(1, '10.0.0.0/25')], into: [2, DEFAULT] },
  'a new inner network': { first: WHOLE, since: [UPPER], into: [2, DEFAULT] },
  'a deletion': { first: WHOLE, since: [AROUND, deleteNetwork(1)], into: [2, DEFAULT] },
  'a deletion, on hold': { first: HELD, since: [AROUND, deleteNetwork(1)], into: [2, DEFAULT] },
  'a move and a split': { first: WHOLE, since: [move(1, 'red'), split(1, 25)], into: [2, RED] },
  'a split and a move of its part': {
    first: WHOLE,
    since: [AROUND, split(1, 25), move(3, 'red')],
    into: [3, RED],
  },
  'a split and a move of the other part': {
    first: WHOLE,
    since: [network('10.0.0.0/16', { vrf: 'red' }), split(1, 25), move(1, 'red')],
    into: [3, DEFAULT],
  },
  'a merge, a move, and a new network in the old place': {
    first: UPPER,
    since: [LOWER, merge(2, 1), move(2, 'red'), UPPER],
    into: [2, RED],
  },
  'a merge, a split, a move and a new inner network': {
    first: UPPER,
    since: [
      ...[LOWER, merge(2, 1), split(2, 25), move(3, 'red')],
      network('10.0.0.192/26', { vrf: 'red' }),
    ],
    into: [4, RED],
  },
  'a deletion, and a network of another VRF that only has the same range': {
    first: WHOLE,
    since: [AROUND, deleteNetwork(1), network('10.0.0.0/24', { vrf: 'red' })],
    into: [2, DEFAULT],
  },
  'a split and a merge, as a run': {
    first: WHOLE,
    place: RUN,
    since: [split(1, 25), merge(2, 1)],
    into: [2, DEFAULT],
  },
  'a new inner network, as a block': {
    first: WHOLE,
    place: { prefixLength: 28 },
    since: [LOWER],
    into: [2, DEFAULT],
  },
}

for (const [name, story] of Object.entries(returns))
  t.test(`an allocation returns into the network that contains it after ${name}`, async t => {
    const world = worldAfter(story)
    const latest = world.rows.changes().findLast(({ entity }) => entity === 'allocation')
    const restored = world.allocation(restore(1))
    t.strictSame([restored.networkId, restored.vrfId], story.into)
    t.strictSame(
      world.lastChanges().map(({ before, after }) => [before, after]),
      [[latest?.after, allocationImage(restored)]],
      'history goes on where it ended',
    )
    const size = restored.last - restored.first + 1n
    t.equal(world.ledger.statistics(restored.networkId)?.allocated, size)
    checkAfterRestart(t, world)
  })

const refusals: Record<string, Story & { readonly refusal: Partial<Refusal> }> = {
  'no network contains it': {
    first: WHOLE,
    since: [resize(1, '10.0.0.0/25')],
    refusal: { code: 'address-in-no-network', ip: HOST.ip },
  },
  'it is taken in the new network': {
    first: WHOLE,
    since: [split(1, 25), allocate(2, HOST)],
    refusal: { code: 'address-taken', ip: HOST.ip },
  },
  'it has become a network address': {
    first: WHOLE,
    since: [split(1, 29)],
    refusal: { code: 'address-not-usable', ip: HOST.ip },
  },
  'it has become the first address of a pool': {
    first: WHOLE,
    since: [pool('inner', '10.0.0.200/29')],
    refusal: { code: 'address-not-usable', ip: HOST.ip },
  },
  'a run lies in two networks': {
    first: WHOLE,
    place: RUN,
    since: [split(1, 25)],
    refusal: { code: 'address-outside-network', ip: RUN.last },
  },
  'a network has the range of a block': {
    first: WHOLE,
    place: { prefixLength: 28 },
    since: [pool('inner', '10.0.0.16/28')],
    refusal: { code: 'address-in-child', childId: 2 },
  },
  'a block would leave a pool that orders its blocks by their release': {
    first: pool('old', '10.0.0.0/24', { strategy: 'least_recently_released' }),
    place: { prefixLength: 28 },
    since: [pool('inner', '10.0.0.0/25')],
    refusal: { code: 'allocation-rests', pool: 'old' },
  },
}

t.test('a refused restore names the cause', async t => {
  for (const [name, story] of Object.entries(refusals))
    t.match(worldAfter(story).refusal(restore(1)), story.refusal, name)
})

t.test('a block on hold is restored around the networks inside it', async t => {
  const world = new World()
  world.network(HELD)
  world.allocation(allocate(1, { prefixLength: 28 }, { ttlMs: HOUR_MS }))
  world.network('10.0.0.16/28')
  world.timeMs += HOUR_MS
  world.result(expire())
  t.match(world.allocation(restore(1, { ttlMs: null })), { networkId: 1, status: 'allocated' })
  checkAfterRestart(t, world)
})

t.test('a block of a deleted pool returns into the network around it, once released', async t => {
  const world = new World()
  for (const command of [AROUND, pool('gone', '10.0.8.0/21')]) world.result(command)
  for (let count = 0; count < 1100; count++) world.block(block('gone', 32))
  world.result(deletePool('gone'))
  t.match(world.allocation(restore(1)), { networkId: 1, status: 'allocated' })
  t.strictSame(world.refusal(restore(1100)), { code: 'network-not-found', id: 2 })
  checkAfterRestart(t, world)
})

t.test('a block on hold stays in a pool that orders its blocks by their release', async t => {
  const world = new World()
  world.pool(pool('old', '10.0.0.0/27', { strategy: 'least_recently_released' }))
  const restored = [block('old', 30), block('old', 30), release(2), restore(2), release(1)]
  for (const command of restored) world.result(command)
  world.result({ type: 'network.update', id: 1, ifRevision: null, set: { holdHours: 1 } })
  world.result(release(2))
  t.match(world.refusal(network('10.0.0.0/28')), { code: 'claim-in-the-way', allocationId: 2 })
})

t.test('a refused transaction takes back a restore into another network', async t => {
  const world = worldAfter({ first: WHOLE, since: [split(1, 25)] })
  t.match(world.refusal({ type: 'transaction', steps: [restore(1), restore(9)] }), { step: 1 })
  t.equal(world.figures(2), '126 0 0 126')
  t.match(world.rows.allocation(1), { networkId: 1, status: 'released' })
})

t.test('under command version 8 it returns only into its former network and VRF', async t => {
  const moved = worldAfter({ first: WHOLE, since: [move(1, 'red')] }, 8)
  t.match(moved.allocation(restore(1)), { networkId: 1, vrfId: DEFAULT })
  const parted = worldAfter({ first: WHOLE, since: [split(1, 25)] }, 8)
  t.match(parted.refusal(restore(1)), { code: 'address-outside-network' })
  const merged = worldAfter({ first: UPPER, since: [LOWER, merge(2, 1)] }, 8)
  t.match(merged.refusal(restore(1)), { code: 'network-not-found' })
})
