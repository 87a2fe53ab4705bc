// Converts stored entities to export entries, one per row of the exported file. An import compares its rows with them.

import {
  type Allocation,
  type CustomField,
  type CustomFields,
  type Details,
  type DnsRecord,
  dhcpOf,
  fieldsOfHost,
  fieldsOfScope,
  formatAddress,
  formatCidr,
  formatNumber,
  formatSecondary,
  type HostFacts,
  holdersOf,
  hostSettingsOf,
  isDhcpLease,
  isOldVlanLink,
  isShared,
  isSingleAddress,
  lastAddress,
  type Network,
  type NumberClaim,
  type NumberPool,
  type Range,
  type RangeLookup,
  type Reservation,
  type SubnetFacet,
  type Tag,
  type Vlan,
  type Vrf,
  withFinalDot,
  withOrigin,
  withoutDhcpFields,
  wordsOfData,
  type Zone,
} from '../ledger/index.js'
import { timestamp } from '../lib/index.js'
import { type Entry, hostDetailNames, OBJECT_ID } from './entry.js'

// The most frequent entries are object literals without spreads, for speed: an export may have a million of them.

export function vrfEntry({ id, name, description, details }: Vrf): Entry {
  return {
    entry: 'vrf',
    vrf: name,
    description: nonEmpty(description),
    ...detailsOf(details),
    [OBJECT_ID]: id,
  }
}

export function networkEntry(
  vrf: string,
  network: Network,
  vlan: Vlan | null,
  ranges: RangeLookup,
): Entry {
  const { description, tags, holdHours, subnet, family } = network
  const gateway = subnet?.gateway ?? null
  const [scope, fields] = [dhcpOf(network), subnet ? portableFields(subnet, vlan) : {}]
  return {
    entry: 'network',
    vrf,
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
    dhcp_settings: nonEmpty(scope && fieldsOfScope(scope, ranges)),
    aggregate: network.aggregate,
    [OBJECT_ID]: network.id,
  }
}

function portableFields(subnet: SubnetFacet, vlan: Vlan | null): CustomFields {
  const { vlan: id, ...others } = subnet.customFields
  const isLink = subnet.vlanClaimId === null && vlan !== null
  return isLink || isOldVlanLink(id, subnet.vlanId) ? others : subnet.customFields
}

/** @param network the network's CIDR; undefined outside every network */
export function rangeEntry(vrf: string, network: string | undefined, range: Range): Entry {
  return {
    entry: 'named-range',
    vrf,
    network,
    address: formatAddress(range.family, range.first),
    last_address: formatAddress(range.family, range.last),
    name: nonEmpty(range.name),
    description: nonEmpty(range.description),
    tags: nonEmpty(range.tags),
    custom_fields: nonEmpty(withKeptMask(range.customFields, range.keptMask)),
    outside: network === undefined || undefined,
    [OBJECT_ID]: range.id,
  }
}

/** @returns null if the network is not a region */
export function regionEntry(vrf: string, network: Network): Entry | null {
  const { region } = network
  if (region === null) return null
  const { name, owner, status } = region
  const networkFields = { vrf, network: formatCidr(network) }
  return {
    entry: 'region',
    ...networkFields,
    name,
    owner: nonEmpty(owner),
    status,
    [OBJECT_ID]: network.id,
  }
}

/** @returns null if the network has no pool */
export function ipPoolEntry(vrf: string, network: Network): Entry | null {
  if (network.pool === null) return null
  const { name: pool, strategy, description } = network.pool
  const networkFields = { vrf, network: formatCidr(network) }
  return {
    entry: 'pool',
    kind: 'ip',
    pool,
    ...networkFields,
    strategy,
    description: nonEmpty(description),
    [OBJECT_ID]: network.id,
  }
}

/**
 * The entry for an allocated address, range or block.
 * @param network as for `rangeEntry` @param inside the address that its `natInsideId` names
 */
