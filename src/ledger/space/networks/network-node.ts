// A network in memory: its position in the tree, its free space and its counters.
// Its "edges" are the addresses that hosts cannot use: the network, broadcast and subnet-router anycast addresses.
// A "claim" is an allocation: "live" while in use, then "held" until its hold period ends.

import type { Network } from '../../core/entities.js'
import { isLinkLocalGateway } from '../address/link-local.js'
import type { AddressRange } from '../address/range.js'
import { networkRange, rangeSize, usableRange } from '../address/range.js'
import type { BlockChoice } from '../free-space/block-choice.js'
import { FreeSpace } from '../free-space/free-space.js'
import type { NetworkRanges } from './network-ranges.js'
import { isInReserved, type ReservedRanges } from './reserved-ranges.js'

/**
 * Invariant: usableSize = childUsableCount + allocated + reserved + countFreeUsable.
 * `reserved` (holds and reservations) is derived from the others, not stored.
 */
export type NetworkNode = {
  network: Network
  readonly range: AddressRange
  /** Addresses in the range. */
  readonly size: bigint
  usable: AddressRange
  usableSize: bigint
  parent: NetworkNode | null
  /** Direct children, in address order. */
  children: NetworkNode[]
  /** The networks inside it, at any depth. */
  descendantCount: number
  /**
   * The range minus child networks, the gateway, reservations, and live or held claims.
   * Unless the network is a pool, the edges are excluded too.
   */
  space: FreeSpace
  /** The network's named ranges; null if it has none. A pool never has any. */
  ranges: NetworkRanges | null
  /** The placement strategy, which picks the next block from `space`; null if the network is not a pool. */
  choice: BlockChoice | null
  /** Usable addresses that belong to child networks. */
  childUsableCount: bigint
  /**
   * Usable addresses in its own live claims, plus one if `gatewayCountsAsAllocated`. Child networks that lie inside an
   * allocated block are not counted.
   */
  allocated: bigint
  /** Whether the gateway holds its address, which it does unless a live or held claim has it. */
  gatewayCountsAsAllocated: boolean
  /** Active reservations directly in it. */
  reservations: number
  /** The ranges covered by its CIDR reservations. */
  reservedRanges: ReservedRanges
  /** Live claims directly in it. */
  liveClaims: number
  /** How many of the live claims are blocks. */
  liveBlocks: number
  /** How many of the live claims are ranges of several addresses. */
  liveRangeCount: number
}

const NO_EDGES = [null, null] as const

/** Creates an empty node that is not in the tree yet. */
export function makeNode(network: Network): NetworkNode {
  const range = networkRange(network)
  const usable = usableRange(network)
  return {
    network,
    range,
    size: rangeSize(range),
    usable,
    usableSize: rangeSize(usable),
    parent: null,
    children: [],
    descendantCount: 0,
    space: new FreeSpace(range),
    ranges: null,
    choice: null,
    childUsableCount: 0n,
    allocated: 0n,
    gatewayCountsAsAllocated: false,
    reservations: 0,
    reservedRanges: null,
    liveClaims: 0,
    liveBlocks: 0,
    liveRangeCount: 0,
  }
}

/**
 * The free addresses outside the network's named ranges. A request for the next free address, run, block or child
 * network chooses from these.
 */
export function offeredSpace({ ranges, space }: NetworkNode): FreeSpace {
  return ranges === null ? space : ranges.rest
}

/** The address that the gateway occupies in the network; null if none, as with a link-local gateway. */
export function gatewayOf(network: Network): bigint | null {
  const gateway = network.subnet?.gateway ?? null
  return gateway === null || isLinkLocalGateway(network, gateway) ? null : gateway
}

/** The intersection of the two ranges, or null if it is empty. */
export function intersectRanges(range: AddressRange, within: AddressRange): AddressRange | null {
  if (range.last < within.first || within.last < range.first) return null
  let { first, last } = range
  if (first < within.first) first = within.first
  if (last > within.last) last = within.last
  return { first, last }
}

/** How many of the node's usable addresses lie in the range. */
export function usableWithin(node: NetworkNode, range: AddressRange): bigint {
  const { usable } = node
  if (usable.first <= range.first && range.last <= usable.last) return rangeSize(range)
  const clipped = intersectRanges(range, usable)
  return clipped === null ? 0n : rangeSize(clipped)
}

/** How many of the node's usable addresses lie in the range and in none of the networks `inside` it. */
export function countOwnUsable(
  node: NetworkNode,
  range: AddressRange,
  inside: readonly NetworkNode[],
): bigint {
  let size = usableWithin(node, range)
  for (const child of inside) size -= usableWithin(node, child.range)
  return size
}

/** The range that can be allocated. For a pool it includes the edges. */
export function allocatableRange(node: NetworkNode): AddressRange {
  return node.network.pool === null ? node.usable : node.range
}

/** The node's low and high edges. Each is null if absent, or covered by a child network or reserved CIDR. */
export function uncoveredEdges(
  node: NetworkNode,
): readonly [AddressRange | null, AddressRange | null] {
  const { range, usable, children } = node
  const hasLow = range.first < usable.first && children[0]?.range.first !== range.first
  const hasHigh = usable.last < range.last && children.at(-1)?.range.last !== range.last
  const low = hasLow && !isInReserved(node, range.first)
  const high = hasHigh && !isInReserved(node, range.last)
  return [
    low ? { first: range.first, last: usable.first - 1n } : null,
    high ? { first: usable.last + 1n, last: range.last } : null,
  ]
}

/**
 * Edges that are marked as taken to keep claims off them, although a child network may use them.
 * A pool has none, because its blocks may include the edges.
 */
export function unusableEdges(
  node: NetworkNode,
): readonly [AddressRange | null, AddressRange | null] {
  return node.network.pool === null ? uncoveredEdges(node) : NO_EDGES
}

/** Calls `find` with the edges temporarily freed, since a child network may use them. */
export function withEdgesFree<Found>(node: NetworkNode, find: (node: NetworkNode) => Found): Found {
  const { space } = node
  const edges = unusableEdges(node).filter(edge => edge !== null)
  for (const edge of edges) space.release(edge.first, edge.last)
  const found = find(node)
  for (const edge of edges) space.take(edge.first, edge.last)
  return found
}

/** Index of the first node in from..to that starts after `address`, or `to`. Nodes must be disjoint and sorted. */
export function indexAfter(
  nodes: readonly NetworkNode[],
  address: bigint,
  from = 0,
  to = nodes.length,
): number {
  let low = from
  let high = to
  while (low < high) {
    const middle = (low + high) >>> 1
    const node = nodes[middle] as NetworkNode
    if (node.range.first <= address) low = middle + 1
    else high = middle
  }
  return low
}

/** The node that contains the address, if any. Nodes must be disjoint and sorted. */
export function nodeAt(nodes: readonly NetworkNode[], address: bigint): NetworkNode | null {
  const before = nodes[indexAfter(nodes, address) - 1]
  return before !== undefined && address <= before.range.last ? before : null
}

/** The child networks that begin in the range. If no child straddles its end, these are the children inside it. */
export function childrenIn(node: NetworkNode, range: AddressRange): readonly NetworkNode[] {
  const { children } = node
  if (children.length === 0) return children
  return children.slice(indexFrom(children, range.first), indexAfter(children, range.last))
}

/** Index of the first of `nodes` that begins at `address` or after it. */
export function indexFrom(nodes: readonly NetworkNode[], address: bigint): number {
  const after = indexAfter(nodes, address)
  return nodes[after - 1]?.range.first === address ? after - 1 : after
}
