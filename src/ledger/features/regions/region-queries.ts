// Finds a country's next free region (a 10.X.Y.0/24 with X in the country's range). Used by both commands and reads.

import { type Chooser, setAsideIn } from '../../core/access/granted-space.js'
import type { LedgerRows } from '../../core/ports.js'
import {
  type AddressRange,
  type Cidr,
  hostBits,
  lastAddress,
  networkRange,
  rangeContains,
} from '../../space/address/range.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import { lowestFreeRegionStart } from '../../space/networks/free-region-search.js'
import { offeredSpace } from '../../space/networks/network-node.js'
import { REGION_PREFIX_LENGTH, rangeOfX } from '../../space/networks/region-cidr.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { Country } from './entities.js'
import { ReservationCursor } from './reservation-cursor.js'

/** The country's lowest 10.X.Y.0/24 with no network, allocation, range or reservation that is not set aside for others. */
export function nextRegion(
  chooser: Chooser & { readonly rows: LedgerRows },
  { xFirst, xLast }: Country,
): Cidr | null {
  const { space } = chooser.state
  const { first, last } = rangeOfX(xFirst, xLast)
  for (let from = first; from <= last; ) {
    const cidr = lowestFreeRegion({ space, rows: chooser.rows }, { first: from, last })
    if (cidr === null) return null
    const parent = space.locate(DEFAULT_VRF_ID, cidr).parent?.network ?? null
    const obstacles = setAsideIn(chooser, DEFAULT_VRF_ID, cidr, parent)
    // A scope that covers the whole country is meant for all of its regions.
    const inCountry = obstacles.filter(one => !rangeContains(networkRange(one), { first, last }))
    if (inCountry.length === 0) return cidr
    from = lastAddress(cidr) + 1n
  }
  return null
}

export function lowestFreeRegion(
  { space, rows }: { readonly space: AddressSpace; readonly rows: LedgerRows },
  range: AddressRange,
): Cidr | null {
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
