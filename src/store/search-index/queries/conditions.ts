// Translates a search for occupants (allocations, holds, reservations and gateways; `o` in the SQL) to a per-row check
// and, where an index applies, a source of candidates. "Facts" are tags, device types and owners, as numeric codes.
import { foldCase } from '../../../lib/index.js'
import { macQuery, otherMacParts, wordQuery } from '../full-text.js'
import { FACT_TAG, type FactCodes, factSearchToken, tagFactsOf } from '../indexing/fact-codes.js'
import { KIND_GATEWAY, STATUS_ALLOCATED, STATUS_RESERVED } from '../occupant.js'
import { addressKey, FIRST_IPV6_ROW_ID, ipv4Id, lastRowIdOfAddress } from '../row-keys.js'
import type { AddressQuery, SearchField } from '../search-index-queries.js'
import { type AddressSpan, partialAddressRanges } from './partial-addresses.js'

export type Sql = { readonly text: string; readonly values: readonly SqlValue[] }
export type SqlValue = string | number | Uint8Array

/** Sources of candidate rows: `words` is a full-text query, and `ids` are SELECTs of ids. */
export type CandidateSources = { readonly words: string | null; readonly ids: readonly Sql[] }

/** `sources` yield every matching row and few others; null if no index applies. */
export type Condition = { readonly check: Sql; readonly sources: CandidateSources | null }

const WORDS_MAX = 10
const MAC_DIGITS = 12
/** For example, `.66.100` matches 10.7.66.100. */
const ADDRESS_PART = /^\.\d{1,3}(?:\.\d{1,3}){0,2}\.?$/
/** Hex digits with optional `-`, `:` or `.` separators. */
const MAC_PART = /^[-:.]?[0-9a-f]{1,2}([-:.]?[0-9a-f])*[-:.]?$/
/** Sorts after every hex digit. */
const MAC_END = 'g'

/** Finds the ids of occupants that enclose a range. */
export type FindEnclosing = (span: AddressSpan) => readonly number[]

/** One condition for each of the first ten words, and one for the VLAN. */
export function wordConditions(
  { text, fields, vlanId = null }: AddressQuery,
  findEnclosing: FindEnclosing,
): Condition[] {
  // A NUL would truncate the full-text query.
  const words = new Set(
    foldCase(text ?? '')
      .split(/[\s\0]+/u)
      .filter(word => word !== ''),
  )
  const searchedFields = new Set<SearchField>(fields)
  const isSearched = (field: SearchField) => searchedFields.size === 0 || searchedFields.has(field)
  const conditions = [...words]
    .slice(0, WORDS_MAX)
    .map(word => anyOf(alternatives(word, isSearched, findEnclosing)))
  return vlanId === null ? conditions : [...conditions, vlanCondition(vlanId)]
}

/** The conditions under which a row meets all of `conditions`, or else `other`. */
export function allOr(conditions: readonly Condition[], other: Condition): Condition[] {
  if (neverMatches(other)) return [...conditions]
  const check = joinSql(
    conditions.map(condition => condition.check),
    ' AND ',
    '1',
  )
  // The candidates of any one condition include the rows that meet all.
  const sources = conditions.find(condition => condition.sources !== null)?.sources ?? null
  return [anyOf([{ check, sources }, other])]
}

/** Matches any of the tags. */
export function tagCondition(tags: readonly string[], facts: FactCodes): Condition {
  const codes = tags
    .flatMap(tagFactsOf)
    .map(name => facts.find(FACT_TAG, name))
    .filter(code => code !== null)
  const query = factsQuery([codes])
  return { check: factsCheck('o', [codes]), sources: idSources(query === null ? [] : [query]) }
}

/** Whether the condition can never match. */
export function neverMatches({ sources }: Condition): boolean {
  return sources !== null && sources.words === null && sources.ids.length === 0
}

/** Requires at least one code from each group. */
export function factsCheck(table: string, groups: readonly (readonly number[])[]): Sql {
  const has = (code: number) => sql(`instr(${table}.facts, ?) > 0`, factSearchToken(code))
  const any = groups.map(codes => joinSql(codes.map(has), ' OR ', '0'))
  return joinSql(any, ' AND ', '1')
}

/** Selects, in id order, the occupants with at least one code from each group; null if none can match. */
export function factsQuery(groups: readonly (readonly number[])[]): Sql | null {
  if (groups.some(codes => codes.length === 0)) return null
  // `facts_of` is a full-text index of each occupant's fact codes.
  const query = groups.map(codes => `(${codes.join(' OR ')})`).join(' AND ')
  return sql('SELECT rowid AS id FROM facts_of WHERE facts_of MATCH ?', query)
}

/**
 * Per-row checks of the network, status and kind (`isClaimed` leaves gateways out). They come without sources, because
 * network and status have their own indexes.
 */
export function rowFilterChecks(query: AddressQuery, deletedNetworks: readonly number[]): Sql[] {
  const checks: Sql[] = []
  if (query.networkId !== null) checks.push(sql('o.network_id = ?', query.networkId))
  if (query.status !== null) checks.push(sql('o.status = ?', statusCode(query.status)))
  if (query.isClaimed) checks.push(sql(`o.kind <> ${KIND_GATEWAY}`))
  if (deletedNetworks.length > 0) {
    checks.push(
      sql(`o.network_id NOT IN (${deletedNetworks.map(() => '?').join(', ')})`, ...deletedNetworks),
    )
  }
  return checks
}

