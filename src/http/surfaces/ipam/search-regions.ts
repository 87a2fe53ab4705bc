// Regions that match a search, and those whose hosts may match. Scans memory in slices.

import {
  type AddressRange,
  DEFAULT_VRF_ID,
  type Network,
  networkRange,
  parseAddress,
} from '../../../ledger/index.js'
import { fold } from '../../../lib/index.js'
import type { HostQuery } from '../../../store/index.js'
import type { Call } from '../../call.js'
import { visitInSlices } from '../../lists/slices.js'
import { sortInSlices } from '../../lists/sort-in-slices.js'
import { isRegion, type Region } from './lookup.js'
import { RegionHit } from './region-hit.js'
import { ranked } from './region-ranks.js'
import { octetsOf } from './region-view.js'
import { compareHits, type SearchOrder } from './search-order.js'
import type { SearchQuery } from './search-query.js'
import { TopK } from './top-k.js'

/** A region is 2^8 addresses. */
const REGION_BITS = 8n
/** Ranges of up to this many /24s are looked up directly instead of scanning all regions. */
const CANDIDATES_MAX = 512n

/** `hostRegions` is null if hosts are neither filtered nor sorted by region. */
export type SearchedRegions = {
  /** Sorted; enough for the page. */
  readonly shown: readonly RegionHit[]
  /** Total number of matching regions. */
  readonly shownCount: number
  readonly hostRegions: NonNullable<HostQuery['regions']> | null
  /** Only hosts in these regions can match; null means any region. */
  readonly around: readonly RegionHit[] | null
}

/** Call `awaitRead` first. @param rows how many results are needed, counted from the first @throws ClientGone */
export async function searchRegions(
  call: Call,
  { query, order }: { readonly query: SearchQuery; readonly order: SearchOrder },
  rows: number,
): Promise<SearchedRegions> {
  const showsRegions = query.type !== 'host' && (query.hostname === null || query.isEither)
  const [isLimited, isOrdered] = [limitsHosts(query), ordersHosts(query, order)]
  if (!showsRegions && !isLimited && !isOrdered)
    return { shown: [], shownCount: 0, hostRegions: null, around: null }
  const compare = (one: RegionHit, other: RegionHit) => compareHits(one, other, order)
  const around: RegionHit[] = []
  const shown = new TopK<RegionHit>(rows, compare)
  const hasHosts = regionFilter(query)
  await visitInSlices(call, candidates(call, query), network => {
    if (!isRegion(network) || !hasHosts(network)) return
    const isHit = showsRegions && isShown(network, query)
    if (!isHit && !isLimited && !isOrdered) return
    const hit = new RegionHit(call, network, query)
    if (isLimited || isOrdered) around.push(hit)
    if (isHit) shown.add(hit)
  })
  const found = { shown: await sortInSlices(call, shown.kept, compare), shownCount: shown.count }
  if (!isLimited && !isOrdered) return { ...found, hostRegions: null, around: null }
  const hostRegions = await ranked(call, around, order)
  return { ...found, hostRegions, around: isLimited ? around : null }
}

function ordersHosts({ hostname, regionName }: SearchQuery, { keys }: SearchOrder): boolean {
  const isOfRegions = regionName !== null && hostname === null
  return keys.some(({ field }) => field !== 'type' && (field !== 'relevance' || isOfRegions))
}

/** The regions in the queried address range if it is small; otherwise all regions. */
function candidates(call: Call, query: SearchQuery): Iterable<Network> {
  const { regions } = call.app.store.reads
  const asked = query.range ?? addressRange(query.address)
  if (asked === null) return regions.regions()
  const [first, last] = [asked.first >> REGION_BITS, asked.last >> REGION_BITS]
  if (last - first >= CANDIDATES_MAX) return regions.regions()
  const found: Network[] = []
  for (let at = first; at <= last; at += 1n) {
    const network = regions.regionAt({ family: 4, value: at << REGION_BITS })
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
function limitsHosts({ countries, status, regionName, isEither }: SearchQuery): boolean {
  return countries !== null || status !== null || (regionName !== null && !isEither)
}

function regionFilter({ countries, status, regionName, isEither }: SearchQuery) {
  return (network: Region): boolean => {
    const { x } = octetsOf(network)
    if (countries !== null && !countries.some(({ xFirst, xLast }) => xFirst <= x && x <= xLast))
      return false
    if (status !== null && network.region.status !== status) return false
    const isNamed = regionName !== null && !isEither
    return !isNamed || fold(network.region.name).includes(regionName)
  }
}

function isShown(network: Region, query: SearchQuery): boolean {
  const { isEither, regionName, owner, tags, fromMs, beforeMs, range } = query
  const { region } = network
  const { name, createdMs } = region
  if (isEither && !fold(name).includes(regionName ?? '')) return false
  if (owner !== null && fold(region.owner ?? '') !== owner) return false
  if (fromMs !== null && createdMs < fromMs) return false
  if (beforeMs !== null && createdMs >= beforeMs) return false
  if (range !== null && !overlap(range, networkRange(network))) return false
  const hasTag = (tag: string) => network.tags.some(own => own === tag || own.startsWith(`${tag}=`))
  if (tags.tags.length > 0 && !(tags.any ? tags.tags.some(hasTag) : tags.tags.every(hasTag)))
    return false
  return query.address === null || hasAddress(network, query.address)
}

function overlap(one: AddressRange, other: AddressRange): boolean {
  const isAny = one.first <= one.last
  return isAny && one.first <= other.last && other.first <= one.last
}

/** A full address must lie in the region; a partial one must match its beginning or end. */
function hasAddress(region: Region, address: string): boolean {
  const { x, y } = octetsOf(region)
  if (address.startsWith('.')) {
    const own = address.slice(0, address.lastIndexOf('.') + 1)
    return `10.${x}.${y}.0`.includes(address) || (own !== '.' && `10.${x}.${y}.`.endsWith(own))
  }
  const parts = address.split('.')
  if (parts.length === 4 && parts[3] !== '') return address.startsWith(`10.${x}.${y}.`)
  return `10.${x}.${y}.0`.startsWith(address)
}

/** @returns null if the region has been deleted */
export function regionHitAt(call: Call, address: bigint, query: SearchQuery): RegionHit | null {
  const network = call.app.store.reads.regions.regionAt({ family: 4, value: address })
  if (network?.vrfId !== DEFAULT_VRF_ID || !isRegion(network)) return null
  return new RegionHit(call, network, query)
}
