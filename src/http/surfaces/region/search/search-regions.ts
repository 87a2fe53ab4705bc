// Finds the regions (10.X.Y.0/24 networks) that match a search, and those whose hosts may match. Scans them in memory,
// yielding to other requests.

import {
  type AddressRange,
  DEFAULT_VRF_ID,
  type Network,
  networkRange,
  parseAddress,
} from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import { type HostQuery, sortInSlices, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { TopK } from '../../../lists/top-k.js'
import { isRegion, type Region } from '../lookup.js'
import { octetsOf } from '../regions/region-view.js'
import { RegionHit } from './region-hit.js'
import { rankRegions } from './region-ranks.js'
import { compareHits, type SearchOrder } from './search-order.js'
import type { SearchQuery } from './search-query.js'

/** A region is 2^8 addresses. */
const REGION_HOST_BITS = 8n
/** Ranges of up to this many /24s are looked up directly instead of scanning all regions. */
const CANDIDATES_MAX = 512n

/** The regions that match a search, and what they imply for the search for hosts. */
export type SearchedRegions = {
  /** The best matching regions, sorted; enough to fill the requested page. */
  readonly topMatches: readonly RegionHit[]
  /** Total number of matching regions. */
  readonly matchCount: number
  /** Keys and ranks of the regions to search for hosts; null if hosts are neither filtered nor sorted by region. */
  readonly hostRegions: NonNullable<HostQuery['regions']> | null
  /** Only hosts in these regions can match; null means any region. */
  readonly hostScope: readonly RegionHit[] | null
}

/**
 * Await `call.awaitRead()` first, so that the state is as fresh as the request asks.
 * @param resultsNeeded the number of results up to the end of the requested page
 * @throws ClientGone
 */
export async function searchRegions(
  call: Call,
  { query, order }: { readonly query: SearchQuery; readonly order: SearchOrder },
  resultsNeeded: number,
): Promise<SearchedRegions> {
  // With `matchesEitherName`, one search term is compared with both host names and region names.
  const includesRegions =
    query.type !== 'host' && (query.hostname === null || query.matchesEitherName)
  const [filtersHosts, sortsHosts] = [filtersHostsByRegion(query), sortsHostsByRegion(query, order)]
  if (!includesRegions && !filtersHosts && !sortsHosts)
    return { topMatches: [], matchCount: 0, hostRegions: null, hostScope: null }
  const compare = (left: RegionHit, right: RegionHit) => compareHits(left, right, order)
  const hostScope: RegionHit[] = []
  const bestHits = new TopK<RegionHit>(resultsNeeded, compare)
  const passesRegionFilter = regionFilter(query)
  await visitInSlices(call.access, candidates(call, query), network => {
    if (!isRegion(network) || !passesRegionFilter(network)) return
    const isHit = includesRegions && matchesRegion(network, query)
    if (!isHit && !filtersHosts && !sortsHosts) return
    const hit = new RegionHit(call, network, query)
    if (filtersHosts || sortsHosts) hostScope.push(hit)
    if (isHit) bestHits.add(hit)
  })
  const matches = {
    topMatches: await sortInSlices(call.access, bestHits.kept, compare),
    matchCount: bestHits.count,
  }
  if (!filtersHosts && !sortsHosts) return { ...matches, hostRegions: null, hostScope: null }
  const hostRegions = await rankRegions(call, hostScope, order)
  return { ...matches, hostRegions, hostScope: filtersHosts ? hostScope : null }
}

/** Whether the order of hosts depends on their regions. */
function sortsHostsByRegion({ hostname, regionName }: SearchQuery, { keys }: SearchOrder): boolean {
  const scoresByRegionName = regionName !== null && hostname === null
  return keys.some(({ field }) => field !== 'type' && (field !== 'relevance' || scoresByRegionName))
}

/** The regions in the queried address range if it is small; otherwise all regions. */
function candidates(call: Call, query: SearchQuery): Iterable<Network> {
  const { regions } = call.view.reads
  const range = query.range ?? addressRange(query.address)
  if (range === null) return regions.regions()
  const [first, last] = [range.first >> REGION_HOST_BITS, range.last >> REGION_HOST_BITS]
  if (last - first >= CANDIDATES_MAX) return regions.regions()
  const found: Network[] = []
  for (let key = first; key <= last; key += 1n) {
    const network = regions.regionAt({ family: 4, value: key << REGION_HOST_BITS })
    if (network !== null) found.push(network)
  }
  return found
}

/** @returns null unless the text is a complete address */
function addressRange(text: string | null): AddressRange | null {
  const address = text === null ? null : parseAddress(text)
  return address === null ? null : { first: address.value, last: address.value }
}

/** Whether conditions on regions also limit hosts. */
function filtersHostsByRegion({
  countries,
  status,
  regionName,
  matchesEitherName,
}: SearchQuery): boolean {
  return countries !== null || status !== null || (regionName !== null && !matchesEitherName)
}

function regionFilter({ countries, status, regionName, matchesEitherName }: SearchQuery) {
  return (network: Region): boolean => {
    const { x } = octetsOf(network)
    if (countries !== null && !countries.some(({ xFirst, xLast }) => xFirst <= x && x <= xLast))
      return false
    if (status !== null && network.region.status !== status) return false
    const filtersByName = regionName !== null && !matchesEitherName
    return !filtersByName || foldCase(network.region.name).includes(regionName)
  }
}

function matchesRegion(network: Region, query: SearchQuery): boolean {
  const { matchesEitherName, regionName, owner, tags, fromMs, beforeMs, range } = query
  const { region } = network
  const { name, createdMs } = region
  if (matchesEitherName && !foldCase(name).includes(regionName ?? '')) return false
  if (owner !== null && foldCase(region.owner ?? '') !== owner) return false
  if (fromMs !== null && createdMs < fromMs) return false
  if (beforeMs !== null && createdMs >= beforeMs) return false
  if (range !== null && !overlap(range, networkRange(network))) return false
  const hasTag = (tag: string) =>
    network.tags.some(networkTag => networkTag === tag || networkTag.startsWith(`${tag}=`))
  if (tags.tags.length > 0 && !(tags.any ? tags.tags.some(hasTag) : tags.tags.every(hasTag)))
    return false
  return query.address === null || matchesAddress(network, query.address)
}

function overlap(left: AddressRange, right: AddressRange): boolean {
  const isNonEmpty = left.first <= left.last
  return isNonEmpty && left.first <= right.last && right.first <= left.last
}

/**
 * A full address must lie in the region. A partial one must match the start of the region's address or, if it begins
 * with a dot (`.5.2`), a later part.
 */
function matchesAddress(region: Region, address: string): boolean {
  const { x, y } = octetsOf(region)
  if (address.startsWith('.')) {
    const leadingOctets = address.slice(0, address.lastIndexOf('.') + 1)
    return (
      `10.${x}.${y}.0`.includes(address) ||
      (leadingOctets !== '.' && `10.${x}.${y}.`.endsWith(leadingOctets))
    )
  }
  const parts = address.split('.')
  if (parts.length === 4 && parts[3] !== '') return address.startsWith(`10.${x}.${y}.`)
  return `10.${x}.${y}.0`.startsWith(address)
}

/** @returns null if the region has been deleted */
export function regionHitAt(call: Call, address: bigint, query: SearchQuery): RegionHit | null {
  const network = call.view.reads.regions.regionAt({ family: 4, value: address })
  if (network?.vrfId !== DEFAULT_VRF_ID || !isRegion(network)) return null
  return new RegionHit(call, network, query)
}
