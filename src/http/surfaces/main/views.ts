// How /api/v1 renders networks and allocations. Each field is a pair of its schema and its getter.

import { Type } from '@sinclair/typebox'
import {
  type Allocation as AllocationRow,
  allocationStatuses,
  dhcpOf,
  type Family,
  type Fullness as FullnessFigures,
  formatAddress,
  formatCidr,
  fqdnOf,
  holderOriginOf,
  isDhcpLease,
  isShared,
  macsOf,
  NEARLY_FULL_PERCENT,
  type Network as NetworkRow,
  type NetworkStatistics,
  type OutsideRanges,
} from '../../../ledger/index.js'
import { factNames, gatewayHostOf, type Reads } from '../../../service/index.js'
import { largeCount } from '../../answer/large-counts.js'
import { percentTenths } from '../../answer/percent.js'
import { enumSchemaOf, idSchema, noExtraFields, stringOrNull } from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, type ViewFields, view } from '../../answer/view.js'
import { customFieldsResponse } from '../../commands/address-facts.js'
import { holderOriginSchema, holdersField } from '../../commands/holder-fields.js'
import { formatId, formatNumberId } from '../../request/ids.js'
import { labelOf } from './networks/network-labels.js'
import { inheritedOf, inheritedSchema, ownLabelSchema } from './sites/inherited-labels.js'
import { sourceFields } from './sources/source-fields.js'

const DUPLICATES_MAX = 10

const revision = Type.Integer({ description: 'Log index of its last change; its ETag.' })
const onlyIfSet = 'This and the following fields appear only where they were set.'

export const networkId = idSchema('net-123')
export const networkCidr = Type.String({ examples: ['192.168.1.0/24'] })
export const networkVrf = Type.String({ description: 'Name of its address space.' })

const addressOrNull = (family: Family, address: bigint | null) =>
  address === null ? null : formatAddress(family, address)

/** @returns undefined if the network has never had a gateway, VLAN or other subnet field set */
export function gatewayOf({ family, subnet }: NetworkRow): string | null | undefined {
  return subnet === null ? undefined : addressOrNull(family, subnet.gateway)
}

export function vrfNameOf({ vrfId }: { readonly vrfId: number }, reads: Reads): string {
  return reads.vrf(vrfId)?.name ?? formatId.vrf(vrfId)
}

const flag = (description: string) => Type.Optional(Type.Boolean({ description }))

export const outsideField = [
  flag('true if it lies outside every network, else omitted.'),
  ({ networkId }: { readonly networkId: number }, { plan }: Reads) =>
    plan.isOutside(networkId) || undefined,
] as const

const Fullness = view<
  FullnessFigures & { readonly offered: bigint; readonly shortage: OutsideRanges | null }
>(
  'Fullness',
  {
    size: [largeCount(), ({ size }) => size],
    used: [largeCount(), ({ used }) => used],
    free: [largeCount(), ({ free }) => free],
    free_outside_ranges: [largeCount(), ({ offered }) => offered],
    percent: [Type.Number(), ({ used, size }) => percentTenths(used, size)],
    percent_outside_ranges: [
      Type.Optional(
        Type.Number({
          description: `How full the space outside ranges is, which automatic allocation uses. Present only from ${NEARLY_FULL_PERCENT} %, and not if the network is all range apart from its gateway, reservations and up to four hosts.`,
        }),
      ),
      ({ shortage }) =>
        shortage === null ? undefined : percentTenths(shortage.size - shortage.free, shortage.size),
    ],
  },
  {
    readOnly: true,
    description:
      'Of all usable addresses. Used is whatever is not free: allocations, holds, reservations, the gateway and inner networks.',
  },
)

export function fullnessOf({ id }: NetworkRow, { plan }: Reads): object | undefined {
  const figures = plan.fullness(id)
  if (figures === null) return undefined
  return Fullness.toObject({ ...figures, shortage: plan.shortageOutsideRanges(id) })
}
export const fullness = Fullness.schema

