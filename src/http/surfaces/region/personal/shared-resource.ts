// What a share (public link) reveals of a country, region (10.X.Y.0/24) or host: no owners, internal ids or comments.
import { Type } from '@sinclair/typebox'
import { formatAddress, formatCidr, type Share } from '../../../../ledger/index.js'
import { percentTenths } from '../../../answer/percent.js'
import type { Call } from '../../../call.js'
import { isRegion, regionOf } from '../lookup.js'
import { utilizationOf } from '../regions/region-view.js'
import { countryOfId } from '../resource-ids.js'
import { regionTotals } from '../statistics/totals.js'
import { responseTagMap, tagMapOf } from '../tag-map.js'

const text = Type.String()
const textOrNull = Type.String({ nullable: true })
const count = Type.Integer()
const utilization = Type.Number({ description: 'Percent, one decimal.' })

/** Which fields are set depends on the resource. */
export const SharedData = Type.Object(
  {
    country_code: Type.Optional(text),
    country_name: Type.Optional(text),
    continent: Type.Optional(text),
    region_count: Type.Optional(count),
    host_count: Type.Optional(count),
    utilization: Type.Optional(utilization),
    region_name: Type.Optional(text),
    cidr: Type.Optional(text),
    status: Type.Optional(text),
    tags: Type.Optional(responseTagMap),
    hostname: Type.Optional(textOrNull),
    ip_address: Type.Optional(text),
    device_type: Type.Optional(textOrNull),
    os_type: Type.Optional(textOrNull),
    application: Type.Optional(textOrNull),
  },
  { title: 'SharedData', additionalProperties: false },
)

/**
 * The public view of the shared resource. It reads local state, so call `call.awaitRead()` first.
 * @returns null if the resource no longer exists
 */
export function presentShared(call: Call, { resourceType, resourceId }: Share): object | null {
  switch (resourceType) {
    case 'country':
      return sharedCountry(call, resourceId)
    case 'region':
      return sharedRegion(call, resourceId)
    case 'host':
      return sharedHost(call, resourceId)
  }
}

function sharedCountry(call: Call, id: number): object | null {
  const country = countryOfId(call, id)
  if (country === null) return null
  const { code, name, continent, xFirst, xLast } = country
  const totals = regionTotals(call)
  // The totals are indexed by the X of 10.X.Y.0/24, and a country owns the range from `xFirst` to `xLast`.
  const sum = (countsByX: readonly number[]) =>
    countsByX.slice(xFirst, xLast + 1).reduce((left, right) => left + right, 0)
  const regions = sum(totals.regions)
  return {
    country_code: code,
    country_name: name,
    continent,
    region_count: regions,
    host_count: sum(totals.hosts),
    utilization: percentTenths(BigInt(sum(totals.allocated)), BigInt(sum(totals.capacity))),
  }
}

function sharedRegion({ view }: Call, id: number): object | null {
  const network = view.reads.network(id)
  const usage = view.reads.regions.regionFigures(id)
  if (network === null || !isRegion(network) || usage === null) return null
  return {
    region_name: network.region.name,
    cidr: formatCidr(network),
    status: network.region.status,
    utilization: utilizationOf(network, usage),
    host_count: usage.hosts,
    tags: tagMapOf(network.tags),
  }
}

function sharedHost(call: Call, id: number): object | null {
  const host = call.view.reads.allocation(id)
  if (host === null || host.status !== 'allocated') return null
  const region = regionOf(call, host)
  if (region === null) return null
  return {
    hostname: host.hostname,
    ip_address: formatAddress(host.family, host.first),
    status: 'Active',
    region_name: region.region.name,
    device_type: host.details?.deviceType ?? null,
    os_type: host.details?.host?.osType ?? null,
    application: host.details?.host?.application ?? null,
    tags: tagMapOf(host.tags),
  }
}
