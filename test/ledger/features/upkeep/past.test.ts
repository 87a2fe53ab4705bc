// Pruning of ended allocations, numbers and reservations along with their history, in batches (slices). A
// least_recently_released pool keeps the rows it needs for its order.

import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { cancel, reserve } from '../../office.js'
import {
  allocate,
  block,
  number,
  numberPool,
  pool,
  release,
  releaseBlock,
  releaseNumber,
  World,
} from '../../world.js'

/** Prunes no history, only `past` rows: those that ended before `beforeRevision`. */
const prune = (beforeRevision: number, rowsMax = 1000, fromRevision = 0): Command => ({
  type: 'prune',
  changesBeforeMs: 0,
  changesMax: null,
  idempotencyBeforeMs: 0,
  idempotencyMax: null,
  rowsMax,
  past: { fromRevision, fromId: 0, beforeRevision },
})
const slice = (rows: number, more: boolean) => ({ type: 'slice', rows, more })

t.test('ended allocations, numbers and reservations are pruned; live ones stay', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.result(numberPool('a'))
  for (let count = 0; count < 3; count += 1) world.allocation(allocate(1))
  for (const id of [1, 2]) world.result(release(id))
  for (const pool of ['a', 'a']) world.number(number(pool))
  world.result(releaseNumber('a', '65000:0'))
  for (const ip of ['10.0.0.8', '10.0.0.9']) world.result(reserve(ip))
  world.result(cancel(1))
  const firstKeptRevision = world.revision + 1
  world.result(release(3))
  t.strictSame(world.result(prune(firstKeptRevision, 1)), slice(1, true))
  t.strictSame(world.result(prune(firstKeptRevision)), slice(3, false))
  t.equal(world.rows.reservation(1), null)
  t.equal(world.rows.reservation(2)?.status, 'active')
  t.strictSame(world.lastChanges(), [], 'pruning these rows writes no history')
  t.strictSame(
    world.rows.allocations().map(row => row.id),
    [3],
    'history still refers to it',
  )
  t.strictSame(
    world.rows.numbers().map(row => row.id),
    [2],
    'a live one',
  )
  t.match(world.refusal(release(1)), { code: 'allocation-not-found' })
  t.equal(world.allocation(allocate(1)).id, 4, 'ids are not reused')
})

t.test('least_recently_released keeps its order after pruning and a restart', async t => {
  const world = new World()
  world.pool(pool('old', '10.0.0.0/30', { strategy: 'least_recently_released' }))
  const take = () => world.block(block('old', 32))
  const [a, b, c, d] = [take(), take(), take(), take()]
  for (const cidr of [c, a, d, b]) world.result(releaseBlock('old', cidr))
  t.equal(take(), c)
  world.result(releaseBlock('old', c))
  const before = world.revision + 1
  // `searchPast` scans a limited number of ended allocations, here 9, for one that may be pruned.
  const found = world.ledger.searchPast({ fromRevision: 0, fromId: 0, beforeRevision: before }, 9)
  t.match(
    found,
    { state: 'found', range: { fromId: 3 } },
    'the first release of c (id 3) was superseded by its second',
  )
  t.strictSame(world.result(prune(before)), slice(1, false))
  t.strictSame(
    world.rows.allocations().map(({ id }) => id),
    [1, 2, 4, 5],
  )
  const secondSearch = world.ledger.searchPast(
    { fromRevision: 0, fromId: 0, beforeRevision: before },
    9,
  )
  t.equal(secondSearch.state, 'end', 'the pool needs all remaining rows for its order')
  world.ledger = world.reopened()
  t.strictSame([take(), take(), take(), take()], [a, d, b, c])
})

t.test('a search for prunable rows resumes where it stopped', async t => {
  const world = new World()
  world.pool(pool('old', '10.0.0.0/29', { strategy: 'least_recently_released' }))
  const blocks = Array.from({ length: 6 }, () => world.block(block('old', 32)))
  for (const cidr of blocks) world.result(releaseBlock('old', cidr))
  const beforeRevision = world.revision + 1
  let range = { fromRevision: 0, fromId: 0, beforeRevision }
  const states: string[] = []
  for (let turns = 0; turns < 4; turns += 1) {
    const found = world.ledger.searchPast(range, 2)
    states.push(found.state)
    range = found.range
  }
  t.strictSame(states, ['under-way', 'under-way', 'under-way', 'end'])
})
