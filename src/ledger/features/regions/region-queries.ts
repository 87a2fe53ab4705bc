// Finds a country's next free region (a 10.X.Y.0/24 with X in the country's range). Used by both commands and reads.

import type { LedgerRows } from '../../core/ports.js'
import { type Cidr, hostBits } from '../../space/address/range.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import { lowestFreeRegionStart } from '../../space/networks/free-region-search.js'
import { offeredSpace } from '../../space/networks/network-node.js'
import { REGION_PREFIX_LENGTH, rangeOfX } from '../../space/networks/region-cidr.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { Country } from './entities.js'
import { ReservationCursor } from './reservation-cursor.js'

/** The country's lowest 10.X.Y.0/24 with no network, allocation, range or reservation, or null. */
export function nextRegion(
  { space, rows }: { readonly space: AddressSpace; readonly rows: LedgerRows },
  { xFirst, xLast }: Country,
): Cidr | null {
  const range = rangeOfX(xFirst, xLast)
  const reservations = new ReservationCursor(rows, { vrfId: DEFAULT_VRF_ID, family: 4, ...range })
  const roots = space.roots(DEFAULT_VRF_ID, 4)
  const outside = space.outside.of(DEFAULT_VRF_ID, 4)
  const nextTaken = (first: bigint) => {
    const free =
      outside && offeredSpace(outside).firstBlockFrom(first, hostBits(4, REGION_PREFIX_LENGTH))
    if (outside === null || free === first) return reservations.seek(first)
    return { first, last: free === null ? range.last : free - 1n }
  }
  // `lowestFreeRegionStart` returns the first address of the lowest free /24 in the range.
  const first = lowestFreeRegionStart(roots, range, nextTaken)
  return first === null ? null : { family: 4, first, prefixLength: REGION_PREFIX_LENGTH }
}
