// GET /ipam/search: the regions (10.X.Y.0/24 networks) and hosts that meet all conditions.

import { type Allocation, formatAddress, formatCidr } from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import { type HostQuery, type SearchIndexResult, visitInSlices } from '../../../../service/index.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import type { Window } from '../../../lists/stable-pagination.js'
import { uuidOf } from '../../../request/uuids.js'
import { defineRoute, type Route } from '../../../route.js'
import { AnswerCache } from '../answer-cache.js'
import { PAGE_SIZE_MAX, readPage } from '../pages.js'
import { ipamPaths } from '../paths.js'
import { utilizationOf } from '../regions/region-view.js'
import { sum } from '../statistics/dashboard.js'
import { regionTotals } from '../statistics/totals.js'
import type { RegionHit } from './region-hit.js'
import { mergedPage } from './search-merge.js'
import {
  byAddress,
  compareHits,
  hostRelevance,
  readOrder,
  type SearchOrder,
  type Sortable,
} from './search-order.js'
import { readSearch, type SearchQuery } from './search-query.js'
import { regionHitAt, type SearchedRegions, searchRegions } from './search-regions.js'
import * as schemas from './search-schemas.js'

const CACHE_TTL_MS = 5 * 60_000
const searchCache = new AnswerCache<Results>(CACHE_TTL_MS)
const writePage = jsonWriter(schemas.SearchPage)

type HostHit = Sortable & {
  readonly type: 'host'
  readonly host: Allocation
  readonly regionHit: RegionHit
}
type Hit = RegionHit | HostHit
type Results = SearchIndexResult<ReturnType<typeof presentHit>>
type Search = {
  readonly call: Call
  readonly query: SearchQuery
  readonly order: SearchOrder
  readonly regions: SearchedRegions
  /** The number of matching hosts; null if the search index has to count them. */
  readonly hostCount: number | null
}

const search = defineRoute({
  method: 'GET',
  paths: ipamPaths('/search'),
  id: 'ipamSearch',
  tag: 'Region and host search',
  summary: 'Search regions and hosts',
  description:
    'All filters must match. Exact matches come first, then prefix, then substring matches; within each, regions before hosts, by address. Cached for five minutes or until the next write.',
  permission: 'read',
  reads: true,
  query: schemas.SearchParams,
  answers: { 200: { description: 'A page of results.', schema: schemas.SearchPage } },
  handle: async (call, { query }) => {
    const { rows, pagination, totalIsExact, hasMore } = await readPage(call, query, {
      read: window => {
        const find = () => findResults(call, query, window)
        // The pager's wide reads would fill the cache.
        return window.limit > PAGE_SIZE_MAX
          ? find()
          : searchCache.answer(call, [query, window], find)
      },
      keyOf: result => ('host_id' in result ? result.host_id : result.region_id),
    })
    const body = writePage({
      results: rows,
      ...(totalIsExact
        ? { pagination }
        : { pagination: { ...pagination, has_next: hasMore ?? true }, total_is_minimum: true }),
    })
    return { status: 200, body }
  },
})

async function findResults(
  call: Call,
  params: schemas.SearchParams,
  window: Window,
): Promise<Results> {
  const query = readSearch(call, params)
  const order = readOrder(params.sort_by, query)
  const regions = await searchRegions(call, { query, order }, window.skip + window.limit)
  const hostCount = await knownHostCount(call, query, regions)
  const found = await pageOf({ call, query, order, regions, hostCount }, window)
  return { ...found, rows: found.rows.map(hit => presentHit(call, hit)) }
}

async function pageOf(search: Search, window: Window): Promise<SearchIndexResult<Hit>> {
  const { order, regions, hostCount } = search
  const { topMatches: regionHits, matchCount: regionCount } = regions
  const hostTotal = { total: 0, isExact: true }
  const hostsAt = async (skip: number, limit: number): Promise<HostHit[]> => {
    const found = await findHosts(search, { skip, limit })
    hostTotal.total = Math.max(hostTotal.total, found.total)
    hostTotal.isExact = found.totalIsExact
    return found.rows.flatMap(host => hostHit(search, host))
  }
  // When sorted by type, one list comes completely before the other.
  const compare = (region: RegionHit, host: HostHit) => {
    if (order.firstType !== null) return order.firstType === 'region' ? -1 : 1
    return compareHits(region, host, order)
  }
  const rows = await mergedPage<RegionHit, HostHit>(
    { regions: regionHits, hostsAt, compare },
    window,
  )
  return {
    rows,
    total: regionCount + (hostCount ?? hostTotal.total),
    totalIsExact: hostCount !== null || hostTotal.isExact,
  }
}

