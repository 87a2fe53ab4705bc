// Undoing a release: the allocation becomes live again with the same id and details.
// world.figures() returns 'total allocated reserved available'.

import type { Command, TransactionStep } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import {
  allocate,
  block,
  expire,
  HOUR_MS,
  network,
  pool,
  release,
  releaseBlock,
  restore,
  World,
} from '../../world.js'

const transaction = (...steps: TransactionStep[]): Command => ({ type: 'transaction', steps })

t.test('a released allocation is restored unchanged, whether on hold or not', async t => {
  for (const holdHours of [0, 24]) {
    const world = new World()
    world.network(network('10.0.0.0/24', { holdHours }))
    const options = { hostname: 'web-1', description: 'Web', tags: ['a'], ttlMs: HOUR_MS }
    const facts = { mac: '02:00:00:00:00:01', owner: 'mona', customFields: { rack: 7 } }
    const made = world.allocation({ ...allocate(1, { count: 3 }, options), facts })
    const figures = world.figures(1)
    world.timeMs += 1000
    world.result({ ...release(1), reason: 'by mistake' })
    world.timeMs += 1000
    const restored = world.allocation(restore(1))
    t.strictSame(restored, { ...made, revision: world.revision }, `held for ${holdHours} hours`)
    t.match(world.lastChanges(), [
      {
        action: 'allocation.restored',
        before: { status: 'released' },
        after: { hostname: 'web-1' },
      },
    ])
    t.equal(world.figures(1), figures)
    t.equal(world.reopened().statistics(1)?.allocated, 3n)
    t.strictSame(world.allocation(restore(1)), restored, 'restoring again changes nothing')
    t.strictSame(world.lastChanges(), [])
    world.timeMs += HOUR_MS
    world.result(expire())
    t.match(world.rows.allocation(1), { status: 'expired' }, 'at its original expiry time')
  }
})

t.test('a refused restore identifies the current holder of the address', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.allocation(allocate(1, { count: 4 }))
  world.result(release(1))
  world.allocation(allocate(1, { ip: '10.0.0.3' }, { hostname: 'new' }))
  t.strictSame(world.refusal(restore(1)), {
    code: 'address-taken',
    ip: '10.0.0.3',
    holder: { kind: 'allocation', id: 2, hostname: 'new', until: null },
  })
  world.result(release(2))
  world.network('10.0.0.2/31')
  t.match(world.refusal(restore(1)), { code: 'address-in-child', ip: '10.0.0.2', childId: 2 })
  t.strictSame(world.refusal(restore(9)), { code: 'allocation-not-found', id: 9 })
  t.match(world.refusal(restore(2, { ifRevision: 1 })), { code: 'revision-mismatch' })
})

t.test('restoring an expired lease needs a new TTL', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.allocation(allocate(1, { count: 1 }, { ttlMs: HOUR_MS }))
  world.timeMs += HOUR_MS
  world.result(expire())
  t.strictSame(world.refusal(restore(1)), {
    code: 'lease-over',
    id: 1,
    until: '2024-01-15T11:30:00.000Z',
  })
  t.match(world.allocation(restore(1, { ttlMs: 5000 })), { expiresMs: world.timeMs + 5000 })
  world.result(release(1))
  t.match(world.allocation(restore(1, { ttlMs: null })), { expiresMs: null })
  t.match(world.refusal(restore(1, { ttlMs: 0, ifRevision: 1 })), { code: 'revision-mismatch' })
})

t.test('a transaction restores all allocations or none', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  for (const count of [1, 2, 3]) world.allocation(allocate(1, { count }))
  world.result({ type: 'bulk', steps: [1, 2, 3].map(id => release(id)) })
  world.allocation(allocate(1, { ip: '10.0.0.4' }))
  const all = [1, 2, 3].map(id => restore(id))
  t.match(world.refusal(transaction(...all)), { refusal: { code: 'address-taken' }, step: 2 })
  t.equal(world.figures(1), '254 1 0 253')
  world.result(transaction(release(4), ...all))
  t.equal(world.figures(1), '254 6 0 248')
})

t.test('after a restore, least_recently_released keeps its order across a restart', async t => {
  const world = new World()
  world.pool(pool('old', '10.0.0.0/29', { strategy: 'least_recently_released' }))
  const cidrs = [0, 1, 2, 3].map(() => world.block(block('old', 31)))
  for (const cidr of cidrs) world.result(releaseBlock('old', cidr))
  world.allocation(restore(2))
  // `searchPast` looks for ended allocations that may be pruned; this range covers all of them.
  const past = { fromRevision: 0, fromId: 0, beforeRevision: world.revision + 1 }
  t.strictSame(
    world.reopened().searchPast(past, 9),
    world.ledger.searchPast(past, 9),
    'the same rows can be pruned',
  )
  world.result(releaseBlock('old', String(cidrs[1])))
  world.ledger = world.reopened()
  const again = [0, 1, 2, 3].map(() => world.block(block('old', 31)))
  t.strictSame(again, [cidrs[0], cidrs[2], cidrs[3], cidrs[1]])
  // A single address in such a pool cannot be restored: it could later move to another network, and the pool would
  // lose its release time.
  world.result(releaseBlock('old', String(cidrs[0])))
  const { id } = world.allocation(allocate(1))
  world.result(release(id))
  t.strictSame(world.refusal(restore(id)), { code: 'allocation-rests', id, pool: 'old' })
})

t.test('the creator of a fresh allocation can release it without a hold', async t => {
  const world = new World()
  world.network(network('10.0.0.0/24', { holdHours: 24 }))
  const releaseWithoutHold = (id: number) => ({ ...release(id), hold: false }) as const
  const bob = { actor: 'bob', clientAddress: null, userAgent: null }
  world.result({ type: 'bulk', steps: [1, 2, 3, 4, 5].map(() => allocate(1)) })
  const refused = (id: number) => ({ refusal: { code: 'hold-due', id, hours: 24 } })
  t.match(
    world.apply(world.request(releaseWithoutHold(1), { origin: bob })),
    refused(1),
    'another actor cannot skip the hold',
  )
  world.result({ type: 'allocation.update', id: 2, ifRevision: null, set: { hostname: 'web' } })
  t.match(world.run(releaseWithoutHold(2)), refused(2), 'it was modified since')
  t.match(world.allocation(releaseWithoutHold(1)), { status: 'released', heldUntilMs: null })
  t.equal(world.allocation(allocate(1)).first, 0x0a000001n, 'it is free')
  t.match(world.allocation(restore(3)), { status: 'allocated' })
  world.result({ type: 'bulk', steps: [releaseWithoutHold(3), releaseWithoutHold(4)] })
  t.equal(world.figures(1), '254 3 0 251')
  world.allocation(release(5))
  world.allocation(restore(5))
  t.match(world.run(releaseWithoutHold(5)), refused(5), 'it was released and restored before')
  world.timeMs += 10 * 60_000 + 1
  t.match(world.run(releaseWithoutHold(6)), refused(6), 'it is more than ten minutes old')
  world.result({ type: 'network.update', id: 1, ifRevision: null, set: { holdHours: 0 } })
  t.match(
    world.allocation(releaseWithoutHold(6)),
    { heldUntilMs: null },
    'the network has no hold period',
  )
})