export function namedVlanOf(network: NetworkRow, { plan }: Reads): object | undefined {
  const vlan = plan.vlanOf(network)
  if (vlan === null) return undefined
  return { id: formatNumberId(vlan.claim.id), name: vlan.claim.name, pool_name: vlan.pool.name }
}

export function rangeCountOf({ id }: NetworkRow, { plan }: Reads): number | undefined {
  return plan.rangesOf(id).length || undefined
}

const labelField = (key: Parameters<typeof labelOf>[1], description: string) =>
  [
    Type.Optional(Type.String({ description })),
    ({ tags }: NetworkRow, { reads }: { readonly reads: Reads }) => labelOf(tags, key, reads),
  ] as const

export const inheritedField = [
  inheritedSchema,
  ({ id, tags }: NetworkRow, { reads }: { readonly reads: Reads }) =>
    inheritedOf({ networkId: id, tags }, reads),
] as const

/** The fields that a network also has in the response for the network tree. */
export const planFields: ViewFields<NetworkRow, { readonly reads: Reads }> = {
  tenant: labelField('tenant', 'Its slug; omitted if it has none.'),
  site: labelField('site', 'Its slug; omitted if it has none.'),
  role: labelField('role', 'Its slug; omitted if it has none.'),
  status: labelField('status', 'Omitted if it is active.'),
  all_usable: [
    flag('true if the first and last address are handed out too, else omitted.'),
    ({ allUsable }) => allUsable || undefined,
  ],
  vlan: [
    Type.Optional(
      Type.Object(
        { id: idSchema('num-1'), name: stringOrNull, pool_name: Type.String() },
        { title: 'NamedVlan', description: 'The VLAN that vlan_id stands for.', ...noExtraFields },
      ),
    ),
    (network, { reads }) => namedVlanOf(network, reads),
  ],
  range_count: [
    Type.Optional(Type.Integer({ readOnly: true, description: 'Omitted if 0.' })),
    (network, { reads }) => rangeCountOf(network, reads),
  ],
}

/**
 * `fullness` is included only in lists (`isListed`). The response for a single network omits it, because it changes
 * without changing the network's ETag.
 */
export type NetworkContext = {
  readonly reads: Reads
  readonly isListed?: true
  readonly adopted?: number
}

export const Network = view<NetworkRow, NetworkContext>('Network', {
  id: [networkId, ({ id }) => formatId.network(id)],
  cidr: [networkCidr, formatCidr],
  description: [stringOrNull, ({ description }) => description],
  tags: [Type.Array(Type.String()), ({ tags }) => tags],
  created_at: timestampField(({ createdMs }) => createdMs),
  updated_at: timestampField(({ updatedMs }) => updatedMs),
  vrf: [networkVrf, (network, { reads }) => vrfNameOf(network, reads)],
  hold_hours: [Type.Integer(), ({ holdHours }) => holdHours],
  dhcp: [
    Type.Boolean({ readOnly: true, description: 'Whether it has a DHCP scope.' }),
    network => dhcpOf(network) !== null,
  ],
  revision: [revision, ({ revision }) => revision],
  gateway: [Type.Optional(Type.String({ nullable: true, description: onlyIfSet })), gatewayOf],
  vlan_id: [Type.Optional(Type.Integer({ nullable: true })), ({ subnet }) => subnet?.vlanId],
  location: [Type.Optional(stringOrNull), ({ subnet }) => subnet?.location],
  custom_fields: [Type.Optional(customFieldsResponse), ({ subnet }) => subnet?.customFields],
  ...planFields,
  gateway_name: [
    Type.Optional(Type.String({ description: "The host name at the gateway's address, if any." })),
    (network, { reads }) => gatewayHostOf(network, reads)?.hostname ?? undefined,
  ],
  outside: [
    flag("true for the hidden network of a VRF's addresses outside every network, else omitted."),
    ({ isOutside }) => isOutside || undefined,
  ],
  fullness: [
    Type.Optional(fullness),
    (network, { reads, isListed }) => isListed && fullnessOf(network, reads),
  ],
  adopted_allocations: [
    Type.Optional(
      Type.Integer({
        readOnly: true,
        description: 'When it is created: how many allocations it took over. Omitted if 0.',
      }),
    ),
    (_, { adopted }) => adopted || undefined,
  ],
  holders: holdersField,
  inherited: inheritedField,
  ...sourceFields<NetworkContext>(({ reads }) => reads),
})

