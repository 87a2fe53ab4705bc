// Finds a country's next free region (a 10.X.Y.0/24 with X in the country's range). Used by both commands and reads.
import type { Cidr } from '../address/range.js'
import type { AddressSpace } from '../address-space/address-space.js'
import { lowestFreeRegionStart } from '../address-space/free-region-search.js'
import type { LedgerRows } from '../ports.js'
import { DEFAULT_VRF_ID } from '../rules/cluster.js'
import type { Country } from './entities.js'
import { REGION_PREFIX_LENGTH, rangeOfX } from './region-cidr.js'
import { ReservationCursor } from './reservation-cursor.js'

/** The country's lowest 10.X.Y.0/24 with no network, allocation or reservation, or null. */
export function nextRegion(
  { space, rows }: { readonly space: AddressSpace; readonly rows: LedgerRows },
  { xFirst, xLast }: Country,
): Cidr | null {
  const range = rangeOfX(xFirst, xLast)
  const reservations = new ReservationCursor(rows, { vrfId: DEFAULT_VRF_ID, family: 4, ...range })
  const roots = space.roots(DEFAULT_VRF_ID, 4)
  // `lowestFreeRegionStart` returns the first address of the lowest free /24 in the range.
  const first = lowestFreeRegionStart(roots, range, address => reservations.seek(address))
  return first === null ? null : { family: 4, first, prefixLength: REGION_PREFIX_LENGTH }
}
