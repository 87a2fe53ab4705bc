// An index from address to the file row that contains it.

import type { Address, AddressRange, Family } from '../../../ledger/index.js'
import { firstAtOrAfter } from '../../../lib/index.js'

const PAGE_BITS = 12n
const PAGE_MASK = (1n << PAGE_BITS) - 1n

/** More than a file has rows. */
const INDEXES = 2 ** 21

/** High address bits → for each address `low bits * INDEXES + row index`, ascending. That is 8 bytes an address. */
type Pages = Map<bigint, number[]>

export class AddressIndex {
  readonly #spaces = new Map<string, { readonly pages: Pages; sorted: bigint[] | null }>()

  /** @param at the row's index @returns the index of the first row with this address, which is `at` if it is new */
  add(vrf: string, { family, value }: Address, at: number): number {
    const space = this.#spaceOf(vrf, family)
    const start = Number(value & PAGE_MASK) * INDEXES
    const page = space.pages.get(value >> PAGE_BITS)
    if (page === undefined) {
      space.pages.set(value >> PAGE_BITS, [start + at])
      space.sorted = null
      return at
    }
    const place = firstAtOrAfter(page, start, entry => entry)
    const next = page[place]
    if (next === undefined) page.push(start + at)
    else if (next < start + INDEXES) return next - start
    else page.splice(place, 0, start + at)
    return at
  }

  /** @returns the index of the first row with this address */
  find(vrf: string, { family, value }: Address): number | null {
    const start = Number(value & PAGE_MASK) * INDEXES
    const page = this.#spaceOf(vrf, family).pages.get(value >> PAGE_BITS) ?? []
    const at = (page[firstAtOrAfter(page, start, entry => entry)] ?? Infinity) - start
    return at < INDEXES ? at : null
  }

  hasWithin(vrf: string, range: AddressRange & { readonly family: Family }): boolean {
    const { family, first, last } = range
    if (first === last) return this.find(vrf, { family, value: first }) !== null
    return this.within(vrf, family, range).length > 0
  }

  /** The indexed addresses in the range, in ascending order. */
  within(vrf: string, family: Family, { first, last }: AddressRange): bigint[] {
    const space = this.#spaceOf(vrf, family)
    space.sorted ??= [...space.pages.keys()].sort(ascending)
    const found: bigint[] = []
    for (let at = firstAtOrAfter(space.sorted, first >> PAGE_BITS, high => high); ; at++) {
      const high = space.sorted[at]
      if (high === undefined || high > last >> PAGE_BITS) return found
      const base = high << PAGE_BITS
      const [from, to] = [Number(first - base), Number(last - base)]
      for (const entry of space.pages.get(high) ?? []) {
        const low = Math.floor(entry / INDEXES)
        if (from <= low && low <= to) found.push(base + BigInt(low))
      }
    }
  }

  #spaceOf(vrf: string, family: Family) {
    const key = `${family} ${vrf}`
    const space = this.#spaces.get(key) ?? { pages: new Map() as Pages, sorted: null }
    this.#spaces.set(key, space)
    return space
  }
}

export const ascending = (one: bigint, other: bigint): number =>
  one < other ? -1 : one > other ? 1 : 0
