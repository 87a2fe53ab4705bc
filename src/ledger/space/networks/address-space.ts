// In-memory networks with their nesting, free space and counters.
// The rules validate first, so an invalid operation here is a bug and throws.
// A "claim" is an allocation: "live" while in use, then "held" until its hold period ends. A network's "edges" are the
// addresses that hosts cannot use, such as the network and broadcast addresses.
// A node's `space` is its free addresses, and its `choice` is the placement strategy of its pool.

import { assert } from '../../../lib/index.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { Family } from '../address/family.js'
import type { AddressRange, Cidr } from '../address/range.js'
import { rangeSize } from '../address/range.js'
import type { EndedClaim } from '../free-space/block-choice.js'
import { makeBlockChoice } from '../free-space/make-block-choice.js'
import type { UndoList } from '../undo-list.js'
import { claimGateway, gatewayOnlyIn, withdrawGateway } from './gateway.js'
import { NetworkForest, type NetworkTreePosition } from './network-forest.js'
import { NetworkGroups } from './network-groups.js'
import { NetworkIndex } from './network-index.js'
import {
  childrenIn,
  countOwnUsable,
  gatewayOf,
  makeNode,
  type NetworkNode,
  unusableEdges,
  usableWithin,
} from './network-node.js'
import { OutsideNetworks } from './outside-networks.js'
import { releaseRest, takeFreeParts } from './partial-ranges.js'
import { RangeTable } from './range-table.js'
import { RegionTable } from './region-table.js'
import { freeReservedRange, takeReservedRange } from './reservation-space.js'
import { addReserved, dropReserved } from './reserved-ranges.js'
import { ScopedNetworks } from './scoped-networks.js'
import { type ClaimRange, isLiveRangeClaim, mergeByAddress, SpaceFiller } from './space-filler.js'
import { switchEdges } from './usable-edges.js'
import { VlanUsers } from './vlan-users.js'

/** Whether a network lies inside a block (CIDR) allocated in its parent, and whether that block is live or on hold. */
export type EnclosingBlockState = 'none' | 'live' | 'held'

/** A live claim directly in the network. */
type LiveClaim = AddressRange & Pick<Allocation, 'kind'>

export class AddressSpace {
  private readonly nodes = new Map<number, NetworkNode>()
  private readonly forest = new NetworkForest()
  private readonly countByVrf = new Map<number, number>()
  private readonly pools = new Map<string, NetworkNode>()
  /** Networks that are regions. */
  readonly regions = new RegionTable()
  readonly vlans = new VlanUsers()
  readonly scoped = new ScopedNetworks()
  readonly index = new NetworkIndex()
  readonly groups = new NetworkGroups(this.nodes)
  readonly ranges: RangeTable
  readonly outside: OutsideNetworks

  /**
   * @param undo each change pushes its inverse onto this list. The inverses run only if an "attempt" (a bulk or
   * transaction command) is refused partway.
   */
  constructor(private readonly undo: UndoList) {
    this.ranges = new RangeTable(undo, this.groups)
    this.outside = new OutsideNetworks(undo)
  }

  /** Never returns a hidden network, so that the commands for networks cannot change one. */
  node(id: number): NetworkNode | null {
    return this.nodes.get(id) ?? null
  }

  /** The network of a claim or range, which may be a hidden one. */
  nodeOfClaims(id: number): NetworkNode | null {
    return this.nodes.get(id) ?? this.outside.node(id)
  }

  /** The network that has the pool of this name. */
  pool(name: string): NetworkNode | null {
    return this.pools.get(name) ?? null
  }

  poolNodes(): IterableIterator<NetworkNode> {
    return this.pools.values()
  }

  networkCount(vrfId: number): number {
    return this.countByVrf.get(vrfId) ?? 0
  }

  locate(vrfId: number, cidr: Cidr): NetworkTreePosition {
    return this.forest.locate(vrfId, cidr)
  }