async function findHosts(search: Search, window: Window): Promise<SearchIndexResult<Allocation>> {
  const { call, query, regions } = search
  // `hostRegions` lists the regions to search for hosts; null means all of them.
  const matchesNothing = query.type === 'region' || regions.hostRegions?.keys.length === 0
  if (matchesNothing || hasEmptyRange(query)) return { rows: [], total: 0, totalIsExact: true }
  const searchIndexQuery = hostQuery(search, window)
  return withSignal(call, signal => call.view.searchIndex.hosts(searchIndexQuery, signal))
}

/** True if `cidr` and `ip_range` were both given and do not overlap. */
function hasEmptyRange({ range }: SearchQuery): boolean {
  return range !== null && range.first > range.last
}

function hostQuery({ query, order, regions, hostCount }: Search, window: Window): HostQuery {
  // `order.hostSortKey` sorts the hosts within a region.
  const { field, descending } = order.hostSortKey ?? byAddress
  return {
    ranges: query.range === null ? [] : [query.range],
    // Matched as a text prefix of the address.
    beginning: query.address,
    hostname: query.hostname,
    deviceType: null,
    owner: query.owner,
    tags: query.tags.tags,
    anyTag: query.tags.any,
    fromMs: query.fromMs,
    beforeMs: query.beforeMs,
    ...(regions.hostRegions === null ? {} : { regions: regions.hostRegions }),
    order: field as HostQuery['order'],
    descending,
    total: hostCount,
    ...window,
  }
}

/** The number of matching hosts if the query filters only on regions; otherwise null. */
async function knownHostCount(
  call: Call,
  { address, range, hostname, owner, tags, fromMs, beforeMs, type }: SearchQuery,
  { hostScope }: SearchedRegions,
): Promise<number | null> {
  if (type === 'region') return 0
  const conditions = [address, range, hostname, owner, fromMs, beforeMs]
  if (tags.tags.length > 0 || conditions.some(condition => condition !== null)) return null
  // `hostScope` lists the regions whose hosts match; null means all of them.
  if (hostScope === null) return sum(regionTotals(call).hosts)
  let count = 0
  await visitInSlices(call.access, hostScope, ({ hosts }) => {
    count += hosts
  })
  return count
}

/** The host as a search result, in a list of one; empty if its region has been deleted. */
function hostHit({ call, query }: Search, host: Allocation): HostHit[] {
  const region = regionHitAt(call, host.first, query)
  if (region === null) return []
  const { country, allocated, regionName } = region
  const { hostname, first } = host
  const address = formatAddress(4, first)
  const relevance = hostRelevance({ hostname, regionName, address }, query)
  return [
    {
      type: 'host',
      host,
      regionHit: region,
      relevance,
      country,
      allocated,
      regionName,
      address: first,
      hostname: hostname === null ? null : foldCase(hostname),
      createdMs: host.allocatedMs,
    },
  ]
}

function presentHit(call: Call, hit: Hit) {
  const {
    region: network,
    country,
    countryCode,
    allocated,
  } = hit.type === 'region' ? hit : hit.regionHit
  const shared = {
    region_name: network.region.name,
    region_id: uuidOf(call, 'region', network.id),
    country,
    country_code: countryCode,
    utilization: utilizationOf(network, { allocated }),
    relevance_score: hit.relevance,
  }
  if (hit.type === 'region') {
    const { status } = network.region
    return { type: hit.type, ...shared, cidr: formatCidr(network), status }
  }
  const { id, first, hostname } = hit.host
  const address = { ip_address: formatAddress(4, first), hostname }
  return { type: hit.type, ...shared, host_id: uuidOf(call, 'host', id), ...address }
}

export const searchRoutes: readonly Route[] = [search]
