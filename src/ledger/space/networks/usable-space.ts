// The free space available to hosts, which never get the "edges" (the network and broadcast addresses). In a pool the
// edges count as free space, because blocks may contain them, so they are excluded here.

import type { PoolFigures } from '../../core/entities.js'
import type { AddressRange } from '../address/range.js'
import type { FreeSpace } from '../free-space/free-space.js'
import { intersectRanges, type NetworkNode, offeredSpace, uncoveredEdges } from './network-node.js'

/** How many addresses are free for hosts. */
export function countFreeUsable(node: NetworkNode): bigint {
  let count = node.space.freeCount
  for (const edge of freeEdges(node)) count -= edge.last - edge.first + 1n
  return count
}

/** How many addresses are free for hosts outside the network's named ranges. */
export function countOffered(node: NetworkNode): bigint {
  return node.ranges === null ? countFreeUsable(node) : node.ranges.rest.freeCount
}

/** The lowest free host address outside the network's named ranges; null if there is none. */
export function firstFreeHostAddress(node: NetworkNode): bigint | null {
  const { space, usable } = node
  if (node.network.pool === null) return offeredSpace(node).first()
  const [free] = space.intervals(usable.first, 1)
  return free === undefined || free.first > usable.last ? null : free.first
}

/**
 * Start of the lowest run of `count` free host addresses, or null.
 * @param within the network's offered space, or a part of it that follows its changes
 */
export function firstFreeHostRange(
  node: NetworkNode,
  count: bigint,
  within = offeredSpace(node),
): bigint | null {
  const { space } = node
  const edges = freeEdges(node)
  // Take the edges for a moment, so that the search skips them.
  for (const edge of edges) space.take(edge.first, edge.last)
  const first = within.firstRun(count)
  for (const edge of edges) space.release(edge.first, edge.last)
  return first
}

/** Up to `limit` free host ranges, in address order starting at `from`. */
export function freeHostRanges(node: NetworkNode, from: bigint, limit: number): AddressRange[] {
  return hostRanges(node.space, node.usable, from, limit)
}

/** Like `freeHostRanges`, but excludes the addresses in the network's named ranges. */
export function offeredHostRanges(node: NetworkNode, from: bigint, limit: number): AddressRange[] {
  return hostRanges(offeredSpace(node), node.usable, from, limit)
}

function hostRanges(
  space: FreeSpace,
  usable: AddressRange,
  from: bigint,
  limit: number,
): AddressRange[] {
  return space
    .intervals(from < usable.first ? usable.first : from, limit)
    .map(free => intersectRanges(free, usable))
    .filter(free => free !== null)
}

/** Only a pool can have free edges. */
function freeEdges(node: NetworkNode): readonly AddressRange[] {
  if (node.network.pool === null) return []
  return uncoveredEdges(node)
    .filter(edge => edge !== null)
    .filter(edge => node.space.isFree(edge.first, edge.last))
}

/** Counts the whole range, since a pool can allocate its edges too. */
export function poolFigures({ size, space }: NetworkNode): PoolFigures {
  const available = space.freeCount
  return { total: size, allocated: size - available, available }
}
