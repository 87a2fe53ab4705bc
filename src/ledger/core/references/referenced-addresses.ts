// The ordered set of referenced addresses of each VRF and family, with a reference count for each address.

import { type Address, parseAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import { type AddressRange, networkRange } from '../../space/address/range.js'
import { CommonFreeChoice, type Supply } from '../../space/free-space/common-free-choice.js'
import { CommonFreeSearch } from '../../space/free-space/common-free-search.js'
import { firstTakenIn } from '../../space/free-space/free-intervals.js'
import { FreeSpace } from '../../space/free-space/free-space.js'

export type VrfFamily = { readonly vrfId: number; readonly family: Family }

type AddressSet = {
  /** Stored as the complement, so that one lookup skips a whole run of referenced addresses. */
  readonly unreferenced: FreeSpace
  /** The references beyond the first, by the address in hexadecimal. V8 hashes only the low 64 bits of a bigint. */
  readonly extraCounts: Map<string, number>
}

export class ReferencedAddresses {
  readonly #byVrf = { 4: new Map<number, AddressSet>(), 6: new Map<number, AddressSet>() }
  readonly #search = new CommonFreeSearch()
  readonly #choice = new CommonFreeChoice()

  has(vrfId: number, { family, value }: Address): boolean {
    return this.#byVrf[family].get(vrfId)?.unreferenced.isFree(value, value) === false
  }

  /** The lowest run of referenced addresses in the range. */
  firstIn({ vrfId, family }: VrfFamily, range: AddressRange): AddressRange | null {
    const set = this.#byVrf[family].get(vrfId)
    return set === undefined ? null : firstTakenIn(set.unreferenced, range)
  }

  /** The runs of referenced addresses in the range, in address order. */
  *within(vrfId: number, family: Family, { first, last }: AddressRange): Generator<AddressRange> {
    const set = this.#byVrf[family].get(vrfId)
    for (let next = first; set !== undefined && next <= last;) {
      const gap = set.unreferenced.intervalFrom(next)
      if (gap === null || gap.first > last) return yield { first: next, last }
      if (gap.first > next) yield { first: next, last: gap.first - 1n }
      next = gap.last + 1n
    }
  }

  /** The lowest run of addresses in the range that are free in `space` and not referenced. */
  firstUnreferenced(
    { vrfId, family }: VrfFamily,
    space: FreeSpace,
    range: AddressRange,
  ): AddressRange | null {
    const unreferenced = this.#byVrf[family].get(vrfId)?.unreferenced
    return this.#search.first(space, unreferenced ?? space, range)
  }

  /** The supply as it would be if the referenced addresses were taken. */
  unreferencedPartOf({ vrfId, family }: VrfFamily, supply: Supply): Supply {
    const unreferenced = this.#byVrf[family].get(vrfId)?.unreferenced
    return unreferenced ? this.#choice.without(supply, unreferenced) : supply
  }

  /** Adds or removes one reference. Text that is not an address is ignored. */
  count(vrfId: number, ip: string, difference: 1 | -1): void {
    const address = parseAddress(ip)
    if (address === null) return
    const { family, value } = address
    const { unreferenced, extraCounts } = this.#setOf(vrfId, family)
    if (unreferenced.isFree(value, value)) {
      if (difference === 1) unreferenced.take(value, value)
      return
    }
    const key = value.toString(16)
    const extraCount = (extraCounts.get(key) ?? 0) + difference
    if (extraCount > 0) extraCounts.set(key, extraCount)
    else if (extraCount === 0) extraCounts.delete(key)
    else unreferenced.release(value, value)
  }

  #setOf(vrfId: number, family: Family): AddressSet {
    let set = this.#byVrf[family].get(vrfId)
    if (set === undefined) {
      const unreferenced = new FreeSpace(networkRange({ family, first: 0n, prefixLength: 0 }))
      set = { unreferenced, extraCounts: new Map() }
      this.#byVrf[family].set(vrfId, set)
    }
    return set
  }
}
