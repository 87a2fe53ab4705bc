// The order in which single addresses are allocated automatically. An address is "referenced" if a DNS record or DHCP
// setting points to it. Referenced addresses are chosen only when no unreferenced address is free.

import { REFERENCE_VERSION } from '../../declarations/command-versions.js'
import type { Address } from '../../space/address/address-text.js'
import type { AddressRange } from '../../space/address/range.js'
import type { FreeSpace } from '../../space/free-space/free-space.js'
import {
  intersectRanges,
  type NetworkNode,
  offeredSpace,
} from '../../space/networks/network-node.js'
import type { RangePlace } from '../../space/networks/range-table.js'
import { freeInRange } from '../claims/range-places.js'
import type { CommandContext } from '../command-context.js'
import { openStretches, without } from '../dhcp/passed-over.js'

export type StateAndVersion = Pick<CommandContext, 'state' | 'version'>

/** The addresses of a network or range that automatic allocation may choose. */
export type Choosable = {
  readonly node: NetworkNode
  readonly bounds: AddressRange
  /** A free space that contains all of the choosable addresses, and possibly others. */
  readonly space: FreeSpace
  /** Lists the addresses from `first` on, in address order. */
  readonly from: (first: bigint) => Iterable<AddressRange>
}

/** The network's free addresses outside its ranges, except the `skipped` ones. */
export function choosableInNetwork(node: NetworkNode, skipped: readonly AddressRange[]): Choosable {
  return {
    node,
    bounds: node.usable,
    space: offeredSpace(node),
    from: first => openStretches(node, skipped, first),
  }
}

/** The range's free addresses, except the `skipped` ones. */
export function choosableInRange(
  source: Pick<CommandContext, 'rows'>,
  place: RangePlace,
  skipped: readonly AddressRange[],
): Choosable {
  const { node, range } = place
  return {
    node,
    bounds: range,
    space: node.space,
    from: first => without(next => freeInRange(source, place, next), skipped, first),
  }
}

export function isChosenLast(
  { state, version }: StateAndVersion,
  vrfId: number,
  address: Address,
): boolean {
  return version >= REFERENCE_VERSION && state.references.addresses.has(vrfId, address)
}

/** The choosable addresses that are not referenced, in address order. */
export function* unreferencedOf(
  { state, version }: StateAndVersion,
  { node, bounds, space, from }: Choosable,
): Generator<AddressRange> {
  if (version < REFERENCE_VERSION) return yield* from(bounds.first)
  const { addresses } = state.references
  for (let first = bounds.first; ; ) {
    const found = addresses.firstUnreferenced(node.network, space, { first, last: bounds.last })
    if (found === null) return
    const [choosable] = from(found.first)
    if (choosable === undefined) return
    const common = intersectRanges(found, choosable)
    if (common !== null) yield common
    first = common === null ? choosable.first : common.last + 1n
  }
}

/** All choosable addresses, in the order in which successive requests would receive them. */
export function* inOrderOfChoice(
  context: StateAndVersion,
  choosable: Choosable,
): Generator<AddressRange> {
  yield* unreferencedOf(context, choosable)
  if (context.version < REFERENCE_VERSION) return
  const { vrfId, family } = choosable.node.network
  for (const free of choosable.from(choosable.bounds.first))
    yield* context.state.references.addresses.within(vrfId, family, free)
}
