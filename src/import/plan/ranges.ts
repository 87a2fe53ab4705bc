// Ranges of a file: around single addresses that have rows of their own, and never two over one another.
import type { AddressRange } from '../../ledger/index.js'
import { firstAtOrAfter } from '../sorted.js'

type Taken = AddressRange & { readonly row: number }

export class Ranges {
  /** In address order, never overlapping. */
  readonly #taken: Taken[] = []

  /** @returns the row of a range that has some of these addresses; null when none has, and they are taken now */
  take(range: Taken): number | null {
    const other = this.rowAt(range)
    if (other === null) this.#taken.splice(this.#placeOf(range), 0, range)
    return other
  }

  /** The same without taking them. */
  rowAt(range: AddressRange): number | null {
    const next = this.#taken[this.#placeOf(range)]
    return next !== undefined && next.first <= range.last ? next.row : null
  }

  #placeOf({ first }: AddressRange): number {
    return firstAtOrAfter(this.#taken, first, ({ last }) => last)
  }
}

/** What is left of a range without some addresses. @param holes in order */
export function without({ first, last }: AddressRange, holes: readonly bigint[]): AddressRange[] {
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