export function claimEntry(
  vrf: string,
  network: string | undefined,
  allocation: Allocation,
  inside: NatInside | null = null,
  isTtlCapped = false,
): Entry {
  const { family, first, last, prefixLength, details, expiresMs } = allocation
  const address = formatAddress(family, first)
  const isBlock = prefixLength !== null
  const isSingle = first === last
  const settings = hostSettingsOf(allocation)
  return {
    entry: isBlock ? 'block' : isSingle ? 'address' : 'range',
    vrf,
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
    custom_fields: nonEmpty(
      withKeptMask(
        natInsideId(allocation) === null
          ? details?.customFields
          : withoutNat(details?.customFields),
        details?.keptMask,
      ),
    ),
    outside: network === undefined || undefined,
    holders: nonEmpty(holdersOf(allocation)),
    shared: isShared(allocation) || undefined,
    dhcp: isDhcpLease(allocation) || undefined,
    unpublished: details?.unpublished || undefined,
    nat_inside: inside === null ? undefined : natText(vrf, inside),
    host_details: details?.host ? hostDetailsOf(details.host) : undefined,
    dhcp_host_settings: settings === null ? undefined : fieldsOfHost(settings),
    other_macs: details?.otherMacs,
    ttl_capped: (isSingle && isTtlCapped) || undefined,
    [OBJECT_ID]: allocation.id,
  }
}

/** An import stores a kept mask as one that a client has set, so NetBox clients see the same afterwards. */
function withKeptMask(
  fields: CustomFields | undefined,
  keptMask: number | undefined,
): CustomFields | undefined {
  return keptMask === undefined ? fields : { ...fields, mask_length: keptMask }
}

export type NatInside = { readonly vrf: string; readonly ip: string }

/** The id means nothing in another cluster, so it is never exported. */
export function natInsideId({ kind, details }: Allocation): number | null {
  const id = details?.customFields.nat_inside
  return kind === 'address' && typeof id === 'number' ? id : null
}

/** @param vrf that of the outside address */
export function natText(vrf: string, inside: NatInside): string {
  return inside.vrf === vrf ? inside.ip : `${inside.ip}@${inside.vrf}`
}

function withoutNat({ nat_inside: _, ...others }: CustomFields = {}): CustomFields {
  return others
}

function hostDetailsOf(host: HostFacts): CustomFields {
  const details = Object.entries(hostDetailNames).map(([key, name]) => [key, host[name]])
  return Object.fromEntries(details.filter(([, text]) => text !== null))
}

/** Says nothing of who had it, which is history. */
export function holdEntry(vrf: string, network: string | undefined, held: Allocation): Entry {
  const { address, last_address, block, outside } = claimEntry(vrf, network, held)
  const place = { vrf, network, address, last_address, block }
  return {
    entry: 'hold',
    ...place,
    expires_at: timestamp(held.heldUntilMs ?? 0),
    outside,
    [OBJECT_ID]: held.id,
  }
}

export function reservationEntry(
  vrf: string,
  network: string | undefined,
  reservation: Reservation,
): Entry {
  const { family, first, holder, reason, expiresMs, details } = reservation
  return {
    entry: 'reservation',
    vrf,
    network,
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
    [OBJECT_ID]: reservation.id,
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
    [OBJECT_ID]: pool.id,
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
    [OBJECT_ID]: allocatedNumber.id,
  }
}

export function zoneEntry(vrf: string | undefined, zone: Zone): Entry {
  const { name, networks, ttl, ns, contact, secondaries, tsigKey } = zone
  return {
    ...{ entry: 'zone', vrf, zone: name },
    ...(networks.length > 0 && { networks }),
    ...{ ttl, ns, contact },
    ...(secondaries.length > 0 && { secondaries: secondaries.map(formatSecondary) }),
    tsig_key: tsigKey ?? undefined,
    ns_ttl: zone.nsTtl,
    [OBJECT_ID]: zone.id,
  }
}

export function recordEntry(
  vrf: string | undefined,
  zone: Zone,
  { id, name, type, data, ttl, strings }: DnsRecord,
): Entry {
  // A target without any dot would be read as relative to the zone.
  const dotted = (target: string) => (target.includes('.') ? target : `${target}.`)
  const hasNames = withFinalDot(type, data) !== data
  const text = hasNames ? withOrigin(type, wordsOfData(data), dotted) : data
  return {
    entry: 'record',
    vrf,
    zone: zone.name,
    name,
    type,
    data: text || undefined,
    ttl,
    strings,
    [OBJECT_ID]: id,
  }
}

export function tagEntry({ id, name, color, description, details }: Tag): Entry {
  return {
    entry: 'tag',
    name,
    color: nonEmpty(color),
    description: nonEmpty(description),
    ...detailsOf(details),
    [OBJECT_ID]: id,
  }
}

export function fieldEntry(field: CustomField): Entry {
  return {
    entry: 'field',
    applies_to: field.entityType,
    name: field.fieldName,
    type: field.fieldType,
    required: field.isRequired || undefined,
    options: nonEmpty(field.fieldOptions),
    ...detailsOf(field.details),
    [OBJECT_ID]: field.id,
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
