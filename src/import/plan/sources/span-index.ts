// Finds the values whose addresses overlap a span. The spans may overlap each other.
import type { AddressRange, Span } from '../../../ledger/index.js'
import { firstAtOrAfter } from '../../../lib/index.js'
import { ascending } from '../addresses/address-index.js'

type Indexed<Value> = AddressRange & { readonly value: Value }
type Bucket<Value> = { readonly items: Indexed<Value>[]; isSorted: boolean }

export class SpanIndex<Value> {
  /**
   * By family and VRF, and then by the number of hexadecimal digits in a span's size. A search in a bucket need only
   * look back by that size, so one large span does not slow down the search among many small ones.
   */
  readonly #spaces = new Map<string, Map<number, Bucket<Value>>>()

  get isEmpty(): boolean {
    return this.#spaces.size === 0
  }

  add(vrf: string, { family, first, last }: Span, value: Value): void {
    const key = `${family} ${vrf}`
    const buckets = this.#spaces.get(key) ?? new Map<number, Bucket<Value>>()
    this.#spaces.set(key, buckets)
    const digits = first === last ? 0 : (last - first).toString(16).length
    const bucket = buckets.get(digits) ?? { items: [], isSorted: false }
    buckets.set(digits, bucket)
    bucket.items.push({ first, last, value })
    bucket.isSorted = false
  }

  /** In the order of their first addresses. */
  overlapping(vrf: string, { family, first, last }: Span): Value[] {
    const found: Indexed<Value>[] = []
    for (const [digits, bucket] of this.#spaces.get(`${family} ${vrf}`) ?? []) {
      const { items } = bucket
      if (!bucket.isSorted) items.sort(byFirstAddress)
      bucket.isSorted = true
      const lowest = first - (1n << BigInt(4 * digits)) + 1n
      for (let at = firstAtOrAfter(items, lowest, one => one.first); at < items.length; at++) {
        const item = items[at] as Indexed<Value>
        if (item.first > last) break
        if (item.last >= first) found.push(item)
      }
    }
    return found.sort(byFirstAddress).map(({ value }) => value)
  }
}

function byFirstAddress(one: AddressRange, other: AddressRange): number {
  return ascending(one.first, other.first) || ascending(other.last, one.last)
}
