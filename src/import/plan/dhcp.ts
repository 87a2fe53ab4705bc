// Plans what a DHCP server's files say about addresses and networks that an earlier import, or our server, has filled.

import {
  type AddressRange,
  type Allocation,
  DEFAULT_VRF_NAME,
  dhcpOf,
  formatCidr,
  isDhcpField,
  isImportedLease,
  isImportedScope,
  type Network,
  parseWirePlace,
  WIRE_FIELD,
  wirePlacesIn,
  withoutDhcpFields,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import { type Clause, clause, uncoded } from '../clauses/clause.js'
import type { AddressItem, Compared, Fields, NetworkItem, RangeItem } from '../rows.js'
import { isLease } from './addresses/dynamic-addresses.js'
import { rangeOfHolder } from './networks/networks.js'
import { claimStep } from './steps.js'
import type { Holder, PlanningState } from './types.js'
import { addVerdict, refused, type Verdict, withNote } from './verdict.js'

/** Whether the row stands for addresses that a server hands out, and not for one client's. */
export function isScopeItem({ tags, mac, expiresMs }: AddressItem | RangeItem): boolean {
  return tags.includes(IMPORTED_TAG) && mac === null && expiresMs === null
}

/**
 * For a scope in which single addresses are taken: a named range occupies nothing, so it can lie around them.
 * @returns null if nothing is in it, or more than single addresses
 */
export function rangeAround(
  holders: readonly Holder[],
  { first, last }: AddressRange,
  plan: () => Verdict,
): Verdict | null {
  const isSingle = (holder: Holder) =>
    rangeOfHolder(holder).first === rangeOfHolder(holder).last &&
    !(holder.kind === 'allocation' && isImportedScope(holder.allocation))
  if (holders.length === 0 || !holders.every(isSingle)) return null
  const n = holders.filter(one => one.kind !== 'allocation' || !isLease(one.allocation)).length
  if (BigInt(n) > last - first) return refused(clause('row-range-full'))
  return withNote(plan(), n === 0 ? null : clause('row-range-around', { n }))
}

/** For a row whose address is in `stored`. @returns null unless the row is a lease, and meets an imported scope or lease */
export function leaseVerdict(vrf: string, item: AddressItem, stored: Allocation): Verdict | null {
  if (!item.tags.includes(IMPORTED_TAG) || isScopeItem(item)) return null
  const step = claimStep(vrf, item, { isLease: true })
  if (isImportedScope(stored)) return addVerdict(step)
  const isLater = (item.expiresMs ?? Infinity) > (stored.expiresMs ?? Infinity)
  return isImportedLease(stored) && isLater
    ? addVerdict(step, uncoded('it replaces the lease of an earlier import'))
    : null
}

/** Kea writes a lease for a fixed address too. That may fill in a name or a MAC, but does not mark it as a lease. */
export function forFixedAddress(item: AddressItem, stored: Allocation): AddressItem {
  const isLeaseRow = item.expiresMs !== null || stored.tags.includes('status=reserved')
  if (
    item.own ||
    !isLeaseRow ||
    !item.tags.includes(IMPORTED_TAG) ||
    stored.tags.includes(IMPORTED_TAG)
  )
    return item
  const { holders: _, ...details } = item
  return { ...details, expiresMs: null, tags: item.tags.filter(tag => tag !== IMPORTED_TAG) }
}

/** Sets the settings of a served scope apart from the network's custom fields. */
export function withServedSettings(
  item: NetworkItem,
  known: Network,
): NetworkItem & { readonly dhcpSettings?: Fields } {
  if (dhcpOf(known) === null) return item
  const settings = Object.entries(item.customFields).filter(([name]) => isDhcpField(name))
  const customFields = withoutDhcpFields(item.customFields)
  return { ...item, customFields, dhcpSettings: Object.fromEntries(settings) }
}

/** The row without the places on its wire that the caller may not name. The ledger would refuse all of it for them. */
export function withGrantedWire(
  state: PlanningState,
  vrf: string,
  item: NetworkItem,
): { readonly item: NetworkItem; readonly lost: Clause | null } {
  const asIs = { item, lost: null }
  if (!state.needsGrants || vrf !== DEFAULT_VRF_NAME) return asIs
  const known = state.network(vrf, item.cidr)
  // An import changes nothing that is served.
  if (known !== null && dhcpOf(known) !== null) return asIs
  const stored = wirePlacesIn(known?.subnet?.customFields)
  const mayName = (text: string): boolean => {
    const place = parseWirePlace(text)
    if (place === null || stored.includes(text)) return true
    return state.mayManage(vrf, place, state.network(vrf, formatCidr(place)))
  }
  const places = wirePlacesIn(item.customFields)
  const denied = places.filter(text => !mayName(text))
  if (denied.length === 0) return asIs
  const { [WIRE_FIELD]: _, ...others } = item.customFields
  const kept = places.filter(mayName).join(', ')
  const customFields = kept === '' ? others : { ...others, [WIRE_FIELD]: kept }
  const lost = clause('row-wire-needs-manage', { places: denied.join(', ') })
  return { item: { ...item, customFields }, lost }
}

/** A lease or scope is stored with a tag until it is taken over, and as served afterwards. This gives the row that form. */
export function inStoredForm<Of extends Compared & { readonly tags: readonly string[] }>(
  item: Of,
  isServed: boolean,
  storedTags: readonly string[],
): Of {
  const { own, tags } = item
  if (own === undefined)
    return isServed ? { ...item, tags: tags.filter(tag => tag !== IMPORTED_TAG) } : item
  if (isServed || !storedTags.includes(IMPORTED_TAG)) return item
  const { tags: _, holders: __, ...written } = own.written
  return { ...item, own: { ...own, written } }
}
