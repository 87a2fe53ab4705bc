// The address ranges in an imported file: detects overlaps, and splits ranges around addresses that have their own row.

import { type AddressRange, type HostCidr, usableRange } from '../../../ledger/index.js'
import { firstAtOrAfter } from '../../../lib/index.js'

/** `row` is the number of the file's row that gives the range. */
type RowRange = AddressRange & { readonly row: number }

export class PlannedRanges {
  /** In address order, never overlapping. */
  readonly #ranges: RowRange[] = []

  /** Adds the range unless it overlaps another. @returns null if added, otherwise the row of the other range */
  take(range: RowRange): number | null {
    const other = this.rowAt(range)
    if (other === null) this.#ranges.splice(this.#insertionIndex(range), 0, range)
    return other
  }

  /** Adds the parts of the range that no other covers. */
  cover(range: RowRange): void {
    for (const piece of withoutRanges(range, this.overlapping(range)))
      this.take({ ...piece, row: range.row })
  }

  overlapping(range: AddressRange): AddressRange[] {
    const end = firstAtOrAfter(this.#ranges, range.last + 1n, ({ first }) => first)
    return this.#ranges.slice(this.#insertionIndex(range), end)
  }

  /** @returns the row of an overlapping range, or null */
  rowAt(range: AddressRange): number | null {
    const next = this.#ranges[this.#insertionIndex(range)]
    return next !== undefined && next.first <= range.last ? next.row : null
  }

  #insertionIndex({ first }: AddressRange): number {
    return firstAtOrAfter(this.#ranges, first, ({ last }) => last)
  }
}

/** Splits a range around the given addresses. @param holes sorted ascending */
export function splitAroundHoles(
  { first, last }: AddressRange,
  holes: readonly bigint[],
): AddressRange[] {
  const pieces: AddressRange[] = []
  let from = first
  for (let at = firstAtOrAfter(holes, first, hole => hole); ; at++) {
    const hole = holes[at]
    if (hole === undefined || hole > last) break
    if (hole > from) pieces.push({ first: from, last: hole - 1n })
    from = hole + 1n
  }
  if (from <= last) pieces.push({ first: from, last })
  return pieces
}

/** The parts of a range that none of the others covers. */
export function withoutRanges(
  range: AddressRange,
  others: readonly AddressRange[],
): AddressRange[] {
  const pieces: AddressRange[] = []
  let from = range.first
  for (const other of others.toSorted((one, next) => (one.first < next.first ? -1 : 1))) {
    if (other.first > range.last) break
    if (other.first > from) pieces.push({ first: from, last: other.first - 1n })
    if (other.last >= from) from = other.last + 1n
  }
  if (from <= range.last) pieces.push({ first: from, last: range.last })
  return pieces
}

export function nearlyFills(range: AddressRange, network: HostCidr): boolean {
  const { first, last } = usableRange(network)
  return 10n * (range.last - range.first) >= 9n * (last - first)
}
