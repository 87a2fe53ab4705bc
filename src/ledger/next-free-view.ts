// Queries about automatic allocation: which addresses it may choose, in which order, and what refers to an address.

import { statusOf } from '../lib/index.js'
import { choosableInNetwork, choosableInRange } from './core/choice/choosable.js'
import { withheldFromPools } from './core/choice/exported-pools.js'
import { hasGeneratedName } from './core/choice/generated-names.js'
import { onlyGroupsOthers } from './core/choice/grouping.js'
import { inOrderOfChoice, unusedBlocksOf } from './core/choice/next-free.js'
import { unusedOf } from './core/choice/unused.js'
import { firstUseIn, unusedPartsOf } from './core/choice/uses.js'
import { momentOf, openStretches, passedOver } from './core/dhcp/passed-over.js'
import { type Reference, referencesTo } from './core/references/lookup.js'
import { bareVlanCounter } from './features/networks/vlan-links.js'
import { RangeView } from './features/ranges/range-view.js'
import type { Address } from './space/address/address-text.js'
import type { AddressRange, Cidr } from './space/address/range.js'
import type { NetworkNode } from './space/networks/network-node.js'
import { offeredHostRanges } from './space/networks/usable-space.js'

/** The iterables are valid until the next command. */
export class NextFreeView extends RangeView {
  /** Up to `limit` stretches of the addresses that "next free" takes from, in address order. */
  offered(networkId: number, from: bigint, limit: number): readonly AddressRange[] {
    const node = this.state().space.node(networkId)
    if (node === null) return []
    const passed = this.#passedOver(node)
    if (passed.length === 0) return offeredHostRanges(node, from, limit)
    const stretches: AddressRange[] = []
    for (const stretch of openStretches(node, passed, from))
      if (stretches.push(stretch) >= limit) break
    return stretches
  }

  /** The same addresses, in the order in which requests for a single address would receive them. */
  nextFree(networkId: number): Iterable<AddressRange> {
    const node = this.state().space.node(networkId)
    if (node === null) return []
    return inOrderOfChoice(this.#moment(), choosableInNetwork(node, this.#passedOver(node)))
  }

  /** The first `limit` of the largest blocks in which the next free subnet may lie, from an address on. */
  nextFreeBlocks(networkId: number, limit: number, from = 0n): readonly Cidr[] {
    const node = this.state().space.node(networkId)
    return node === null ? [] : unusedBlocksOf(this.#moment(), node, from, limit)
  }

  /** Like `nextFree`, for a range. */
  nextFreeInRange(id: number): Iterable<AddressRange> {
    const place = this.state().space.ranges.get(id)
    if (place === null) return []
    const moment = this.#moment()
    return inOrderOfChoice(moment, choosableInRange(moment, place, this.#passedOver(place.node)))
  }

  /** The range's free addresses that nothing uses, in address order. It ignores what a restore may have lost. */
  unusedInRange(id: number, from = 0n): Iterable<AddressRange> {
    const place = this.state().space.ranges.get(id)
    if (place === null) return []
    const moment = this.#moment()
    const { first, last } = place.range
    const bounds = { first: from > first ? from : first, last }
    return unusedOf(moment, { ...choosableInRange(moment, place, []), bounds })
  }

  /** The addresses of a run that nothing would use if it were opened as a range, in address order. */
  unusedInRun(networkId: number, run: AddressRange): Iterable<AddressRange> {
    const node = this.state().space.node(networkId)
    if (node === null) return [run]
    return unusedPartsOf(this.#moment(), { network: node.network, node, passed: [] }, run)
  }

  /**
   * Whether a record, a DHCP setting, a node or a recent sighting shows that an address of a DHCP range is in use.
   * @param run stands for the range, if it has not been opened yet
   */
  isInUse(networkId: number, value: bigint, run?: AddressRange): boolean {
    const node = this.state().space.node(networkId)
    if (node === null) return false
    const { network } = node
    const moment = this.#moment()
    const address = { first: value, last: value }
    const ignoresReferences = hasGeneratedName(moment, node, value, run)
    return firstUseIn(moment, { network, node, passed: [], ignoresReferences }, address) !== null
  }

  /** The addresses of a part of the network that another DHCP server must not lease, in address order. */
  withheldFromPools(networkId: number, part: AddressRange): AddressRange[] {
    const node = this.state().space.node(networkId)
    return node === null ? [] : [...withheldFromPools(this.#moment(), node, part)]
  }

  /** Whether the network is a container, or seems to exist only to group subnets or blocks. */
  isGroup(networkId: number): boolean {
    const node = this.state().space.node(networkId)
    if (node === null) return false
    return statusOf(node.network.tags) === 'container' || onlyGroupsOthers(node)
  }

  /** Up to `limit` records and DHCP settings that refer to the address. */
  referencesTo(
    vrfId: number,
    address: Address,
    limit: number,
    isShown: (reference: Reference) => boolean = () => true,
  ): Reference[] {
    const found: Reference[] = []
    for (const reference of referencesTo({ state: this.state(), rows: this.rows }, vrfId, address))
      if (isShown(reference) && found.push(reference) >= limit) break
    return found
  }

  /** Returns a function that counts a pool's unallocated VLAN numbers that networks use without naming a VLAN. */
  bareVlanCounter(): ReturnType<typeof bareVlanCounter> {
    const { numbers, space, cluster } = this.state()
    const version = cluster?.commandVersion ?? 1
    return bareVlanCounter({ rows: this.rows, numbers, space, version })
  }

  #passedOver(node: NetworkNode): readonly AddressRange[] {
    return passedOver(this.#moment(), node)
  }

  #moment(): ReturnType<typeof momentOf> {
    return momentOf(this.state(), this.rows)
  }
}
