// Free space with thousands of intervals, so that its B-tree has several levels. Checked against a slow model.

import { FreeSpace } from '../../../../src/ledger/space/free-space/free-space.js'
import { IntervalTreeBuilder } from '../../../../src/ledger/space/free-space/interval-tree-builder.js'
import { isDeep } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { checkTree } from './check-tree.js'
import { FreeSpaceModel, type Range } from './model.js'
import { openWithTree } from './open-with-tree.js'
import { seededRandom } from './seeded-random.js'

const SIZE = 3 * 2 ** 12
const CHECK_EVERY = 5000

/** The tree stores these addresses in one to four 32-bit words. In the second and fourth range, a word overflows. */
const ranges: Range[] = [
  0x0a000000n,
  2n ** 32n - 999n,
  2n ** 96n - 2n ** 15n,
  2n ** 127n - 77n,
].map(first => ({ first, last: first + BigInt(SIZE) - 1n }))

/** Visiting orders that fill and empty the tree in different ways. */
const orders: Record<string, (i: number, random: (below: number) => number) => number> = {
  ascending: i => i,
  descending: i => SIZE - 1 - i,
  'even, then odd': i => (i < SIZE / 2 ? i * 2 : (i - SIZE / 2) * 2 + 1),
  'odd from the end, then even': i => SIZE - 1 - (i < SIZE / 2 ? i * 2 : (i - SIZE / 2) * 2 + 1),
  'by a stride': i => (i * 5741) % SIZE,
  'at random': (_, random) => random(SIZE),
}

function firstMismatch(space: FreeSpace, model: FreeSpaceModel): string | null {
  if (space.freeCount !== model.freeCount()) return 'freeCount'
  const intervals = model.intervals()
  const listed = space.intervals(space.range.first, SIZE)
  const text = (list: Range[]) => list.map(({ first, last }) => `${first}-${last}`).join()
  if (text(intervals) !== text(listed)) return 'intervals'
  const longest = intervals.reduce((n, { first, last }) => Math.max(n, Number(last - first) + 1), 0)
  for (const count of [1, 2, 3, Math.ceil(longest / 2), longest, longest + 1]) {
    if (count < 1) continue
    if (space.firstRun(BigInt(count)) !== model.firstRun(BigInt(count))) return `firstRun ${count}`
  }
  for (let sizeLog2 = 0; sizeLog2 <= 15; sizeLog2++) {
    if (space.firstBlock(sizeLog2) !== model.firstBlock(sizeLog2)) return `firstBlock ${sizeLog2}`
    const from = space.range.first + BigInt(Math.floor((SIZE * (sizeLog2 + 1)) / 17))
    if (space.firstBlockFrom(from, sizeLog2) !== model.firstBlockFrom(from, sizeLog2))
      return `from ${from} ${sizeLog2}`
  }
  return null
}

// CI takes the narrowest and the widest keys.
for (const range of isDeep ? ranges : ranges.toSpliced(1, 2)) {
  t.test(`thousands of intervals from ${range.first.toString(16)} match the model`, async t => {
    const { space, tree } = openWithTree(range)
    const model = new FreeSpaceModel(range)
    const random = seededRandom(7)
    let heightMax = 0
    const check = (what: string) => {
      heightMax = Math.max(heightMax, checkTree(tree))
      const wrong = firstMismatch(space, model)
      if (wrong !== null) t.fail(`${what}: ${wrong}`)
    }
    for (const [name, order] of Object.entries(orders)) {
      for (let i = 0; i < SIZE; i++) {
        const at = range.first + BigInt(order(i, random))
        const free = space.isFree(at, at)
        if (free) space.take(at, at)
        else space.release(at, at)
        model.set(at, at, !free)
        if (i % CHECK_EVERY === 0) check(`${name}, step ${i}`)
      }
      check(name)
    }
    t.ok(heightMax >= 3, `the tree was ${heightMax} levels high`)
  })
}

t.test('a tree that grew high shrinks back to one leaf', async t => {
  const range = { first: 0x0a000000n, last: 0x0a007fffn }
  const { space, tree } = openWithTree(range)
  for (let at = range.first; at < range.last; at += 2n) space.take(at, at)
  t.equal(space.intervalCount, 2 ** 14)
  // checkTree checks the tree's invariants and returns its height.
  t.equal(checkTree(tree), 3)
  for (let at = range.first; at < range.last; at += 2n) space.release(at, at)
  t.equal(space.intervalCount, 1)
  t.equal(checkTree(tree), 1)

  for (let at = range.first; at < range.last; at += 2n) space.take(at, at)
  for (let first = space.first(); first !== null; first = space.first()) space.take(first, first)
  t.equal(space.freeCount, 0n)
  t.equal(checkTree(tree), 1)
})

t.test('a bulk build of any size gives a valid tree that can be modified', async t => {
  for (const count of [0, 1, 2, 47, 48, 49, 64, 95, 96, 97, 48 * 48, 48 * 48 + 1, 12_345]) {
    for (const wordsPerKey of [1, 3]) {
      const builder = new IntervalTreeBuilder(wordsPerKey)
      // Intervals get gradually longer, so when two nodes merge the longest interval is in the right one.
      const interval = (i: bigint) => ({ first: i * 1000n, last: i * 1000n + i / 20n })
      for (let i = 0n; i < count; i++) builder.append(interval(i))
      const tree = builder.finish()
      checkTree(tree)
      t.equal(tree.count, count, `${count} intervals`)
      for (let i = 0n; i < count; i++) {
        if (i % 11n === 0n) continue
        tree.remove(interval(i).first)
        if (i % 997n === 1n) checkTree(tree)
      }
      checkTree(tree)
      for (let i = 0n; i < count; i++) if (i % 11n !== 0n) tree.insert(interval(i))
      checkTree(tree)
      t.equal(tree.count, count, `${count} intervals again`)
    }
  }
})

t.test('answers do not depend on the order in which the same addresses were taken', async t => {
  const range = { first: 0n, last: 9999n }
  const taken = Array.from({ length: 10_000 }, (_, i) => BigInt(i)).filter(i => (i * i) % 7n < 3n)
  const spaces = [
    taken,
    [...taken].reverse(),
    taken.map((_, i) => taken[(i * 7919) % taken.length] as bigint),
  ].map(order => {
    const space = new FreeSpace(range)
    for (const at of order) space.take(at, at)
    return space
  })
  for (const space of spaces) {
    t.same(space.intervals(0n, 10_000), spaces[0]?.intervals(0n, 10_000))
    for (const count of [1n, 2n, 3n, 4n]) t.equal(space.firstRun(count), spaces[0]?.firstRun(count))
    for (const sizeLog2 of [0, 1, 2])
      t.equal(space.firstBlock(sizeLog2), spaces[0]?.firstBlock(sizeLog2))
  }
})
