// Plans what a DHCP server's files say about addresses and networks that an earlier import, or our server, has filled.

import {
  type Allocation,
  dhcpOf,
  fieldsOfScope,
  isDhcpField,
  isDhcpLease,
  isImportedLease,
  isImportedScope,
  type Network,
  withoutDhcpFields,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import type { AddressItem, NetworkItem, RangeItem } from '../rows.js'
import { claimStep } from './steps.js'
import { addVerdict, refused, unchangedVerdict, type Verdict } from './verdict.js'

/** Whether the row stands for addresses that a server hands out, and not for one client's. */
export function isScopeItem({ tags, mac, expiresMs }: AddressItem | RangeItem): boolean {
  return tags.includes(IMPORTED_TAG) && mac === null && expiresMs === null
}

/** For a row whose address is in `stored`. @returns null unless the row is a lease, and meets a scope or a lease */
export function leaseVerdict(vrf: string, item: AddressItem, stored: Allocation): Verdict | null {
  if (!item.tags.includes(IMPORTED_TAG) || isScopeItem(item)) return null
  const isSameClient = (stored.details?.mac ?? null) === item.mac
  if (isDhcpLease(stored))
    return isSameClient ? unchangedVerdict() : refused('it is leased to another client here')
  const step = claimStep(vrf, item, { isLease: true })
  if (isImportedScope(stored)) return addVerdict(step)
  const isLater = (item.expiresMs ?? Infinity) > (stored.expiresMs ?? Infinity)
  return isImportedLease(stored) && isLater
    ? addVerdict(step, 'it replaces the lease of an earlier import')
    : null
}

/** Kea writes a lease for a fixed address too. That may fill in a name or a MAC, but does not mark it as a lease. */
export function forFixedAddress(item: AddressItem, stored: Allocation): AddressItem {
  const isLease = item.expiresMs !== null || stored.tags.includes('status=reserved')
  if (!isLease || !item.tags.includes(IMPORTED_TAG) || stored.tags.includes(IMPORTED_TAG))
    return item
  const { holders: _, ...details } = item
  return { ...details, tags: item.tags.filter(tag => tag !== IMPORTED_TAG) }
}

/** A file changes nothing about a scope that is served. `kept` says so, if they differ. */
export function withoutServedSettings(
  item: NetworkItem,
  known: Network,
): { readonly item: NetworkItem; readonly kept: readonly string[] } {
  const scope = dhcpOf(known)
  if (scope === null) return { item, kept: [] }
  const served = fieldsOfScope(scope)
  const kept = Object.entries(item.customFields)
    .filter(([name, value]) => isDhcpField(name) && String(served[name]) !== String(value))
    .map(([name, value]) => `${name} is ${served[name] ?? 'empty'} here and ${value} in the file`)
  return { item: { ...item, customFields: withoutDhcpFields(item.customFields) }, kept }
}