export function statusCode(status: 'allocated' | 'reserved'): number {
  return status === 'allocated' ? STATUS_ALLOCATED : STATUS_RESERVED
}

export function sql(text: string, ...values: readonly SqlValue[]): Sql {
  return { text, values }
}

export function joinSql(parts: readonly Sql[], separator: string, whenEmpty: string): Sql {
  if (parts.length === 0) return sql(whenEmpty)
  const text = parts.map(part => `(${part.text})`).join(separator)
  return sql(text, ...parts.flatMap(part => part.values))
}

function anyOf(alternatives: readonly Condition[]): Condition {
  const checks = alternatives.map(alternative => alternative.check)
  const sources = alternatives.map(alternative => alternative.sources)
  const indexed = sources.filter(source => source !== null)
  const queries = indexed.map(source => source.words).filter(words => words !== null)
  return {
    check: joinSql(checks, ' OR ', '0'),
    sources:
      indexed.length < sources.length
        ? null
        : { words: anyQuery(queries), ids: indexed.flatMap(source => source.ids) },
  }
}

function anyQuery(queries: readonly string[]): string | null {
  return queries.length === 0 ? null : queries.map(query => `(${query})`).join(' OR ')
}

function idSources(ids: readonly Sql[]): CandidateSources {
  return { words: null, ids }
}

function wordSources(query: string | null): CandidateSources | null {
  return query === null ? null : { words: query, ids: [] }
}

function alternatives(
  word: string,
  isSearched: (field: SearchField) => boolean,
  findEnclosing: FindEnclosing,
): Condition[] {
  const conditions: Condition[] = []
  const texts = (['hostname', 'description'] as const).filter(isSearched)
  if (texts.length > 0) conditions.push(textCondition(word, texts))
  if (isSearched('mac_address') && MAC_PART.test(word)) conditions.push(macCondition(word))
  if (isSearched('ip_address')) conditions.push(...addressConditions(word, findEnclosing))
  if (isSearched('ip_address') && ADDRESS_PART.test(word))
    conditions.push(addressPartCondition(word))
  return conditions
}

function textCondition(word: string, columns: readonly ('hostname' | 'description')[]): Condition {
  const checks = columns.map(column => sql(`instr(o.${column}, ?) > 0`, word))
  return { check: joinSql(checks, ' OR ', '0'), sources: wordSources(wordQuery(word)) }
}

function vlanCondition(vlanId: number): Condition {
  const check = sql(
    'mentions_vlan(o.hostname, ?) OR mentions_vlan(o.description, ?)',
    vlanId,
    vlanId,
  )
  return { check, sources: wordSources(wordQuery('vlan')) }
}

function macCondition(word: string): Condition {
  const digits = word.replaceAll(/[-:.]/g, '')
  if (digits.length > MAC_DIGITS) return { check: sql('0'), sources: idSources([]) }
  const begins = sql('o.mac >= ? AND o.mac < ?', digits, digits + MAC_END)
  const ends = sql('substr(o.mac, ?) = ?', -digits.length, digits)
  const others = otherMacParts(digits).map(part => sql('instr(o.description, ?) > 0', part))
  return {
    check: joinSql([begins, ends, ...others], ' OR ', '0'),
    sources: wordSources(macQuery(digits)),
  }
}

function addressConditions(word: string, findEnclosing: FindEnclosing): Condition[] {
  // `covered` is set if the word is a complete address or CIDR. Larger ranges that contain it then match too.
  const { spans, covered } = partialAddressRanges(word)
  const conditions = spans.map(spanCondition)
  const ids = covered === null ? [] : findEnclosing(covered)
  if (ids.length > 0) conditions.push(idCondition(ids))
  return conditions
}

/** Matches a substring of an IPv4 address that starts at a dot. No index applies, so rows are scanned in order. */
function addressPartCondition(word: string): Condition {
  // An IPv4 row id is the address times a constant, plus a small code. IPv6 row ids start at FIRST_IPV6_ROW_ID.
  const address = `o.id / ${ipv4Id(1n, 0)}`
  const octets = [24, 16, 8, 0].map(bits => `((${address}) >> ${bits} & 255)`)
  const check = sql(
    `o.id < ${FIRST_IPV6_ROW_ID} AND instr(${octets.join(" || '.' || ")}, ?) > 0`,
    word,
  )
  return { check, sources: null }
}

function spanCondition({ family, first, last }: AddressSpan): Condition {
  if (family === 4) {
    const range = [ipv4Id(first, 0), lastRowIdOfAddress(last)]
    return {
      check: sql('o.id BETWEEN ? AND ?', ...range),
      sources: idSources([sql('SELECT id FROM occupants WHERE id BETWEEN ? AND ?', ...range)]),
    }
  }
  const range = [addressKey(6, first), addressKey(6, last)]
  const select = 'SELECT id FROM occupants INDEXED BY occupants_by_first'
  return {
    check: sql('o.first BETWEEN ? AND ?', ...range),
    sources: idSources([sql(`${select} WHERE first BETWEEN ? AND ?`, ...range)]),
  }
}

function idCondition(ids: readonly number[]): Condition {
  const placeholders = ids.map(() => '?').join(', ')
  return {
    check: sql(`o.id IN (${placeholders})`, ...ids),
    sources: idSources([sql(`SELECT id FROM occupants WHERE id IN (${placeholders})`, ...ids)]),
  }
}
