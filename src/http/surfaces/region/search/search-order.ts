// Sorting and relevance of /ipam search results, which mix regions (10.X.Y.0/24 networks) and the hosts in them.
import { foldCase } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { SearchQuery } from './search-query.js'

const fields = [
  'relevance',
  'type',
  'country',
  'utilization',
  'region_name',
  'hostname',
  'ip_address',
  'created_at',
] as const
export type SortField = (typeof fields)[number]
export type SortKey = { readonly field: SortField; readonly descending: boolean }
export type SearchOrder = {
  /** Which type of result comes first; null unless the first sort key is `type`. */
  readonly firstType: 'region' | 'host' | null
  /** The leading sort keys, whose values are the same for a region and all its hosts. */
  readonly keys: readonly SortKey[]
  /** The next sort key, which orders the hosts within a region; null = by address. */
  readonly hostSortKey: SortKey | null
}

/** The values that a search result can be sorted by. */
export type Sortable = {
  readonly type: 'region' | 'host'
  readonly relevance: number
  readonly country: string | null
  /** Addresses in use in the region. */
  readonly allocated: number
  readonly regionName: string
  readonly hostname: string | null
  readonly address: bigint
  readonly createdMs: number
}

export const byAddress: SortKey = { field: 'ip_address', descending: false }

const EXACT_SCORE = 1
const PREFIX_SCORE = 0.9
const SUBSTRING_SCORE = 0.8
/** Relevance of a region when only the end of an address was searched. */
const SUFFIX_SCORE = 0.7

/** Scores how well the text matches. @param word a lowercase substring of the text */
export function matchScore(text: string, word: string): number {
  const folded = foldCase(text)
  if (folded === word) return EXACT_SCORE
  return folded.startsWith(word) ? PREFIX_SCORE : SUBSTRING_SCORE
}

export function regionRelevance(name: string, query: SearchQuery): number {
  if (query.regionName !== null) return matchScore(name, query.regionName)
  if (query.address === null) return EXACT_SCORE
  if (query.address.startsWith('.')) return SUFFIX_SCORE
  return isFullAddress(query.address) ? SUBSTRING_SCORE : PREFIX_SCORE
}

/** Scores by hostname, else by region name (at 90%, so that the region ranks above its hosts), else by address. */
export function hostRelevance(
  {
    hostname,
    regionName,
    address,
  }: { hostname: string | null; regionName: string; address: string },
  query: SearchQuery,
): number {
  if (query.hostname !== null) return matchScore(hostname ?? '', query.hostname)
  if (query.regionName !== null)
    return Math.round(matchScore(regionName, query.regionName) * 90) / 100
  if (query.address === null || query.address === address) return EXACT_SCORE
  return address.startsWith(query.address) ? PREFIX_SCORE : SUBSTRING_SCORE
}

function isFullAddress(address: string): boolean {
  return /^\d+\.\d+\.\d+\.\d+$/.test(address)
}

/** @throws ApiError 400 */
export function readOrder(text: string | undefined, query: SearchQuery): SearchOrder {
  const keys = (text ?? '')
    .split(',')
    .map(part => part.trim())
    .filter(part => part !== '')
    .map(part => readKey(part, text))
  const sortKeys: readonly SortKey[] =
    keys.length === 0 ? [{ field: 'relevance', descending: true }] : keys
  const typeKey = sortKeys[0]?.field === 'type' ? sortKeys[0] : null
  const otherKeys = typeKey === null ? sortKeys : sortKeys.slice(1)
  const hostKeyIndex = otherKeys.findIndex(({ field }) => variesByHost(field, query))
  checkRelevance(otherKeys, query, text)
  return {
    firstType: typeKey === null ? null : typeKey.descending ? 'region' : 'host',
    keys: hostKeyIndex === -1 ? otherKeys : otherKeys.slice(0, hostKeyIndex),
    hostSortKey: otherKeys[hostKeyIndex] ?? null,
  }
}

function readKey(part: string, text: string | undefined): SortKey {
  const [rawName = '', rawDirection, ...extraParts] = part.split(':')
  const name = rawName === 'relevance_score' ? 'relevance' : rawName
  const direction = rawDirection ?? (name === 'relevance' ? 'desc' : 'asc')
  const field = fields.find(known => known === name)
  if (field === undefined || extraParts.length > 0)
    throw invalidValueError('sort_by', text, `fields are ${fields.join(', ')}`)
  if (direction !== 'asc' && direction !== 'desc')
    throw invalidValueError('sort_by', text, 'a direction is asc or desc')
  return { field, descending: direction === 'desc' }
}

/** Whether the field can differ between hosts in the same region. */
function variesByHost(field: SortField, { hostname }: SearchQuery): boolean {
  if (field === 'relevance') return hostname !== null
  return field === 'hostname' || field === 'ip_address' || field === 'created_at'
}

function checkRelevance(keys: readonly SortKey[], query: SearchQuery, text: string | undefined) {
  const index = keys.findIndex(({ field }) => field === 'relevance')
  if (index === -1) return
  if (keys[index]?.descending === false)
    throw invalidValueError('sort_by', text, 'relevance has only one direction, desc')
  if (index > 0 && variesByHost('relevance', query))
    throw invalidValueError(
      'sort_by',
      text,
      'when searching by host name, relevance must be the first sort field',
    )
}

/** Compares by the sort keys that hosts inherit from their region. */
export function compareKeys(left: Sortable, right: Sortable, { keys }: SearchOrder): number {
  for (const { field, descending } of keys) {
    const compared = compareField(left, right, field)
    if (compared !== 0) return descending ? -compared : compared
  }
  return 0
}

/** For two hosts, this matches the order of the store's search index. */
export function compareHits(left: Sortable, right: Sortable, order: SearchOrder): number {
  const byKeys = compareKeys(left, right, order)
  if (byKeys !== 0) return byKeys
  const { field, descending } = order.hostSortKey ?? byAddress
  const compared = order.hostSortKey === null ? 0 : compareField(left, right, field)
  if (compared !== 0) return descending ? -compared : compared
  if (left.type !== right.type) return left.type === 'region' ? -1 : 1
  const addressOrder = compareField(left, right, 'ip_address')
  return descending && field !== 'relevance' ? -addressOrder : addressOrder
}

function compareField(left: Sortable, right: Sortable, field: SortField): number {
  return compareValues(valueIn(left, field), valueIn(right, field))
}

export type SortValue = string | number | bigint | null

export function valueIn(hit: Sortable, field: SortField): SortValue {
  switch (field) {
    case 'relevance':
      return hit.relevance
    case 'type':
      return hit.type
    case 'country':
      return hit.country
    case 'utilization':
      return hit.allocated
    case 'region_name':
      return hit.regionName
    case 'hostname':
      return hit.hostname
    case 'ip_address':
      return hit.address
    case 'created_at':
      return hit.createdMs
  }
}

/** Missing values come last. */
export function compareValues(left: SortValue, right: SortValue): number {
  if (left === right) return 0
  if (left === null || right === null) return left === null ? 1 : -1
  return left < right ? -1 : 1
}