type StatsContext = NetworkStatistics & { readonly reads: Reads }

export const NetworkStats = view<NetworkRow, StatsContext>('NetworkStats', {
  network_id: [networkId, ({ id }) => formatId.network(id)],
  total_ips: [largeCount('Usable addresses, excluding child networks.'), (_, { total }) => total],
  allocated_ips: [largeCount(), (_, { allocated }) => allocated],
  reserved_ips: [
    largeCount('Reserved, or on hold after a release.'),
    (_, { reserved }) => reserved,
  ],
  available_ips: [largeCount(), (_, { available }) => available],
  utilization_percent: [
    Type.Number(),
    (_, { allocated, total }) => percentTenths(allocated, total),
  ],
  first_available: [
    stringOrNull,
    ({ family }, { firstAvailable }) => addressOrNull(family, firstAvailable),
  ],
  last_allocated: [
    stringOrNull,
    ({ family }, { lastAllocated }) => addressOrNull(family, lastAllocated),
  ],
  fullness: [fullness, (network, { reads }) => fullnessOf(network, reads)],
})

/** An address's single-line text fields. */
const textFields: ViewFields<AllocationRow, Reads> = Object.fromEntries(
  Object.entries(factNames).map(([name, field]) => [
    name,
    [Type.Optional(stringOrNull), ({ details }) => details?.[field]],
  ]),
)

