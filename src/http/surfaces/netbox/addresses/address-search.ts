// Translates NetBox's filters for addresses and hosts to terms of the search index. The terms may match too much, but
// never too little. A filter that cannot be translated is left out, since the list applies all filters anyway.

import {
  type Allocation,
  type LabelKey,
  labelForm,
  labelKeys,
  networkRange,
  type WantedLabel,
} from '../../../../ledger/index.js'
import { builtInFields, type EntryKey, foldCase } from '../../../../lib/index.js'
import {
  beginningSpans,
  type FilterTerm,
  findCandidates,
  prepareTagUses,
  readCandidates,
  type SearchWord,
  type TermGroups,
  visitInSlices,
} from '../../../../service/index.js'
import { withSignal } from '../../../call-signal.js'
import { allEntriesOf } from '../../../commands/catalogue-entries.js'
import { parseDecimal } from '../../../request/filter-values.js'
import { cidrOf } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { splitSuffix } from '../lists/filters.js'
import { termsOf } from '../lists/q-filter.js'
import type { ListQuery } from '../lists/query.js'

type Filters = ListQuery['filters']
/** Every match of one filter value meets one of these terms; null if no such terms exist. */
type Terms = readonly FilterTerm[] | null
type Translate = (name: string, text: string, suffix: string) => Terms

/** NetBox's text lookups: exact, then case-insensitive equals, contains, starts with and ends with. */
const TEXT_SUFFIXES = ['', 'ie', 'ic', 'isw', 'iew']
/** Fields of an allocation that this API shows as custom fields. */
const TEXT_FIELDS = ['owner', 'device_type', 'location']
/** No tag stores these statuses of an address. */
export const UNTAGGED_STATUSES = ['active', 'dhcp']
const MAC_PART = /^[\da-f.:-]+$/i
const ADDRESS_PART = /^[\da-f.:]+$/
/** The index does not know the mask with which an address is shown. */
const MASK_PART = /^(\d{1,3}|[\da-f.:]*\/\d*)$/

/** A superset of the matches. A null item only lets the caller pause. @returns null if the caller must scan */
export async function searchAddresses(
  { call }: Context,
  request: Parameters<typeof findCandidates>[1],
): Promise<Iterable<Allocation | null> | null> {
  const found = await withSignal(call, signal => findCandidates(call.view, request, signal))
  return found && singleAddresses(readCandidates(found, call.view))
}

export function* singleAddresses(rows: Iterable<Allocation | null>): Generator<Allocation | null> {
  for (const row of rows) yield row?.kind === 'address' ? row : null
}

export async function addressTerms(filters: Filters, context: Context): Promise<TermGroups> {
  const tenants = await requestedTags('tenant', filters, context)
  const own = translated(filters, (name, text, suffix) => {
    if (name === 'dns_name') return [{ type: 'hostname', text }]
    if (suffix !== '') return null
    if (name === 'q') return qTerms(text)
    if (name === 'role') return tagTerms([`ip-role=${text}`])
    return name === 'status' && !UNTAGGED_STATUSES.includes(text)
      ? tagTerms([`status=${text}`])
      : null
  })
  return [...own, ...tenants.map(tagTerms), ...(await commonTerms(filters, context))]
}

export async function hostTerms(filters: Filters, context: Context): Promise<TermGroups> {
  const labels = await requestedLabels(filters, context)
  const own = translated(filters, (name, text, suffix) => {
    // Only the first label is sure to be in the host name. The zone and the VRF may add the rest.
    if (name === 'name' && ['', 'ie', 'isw'].includes(suffix))
      return [{ type: 'hostname', text: text.replace(/[.@].*/s, '') }]
    if (name === 'parent') return parentTerms(text)
    return name === 'status' && suffix === '' && text !== 'active'
      ? tagTerms([`status=${text}`])
      : null
  })
  const labelGroups = labels.map(group => group.map(label => ({ type: 'label', label }) as const))
  return [...own, ...labelGroups, ...(await commonTerms(filters, context))]
}

async function commonTerms(filters: Filters, context: Context): Promise<TermGroups> {
  const texts = translated(filters, (name, text, suffix) => {
    if (name === 'description') return [{ type: 'text', text }]
    return name.startsWith('cf_')
      ? fieldTerms(name.slice('cf_'.length), text, suffix, context)
      : null
  })
  return [...texts, ...(await requestedTags(null, filters, context)).map(tagTerms)]
}

