// Translates a host query's non-address filters to SQL: a per-row check (the row's alias is `h`) and, where an index
// applies, a source of candidates. "Facts" are tags, owners and device types, stored as numeric codes.
import { anyValuePattern, foldCase } from '../../../lib/index.js'
import { pairQuery, wordQuery } from '../full-text.js'
import { FACT_DEVICE, FACT_OWNER, FACT_TAG, type FactCodes } from '../indexing/fact-codes.js'
import type { HostQuery } from '../search-index-queries.js'
import { factsCheck, factsQuery, joinSql, type Sql, sql } from './conditions.js'

/**
 * Where the search text must occur in the hostname. `beginning`: the hostname starts with it and is longer. `behind`:
 * the hostname contains it but does not start with it.
 */
export type NameMatch = 'anywhere' | 'equal' | 'beginning' | 'behind'

export type HostCondition = {
  readonly check: Sql
  /** A SELECT of candidate ids; null if no index applies. */
  readonly source: Sql | null
  /** Whether `source` yields ids in address order. */
  readonly isInOrder: boolean
}

/** Appended to a prefix to get the upper bound of a prefix search. */
export const MAX_CODE_POINT = '\u{10ffff}'
/** If more trigrams than this start with a two-letter search text, the full-text index is not used. */
const TRIGRAMS_MAX = 500

/** Lookups needed to translate a query. `terms` lists the full-text index's trigrams that have a given prefix. */
export type IndexLookups = {
  readonly facts: FactCodes
  readonly terms: (prefix: string) => readonly string[]
}

/** @returns null if no host can match */
export function hostConditions(
  query: HostQuery,
  match: NameMatch,
  { facts, terms }: IndexLookups,
): HostCondition[] | null {
  const conditions: HostCondition[] = []
  const codeGroups = requiredFactCodes(query, facts)
  if (codeGroups.length > 0) {
    const source = factsQuery(codeGroups)
    if (source === null) return null
    conditions.push({ check: factsCheck('h', codeGroups), source, isInOrder: true })
  }
  // `foldCase` lowercases and normalizes Unicode. A NUL would truncate the full-text query.
  const hostname = foldCase(query.hostname ?? '').replaceAll('\0', '')
  if (hostname !== '') conditions.push(nameCondition(hostname, match, terms))
  if (query.fromMs !== null || query.beforeMs !== null) conditions.push(timeCondition(query))
  return conditions
}

/** A host must have at least one code from each returned group. */
function requiredFactCodes(query: HostQuery, facts: FactCodes): number[][] {
  const { tags, anyTag, owner, deviceType } = query
  const groups: (readonly [kind: number, names: readonly string[]])[] = []
  if (anyTag && tags.length > 0) groups.push([FACT_TAG, tags.flatMap(factsOfTag)])
  else for (const tag of tags) groups.push([FACT_TAG, factsOfTag(tag)])
  if (owner !== null) groups.push([FACT_OWNER, [foldCase(owner)]])
  if (deviceType !== null) groups.push([FACT_DEVICE, [foldCase(deviceType)]])
  const codes = (kind: number, names: readonly string[]) =>
    names.map(name => facts.find(kind, name)).filter(code => code !== null)
  return groups.map(([kind, names]) => codes(kind, names))
}

/** In a search for hosts, a key alone matches any value. */
function factsOfTag(tag: string): string[] {
  return tag.includes('=') ? [tag] : [tag, anyValuePattern(tag)]
}

const BY_NAME = 'SELECT id FROM occupants INDEXED BY occupants_by_hostname WHERE'

function nameCondition(
  name: string,
  match: NameMatch,
  terms: IndexLookups['terms'],
): HostCondition {
  const fullTextSource = { source: wordSource(name, terms), isInOrder: true }
  switch (match) {
    case 'equal': {
      const check = sql('h.hostname = ?', name)
      return { check, source: sql(`${BY_NAME} hostname = ?`, name), isInOrder: true }
    }
    case 'beginning': {
      const bounds = [name, name + MAX_CODE_POINT]
      const check = sql('h.hostname > ? AND h.hostname < ?', ...bounds)
      const source = sql(`${BY_NAME} hostname > ? AND hostname < ?`, ...bounds)
      return { check, source, isInOrder: false }
    }
    case 'behind':
      return { check: sql('instr(h.hostname, ?) > 1', name), ...fullTextSource }
    case 'anywhere':
      return { check: sql('instr(h.hostname, ?) > 0', name), ...fullTextSource }
  }
}

/** Candidates from the full-text index. Two letters are too short for it, so they match the trigrams they begin. */
function wordSource(name: string, terms: IndexLookups['terms']): Sql | null {
  const select = 'SELECT rowid AS id FROM words WHERE words MATCH ?'
  const query = wordQuery(name)
  if (query !== null) return sql(select, query)
  if ([...name].length !== 2) return null
  const trigrams = terms(name)
  if (trigrams.length > TRIGRAMS_MAX) return null
  return trigrams.length === 0 ? sql('SELECT 0 AS id WHERE 0') : sql(select, pairQuery(trigrams))
}

/** Filters by `taken_ms`, the time at which the address was allocated. */
function timeCondition({ fromMs, beforeMs }: HostQuery): HostCondition {
  const parts: Sql[] = []
  if (fromMs !== null) parts.push(sql('taken_ms >= ?', fromMs))
  if (beforeMs !== null) parts.push(sql('taken_ms < ?', beforeMs))
  const timeRange = joinSql(parts, ' AND ', '1')
  const text = `SELECT id FROM occupants INDEXED BY occupants_by_time WHERE ${timeRange.text}`
  return {
    check: sql(timeRange.text.replaceAll('taken_ms', 'h.taken_ms'), ...timeRange.values),
    source: sql(text, ...timeRange.values),
    isInOrder: false,
  }
}

/** Combines the checks with AND, and excludes deleted networks whose rows are still in the index. */
export function allOf(
  conditions: readonly HostCondition[],
  deletedNetworks: readonly number[],
): Sql {
  const checks = conditions.map(({ check }) => check)
  if (deletedNetworks.length > 0) {
    checks.push(
      sql(`h.network_id NOT IN (${deletedNetworks.map(() => '?').join(', ')})`, ...deletedNetworks),
    )
  }
  return joinSql(checks, ' AND ', '1')
}
