// The order in which single addresses are chosen: the unreferenced ones first, and then the referenced ones.

import { REFERENCE_VERSION } from '../../records/command-versions.js'
import type { Address } from '../../space/address/address-text.js'
import type { AddressRange } from '../../space/address/range.js'
import type { FreeSpace } from '../../space/free-space/free-space.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'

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
