// Renders hosts. A host is any allocation of an address or range in a region (a network 10.X.Y.0/24), whichever API
// created it.
import { Type } from '@sinclair/typebox'
import { type Allocation, formatAddress, type HostFacts } from '../../../../ledger/index.js'
import { stringOrNull } from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { uuidOf } from '../../../request/uuids.js'
import { type Region, regionOf } from '../lookup.js'
import { octetsOf } from '../regions/region-view.js'
import { id, octet } from '../shared-schemas.js'
import { responseTagMap, tagMapOf } from '../tag-map.js'

export const hostStatuses = ['Active', 'Reserved', 'Released']

/** `region` is null if the host is outside all regions or its region was deleted. */
type HostContext = { readonly call: Call; readonly region: Region | null }

const hostField = (name: keyof HostFacts) =>
  [stringOrNull, ({ details }: Allocation) => details?.host?.[name] ?? null] as const

/** Each field is a pair: its schema, and a function that computes its value. */
const HostView = view<Allocation, HostContext>('IpamHost', {
  host_id: [id, ({ id }, { call }) => uuidOf(call, 'host', id)],
  hostname: [stringOrNull, ({ hostname }) => hostname],
  ip_address: [
    Type.String({ examples: ['10.5.23.100'] }),
    ({ family, first }) => formatAddress(family, first),
  ],
  end_ip_address: [
    Type.Optional(Type.String({ description: 'Last address of a range.' })),
    ({ family, first, last }) => (first === last ? undefined : formatAddress(family, last)),
  ],
  x_octet: [octet, host => octetsOf(host).x],
  y_octet: [octet, host => octetsOf(host).y],
  z_octet: [octet, host => octetsOf(host).z],
  region_id: [
    Type.String({ nullable: true, description: 'null: an address outside all regions.' }),
    (_, { call, region }) => (region === null ? null : uuidOf(call, 'region', region.id)),
  ],
  region_name: [stringOrNull, (_, { region }) => region?.region.name ?? null],
  country_code: [
    stringOrNull,
    (host, { call }) => call.view.reads.regions.countryOfX(octetsOf(host).x)?.code ?? null,
  ],
  device_type: [stringOrNull, ({ details }) => details?.deviceType ?? null],
  os_type: hostField('osType'),
  application: hostField('application'),
  cost_center: hostField('costCenter'),
  owner: [stringOrNull, ({ owner }) => owner],
  purpose: hostField('purpose'),
  description: [stringOrNull, ({ description }) => description],
  notes: hostField('notes'),
  tags: [responseTagMap, ({ tags }) => tagMapOf(tags)],
  status: [
    Type.String({ enum: hostStatuses }),
    ({ status }) => (status === 'allocated' ? 'Active' : 'Released'),
  ],
  created_by: [stringOrNull, creatorOf],
  created_at: timestampField(({ allocatedMs }) => allocatedMs),
  updated_at: timestampField(
    ({ revision, allocatedMs }, { call }) =>
      call.view.reads.revisionTimeMs(revision) ?? allocatedMs,
  ),
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
})
export const { schema: hostSchema } = HostView

function creatorOf({ details }: Allocation, { call }: HostContext): string | null {
  const id = details?.allocatedBy ?? null
  return id === null ? null : (call.view.reads.identities().user(id)?.username ?? null)
}

export function presentHost(call: Call, host: Allocation, region = regionOf(call, host)) {
  return HostView.toObject(host, { call, region })
}

/** Leaves out allocations that are not in a region. */
export function presentHosts(call: Call, allocations: readonly Allocation[]) {
  return allocations.flatMap(allocation => {
    const region = regionOf(call, allocation)
    return region === null ? [] : [presentHost(call, allocation, region)]
  })
}

/** Renders the host as JSON. */
export function hostJson(call: Call, host: Allocation): string {
  return HostView.toJson(host, { call, region: regionOf(call, host) })
}
