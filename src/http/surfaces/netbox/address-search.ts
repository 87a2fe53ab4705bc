// Finds addresses by hostname, description or tag in the search index, to avoid a full scan.

import { type Allocation, DEFAULT_VRF_ID } from '../../../ledger/index.js'
import type { EntryKey } from '../../../lib/index.js'
import { type Occupant, type SearchField, visitInSlices } from '../../../service/index.js'
import { withSignal } from '../../call-signal.js'
import { allEntriesOf } from '../../commands/catalogue-entries.js'
import type { Context } from './context.js'
import type { ListQuery } from './query.js'

type Filters = ListQuery['filters']

/** With more matches than this, the caller falls back to a scan. */
const MATCHES_MAX = 20_000
const PAGE_ROWS = 1000
/** Outside the default VRF, the index cannot find words shorter than this. */
const WORD_CHARACTERS_MIN = 3

/** NetBox's text lookups: exact, then case-insensitive equals, contains, starts with and ends with. */
const suffixes = ['', '__ie', '__ic', '__isw', '__iew']
/** Maps query parameters to the indexed field they search. */
const textParameters: readonly (readonly [parameter: string, field: SearchField])[] = [
  ...suffixes.map(suffix => [`dns_name${suffix}`, 'hostname'] as const),
  ...suffixes.map(suffix => [`description${suffix}`, 'description'] as const),
]

/** A placeholder tag that matches nothing. */
const NO_TAG = '='

type IndexQuery = {
  readonly text: string | null
  readonly fields: readonly SearchField[]
  /** An address matches if it has any of these tags. */
  readonly tags: readonly string[]
}

/**
 * Returns a superset of the matches, so the caller must still filter.
 * @returns null if no filter is indexed or there are too many matches
 */
export async function searchAddresses(
  context: Context,
  filters: Filters,
  vrfIds: readonly number[],
): Promise<readonly Allocation[] | null> {
  const indexQuery = await indexQueryOf(filters, context)
  if (indexQuery === null) return null
  const found: Occupant[] = []
  if (vrfIds.includes(DEFAULT_VRF_ID)) {
    const defaultVrfHits = await inDefaultVrf(context, indexQuery)
    if (defaultVrfHits === null) return null
    found.push(...defaultVrfHits)
  }
  // Search the other VRFs only if one of them has a network, if only a hidden one.
  const { reads } = context
  const hasNetwork = (id: number) =>
    reads.networkPage(id, FIRST_ROW).length > 0 || reads.plan.outsideNetworks(id).length > 0
  if (vrfIds.some(id => id !== DEFAULT_VRF_ID && hasNetwork(id))) {
    const otherVrfHits = await inOtherVrfs(context, indexQuery)
    if (otherVrfHits === null) return null
    found.push(...otherVrfHits)
  }
  return found.flatMap(occupant =>
    occupant.kind === 'allocation' && occupant.allocation.kind === 'address'
      ? [occupant.allocation]
      : [],
  )
}

const FIRST_ROW = { afterId: 0, limit: 1 }

async function inDefaultVrf(
  { call }: Context,
  indexQuery: IndexQuery,
): Promise<readonly Occupant[] | null> {
  const { finder } = call.view
  const found: Occupant[] = []
  const query = {
    ...indexQuery,
    networkId: null,
    isClaimed: true, // leaves out gateways
    status: 'allocated',
    order: 'ip_address',
    descending: false,
  } as const
  for (;;) {
    const page = { ...query, skip: found.length, limit: PAGE_ROWS }
    const { rows, total } = await withSignal(call, signal => finder.addresses(page, signal))
    if (total > MATCHES_MAX) return null
    found.push(...rows)
    if (rows.length < PAGE_ROWS) return found
  }
}

async function inOtherVrfs(
  { call }: Context,
  { text, tags }: IndexQuery,
): Promise<readonly Occupant[] | null> {
  const { finder } = call.view
  if (tags.length > 1) return null
  const words = [text, ...tags].filter(word => word !== null).join(' ')
  if (words.split(/\s+/).some(word => word.length < WORD_CHARACTERS_MIN)) return null
  const query = { text: words, networkId: null, limit: MATCHES_MAX }
  const found = await withSignal(call, signal => finder.searchOtherVrfs(query, signal))
  return found.length < MATCHES_MAX ? found : null
}

/** @returns null if no filter can use the index */
async function indexQueryOf(filters: Filters, context: Context): Promise<IndexQuery | null> {
  const tags = await tagsOf(filters, context)
  for (const [parameter, field] of textParameters) {
    const [text, ...others] = filters.get(parameter) ?? []
    // Repeated values mean OR, but the index can only AND them.
    if (text === undefined || text === 'null' || others.length > 0) continue
    return { text, fields: [field], tags }
  }
  return tags.length === 0 ? null : { text: null, fields: [], tags }
}

/** The tags to search for, from the first usable filter. Tenant, role and status are stored as `key=value` tags. */
async function tagsOf(filters: Filters, context: Context): Promise<readonly string[]> {
  const { tag, tenant, role, status } = Object.fromEntries(filters)
  // Repeated `tag` filters must all match, so searching for the first is enough.
  if (tag !== undefined && !tag.includes('null')) return tagsBySlug(null, tag.slice(0, 1), context)
  if (tenant !== undefined && !tenant.includes('null')) return tagsBySlug('tenant', tenant, context)
  // The value `null` and the default status `active` mean that there is no tag, which the index cannot search for.
  // Nor has a DHCP lease one for its status.
  for (const [key, values = []] of Object.entries({ 'ip-role': role, status }))
    if (values.length > 0 && !values.some(value => ['null', 'active', 'dhcp'].includes(value)))
      return values.map(value => `${key}=${value}`)
  return []
}

/** The tags that these NetBox slugs stand for. @param key the part of the tag before `=`; null for plain tags */
async function tagsBySlug(
  key: EntryKey,
  slugs: readonly string[],
  context: Context,
): Promise<readonly string[]> {
  const wanted = new Set(slugs.map(slug => slug.normalize('NFC')))
  const found: string[] = []
  await visitInSlices(context.call.access, allEntriesOf(key, context), ({ slug, tag }) => {
    if (wanted.has(slug)) found.push(tag)
  })
  return found.length === 0 ? [NO_TAG] : found
}
