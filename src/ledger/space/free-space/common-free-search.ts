// Finds the lowest addresses that are free in two spaces at once, by jumping over the taken runs of each in turn.
// If those runs alternate, that takes one jump per run, so a long search records what it has ruled out. This cache
// affects only the speed and never the result, so it may differ between nodes and needs no rollback.

import type { AddressRange } from '../address/range.js'
import { freeParts } from './free-intervals.js'
import { FreeSpace } from './free-space.js'
import { overlap } from './intervals.js'

/** A search with more jumps than this creates a cache. */
const UNCACHED_JUMPS_MAX = 8
/** Beyond this number, the oldest cache is dropped. */
const CACHES_MAX = 1024

export class CommonFreeSearch {
  readonly #caches = new Map<FreeSpace, Candidates>()

  /** The lowest interval in the range that is free in both spaces. */
  first(space: FreeSpace, other: FreeSpace, range: AddressRange): AddressRange | null {
    const cached = this.#caches.get(space)
    let candidates = cached?.other === other ? cached : null
    let found: AddressRange | null = null
    let jumps = 0
    for (let next = range.first; found === null && next <= range.last; jumps++) {
      const from = candidates === null ? next : candidates.firstFrom(next)
      const free = from === null ? null : space.intervalFrom(from)
      const otherFree = free && other.intervalFrom(free.first)
      if (free === null || otherFree === null) break
      found = overlap(free, otherFree)
      next = otherFree.first
    }
    if (jumps > UNCACHED_JUMPS_MAX) {
      candidates ??= this.#createCache(space, other)
      candidates.ruleOut({ first: range.first, last: found ? found.first - 1n : range.last })
    }
    return found && overlap(found, range)
  }

  #createCache(space: FreeSpace, other: FreeSpace): Candidates {
    this.#dropCache(space)
    const [oldest] = this.#caches.keys()
    if (oldest !== undefined && this.#caches.size >= CACHES_MAX) this.#dropCache(oldest)
    const candidates = new Candidates(space, other)
    this.#caches.set(space, candidates)
    return candidates
  }

  #dropCache(space: FreeSpace): void {
    this.#caches.get(space)?.close()
    this.#caches.delete(space)
  }
}

/** Invariant: every address that is free in both spaces is a candidate. */
class Candidates {
  readonly #addresses: FreeSpace
  readonly #unsubscribers: readonly (() => void)[]

  constructor(
    space: FreeSpace,
    readonly other: FreeSpace,
  ) {
    this.#addresses = new FreeSpace(space.range)
    this.#unsubscribers = [space, other].map(each => each.onRelease(part => this.#add(part)))
  }

  firstFrom(address: bigint): bigint | null {
    return this.#addresses.intervalFrom(address)?.first ?? null
  }

  ruleOut(range: AddressRange): void {
    for (const { part } of freeParts(this.#addresses, range))
      this.#addresses.take(part.first, part.last)
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe()
  }

  #add(released: AddressRange): void {
    const part = overlap(released, this.#addresses.range)
    if (part === null) return
    // `release` accepts only a range that is wholly taken.
    this.ruleOut(part)
    this.#addresses.release(part.first, part.last)
  }
}
