// A network's ranges in memory. The network's free space stays whole, and this follows each of its changes to keep a
// second one without the ranges. So "next free" costs the same beside 256 ranges as beside none.

import type { Range } from '../../core/claims/range.js'
import type { AddressRange } from '../address/range.js'
import { rangeSize } from '../address/range.js'
import { allIntervals, freeParts } from '../free-space/free-intervals.js'
import { FreeSpace, type FreeSpaceObserver } from '../free-space/free-space.js'

type Entry = { readonly range: Range; freeCount: bigint }

export class NetworkRanges implements FreeSpaceObserver {
  /** The free addresses that lie in no range. */
  readonly rest: FreeSpace
  /** In address order. */
  readonly #entries: Entry[] = []

  /** The caller makes this the observer of `space`. O(free intervals). */
  constructor(private readonly space: FreeSpace) {
    this.rest = FreeSpace.fromTaken(space.range, takenParts(space))
  }

  get count(): number {
    return this.#entries.length
  }

  /** Up to `limit` ranges that overlap the addresses, in address order. */
  overlapping({ first, last }: AddressRange, limit = Number.POSITIVE_INFINITY): Range[] {
    const found: Range[] = []
    for (let index = this.#indexReaching(first); found.length < limit; index++) {
      const range = this.#entries[index]?.range
      if (range === undefined || range.first > last) break
      found.push(range)
    }
    return found
  }

  freeCountOf({ first }: Range): bigint {
    return this.#entries[this.#indexReaching(first)]?.freeCount ?? 0n
  }

  /** It must overlap no other. */
  add(range: Range): void {
    let freeCount = 0n
    for (const { part } of freeParts(this.space, range)) {
      this.rest.take(part.first, part.last)
      freeCount += rangeSize(part)
    }
    this.#entries.splice(this.#indexReaching(range.first), 0, { range, freeCount })
  }

  remove(range: Range): void {
    this.#entries.splice(this.#indexReaching(range.first), 1)
    for (const { part } of freeParts(this.space, range)) this.rest.release(part.first, part.last)
  }

  taken(part: AddressRange): void {
    this.#follow(part, 'take')
  }

  freed(part: AddressRange): void {
    this.#follow(part, 'release')
  }

  #follow({ first, last }: AddressRange, change: 'take' | 'release'): void {
    let from = first
    for (let index = this.#indexReaching(first); from <= last; index++) {
      const entry = this.#entries[index]
      if (entry === undefined || entry.range.first > last) break
      const { range } = entry
      if (from < range.first) {
        this.rest[change](from, range.first - 1n)
        from = range.first
      }
      const size = (range.last < last ? range.last : last) - from + 1n
      entry.freeCount += change === 'take' ? -size : size
      from += size
    }
    if (from <= last) this.rest[change](from, last)
  }

  /** Index of the first range that ends at the address or after it. */
  #indexReaching(address: bigint): number {
    let low = 0
    let high = this.#entries.length
    while (low < high) {
      const middle = (low + high) >>> 1
      if ((this.#entries[middle] as Entry).range.last < address) low = middle + 1
      else high = middle
    }
    return low
  }
}

function* takenParts(space: FreeSpace): Generator<AddressRange> {
  let { first } = space.range
  for (const free of allIntervals(space)) {
    if (first < free.first) yield { first, last: free.first - 1n }
    first = free.last + 1n
  }
  if (first <= space.range.last) yield { first, last: space.range.last }
}