  /** The top-level networks of the VRF and family, in address order. */
  roots(vrfId: number, family: Family): readonly NetworkNode[] {
    return this.forest.rootsOf(vrfId, family)
  }

  /**
   * Adds a network, which must not contain its parent's gateway. If it is a pool, call `initStrategy` afterwards.
   * @param moved claims and reservations it takes over from its parent or from outside any network, in address order
   *   with a reserved CIDR before the addresses in it
   * @param enclosure `live` if it is inside a live block, so its addresses are already taken in the parent
   * @param inherited claims and reservations from removed networks, in the same order
   */
  addNetwork(
    network: Network,
    moved: readonly ClaimRange[],
    enclosure: 'none' | 'live',
    inherited: readonly ClaimRange[] = [],
  ): void {
    const node = makeNode(network)
    const { parent } = this.forest.locate(network.vrfId, network)
    const adoptedChildren = this.forest.insert(node, parent)
    this.register(node)
    this.groups.placeChanged(node)
    const filler = new SpaceFiller(node)
    for (const claim of mergeByAddress(moved, inherited)) filler.addClaim(claim)
    filler.finish()
    this.undo.push(() => {
      this.forest.remove(node)
      this.unregister(node)
    })
    if (parent === null) {
      const outside = this.outside.of(network.vrfId, network.family)
      for (const claim of moved)
        if (outside !== null && claim.state !== 'reserved') this.removeFromHidden(outside, claim)
      return
    }
    const childUsableSize = countOwnUsable(parent, node.range, adoptedChildren)
    let movedSize = 0n
    for (const claim of moved) if (claim.state === 'live') movedSize += rangeSize(claim)
    const blockSize = enclosure === 'live' ? childUsableSize : 0n
    const taken = enclosure === 'live' ? [] : takeFreeParts(parent, node.range)
    const liveClaims = moved.filter(({ state }) => state === 'live').length
    const liveRuns = moved.filter(isLiveRangeClaim).length
    const reservations = moved.filter(({ state }) => state === 'reserved').length
    const reservedRanges = moved.filter(
      claim => claim.state === 'reserved' && claim.first < claim.last,
    )
    for (const range of reservedRanges) dropReserved(parent, range)
    const adjustCounters = (sign: 1n | -1n) => {
      parent.childUsableCount += sign * childUsableSize
      parent.allocated -= sign * (blockSize + movedSize)
      parent.liveClaims -= Number(sign) * liveClaims
      parent.liveRangeCount -= Number(sign) * liveRuns
      parent.reservations -= Number(sign) * reservations
    }
    adjustCounters(1n)
    this.undo.push(() => {
      adjustCounters(-1n)
      for (const range of reservedRanges) addReserved(parent, range)
      for (const range of taken) parent.space.release(range.first, range.last)
    })
  }

  /**
   * Removes a network with its claims and gateway. Its children move up, and its other addresses return to the parent.
   */
  removeNetwork(node: NetworkNode, enclosure: EnclosingBlockState): void {
    const { parent, children } = node
    this.groups.placeChanged(node)
    this.forest.remove(node)
    this.unregister(node)
    this.undo.push(() => {
      this.forest.insert(node, parent)
      this.register(node)
    })
    if (parent === null) return
    const childUsableSize = countOwnUsable(parent, node.range, children)
    const blockSize = enclosure === 'live' ? childUsableSize : 0n
    parent.childUsableCount -= childUsableSize
    parent.allocated += blockSize
    // `releaseRest` frees the range, except for child networks and the parent's edges.
    if (enclosure === 'none') releaseRest(parent, node.range)
    this.undo.push(() => {
      parent.childUsableCount += childUsableSize
      parent.allocated -= blockSize
      if (enclosure === 'none') takeFreeParts(parent, node.range)
    })
  }