/** One group for each filter whose values can all be translated, as repeated values mean OR. */
function translated(filters: Filters, translate: Translate): TermGroups {
  return [...filters].flatMap(([parameter, values]) => {
    const [name = '', suffix = ''] = splitSuffix(parameter)
    if (!TEXT_SUFFIXES.includes(suffix) || values.includes('null')) return []
    const terms = values.map(text => translate(name, text, suffix))
    return terms.every(some => some !== null) ? [terms.flat()] : []
  })
}

function fieldTerms(name: string, text: string, suffix: string, { reads }: Context): Terms {
  if (name === 'expires') return null
  const terms: FilterTerm[] = name === 'mac' ? macTerms(text) : []
  if (TEXT_FIELDS.includes(name)) terms.push({ type: 'text', text })
  const logic = reads.catalogue().customFieldNamed('ip', name)?.details?.customFields.filter_logic
  const isWholeValue = suffix === 'ie' || (suffix === '' && logic !== 'loose')
  // The text 1.50 also finds the number 1.5.
  const spellings = new Set([text, String(parseDecimal(text) ?? text)])
  if (isWholeValue)
    return [...terms, ...Array.from(spellings, value => ({ type: 'field', name, value }) as const)]
  const mayBeUnsearchable =
    builtInFields.has(name) || ['true', 'false'].some(flag => flag.includes(foldCase(text)))
  return [
    ...terms,
    mayBeUnsearchable ? { type: 'field', name, value: null } : { type: 'text', text },
  ]
}

function qTerms(wanted: string): Terms {
  const { words, vlanId } = termsOf(wanted)
  if (words[0] !== undefined) return wordTerms(words[0])
  return vlanId === null ? null : [{ type: 'text', text: 'vlan' }]
}

/** Covers every way in which `matchesTerms` accepts the word. */
function wordTerms(word: SearchWord): Terms {
  const { text } = word
  const terms: FilterTerm[] = beginningSpans(text).map(span => ({ type: 'starts-in', span }))
  terms.push({ type: 'text', text })
  if (word.type === 'mac')
    return [...terms, { type: 'text', text: word.mac }, ...macTerms(word.mac)]
  if (word.type !== 'text') {
    const { family } = word.type === 'cidr' ? word.cidr : word.address
    const first = word.type === 'cidr' ? word.cidr.first : word.address.value
    return [...terms, { type: 'starts-in', span: { family, first, last: first } }]
  }
  // A line break may span two fields, which the index stores in another order.
  if (MASK_PART.test(text) || text.includes('\n')) return null
  if (ADDRESS_PART.test(text)) terms.push({ type: 'address', text })
  return [...terms, ...macTerms(text)]
}

function parentTerms(text: string): FilterTerm[] {
  const cidr = cidrOf(text)
  return [{ type: 'starts-in', span: { family: cidr.family, ...networkRange(cidr) } }]
}

function macTerms(text: string): FilterTerm[] {
  return MAC_PART.test(text) ? [{ type: 'mac', text: text.replaceAll(/[.:-]/g, '') }] : []
}

function tagTerms(tags: readonly string[]): FilterTerm[] {
  return tags.map(text => ({ type: 'tag', text }))
}

/** For each filter by tenant, site or role, the labels of which a match has one. */
export async function requestedLabels(
  filters: Filters,
  context: Context,
): Promise<WantedLabel[][]> {
  const groups: WantedLabel[][] = []
  for (const key of labelKeys)
    for (const tags of await requestedTags(key, filters, context))
      groups.push(tags.map(tag => labelOf(key, tag)))
  return groups
}

function labelOf(key: LabelKey, tag: string): WantedLabel {
  const value = tag.slice(key.length + 1)
  return { key, value, forms: [labelForm(value)], matches: other => other === value }
}

/**
 * The stored tags that the filters name by slug or id. A match has one tag of each group.
 * @param key the part of the tag before `=`; null for plain tags
 */
export async function requestedTags(
  key: EntryKey,
  filters: Filters,
  context: Context,
): Promise<string[][]> {
  const name = key ?? 'tag'
  const groups: string[][] = []
  for (const field of ['slug', 'id'] as const) {
    const values = filters.get(field === 'id' ? `${name}_id` : name)
    if (values === undefined || values.includes('null')) continue
    const tagsByValue = new Map(values.map(value => [value.normalize('NFC'), [] as string[]]))
    await prepareTagUses(context.call.access)
    await visitInSlices(context.call.access, allEntriesOf(key, context), entry => {
      tagsByValue.get(String(entry[field]).normalize('NFC'))?.push(entry.tag)
    })
    const found = [...tagsByValue.values()]
    // Repeated `tag` filters must all match, while any one tenant, site or role is enough.
    groups.push(...(key === null ? found : [found.flat()]))
  }
  return groups
}
