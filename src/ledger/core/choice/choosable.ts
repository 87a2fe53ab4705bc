// The free addresses of a network or range from which single addresses are chosen.

import { REFERENCE_VERSION } from '../../declarations/command-versions.js'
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
import type { Area } from './uses.js'

export type StateAndVersion = Pick<CommandContext, 'state' | 'version'>

export type Choosable = Area & {
  readonly node: NetworkNode
  readonly bounds: AddressRange
  /** A free space that contains all of the choosable addresses, and possibly others. */
  readonly space: FreeSpace
  /** Lists the addresses from `first` on, in address order. */
  readonly from: (first: bigint) => Iterable<AddressRange>
}

/** The network's free addresses outside its ranges, except the `passed` ones. */
export function choosableInNetwork(node: NetworkNode, passed: readonly AddressRange[]): Choosable {
  return {
    network: node.network,
    node,
    passed,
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
    network: node.network,
    node,
    passed,
    bounds: range,
    space: node.space,
    from: first => without(next => freeInRange(source, place, next), passed, first),
  }
}

/** The choosable addresses that are not referenced, in address order. */
export function* unreferencedOf(
  { state, version }: StateAndVersion,
  { node, bounds, space, from }: Choosable,
): Generator<AddressRange> {
  if (version < REFERENCE_VERSION) return yield* from(bounds.first)
  const { addresses } = state.references
  for (let first = bounds.first; ;) {
    const found = addresses.firstUnreferenced(node.network, space, { first, last: bounds.last })
    if (found === null) return
    const [choosable] = from(found.first)
    if (choosable === undefined) return
    const common = intersectRanges(found, choosable)
    if (common !== null) yield common
    first = common === null ? choosable.first : common.last + 1n
  }
}
