// Lists the numbers that a pool would allocate next.
import type { NumberPool } from '../../core/entities.js'
import { lowestFreeNumber } from '../networks/vlan-links.js'

/** Up to `limit` free numbers, ascending. */
export function freeNumbersOf(
  lookup: Parameters<typeof lowestFreeNumber>[0],
  pool: NumberPool,
  limit: number,
): readonly number[] {
  const free: number[] = []
  for (let { rangeStart } = pool; free.length < limit && rangeStart <= pool.rangeEnd;) {
    const number = lowestFreeNumber(lookup, { ...pool, rangeStart })
    if (number === null) break
    free.push(number)
    rangeStart = number + 1
  }
  return free
}
