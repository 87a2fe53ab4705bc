// Converts stored entities to export entries, one per row of the exported file.

import type { Entry } from '../../export/index.js'
import {
  type Allocation,
  type CustomFields,
  type Details,
  dhcpOf,
  fieldsOfScope,
  formatAddress,
  formatCidr,
  formatNumber,
  holdersOf,
  isDhcpLease,
  isOldVlanLink,
  isShared,
  isSingleAddress,
  lastAddress,
  type Network,
  type NumberClaim,
  type NumberPool,
  type Range,
  type Reservation,
  type SubnetFacet,
  type Vlan,
  type Vrf,
  withoutDhcpFields,
} from '../../ledger/index.js'
import { timestamp } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'

// The most frequent entries are object literals without spreads, for speed: an export may have a million of them.

export function vrfEntry({ name, description, details }: Vrf): Entry {
  return { entry: 'vrf', vrf: name, description: nonEmpty(description), ...detailsOf(details) }
}

export function networkEntry(vrf: Vrf, network: Network, vlan: Vlan | null): Entry {
  const { description, tags, holdHours, subnet, family } = network
  const gateway = subnet?.gateway ?? null
  const [scope, fields] = [dhcpOf(network), subnet ? portableFields(subnet, vlan) : {}]
  return {
    entry: 'network',
    vrf: vrf.name,
    network: formatCidr(network),
    gateway: gateway === null ? undefined : formatAddress(family, gateway),
    vlan: nonEmpty(subnet?.vlanId),
    location: nonEmpty(subnet?.location),
    hold_hours: holdHours === 0 ? undefined : holdHours,
    description: nonEmpty(description),
    tags: nonEmpty(tags),
    custom_fields: nonEmpty(scope === null ? fields : withoutDhcpFields(fields)),
    all_usable: network.allUsable || undefined,
    vlan_pool: vlan?.pool.name,
    holders: nonEmpty(holdersOf(network)),
    dhcp_settings: nonEmpty(scope && fieldsOfScope(scope)),
  }
}

function portableFields(subnet: SubnetFacet, vlan: Vlan | null): CustomFields {
  const { vlan: id, ...others } = subnet.customFields
  const isLink = subnet.vlanClaimId === null && vlan !== null
  return isLink || isOldVlanLink(id, subnet.vlanId) ? others : subnet.customFields
}

/** @param network the network's CIDR; undefined outside every network */
export function rangeEntry(vrf: Vrf, network: string | undefined, range: Range): Entry {
  return {
    entry: 'named-range',
    vrf: vrf.name,
    network,
    address: formatAddress(range.family, range.first),
    last_address: formatAddress(range.family, range.last),
    name: nonEmpty(range.name),
    description: nonEmpty(range.description),
    tags: nonEmpty(range.tags),
    custom_fields: nonEmpty(range.customFields),
    outside: network === undefined || undefined,
  }
}

/** @returns null if the network is not a region */
export function regionEntry(vrf: Vrf, network: Network): Entry | null {
  const { region } = network
  if (region === null) return null
  const { name, owner, status } = region
  const networkFields = { vrf: vrf.name, network: formatCidr(network) }
  return { entry: 'region', ...networkFields, name, owner: nonEmpty(owner), status }
}

/** @returns null if the network has no pool */
export function ipPoolEntry(vrf: Vrf, network: Network): Entry | null {
  if (network.pool === null) return null
  const { name: pool, strategy, description } = network.pool
  const networkFields = { vrf: vrf.name, network: formatCidr(network) }
  return {
    entry: 'pool',
    kind: 'ip',
    pool,
    ...networkFields,
    strategy,
    description: nonEmpty(description),
  }
}

/** The entry for an allocated address, range or block. @param network as for `rangeEntry` */
export function claimEntry(vrf: Vrf, network: string | undefined, allocation: Allocation): Entry {
  const { family, first, last, prefixLength, details, expiresMs } = allocation
  const address = formatAddress(family, first)
  const isBlock = prefixLength !== null
  const isSingle = first === last
  return {
    entry: isBlock ? 'block' : isSingle ? 'address' : 'range',
    vrf: vrf.name,
    network,
    address: isBlock ? undefined : address,
    last_address: isBlock || isSingle ? undefined : formatAddress(family, last),
    block: isBlock ? `${address}/${prefixLength}` : undefined,
    hostname: nonEmpty(allocation.hostname),
    mac: nonEmpty(details?.mac),
    owner: nonEmpty(allocation.owner),
    device_type: nonEmpty(details?.deviceType),
    location: nonEmpty(details?.location),
    expires_at: expiresMs === null ? undefined : timestamp(expiresMs),
    description: nonEmpty(allocation.description),
    tags: nonEmpty(allocation.tags),
    custom_fields: nonEmpty(details?.customFields),
    outside: network === undefined || undefined,
    holders: nonEmpty(holdersOf(allocation)),
    shared: isShared(allocation) || undefined,
    dhcp: isDhcpLease(allocation) || undefined,
    unpublished: details?.unpublished || undefined,
  }
}

export function reservationEntry(reads: Reads, vrf: string, reservation: Reservation): Entry {
  const { family, first, holder, reason, expiresMs, networkId, details } = reservation
  const network = networkId === null ? null : reads.network(networkId)
  return {
    entry: 'reservation',
    vrf,
    network: network === null ? undefined : formatCidr(network),
    address: formatAddress(family, first),
    last_address: isSingleAddress(reservation)
      ? undefined
      : formatAddress(family, lastAddress(reservation)),
    owner: nonEmpty(holder),
    expires_at: expiresMs === null ? undefined : timestamp(expiresMs),
    description: nonEmpty(reason),
    hostname: nonEmpty(details?.hostname),
    mac: nonEmpty(details?.mac),
    host_owner: nonEmpty(details?.owner),
    host_description: nonEmpty(details?.description),
    tags: nonEmpty(details?.tags),
    custom_fields: nonEmpty(details?.customFields),
  }
}

export function poolEntry(pool: NumberPool): Entry {
  const { name, kind, administrator, format, rangeStart, rangeEnd, description, details } = pool
  return {
    entry: 'pool',
    pool: name,
    kind,
    number: rangeStart,
    last_number: rangeEnd,
    administrator: nonEmpty(administrator),
    format: nonEmpty(format),
    description: nonEmpty(description),
    ...detailsOf(details),
  }
}

export function numberEntry(pool: NumberPool, allocatedNumber: NumberClaim): Entry {
  const { value, name, owner, description, details } = allocatedNumber
  return {
    entry: 'number',
    pool: pool.name,
    kind: pool.kind,
    number: formatNumber(pool, value),
    name: nonEmpty(name),
    owner: nonEmpty(owner),
    description: nonEmpty(description),
    ...detailsOf(details),
    holders: nonEmpty(holdersOf(allocatedNumber)),
  }
}

function detailsOf(details: Details | null) {
  if (details === null) return {}
  const { title, tags, customFields } = details
  return { title: nonEmpty(title), tags: nonEmpty(tags), custom_fields: nonEmpty(customFields) }
}

/** Maps null and empty strings, arrays and objects to undefined, so that the field is omitted. */
function nonEmpty<Value extends string | number | readonly string[] | CustomFields>(
  value: Value | null | undefined,
): Value | undefined {
  if (value === null || value === undefined || value === '') return undefined
  // The loop body runs only if the object or array has an entry.
  if (typeof value === 'object') for (const _ in value) return value
  return typeof value === 'object' ? undefined : value
}
