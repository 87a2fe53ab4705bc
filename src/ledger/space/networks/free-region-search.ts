// Finds the position ("site") of a country's next region: the lowest free 10.X.Y.0/24 in a range.
// It never descends into a /24 or smaller network, so a full country costs one step per /24.
import type { AddressRange } from '../address/range.js'
import { indexAfter, type NetworkNode, offeredSpace, withEdgesFree } from './network-node.js'

const SITE_SIZE_LOG2 = 8
const SITE_SIZE = 1n << BigInt(SITE_SIZE_LOG2)

/** Finds the lowest free /24 in a gap between siblings, or null. */
type GapSearch = (gap: AddressRange) => bigint | null
/** The first taken range outside all networks that ends at or after the address. Called with ascending addresses. */
type NextTaken = (address: bigint) => AddressRange | null

/**
 * Start of the lowest /24 in first..last that neither equals nor contains a network and is entirely free in its parent;
 * null if there is none. `first` must be aligned to a /24.
 * @param roots top-level networks, in address order
 * @param nextTaken finds taken ranges outside all networks
 */
export function lowestFreeRegionStart(
  roots: readonly NetworkNode[],
  { first, last }: AddressRange,
  nextTaken: NextTaken,
): bigint | null {
  return lowestAmong(roots, { first, last }, gap => lowestOutside(gap, nextTaken))
}

function lowestAmong(
  siblings: readonly NetworkNode[],
  { first, last }: AddressRange,
  searchGap: GapSearch,
): bigint | null {
  let from = first
  let index = indexEndingAtOrAfter(siblings, from)
  while (from <= last) {
    const next = siblings[index]
    const isBeyond = next === undefined || next.range.first > last
    if (isBeyond || next.range.first > from) {
      const found = searchGap({ first: from, last: isBeyond ? last : next.range.first - 1n })
      if (found !== null || isBeyond) return found
    }
    const inside = next.size > SITE_SIZE ? lowestInside(next, { first: from, last }) : null
    if (inside !== null) return inside
    from = roundUpToSite(next.range.last + 1n)
    // A network smaller than a /24 may have more siblings in the same /24; skip them.
    index = next.size < SITE_SIZE ? indexPastSite(siblings, index, from) : index + 1
  }
  return null
}

/** Searches a network that is larger than a /24. */
function lowestInside(node: NetworkNode, { first, last }: AddressRange): bigint | null {
  const within = {
    first: first < node.range.first ? node.range.first : first,
    last: last < node.range.last ? last : node.range.last,
  }
  // A region may include its parent's first and last address (the edges), so they count as free during the search.
  return withEdgesFree(node, ({ children }) => {
    // Gaps are searched in address order, so the first one that reaches the end of the lowest free /24 contains it.
    const lowestFree = offeredSpace(node).firstBlockFrom(within.first, SITE_SIZE_LOG2)
    const searchGap: GapSearch = gap =>
      lowestFree !== null && lowestFree + SITE_SIZE - 1n <= gap.last ? lowestFree : null
    return lowestAmong(children, within, searchGap)
  })
}

function lowestOutside(gap: AddressRange, nextTaken: NextTaken): bigint | null {
  let { first } = gap
  while (first + SITE_SIZE - 1n <= gap.last) {
    const obstacle = nextTaken(first)
    if (obstacle === null || obstacle.first > first + SITE_SIZE - 1n) return first
    first = roundUpToSite(obstacle.last + 1n)
  }
  return null
}

/** Index of the first sibling that ends at or after the address. */
function indexEndingAtOrAfter(siblings: readonly NetworkNode[], address: bigint): number {
  const after = indexAfter(siblings, address)
  const before = siblings[after - 1]
  return before !== undefined && before.range.last >= address ? after - 1 : after
}

/** Index of the first sibling that starts at or after `from`. It is at most 256 positions after `index`. */
function indexPastSite(siblings: readonly NetworkNode[], index: number, from: bigint): number {
  const to = Math.min(siblings.length, index + Number(SITE_SIZE))
  return indexAfter(siblings, from - 1n, index + 1, to)
}

/** Rounds the address up to a /24 boundary. */
function roundUpToSite(address: bigint): bigint {
  return (address + SITE_SIZE - 1n) & ~(SITE_SIZE - 1n)
}
