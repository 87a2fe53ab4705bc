// Recognises the names that a zone generates for the clients of a DHCP range, as BIND's `$GENERATE` does. Such a record
// names whoever has the address, so it does not show that a device is there. Otherwise, no new client would get an offer.

import { type AddressRange, rangeContains, rangeSize } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { referencesTo } from '../references/lookup.js'
import type { VrfFamily } from '../references/referenced-addresses.js'
import type { PlaceChooser } from './uses.js'

/** A smaller range may be full of devices that have their own records, so its names must also be numbered. */
const LARGE_RANGE_SIZE = 16n

/**
 * Whether only DNS records refer to the address, and every address of its range is referenced.
 * @param run stands for the range, if that has not been opened yet
 */
export function hasGeneratedName(
  chooser: PlaceChooser,
  { network, ranges }: NetworkNode,
  value: bigint,
  run?: AddressRange,
): boolean {
  const range = run ?? ranges?.overlapping({ first: value, last: value }, 1)[0]
  if (range === undefined) return false
  const referenced = chooser.state.references.addresses.firstIn(network, range)
  if (referenced === null || !rangeContains(referenced, range)) return false
  if (rangeSize(range) < LARGE_RANGE_SIZE && !hasNumberedNames(chooser, network, range))
    return false
  const references = referencesTo(chooser, network.vrfId, { family: network.family, value })
  return [...references].every(({ kind }) => kind === 'record')
}

/** Whether every address has a name that contains its last octet, such as `pool-102` for 10.3.0.102. */
function hasNumberedNames(
  chooser: PlaceChooser,
  { vrfId, family }: VrfFamily,
  { first, last }: AddressRange,
): boolean {
  for (let value = first; value <= last; value++) {
    const octet = new RegExp(`(?<!\\d)0*${value % 256n}(?!\\d)`)
    const isNumbered = referencesTo(chooser, vrfId, { family, value }).some(
      reference => reference.kind === 'record' && octet.test(reference.record.name),
    )
    if (!isNumbered) return false
  }
  return true
}