  /**
   * Updates a network's metadata. Its VRF, range and pool strategy must not change.
   * @param edgesInBlocks if `allUsable` changes in a pool: its edges that lie in live blocks
   */
  replaceNetwork(network: Network, edgesInBlocks: readonly bigint[] = []): void {
    const node = this.nodes.get(network.id)
    assert(node !== undefined, `network ${network.id} is replaced and does not exist`)
    const old = node.network
    const sameGateway = gatewayOf(old) === gatewayOf(network)
    if (!sameGateway) withdrawGateway(node, this.undo)
    const change = (to: Network) => {
      if (to.allUsable !== node.network.allUsable) switchEdges(node, to, edgesInBlocks)
      this.regions.delete(node)
      this.vlans.delete(node)
      this.scoped.delete(node)
      this.index.delete(node)
      node.network = to
      this.regions.put(node)
      this.vlans.put(node)
      this.scoped.put(node)
      this.index.put(node)
    }
    change(network)
    this.groups.networkReplaced(node, old)
    this.undo.push(() => change(old))
    if (!sameGateway) claimGateway(node, this.undo)
  }

  /**
   * Adds the pool given in `network`, or changes the existing pool's strategy.
   * @param ended the network's own claims that ended since the strategy was set, for `least_recently_released`
   */
  setPool(node: NetworkNode, network: Network, ended: Iterable<EndedClaim>): void {
    const { network: old, choice, space } = node
    const edges = unusableEdges(node).filter(edge => edge !== null)
    for (const edge of edges) space.release(edge.first, edge.last)
    const reopen = choice?.close()
    node.network = network
    this.register(node)
    this.initStrategy(node, ended)
    this.undo.push(() => {
      this.unregister(node)
      node.choice?.close()
      node.choice = choice
      reopen?.()
      node.network = old
      this.register(node)
      for (const edge of edges) space.take(edge.first, edge.last)
    })
  }

  /** Removes the network's pool, which must have no live or held blocks. The edges are marked as taken again. */
  removePool(node: NetworkNode, network: Network): void {
    const { network: old, choice, space } = node
    assert(
      old.pool !== null && network.pool === null,
      'a pool is taken from a network that has one',
    )
    const reopen = choice?.close()
    node.choice = null
    this.pools.delete(old.pool.name)
    node.network = network
    this.groups.networkChanged(node)
    const edges = unusableEdges(node).filter(edge => edge !== null)
    for (const edge of edges) space.take(edge.first, edge.last)
    this.undo.push(() => {
      for (const edge of edges) space.release(edge.first, edge.last)
      node.network = old
      node.choice = choice
      reopen?.()
      this.register(node)
    })
  }

  /**
   * Removes a new allocation's addresses from the free space. Each must be free, be occupied only by the gateway, or
   * lie in a child network inside the allocated block.
   */
  claim(node: NetworkNode, claim: LiveClaim): void {
    const { first, last } = claim
    this.groups.usageChanged(node)
    if (claim.kind === 'block' && childrenIn(node, claim).length > 0) {
      const taken = takeFreeParts(node, claim)
      this.undo.push(() => {
        for (const part of taken) node.space.release(part.first, part.last)
      })
      this.resumeClaim(node, claim)
      return
    }
    if (gatewayOnlyIn(node, claim) !== null) withdrawGateway(node, this.undo)
    node.space.take(first, last)
    const size = usableWithin(node, claim)
    updateCounters(node, claim, size, 1)
    this.undo.push(() => {
      node.space.release(first, last)
      updateCounters(node, claim, -size, -1)
    })
  }

  /** Ends a live claim. If `held`, its addresses stay taken until `endHold`. Networks inside a block remain. */
  endClaim(node: NetworkNode, claim: EndedClaim & LiveClaim, held: boolean): void {
    this.groups.usageChanged(node)
    const size = countOwnUsable(node, claim, childrenIn(node, claim))
    updateCounters(node, claim, -size, -1)
    this.undo.push(() => updateCounters(node, claim, size, 1))
    if (!held) this.free(node, claim)
  }

