// Interleaves a number pool's free ranges with its allocations ("claims").
import type { Claim, NumberPool } from './pools'

/** A run of consecutive free numbers. */
export type FreeRange = {
  readonly count: number
  /** The first number in the run. */
  readonly next: string
  /** Display text: "704–709", "64512:7". */
  readonly value: string
  /** A VLAN number that a network uses without naming a VLAN. It can be taken, but is not free. */
  readonly isUsedBare?: true
}
export type Row = Claim | FreeRange

export const isFree = (row: Row): row is FreeRange => 'next' in row

/** The claim's number, without the prefix of a route target or distinguisher ("64512:"). */
const numberIn = ({ value }: Row): number => Number(value.split(':').at(-1))

/**
 * Returns the claims and free ranges sorted by number. If some claims are not loaded yet, or other pools use part of
 * the range, returns only the claims, in allocation order.
 */
export function withFree(
  claims: readonly Claim[],
  pool: NumberPool,
  usedBare: readonly string[],
): readonly Row[] {
  const {
    range_start: start,
    range_end: end,
    total_values: total,
    allocated_count: allocated,
  } = pool
  if (claims.length !== allocated || pool.available_count !== total - allocated) return claims
  const prefix = pool.kind === 'rt' || pool.kind === 'rd' ? `${pool.admin_value}:` : ''
  const rows: Row[] = []
  let next = start
  const addFree = (last: number): void => {
    const first = `${prefix}${next}`
    const value = last === next ? first : `${first}–${last}`
    if (last >= next) rows.push({ count: last - next + 1, next: first, value })
  }
  const taken = new Set(claims.map(({ value }) => value))
  const bare = usedBare
    .filter(value => !taken.has(value) && Number(value) >= start && Number(value) <= end)
    .map((value): FreeRange => ({ count: 1, next: value, value, isUsedBare: true }))
  for (const claim of [...claims, ...bare].sort((a, b) => numberIn(a) - numberIn(b))) {
    addFree(numberIn(claim) - 1)
    rows.push(claim)
    next = numberIn(claim) + 1
  }
  addFree(end)
  return rows
}
