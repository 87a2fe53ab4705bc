// Reads the expiry of a lease. A lease whose expiry is unreadable must not be imported as one that never ends.
import type { ParsedDate } from '../cells/date-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'

const YEAR_10000_MS = Date.UTC(10_000, 0)

/** @param text seconds since 1970 */
export function readEpoch(text: string): ParsedDate {
  const ms = Number(text) * 1000
  // `Number` reads an empty text as 0, which would make the lease look expired.
  if (text !== '' && Math.abs(ms) < YEAR_10000_MS) return { ms }
  return { fault: clause('row-not-date', { text: excerptOf(text) }) }
}

/** Calls `add`, or refuses the row if its expiry is unreadable. */
export function addWithExpiry(
  { row, ip, expiry }: { readonly row: number; readonly ip: string; readonly expiry: ParsedDate },
  rows: RowEmitter,
  add: (expiresMs: number | null) => void,
): void {
  if ('ms' in expiry) add(expiry.ms)
  else if (rows.importsLeases) rows.refuse(row, 'address', ip, expiry.fault)
  // The expiry does not matter unless leases are imported, and `rows.lease` then skips the row.
  else add(null)
}