  /** Makes a held claim live again. */
  resumeClaim(node: NetworkNode, claim: LiveClaim): void {
    this.groups.usageChanged(node)
    const size = countOwnUsable(node, claim, childrenIn(node, claim))
    updateCounters(node, claim, size, 1)
    this.undo.push(() => updateCounters(node, claim, -size, -1))
  }

  endHold(node: NetworkNode, claim: EndedClaim): void {
    this.groups.usageChanged(node)
    this.free(node, claim)
  }

  /** Reserves an address or CIDR, which must contain no claim, network, gateway or other CIDR reservation. */
  reserve(node: NetworkNode, range: AddressRange): void {
    this.groups.usageChanged(node)
    takeReservedRange(node, range, this.undo)
  }

  /**
   * Frees a reservation's addresses. If it is being converted, the new allocation or network takes them afterwards.
   * @param within addresses in the CIDR that stay reserved, in order
   */
  endReservation(node: NetworkNode, range: AddressRange, within: readonly bigint[]): void {
    this.groups.usageChanged(node)
    freeReservedRange(node, range, within, this.undo)
  }

  /** Adds a network during loading, in (VRF, family, first, prefix length) order. Run a `SpaceFiller` on it later. */
  append(network: Network, previous: NetworkNode | null): NetworkNode {
    const node = makeNode(network)
    this.forest.append(node, previous)
    this.register(node)
    return node
  }

  allNodes(): IterableIterator<NetworkNode> {
    return this.nodes.values()
  }

  /** Sets up the pool's placement strategy. The node's free space must already be built. */
  initStrategy(node: NetworkNode, ended: Iterable<EndedClaim>): void {
    const { pool } = node.network
    assert(pool !== null, `network ${node.network.id} has no pool`)
    node.choice = makeBlockChoice(node.space, pool.strategy, ended)
  }

  /** Frees an ended claim's addresses. A gateway that was waiting for one of them takes it. */
  private free(node: NetworkNode, claim: EndedClaim): void {
    const undoEnded = node.choice?.ended(claim)
    releaseRest(node, claim)
    this.undo.push(() => {
      takeFreeParts(node, claim)
      undoEnded?.()
    })
    claimGateway(node, this.undo)
  }

  /** Takes an address out of a hidden network, because a new network adopts it. */
  private removeFromHidden(outside: NetworkNode, { first, last, state }: ClaimRange): void {
    outside.space.release(first, last)
    this.undo.push(() => outside.space.take(first, last))
    if (state !== 'live') return
    const claim = { first, last, kind: 'address' } as const
    updateCounters(outside, claim, -1n, -1)
    this.undo.push(() => updateCounters(outside, claim, 1n, 1))
  }

  private register(node: NetworkNode): void {
    const { id, vrfId, pool } = node.network
    if (!this.nodes.has(id)) this.countByVrf.set(vrfId, this.networkCount(vrfId) + 1)
    this.nodes.set(id, node)
    if (pool !== null) this.pools.set(pool.name, node)
    this.regions.put(node)
    this.vlans.put(node)
    this.scoped.put(node)
    this.index.put(node)
    this.groups.networkChanged(node)
  }

  private unregister(node: NetworkNode): void {
    const { id, vrfId, pool } = node.network
    this.nodes.delete(id)
    if (pool !== null) this.pools.delete(pool.name)
    this.regions.delete(node)
    this.vlans.delete(node)
    this.scoped.delete(node)
    this.index.delete(node)
    this.groups.networkChanged(node)
    const remaining = this.networkCount(vrfId) - 1
    if (remaining > 0) this.countByVrf.set(vrfId, remaining)
    else this.countByVrf.delete(vrfId)
  }
}

/** @param size the claim's usable addresses, excluding child networks; negative when the claim ends */
function updateCounters(node: NetworkNode, claim: LiveClaim, size: bigint, claims: 1 | -1): void {
  node.allocated += size
  node.liveClaims += claims
  if (claim.kind === 'block') node.liveBlocks += claims
  if (claim.kind === 'run') node.liveRangeCount += claims
}
