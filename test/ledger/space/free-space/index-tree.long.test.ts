// IndexTree, a B-tree in which each entry has a key and a value (its "mark"). Inner nodes hold the maximum or the
// bitwise union of the marks below them, to speed up searches.

import { strideOf } from '../../../../src/ledger/space/free-space/index-node.js'
import { ANY_MARK, IndexTree } from '../../../../src/ledger/space/free-space/index-tree.js'
import { t } from '../../../support/tap.js'
import { checkIndexTree } from './check-index-tree.js'
import { seededRandom } from './seeded-random.js'

const KEYS = 5000
/** Steps between checks of the tree's invariants. */
const CHECK_EVERY = 500
/** Steps between comparisons with the model. */
const COMPARE_EVERY = 50

/** Creates a tree. `entry` splits key and mark into two words each (at 6 bits), to test multi-word comparison. */
function createTree(join: 'greatest' | 'union') {
  // `restWords` is the payload that follows key and mark.
  const tree = new IndexTree({ keyWords: 2, markWords: 2, restWords: 1, join })
  const entry = (key: number, mark = 0) => {
    const words = new Uint32Array(strideOf(tree.layout))
    words.set([key >> 6, key & 63, mark >> 6, mark & 63, key])
    return words
  }
  return { tree, entry }
}

const keyOf = (entry: Uint32Array | null) =>
  entry === null ? null : (entry[0] as number) * 64 + (entry[1] as number)
const markAt = (words: Uint32Array, at: number) =>
  (words[at] as number) * 64 + (words[at + 1] as number)

type Model = { key: number; mark: number }[]

/** Compares random queries with a linear scan of the model; returns the first mismatch, or null. */
function difference(
  { tree, entry }: ReturnType<typeof createTree>,
  model: Model,
  random: (below: number) => number,
): string | null {
  const [a, b] = [random(KEYS), random(KEYS)].sort((x, y) => x - y) as [number, number]
  const minMark = random(4096)
  const atLeast = (words: Uint32Array, at: number) => markAt(words, at) >= minMark
  const within = model.filter(({ key }) => a <= key && key <= b).map(({ mark }) => mark)
  const greatest = tree.greatestWithin(entry(a), entry(b))
  const answers: Record<string, [unknown, unknown]> = {
    count: [tree.count, model.length],
    atOrBefore: [keyOf(tree.atOrBefore(entry(a))), model.findLast(({ key }) => key <= a)?.key],
    after: [keyOf(tree.firstAfter(entry(a), ANY_MARK)), model.find(({ key }) => key > a)?.key],
    first: [keyOf(tree.first(atLeast)), model.find(({ mark }) => mark >= minMark)?.key],
    firstAfter: [
      keyOf(tree.firstAfter(entry(a), atLeast)),
      model.find(({ key, mark }) => key > a && mark >= minMark)?.key,
    ],
    lastBefore: [
      keyOf(tree.lastBefore(entry(a), atLeast)),
      model.findLast(({ key, mark }) => key < a && mark >= minMark)?.key,
    ],
    greatestWithin: [
      greatest === null ? null : markAt(greatest, 2),
      within.length === 0 ? null : Math.max(...within),
    ],
  }
  for (const [name, [found, wanted]] of Object.entries(answers)) {
    if (found !== (wanted ?? null))
      return `${name}(${a}, ${b}, ${minMark}): ${found}, not ${wanted}`
  }
  return null
}

/** Key orders that fill and empty the tree in different ways. */
const orders: Record<string, (i: number, random: (below: number) => number) => number> = {
  ascending: i => i,
  descending: i => KEYS - 1 - i,
  'by a stride': i => (i * 5741) % KEYS,
  'at random': (_, random) => random(KEYS),
}

t.test('queries match a linear scan while entries are inserted and deleted', async t => {
  const fixture = createTree('greatest')
  const { tree, entry } = fixture
  const random = seededRandom(11)
  let model: Model = []
  let maxHeight = 0
  for (const [name, order] of Object.entries(orders)) {
    const compare = (what: string) => {
      const wrong = difference(fixture, model, random)
      if (wrong !== null) t.fail(`${name}, ${what}: ${wrong}`)
    }
    for (let i = 0; i < KEYS; i++) {
      const key = order(i, random)
      const mark = random(4096)
      const at = model.findIndex(other => other.key >= key)
      const present = model[at]?.key === key
      // One existing key in four gets a new mark instead of being deleted.
      if (present && random(4) > 0) {
        tree.delete(entry(key))
        model.splice(at, 1)
      } else {
        tree.set(entry(key, mark))
        model.splice(at < 0 ? model.length : at, present ? 1 : 0, { key, mark })
      }
      if (i % COMPARE_EVERY === 0) compare(`step ${i}`)
      if (i % CHECK_EVERY === 0) maxHeight = Math.max(maxHeight, checkIndexTree(tree))
    }
    for (let i = 0; i < 100; i++) compare('at the end')
  }
  t.ok(maxHeight >= 3, `the tree was ${maxHeight} levels high`)
  for (const { key } of model) tree.delete(entry(key))
  model = []
  t.equal(tree.count, 0)
  t.equal(tree.summary(), null)
  t.equal(difference(fixture, model, random), null)
  checkIndexTree(tree)
})

t.test('a union has the bits of all marks below it', async t => {
  const { tree, entry } = createTree('union')
  const random = seededRandom(5)
  const marks = new Map<number, number>()
  for (let i = 0; i < 5000; i++) {
    const key = random(1000)
    if (marks.delete(key)) tree.delete(entry(key))
    else {
      const mark = 1 << random(12)
      marks.set(key, mark)
      tree.set(entry(key, mark))
    }
    if (i % 50 > 0) continue
    checkIndexTree(tree)
    for (let bit = 0; bit < 12; bit++) {
      const has = (words: Uint32Array, at: number) => (markAt(words, at) & (1 << bit)) !== 0
      const keys = [...marks].filter(([, mark]) => mark === 1 << bit).map(([key]) => key)
      const wanted = keys.length === 0 ? null : Math.min(...keys)
      if (keyOf(tree.first(has)) !== wanted) t.fail(`bit ${bit} at step ${i}`)
    }
  }
})

t.test('an underfull node borrows entries from a full neighbour', async t => {
  const { tree, entry } = createTree('greatest')
  const random = seededRandom(3)
  for (let round = 0; round < 20; round++) {
    // Random inserts leave nodes at every fill level, including full ones about to split.
    for (let i = 0; i < 3000; i++) tree.set(entry(random(4000), random(4096)))
    checkIndexTree(tree)
    for (let run = 0; run < 20; run++) {
      const start = random(4000)
      for (let key = start; key < start + 60; key++) {
        if (keyOf(tree.atOrBefore(entry(key))) === key) tree.delete(entry(key))
      }
      checkIndexTree(tree)
    }
  }
  t.ok(tree.count > 0)
})

t.test('deleting a missing key throws', async t => {
  const { tree, entry } = createTree('greatest')
  t.throws(() => tree.delete(entry(1)), /is not there/)
  tree.set(entry(3))
  t.throws(() => tree.delete(entry(2)), /is not there/)
  t.throws(() => tree.delete(entry(4)), /is not there/)
  t.equal(tree.count, 1)
})
