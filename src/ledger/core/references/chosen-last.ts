// The order in which single addresses are chosen: the unreferenced ones first, and then the referenced ones.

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

type Moment = Pick<CommandContext, 'state' | 'version'>

/** The addresses of a network or range that automatic allocation may choose. */
export type Choosable = {
  readonly node: NetworkNode
  readonly bounds: AddressRange
  /** All of the addresses are free in this space. */
  readonly space: FreeSpace
  /** Lists the addresses from `first` on, in address order. */
  readonly from: (first: bigint) => Iterable<AddressRange>
}

/** The network's free addresses outside its ranges, except the `passed` ones. */
export function choosableInNetwork(node: NetworkNode, passed: readonly AddressRange[]): Choosable {
  return {
    node,
    bounds: node.usable,
    space: offeredSpace(node),
    from: first => openStretches(node, passed, first),
  }
}

/** The range's free addresses, except the `passed` ones. */
export function choosableInRange(
  source: Pick<CommandContext, 'rows'>,
  place: RangePlace,
  passed: readonly AddressRange[],
): Choosable {
  const { node, range } = place
  return {
    node,
    bounds: range,
    space: node.space,
    from: first => without(next => freeInRange(source, place, next), passed, first),
  }
}

export function isChosenLast({ state, version }: Moment, vrfId: number, address: Address): boolean {
  return version >= REFERENCE_VERSION && state.references.addresses.has(vrfId, address)
}

/** The choosable addresses that are not chosen last, in address order. */
export function* unreferencedOf(
  { state, version }: Moment,
  { node, bounds, space, from }: Choosable,
): Generator<AddressRange> {
  if (version < REFERENCE_VERSION) return yield* from(bounds.first)
  const { addresses } = state.references
  for (let first = bounds.first; ; ) {
    const found = addresses.firstUnreferenced(node.network, space, { first, last: bounds.last })
    if (found === null) return
    const [open] = from(found.first)
    if (open === undefined) return
    const common = intersectRanges(found, open)
    if (common !== null) yield common
    first = common === null ? open.first : common.last + 1n
  }
}

/** All choosable addresses, in the order in which successive requests would receive them. */
export function* inOrderOfChoice(moment: Moment, choosable: Choosable): Generator<AddressRange> {
  yield* unreferencedOf(moment, choosable)
  if (moment.version < REFERENCE_VERSION) return
  const { vrfId, family } = choosable.node.network
  for (const free of choosable.from(choosable.bounds.first))
    yield* moment.state.references.addresses.within(vrfId, family, free)
}
