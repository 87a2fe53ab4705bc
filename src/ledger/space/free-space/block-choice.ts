// Which free aligned block a pool hands out next, by its placement strategy.
import type { PlacementStrategy } from '../../core/entities.js'
import type { AddressRange } from '../address/range.js'
import type { FreeSpace } from './free-space.js'
import { overlap } from './intervals.js'

/**
 * A pool's placement strategy, kept alongside its free space.
 * Its choice depends only on free space and ended claims (released or expired allocations), so a restarted node chooses
 * the same block as the others.
 */
export interface BlockChoice {
  readonly strategy: PlacementStrategy
  /** Start of the free block of 2^sizeLog2 addresses, aligned to its own size; null when there is none. */
  choose(sizeLog2: number): bigint | null
  /**
   * Records that a claim has ended. Call it before freeing the claim's addresses.
   * @returns an undo function, to be called after the addresses are taken again
   */
  ended(claim: EndedClaim): () => void
  /** Whether this claim, previously passed to `ended`, still affects the choice. */
  remembers(claim: EndedClaim): boolean
  /** The same strategy for another free space of the same range. It learns of the ended claims from this one. */
  appliedTo(space: FreeSpace): BlockChoice
  /** Stops observing the free space. @returns an undo function, to be called when the free space is as it is now */
  close(): () => void
}

/** @param ended past claims of the network since its strategy was set, in (revision, id) order. */
export type MakeBlockChoice = (
  space: FreeSpace,
  strategy: PlacementStrategy,
  ended: Iterable<EndedClaim>,
) => BlockChoice

/** An ended claim that is not on hold, for `least_recently_released` pools. Ordered by (revision, id). */
export type EndedClaim = {
  readonly id: number
  readonly revision: number
  readonly first: bigint
  readonly last: bigint
}

/** The parts of the claims that lie in the range. A pool that has shrunk also has ended claims outside its range. */
export function* endedWithin(
  claims: Iterable<EndedClaim>,
  range: AddressRange,
): Generator<EndedClaim> {
  for (const claim of claims) {
    const part = overlap(claim, range)
    if (part !== null) yield { ...claim, ...part }
  }
}
