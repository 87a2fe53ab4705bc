// Usage counts of a region (a 10.X.Y.0/24 network), including its nested networks.
// Plain numbers suffice, as a region has 256 addresses.

import type { NetworkNode } from './network-node.js'
import { HOSTS_PER_REGION, OCTET_VALUES } from './region-cidr.js'
import type { RegionTable } from './region-table.js'
import { countFreeUsable } from './usable-space.js'

export type RegionFigures = {
  /** Live address allocations; a range of addresses counts as one. */
  readonly hosts: number
  /** Addresses used by hosts, blocks and gateways. */
  readonly allocated: number
  /** Free addresses that a host can use. */
  readonly available: number
}

/** Region totals indexed by the X of 10.X.Y.0/24. Each list has an entry for every X. */
export type RegionTotals = {
  readonly regions: readonly number[]
  readonly hosts: readonly number[]
  readonly allocated: readonly number[]
  /** Usable addresses. */
  readonly capacity: readonly number[]
  /** Regions that are at least 80% full. */
  readonly full: readonly number[]
}

const FULL_RATIO = 0.8

export function regionFiguresOf(node: NetworkNode): RegionFigures {
  let available = 0
  for (const nested of nodeAndDescendants(node)) available += Number(countFreeUsable(nested))
  return { hosts: hostsIn(node), allocated: allocatedIn(node), available }
}

/** O(regions and networks inside them). */
export function regionTotalsOf(regions: RegionTable): RegionTotals {
  const zeros = () => Array.from({ length: OCTET_VALUES }, () => 0)
  const totals = {
    regions: zeros(),
    hosts: zeros(),
    allocated: zeros(),
    capacity: zeros(),
    full: zeros(),
  }
  for (let x = 0; x < OCTET_VALUES; x += 1) {
    let [count, hosts, allocated, capacity, full] = [0, 0, 0, 0, 0]
    for (const node of regions.nodesOf(x)) {
      if (node === null) continue
      const inUse = allocatedIn(node)
      const usable = node.network.allUsable ? OCTET_VALUES : HOSTS_PER_REGION
      count += 1
      capacity += usable
      hosts += hostsIn(node)
      allocated += inUse
      if (inUse >= usable * FULL_RATIO) full += 1
    }
    totals.regions[x] = count
    totals.hosts[x] = hosts
    totals.allocated[x] = allocated
    totals.capacity[x] = capacity
    totals.full[x] = full
  }
  return totals
}

/** Yields the node, then its descendants. */
export function* nodeAndDescendants(node: NetworkNode): Generator<NetworkNode> {
  yield node
  for (const child of node.children) yield* nodeAndDescendants(child)
}

export function hostsIn({ liveClaims, liveBlocks, children }: NetworkNode): number {
  let hosts = liveClaims - liveBlocks
  for (const child of children) hosts += hostsIn(child)
  return hosts
}

export function allocatedIn({ allocated, children }: NetworkNode): number {
  let sum = Number(allocated)
  for (const child of children) sum += allocatedIn(child)
  return sum
}
