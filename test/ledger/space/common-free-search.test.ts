// The search for addresses that are free in two spaces is exact with and without its cache, and the cache saves work.

import { strictEqual } from 'node:assert'
import type { AddressRange } from '../../../src/ledger/index.js'
import { CommonFreeSearch } from '../../../src/ledger/space/free-space/common-free-search.js'
import { FreeSpace } from '../../../src/ledger/space/free-space/free-space.js'
import { seededRandom } from '../../support/seeded-random.js'
import { t } from '../../support/tap.js'

class CountingSpace extends FreeSpace {
  lookups = 0

  override intervalFrom(from: bigint): AddressRange | null {
    this.lookups++
    return super.intervalFrom(from)
  }
}

/** Up to `last`, the first space has the even addresses taken, and the second the odd ones. */
function alternating(last: bigint): [CountingSpace, FreeSpace] {
  const space = new CountingSpace({ first: 0n, last: last + 10n })
  const other = new FreeSpace({ first: 0n, last: 2n ** 128n - 1n })
  for (let at = 0n; at <= last; at++) (at % 2n === 0n ? space : other).take(at, at)
  return [space, other]
}

t.test('it agrees with a scan while both spaces change', async t => {
  const random = seededRandom(1)
  const below = (limit: number): number => Math.floor(random() * limit)
  const [space, other] = alternating(189n)
  const search = new CommonFreeSearch()
  const either = (): FreeSpace => (below(2) === 0 ? space : other)
  let foundCount = 0
  for (let step = 0; step < 3000; step++) {
    const changed = either()
    const address = BigInt(below(200))
    if (changed.isTaken(address, address)) changed.release(address, address)
    const range = { first: BigInt(below(100)), last: BigInt(100 + below(100)) }
    let expected = range.first
    while (expected <= range.last && ![space, other].every(one => one.isFree(expected, expected)))
      expected++
    const found = search.first(space, other, range)
    strictEqual(found?.first ?? range.last + 1n, expected)
    if (found === null) continue
    either().take(found.first, found.last)
    foundCount++
  }
  t.ok(foundCount > 500 && foundCount < 2500, 'many searches succeeded, and many failed')
})

t.test('alternating addresses are stepped over only once', async t => {
  const [space, other] = alternating(1999n)
  const search = new CommonFreeSearch()
  t.equal(search.first(space, other, space.range)?.first, 2000n)
  space.lookups = 0
  space.release(10n, 10n)
  t.equal(search.first(space, other, space.range)?.first, 10n)
  space.take(10n, 10n)
  t.equal(search.first(space, other, space.range)?.first, 2000n)
  t.ok(space.lookups < 5)
})
