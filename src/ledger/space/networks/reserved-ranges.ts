// The disjoint ranges covered by a network's CIDR reservations.
// Operations are O(log n), since every part of a network may have its own reservation.
import type { AddressRange } from '../address/range.js'
import { IntervalTree } from '../free-space/interval-tree.js'
import { keysOf } from '../free-space/keys.js'

/**
 * Stored as offsets from a base address, like free space; `keysOf` gives that `origin` and the offsets' `width` in
 * 32-bit words. null if there are none, as in nearly every network.
 */
export type ReservedRanges = IntervalTree | null

/** The network that contains the ranges. */
type RangeOwner = { readonly range: AddressRange; reservedRanges: ReservedRanges }

export function isInReserved({ range, reservedRanges }: RangeOwner, address: bigint): boolean {
  if (reservedRanges === null) return false
  const offset = address - keysOf(range).origin
  const before = reservedRanges.atOrBefore(offset)
  return before !== null && offset <= before.last
}

/** The range must be inside the network and overlap no other reserved range. */
export function addReserved(owner: RangeOwner, { first, last }: AddressRange): void {
  const { width, origin } = keysOf(owner.range)
  owner.reservedRanges ??= new IntervalTree(width)
  owner.reservedRanges.insert({ first: first - origin, last: last - origin })
}

/** The range must have been added before. */
export function dropReserved(owner: RangeOwner, { first }: AddressRange): void {
  const { reservedRanges, range } = owner
  reservedRanges?.remove(first - keysOf(range).origin)
  if (reservedRanges?.count === 0) owner.reservedRanges = null
}
