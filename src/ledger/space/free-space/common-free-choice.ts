// Applies a pool's placement strategy to the addresses that are free in two spaces at once. It keeps the intersection
// of the spaces, with a strategy of its own, so that only the first choice has to visit every interval. This cache
// affects only the speed and never the result, so it may differ between nodes and needs no rollback.

import type { AddressRange } from '../address/range.js'
import type { BlockChoice } from './block-choice.js'
import { freeParts } from './free-intervals.js'
import { FreeSpace } from './free-space.js'
import { overlap } from './intervals.js'

/** Beyond this number, the oldest intersection is dropped. */
const INTERSECTIONS_MAX = 1024

export class CommonFreeChoice {
  readonly #intersections = new Map<FreeSpace, Intersection>()

  /**
   * The address that `choice` would choose if everything that is taken in `other` were taken in `space` too.
   * @param choice the strategy that belongs to `space`
   */
  choose(space: FreeSpace, choice: BlockChoice, other: FreeSpace): bigint | null {
    const cached = this.#intersections.get(space)
    if (cached?.choice === choice && cached.other === other) return cached.choose()
    this.#drop(space)
    const [oldest] = this.#intersections.keys()
    if (oldest !== undefined && this.#intersections.size >= INTERSECTIONS_MAX) this.#drop(oldest)
    const intersection = new Intersection(space, choice, other)
    this.#intersections.set(space, intersection)
    return intersection.choose()
  }

  #drop(space: FreeSpace): void {
    this.#intersections.get(space)?.close()
    this.#intersections.delete(space)
  }
}

class Intersection {
  /** Invariant: an address is free here exactly if it is free in both spaces. */
  readonly #common: FreeSpace
  readonly #commonChoice: BlockChoice
  readonly #unsubscribers: readonly (() => void)[]

  constructor(
    readonly space: FreeSpace,
    readonly choice: BlockChoice,
    readonly other: FreeSpace,
  ) {
    this.#common = new FreeSpace(space.range)
    this.#update(space.range)
    this.#commonChoice = choice.appliedTo(this.#common)
    this.#unsubscribers = [space, other].map(each => each.onChange(part => this.#update(part)))
  }

  choose(): bigint | null {
    return this.#commonChoice.choose(0)
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe()
    this.#commonChoice.close()
  }

  #update(changed: AddressRange): void {
    const range = overlap(changed, this.space.range)
    if (range === null) return
    // `release` accepts only a range that is wholly taken.
    for (const { part } of freeParts(this.#common, range)) this.#common.take(part.first, part.last)
    for (const free of freeParts(this.space, range))
      for (const { part } of freeParts(this.other, free.part))
        this.#common.release(part.first, part.last)
  }
}
