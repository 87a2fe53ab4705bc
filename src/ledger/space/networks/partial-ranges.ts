// Takes the free parts of a range, or frees a range except for child networks and unusable addresses.
import type { AddressRange } from '../address/range.js'
import { allocatableRange, childrenIn, intersectRanges, type NetworkNode } from './network-node.js'

/** Takes the parts of the range that are still free, and returns them. */
export function takeFreeParts(node: NetworkNode, range: AddressRange): AddressRange[] {
  const { space } = node
  if (space.isFree(range.first, range.last)) {
    space.take(range.first, range.last)
    return [range]
  }
  const taken: AddressRange[] = []
  for (;;) {
    const [free] = space.intervals(range.first, 1)
    const gap = free === undefined ? null : intersectRanges(free, range)
    if (gap === null) return taken
    space.take(gap.first, gap.last)
    taken.push(gap)
  }
}

/**
 * Frees the range, except for child networks and addresses that cannot be allocated (such as the broadcast address).
 * The part to be freed must contain no allocation.
 */
export function releaseRest(node: NetworkNode, range: AddressRange): void {
  const releasable = intersectRanges(range, allocatableRange(node))
  if (releasable === null) return
  let from = releasable.first
  for (const child of childrenIn(node, range)) {
    if (from < child.range.first) node.space.release(from, child.range.first - 1n)
    from = child.range.last + 1n
  }
  if (from <= releasable.last) node.space.release(from, releasable.last)
}
