// Brute-force reference for the placement strategies: examines every free aligned block of the requested size.
import type { PlacementStrategy } from '../../../../src/ledger/core/entities.js'
import type { EndedClaim } from '../../../../src/ledger/space/free-space/block-choice.js'
import type { FreeSpaceModel } from './model.js'

/** Returns the start of the block that the strategy must choose. `ended` lists past releases, in any order. */
export function bruteForcePlacement(
  strategy: PlacementStrategy,
  model: FreeSpaceModel,
  ended: readonly EndedClaim[],
  sizeLog2: number,
): bigint | null {
  const blocks = model.blocks(sizeLog2)
  switch (strategy) {
    case 'first':
      return blocks[0] ?? null
    case 'last':
      return blocks.at(-1) ?? null
    case 'sparse': {
      const largest = model.largestBlockLog2()
      return largest < sizeLog2 ? null : (model.blocks(largest)[0] ?? null)
    }
    case 'best':
      return lowest(blocks, start => BigInt(maximalLog2(model, start, sizeLog2)))
    case 'least_recently_released':
      return lowest(blocks, start => lastReleaseKey(ended, start, sizeLog2))
  }
}

/** The first start with the lowest cost. */
function lowest(starts: readonly bigint[], cost: (start: bigint) => bigint): bigint | null {
  let best: { start: bigint; cost: bigint } | null = null
  for (const start of starts) {
    const startCost = cost(start)
    if (best === null || startCost < best.cost) best = { start, cost: startCost }
  }
  return best?.start ?? null
}

/** log2 of the size of the largest free aligned block that contains the given free block. */
function maximalLog2(model: FreeSpaceModel, start: bigint, sizeLog2: number): number {
  let exponent = sizeLog2
  for (;;) {
    const size = 1n << BigInt(exponent + 1)
    const first = start - (start % size)
    if (!model.isFree(first, first + size - 1n)) return exponent
    exponent++
  }
}

/** Orders blocks by their latest release: that claim's revision, then its id, in one number. 0 if never released. */
function lastReleaseKey(ended: readonly EndedClaim[], start: bigint, sizeLog2: number): bigint {
  const last = start + (1n << BigInt(sizeLog2)) - 1n
  let latest = 0n
  for (const claim of ended) {
    if (claim.last < start || last < claim.first) continue
    const key = BigInt(claim.revision) * 10n ** 15n + BigInt(claim.id)
    if (key > latest) latest = key
  }
  return latest
}
