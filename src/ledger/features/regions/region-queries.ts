// Finds a country's next free region (a 10.X.Y.0/24 with X in the country's range). Used by both commands and reads.

import { setAsideIn } from '../../core/access/granted-space.js'
import { checkDataConfirmed } from '../../core/choice/unconfirmed.js'
import { chooseUnused } from '../../core/choice/unused.js'
import { firstUseIn, type PlaceChooser } from '../../core/choice/uses.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { LedgerRows } from '../../core/ports.js'
import { UNUSED_CHOICE_VERSION } from '../../declarations/command-versions.js'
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

/** The country's lowest 10.X.Y.0/24 that is free, that nothing uses, and that is not set aside for others. */
export function nextRegion(chooser: PlaceChooser, country: Country): Cidr | Refused {
  const unconfirmed = checkDataConfirmed(chooser)
  if (unconfirmed !== null) return unconfirmed
  const { space } = chooser.state
  const regions = space.regions.countIn(country.xFirst, country.xLast)
  const shortage = { code: 'country-exhausted', country: country.code, regions } as const
  const candidates = freeRegionsOf(chooser, country)
  if (chooser.version < UNUSED_CHOICE_VERSION) {
    const [lowest] = candidates
    return lowest ?? refuse(shortage)
  }
  const area = { network: { vrfId: DEFAULT_VRF_ID, family: 4 }, node: null, passed: [] } as const
  const used: AddressRange[] = []
  return chooseUnused(chooser, {
    area,
    usual: null,
    findUnused: () => {
      for (const cidr of candidates) {
        if (firstUseIn(chooser, area, networkRange(cidr)) === null) return cidr
        used.push(networkRange(cidr))
      }
      return null
    },
    free: () => used,
    shortage: () => shortage,
  })
}

/** The /24s with no network, allocation, range or reservation that are not set aside for others, in address order. */
function* freeRegionsOf(chooser: PlaceChooser, { xFirst, xLast }: Country): Generator<Cidr> {
  const { space } = chooser.state
  const { first, last } = rangeOfX(xFirst, xLast)
  for (let from = first; from <= last;) {
    const cidr = lowestFreeRegion({ space, rows: chooser.rows }, { first: from, last })
    if (cidr === null) return
    const parent = space.locate(DEFAULT_VRF_ID, cidr).parent?.network ?? null
    const obstacles = setAsideIn(chooser, DEFAULT_VRF_ID, cidr, parent)
    // A scope that covers the whole country is meant for all of its regions.
    const inCountry = obstacles.filter(one => !rangeContains(networkRange(one), { first, last }))
    if (inCountry.length === 0) yield cidr
    from = lastAddress(cidr) + 1n
  }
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
