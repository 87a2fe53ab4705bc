// Formats a number pool's range.
import { formatNumber, type NumberPool } from '../../ledger/index.js'

/** `65000:{1000-1999}`, or `{100-199}` for plain numbers. */
export function rangeText(pool: NumberPool): string {
  return formatNumber(pool, pool.rangeStart).replace(
    /\d+$/,
    `{${pool.rangeStart}-${pool.rangeEnd}}`,
  )
}
