// Chooses runs and blocks among the addresses that are free in two spaces at once. It keeps the intersection of the
// spaces, with a pool's strategy applied to it, so that only the first choice has to visit every interval. This cache
// affects only the speed and never the result, so it may differ between nodes and needs no rollback.

import type { AddressRange } from '../address/range.js'
import type { BlockChoice } from './block-choice.js'
import { freeParts } from './free-intervals.js'
import { FreeSpace } from './free-space.js'
import { overlap } from './intervals.js'

/** Beyond this number, the oldest intersection is dropped. */
const INTERSECTIONS_MAX = 1024

/** A free space, and the placement strategy that belongs to it if it is a pool's. */
export type Supply = { readonly space: FreeSpace; readonly choice: BlockChoice | null }

export class CommonFreeChoice {
  readonly #intersections = new Map<FreeSpace, Intersection>()

  /** The supply without what is taken in `other`. The result follows later changes of both spaces. */
  without({ space, choice }: Supply, other: FreeSpace): Supply {
    const cached = this.#intersections.get(space)
    if (cached?.choice === choice && cached.other === other) return cached.supply
    this.#drop(space)
    const [oldest] = this.#intersections.keys()
    if (oldest !== undefined && this.#intersections.size >= INTERSECTIONS_MAX) this.#drop(oldest)
    const intersection = new Intersection(space, choice, other)
    this.#intersections.set(space, intersection)
    return intersection.supply
  }

  #drop(space: FreeSpace): void {
    this.#intersections.get(space)?.close()
    this.#intersections.delete(space)
  }
}

class Intersection {
  /** Invariant: an address is free here exactly if it is free in both spaces. */
  readonly #common: FreeSpace
  readonly supply: Supply
  readonly #unsubscribers: readonly (() => void)[]

  constructor(
    readonly space: FreeSpace,
    readonly choice: BlockChoice | null,
    readonly other: FreeSpace,
  ) {
    this.#common = new FreeSpace(space.range)
    this.#update(space.range)
    this.supply = { space: this.#common, choice: choice?.appliedTo(this.#common) ?? null }
    this.#unsubscribers = [space, other].map(each => each.onChange(part => this.#update(part)))
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribers) unsubscribe()
    this.supply.choice?.close()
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
