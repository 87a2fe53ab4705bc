// Builds a network's free space and counters from its sorted claims in O(n). Its children must already be attached.
// A "claim" here is a range that is allocated ("live"), on hold after release ("held") or reserved.
import type { AddressRange } from '../address/range.js'
import { FreeSpaceBuilder } from '../free-space/free-space.js'
import { gatewayOf, type NetworkNode, unusableEdges, usableWithin } from './network-node.js'
import { addReserved } from './reserved-ranges.js'

/** The range of a live claim, a held claim or a reservation. */
export type ClaimRange = AddressRange & {
  readonly state: 'live' | 'held' | 'reserved'
  /** Whether it was allocated as an aligned block. */
  readonly block: boolean
  /** Above 1, the range stands for that many claims of one address each. */
  readonly count?: number
}

/** A run is a live allocation of several consecutive addresses, other than an aligned block. */
export function isLiveRangeClaim({ state, block, first, last }: ClaimRange): boolean {
  return state === 'live' && !block && first < last
}

/** Sorts by address, with a range before the addresses it covers. */
export function inAddressOrder(a: ClaimRange, b: ClaimRange): number {
  if (a.first !== b.first) return a.first < b.first ? -1 : 1
  return a.last > b.last ? -1 : 1
}

export class SpaceFiller {
  private readonly builder: FreeSpaceBuilder
  /**
   * Ranges that are taken regardless of claims, in address order: unusable edges (such as the network and broadcast
   * addresses), children and the gateway.
   */
  private readonly fixed: AddressRange[] = []
  private readonly gateway: AddressRange | null
  /** Index of the first `fixed` range that is not yet in the builder. */
  private nextFixed = 0
  /** The most recent reservation of more than one address. */
  private lastReserved: AddressRange | null = null

  constructor(private readonly node: NetworkNode) {
    this.builder = new FreeSpaceBuilder(node.range)
    node.allocated = 0n
    node.gatewayCountsAsAllocated = false
    node.reservations = 0
    node.reservedRanges = null
    node.liveClaims = 0
    node.liveBlocks = 0
    node.liveRangeCount = 0
    node.childUsableCount = 0n
    const [low, high] = unusableEdges(node)
    if (low !== null) this.fixed.push(low)
    for (const child of node.children) {
      this.fixed.push(child.range)
      node.childUsableCount += usableWithin(node, child.range)
    }
    if (high !== null) this.fixed.push(high)
    this.gateway = this.addGateway()
  }

  /**
   * Call in address order, with a reserved CIDR before the addresses in it.
   * A claim may contain children and the gateway, but must not partly overlap a child.
   */
  addClaim(claim: ClaimRange): void {
    const { node } = this
    const { count = 1 } = claim
    if (claim.state === 'reserved' && this.addReservation(claim)) return
    this.takeFixedBefore(claim.first)
    // Child networks inside the claim do not count as allocated in this network.
    let childAddressCount = 0n
    for (
      let range = this.fixed[this.nextFixed];
      range !== undefined;
      range = this.fixed[this.nextFixed]
    ) {
      if (range.first > claim.last) break
      if (range !== this.gateway) childAddressCount += usableWithin(node, range)
      this.nextFixed += 1
    }
    this.builder.addTaken(claim.first, claim.last)
    if (claim.state !== 'live') return
    node.allocated += usableWithin(node, claim) - childAddressCount
    node.liveClaims += count
    if (claim.block) node.liveBlocks += 1
    else if (count === 1 && isLiveRangeClaim(claim)) node.liveRangeCount += 1
  }

  /** Sets the node's free space. Call once, after the last claim. */
  finish(): void {
    this.takeFixedBefore(this.node.range.last + 1n)
    this.node.space = this.builder.finish()
  }

  /** Counts a reservation and returns whether an earlier reserved range already covers it. */
  private addReservation({ first, last }: ClaimRange): boolean {
    this.node.reservations += 1
    if (this.lastReserved !== null && first <= this.lastReserved.last) return true
    if (first < last) {
      this.lastReserved = { first, last }
      addReserved(this.node, this.lastReserved)
    }
    return false
  }

  private addGateway(): AddressRange | null {
    const address = gatewayOf(this.node.network)
    if (address === null) return null
    const gateway = { first: address, last: address }
    const after = this.fixed.findIndex(range => range.first > address)
    this.fixed.splice(after < 0 ? this.fixed.length : after, 0, gateway)
    return gateway
  }

  /** Marks as taken the remaining `fixed` ranges that start before the address. */
  private takeFixedBefore(address: bigint): void {
    for (
      let range = this.fixed[this.nextFixed];
      range !== undefined;
      range = this.fixed[this.nextFixed]
    ) {
      if (range.first >= address) break
      this.builder.addTaken(range.first, range.last)
      if (range === this.gateway) {
        this.node.allocated += 1n
        this.node.gatewayCountsAsAllocated = true
      }
      this.nextFixed += 1
    }
  }
}

/** Both lists must be in address order, with no item in common. */
export function mergeByAddress(
  a: readonly ClaimRange[],
  b: readonly ClaimRange[],
): readonly ClaimRange[] {
  if (b.length === 0) return a
  if (a.length === 0) return b
  return [...a, ...b].sort(inAddressOrder)
}
