// Renders regions for /ipam. A region is a network 10.X.Y.0/24, where X identifies the country.
import { Type } from '@sinclair/typebox'
import {
  type Country,
  formatCidr,
  type Network,
  type RegionFigures,
  rangeSize,
  regionStatuses,
  usableRange,
} from '../../../../ledger/index.js'
import { percentTenths } from '../../../answer/percent.js'
import { enumSchemaOf, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { uuidOf } from '../../../request/uuids.js'
import type { Region } from '../lookup.js'
import { id, octet } from '../shared-schemas.js'
import { responseTagMap, tagMapOf } from '../tag-map.js'

/** Maximum number of hosts in the region. */
export function capacityOf(network: Network): number {
  return Number(rangeSize(usableRange(network)))
}

export const regionStatus = enumSchemaOf(regionStatuses, {
  description: 'Reserved: no API can allocate in it.',
})
export const percentUsed = Type.Number({ description: 'Percentage of its capacity in use.' })

type RegionContext = {
  readonly call: Call
  readonly country: Country | null
  readonly figures: RegionFigures
}

const RegionView = view<Region, RegionContext>('IpamRegion', {
  region_id: [id, ({ id }, { call }) => uuidOf(call, 'region', id)],
  region_name: [Type.String({ examples: ['Production Network'] }), ({ region }) => region.name],
  country: [stringOrNull, (_, { country }) => country?.name ?? null],
  country_code: [stringOrNull, (_, { country }) => country?.code ?? null],
  continent: [stringOrNull, (_, { country }) => country?.continent ?? null],
  x_octet: [octet, network => octetsOf(network).x],
  y_octet: [octet, network => octetsOf(network).y],
  cidr: [Type.String({ examples: ['10.5.23.0/24'] }), formatCidr],
  description: [stringOrNull, ({ description }) => description],
  owner: [stringOrNull, ({ region }) => region.owner],
  status: [regionStatus, ({ region }) => region.status],
  tags: [responseTagMap, ({ tags }) => tagMapOf(tags)],
  utilization: [percentUsed, (network, { figures }) => utilizationOf(network, figures)],
  utilization_percentage: [percentUsed, (network, { figures }) => utilizationOf(network, figures)],
  host_count: [
    Type.Integer({ description: 'Hosts; several addresses allocated as one count once.' }),
    (_, { figures }) => figures.hosts,
  ],
  allocated_hosts: [
    Type.Integer({ description: 'Addresses in use.' }),
    (_, { figures }) => figures.allocated,
  ],
  capacity: [Type.Integer(), capacityOf],
  created_by: [stringOrNull, ({ region }) => region.createdByName],
  created_at: timestampField(({ region }) => region.createdMs),
  updated_at: timestampField(({ updatedMs, createdMs }) => Math.max(updatedMs, createdMs)),
})
export const { schema: regionSchema } = RegionView

/** The region as an object. `regionJson` gives the same as JSON text. */
export function presentRegion(call: Call, network: Region) {
  return RegionView.toObject(network, contextOf(call, network))
}

export function regionJson(call: Call, network: Region): string {
  return RegionView.toJson(network, contextOf(call, network))
}

function contextOf(call: Call, network: Region): RegionContext {
  const country = call.view.reads.regions.countryOfX(octetsOf(network).x)
  return { call, country, figures: figuresOf(call, network.id) }
}

export function utilizationOf(
  network: Network,
  { allocated }: Pick<RegionFigures, 'allocated'>,
): number {
  return percentTenths(BigInt(allocated), BigInt(capacityOf(network)))
}

/** The region's usage counts; zeros if it was deleted meanwhile. */
export function figuresOf({ view }: Call, id: number): RegionFigures {
  return view.reads.regions.regionFigures(id) ?? { hosts: 0, allocated: 0, available: 0 }
}

/** Splits a 10.X.Y.Z address into X, Y and Z. */
export function octetsOf({ first }: { readonly first: bigint }) {
  const address = Number(first)
  return { x: (address >>> 16) & 0xff, y: (address >>> 8) & 0xff, z: address & 0xff }
}