export const Allocation = view<AllocationRow, Reads>('Allocation', {
  id: [idSchema('alloc-789'), ({ id }) => formatId.allocation(id)],
  network_id: [networkId, ({ networkId }) => formatId.network(networkId)],
  ip: [
    Type.String({ examples: ['192.168.1.10'] }),
    ({ family, first }) => formatAddress(family, first),
  ],
  end_ip: [
    Type.String({ nullable: true, description: 'Last address of a range or block.' }),
    ({ family, first, last }) => (first === last ? null : formatAddress(family, last)),
  ],
  hostname: [stringOrNull, ({ hostname }) => hostname],
  fqdn: [
    Type.String({ nullable: true, readOnly: true, description: 'Its full name in a DNS zone.' }),
    (allocation, reads) => fqdnOf(allocation, reads.zones()),
  ],
  description: [stringOrNull, ({ description }) => description],
  status: [enumSchemaOf(allocationStatuses), ({ status }) => status],
  allocated_at: timestampField(({ allocatedMs }) => allocatedMs),
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
  released_at: nullableTimestampField(({ releasedMs }) => releasedMs),
  allocated_cidr: [
    Type.String({ nullable: true, description: 'For aligned blocks only.' }),
    ({ family, first, prefixLength }) =>
      prefixLength === null ? null : formatCidr({ family, first, prefixLength }),
  ],
  tags: [Type.Array(Type.String()), ({ tags }) => tags],
  held_until: nullableTimestampField(({ heldUntilMs }) => heldUntilMs),
  dhcp: [Type.Boolean({ readOnly: true, description: 'Whether it is a DHCP lease.' }), isDhcpLease],
  revision: [revision, ({ revision }) => revision],
  mac_address: [
    Type.Optional(Type.String({ nullable: true, description: onlyIfSet })),
    ({ details }) => details?.mac,
  ],
  former_mac_addresses: [
    Type.Optional(
      Type.Array(Type.String(), {
        description:
          'Earlier MAC addresses, latest first. The address is in conflict until the current MAC is set again.',
      }),
    ),
    ({ details }) => (details?.formerMacs.length ? details.formerMacs : undefined),
  ],
  ...textFields,
  assigned_to: [Type.Optional(stringOrNull), ownerOf],
  custom_fields: [Type.Optional(customFieldsResponse), ({ details }) => details?.customFields],
  release_reason: [
    Type.Optional(Type.String()),
    ({ details }) => details?.releaseReason ?? undefined,
  ],
  range_id: [
    Type.Optional(Type.String({ readOnly: true, description: 'The range it is in, if any.' })),
    rangeIdOf,
  ],
  outside: outsideField,
  unpublished: [
    Type.Optional(
      Type.Boolean({
        readOnly: true,
        description:
          'True if its host name is kept out of DNS, as whoever gave it may not publish it. Else omitted.',
      }),
    ),
    ({ details }) => details?.unpublished,
  ],
  duplicate_mac: [
    Type.Optional(
      Type.Array(Type.String(), {
        readOnly: true,
        description: `Up to ${DUPLICATES_MAX} other active addresses of its network with the same MAC. Omitted if none.`,
      }),
    ),
    duplicatesOf,
  ],
  holders: holdersField,
  holder_origin: [holderOriginSchema, holderOriginOf],
  shared: [
    flag('true if further holders may join it, else omitted.'),
    allocation => isShared(allocation) || undefined,
  ],
  moved_from: otherAddressField('movedFrom', 'The address that its host had before a move.'),
  moved_to: otherAddressField('movedTo', 'The address that its host was moved to.'),
  other_macs: [
    Type.Optional(
      Type.Array(Type.String(), {
        readOnly: true,
        description: 'Further MACs of its device. Omitted if none.',
      }),
    ),
    ({ details }) => details?.otherMacs,
  ],
  has_dhcp_settings: [
    flag('true if it has DHCP settings of its own, else omitted.'),
    ({ details }) => details?.dhcpSettings !== undefined || undefined,
  ],
  tenant: [ownLabelSchema, ({ tags }, reads) => labelOf(tags, 'tenant', reads)],
  site: [ownLabelSchema, ({ tags }, reads) => labelOf(tags, 'site', reads)],
  role: [ownLabelSchema, ({ tags }, reads) => labelOf(tags, 'role', reads)],
  inherited: [inheritedSchema, inheritedOf],
  ...sourceFields<Reads>(reads => reads),
})

function otherAddressField(side: 'movedFrom' | 'movedTo', what: string) {
  const description = `${what} Omitted if there is none, or that allocation is pruned or hidden.`
  return [
    Type.Optional(Type.String({ readOnly: true, description })),
    ({ details }: AllocationRow, reads: Reads) => {
      const other = details?.[side]
      return other && reads.allocation(other.id) ? other.ip : undefined
    },
  ] as const
}

export function rangeIdOf(allocation: AllocationRow, { plan }: Reads): string | undefined {
  if (allocation.status !== 'allocated') return undefined
  const [range] = plan.rangesOf(allocation.networkId, allocation, 1)
  return range && formatId.other('range', range.id)
}

export function duplicatesOf(allocation: AllocationRow, reads: Reads): string[] | undefined {
  const { id, networkId, details, status } = allocation
  if (!details?.mac || status !== 'allocated') return undefined
  const others = macsOf(allocation)
    .flatMap(mac => reads.allocationsWithMac(networkId, mac, DUPLICATES_MAX + 1))
    .filter(other => other.id !== id)
    .map(({ family, first }) => formatAddress(family, first))
  return others.length === 0 ? undefined : [...new Set(others)].slice(0, DUPLICATES_MAX)
}

/** Returns undefined, which omits the field, if the allocation has neither details nor an owner. */
function ownerOf({ details, owner }: AllocationRow): string | null | undefined {
  return details === null && owner === null ? undefined : owner
}
