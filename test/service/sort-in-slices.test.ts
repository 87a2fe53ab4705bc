// `sortInSlices` is a stable sort that yields to the event loop between slices of work.

import type { Access } from '../../src/service/index.js'
import { sortInSlices } from '../../src/service/sort-in-slices.js'
import { t } from '../support/tap.js'

let now = 0
/** A fake request whose clock advances by a millisecond each time it is read. */
const access = {
  service: { internal: { clock: { monotonicMs: () => now++ } } },
  client: { onGone: () => () => undefined },
} as unknown as Access

const compare = (one: readonly [number, number], other: readonly [number, number]) =>
  one[0] - other[0]

t.test('the result equals that of a plain stable sort', async t => {
  for (const count of [0, 1, 63, 64, 65, 1000, 5000]) {
    // Multiplying by a prime gives scrambled keys, with many duplicates.
    const items = Array.from({ length: count }, (_, at) => [(at * 7919) % 101, at] as const)
    t.same(await sortInSlices(access, items, compare), [...items].sort(compare), `${count} of them`)
    const inOrder = [...items].sort(compare)
    t.same(await sortInSlices(access, inOrder, compare), inOrder, 'in order already')
  }
})

t.test('the event loop keeps running during a sort', async t => {
  let turns = 0
  const turn = () => {
    turns += 1
    timer = setImmediate(turn)
  }
  let timer = setImmediate(turn)
  const items = Array.from({ length: 20_000 }, (_, at) => [(at * 7919) % 20_011, at] as const)
  await sortInSlices(access, items, compare)
  clearImmediate(timer)
  t.ok(turns > 10, `${turns} turns`)
})
