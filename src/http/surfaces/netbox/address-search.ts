// Finds addresses by what is said of them, through the node's search index: others need not be looked at.

import { type Allocation, DEFAULT_VRF_ID } from '../../../ledger/index.js'
import type { Occupant, SearchField } from '../../../store/index.js'
import { withSignal } from '../../call-signal.js'
import { visitInSlices } from '../../lists/slices.js'
import type { Context } from './context.js'
import { allEntriesOf, type EntryKey } from './entries.js'
import type { ListQuery } from './query.js'

type Filters = ListQuery['filters']

/** More are not gathered one question after the other. */
const FOUND_MAX = 20_000
const PAGE = 1000
/** Shorter words are in no index outside the default VRF. */
const WORD_CHARACTERS_MIN = 3

const endings = ['', '__ie', '__ic', '__isw', '__iew']
/** Parameters whose text is in a field, and that field. */
const textParameters: readonly (readonly [parameter: string, field: SearchField])[] = [
  ...endings.map(ending => [`dns_name${ending}`, 'hostname'] as const),
  ...endings.map(ending => [`description${ending}`, 'description'] as const),
]

/** Nothing has it. */
const NO_TAG = '='

type Wanted = {
  readonly text: string | null
  readonly fields: readonly SearchField[]
  /** Any of them. */
  readonly tags: readonly string[]
}

/**
 * All addresses that may fit, and some that do not.
 * @returns null where the index is of no help: no filter is known to it, or too many would fit
 */
export async function searchAddresses(
  context: Context,
  filters: Filters,
  vrfIds: readonly number[],
): Promise<readonly Allocation[] | null> {
  const wanted = await wantedOf(filters, context)
  if (wanted === null) return null
  const found: Occupant[] = []
  if (vrfIds.includes(DEFAULT_VRF_ID)) {
    const near = await inDefaultVrf(context, wanted)
    if (near === null) return null
    found.push(...near)
  }
  if (vrfIds.some(id => id !== DEFAULT_VRF_ID && context.reads.networkPage(id, ONE)[0])) {
    const far = await elsewhere(context, wanted)
    if (far === null) return null
    found.push(...far)
  }
  return found.flatMap(one =>
    one.kind === 'allocation' && one.allocation.kind === 'address' ? [one.allocation] : [],
  )
}

const ONE = { afterId: 0, limit: 1 }

async function inDefaultVrf(
  { call }: Context,
  wanted: Wanted,
): Promise<readonly Occupant[] | null> {
  const { finder } = call.app.store
  const found: Occupant[] = []
  const query = {
    ...wanted,
    ...({ networkId: null, isClaimed: true, status: 'allocated', order: 'ip_address' } as const),
    descending: false,
  }
  for (;;) {
    const page = { ...query, skip: found.length, limit: PAGE }
    const { rows, total } = await withSignal(call, signal => finder.addresses(page, signal))
    if (total > FOUND_MAX) return null
    found.push(...rows)
    if (rows.length < PAGE) return found
  }
}

async function elsewhere(
  { call }: Context,
  { text, tags }: Wanted,
): Promise<readonly Occupant[] | null> {
  const { finder } = call.app.store
  if (tags.length > 1) return null
  const words = [text, ...tags].filter(word => word !== null).join(' ')
  if (words.split(/\s+/).some(word => word.length < WORD_CHARACTERS_MIN)) return null
  const query = { text: words, networkId: null, limit: FOUND_MAX }
  const found = await withSignal(call, signal => finder.elsewhere(query, signal))
  return found.length < FOUND_MAX ? found : null
}

/** @returns null: nothing that the index knows */
async function wantedOf(filters: Filters, context: Context): Promise<Wanted | null> {
  const tags = await tagsOf(filters, context)
  for (const [parameter, field] of textParameters) {
    const [text, ...others] = filters.get(parameter) ?? []
    // Of several texts, one is to fit: the index would want all.
    if (text === undefined || text === 'null' || others.length > 0) continue
    return { text, fields: [field], tags }
  }
  return tags.length === 0 ? null : { text: null, fields: [], tags }
}

/** Of the first filter that goes by a tag. */
async function tagsOf(filters: Filters, context: Context): Promise<readonly string[]> {
  const { tag, tenant, role, status } = Object.fromEntries(filters)
  // All of several tags are to be there: one of them finds enough.
  if (tag !== undefined && !tag.includes('null')) return tagsBySlug(null, tag.slice(0, 1), context)
  if (tenant !== undefined && !tenant.includes('null')) return tagsBySlug('tenant', tenant, context)
  for (const [key, values = []] of Object.entries({ 'ip-role': role, status }))
    if (values.length > 0 && !values.some(value => value === 'null' || value === 'active'))
      return values.map(value => `${key}=${value}`)
  return []
}

async function tagsBySlug(
  key: EntryKey,
  slugs: readonly string[],
  context: Context,
): Promise<readonly string[]> {
  const wanted = new Set(slugs.map(slug => slug.normalize('NFC')))
  const found: string[] = []
  await visitInSlices(context.call, allEntriesOf(key, context), ({ slug, tag }) => {
    if (wanted.has(slug)) found.push(tag)
  })
  return found.length === 0 ? [NO_TAG] : found
}
