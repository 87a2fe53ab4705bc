// Reads pages of the table `listing`. A page is first sought along the index of its order. If matches are too rare for
// that, one pass over the table is cheaper, since the index visits its rows at random.

import type { Database } from '../../open.js'
import { KINDS } from '../indexing/listing-row.js'
import type {
  CandidateQuery,
  IndexTerm,
  ListingOrder,
  ListingPage,
  ListingPlace,
  ListingQuery,
} from '../listing-queries.js'
import type { Reference } from '../other-vrf-index.js'
import { joinSql, type Sql, sql } from './conditions.js'
import type { CancellationCheck } from './found-ids.js'
import {
  groupCheck,
  listCheck,
  listingChecks,
  nameBounds,
  startBounds,
  termGroupsOf,
} from './listing-checks.js'
import { labelCheck, labelExtentOf } from './listing-labels.js'
import { extentOf, type ListingExtent } from './listing-scope.js'
import { groupExtentOf } from './listing-sources.js'
import { scopeCheck } from './scope-checks.js'

/** Rows to read along an index before passing over the table instead. */
const ORDERED_ROWS_MAX = 20_000
/** A scope with fewer rows is sorted at once. Up to the second number, reading its rows beats a pass over the table. */
const SMALL_SCOPE_ROWS = 2000
const SCOPE_ROWS_MAX = 200_000
/** From this many rows on, a pass over the table finds candidates faster than a full-text index does. */
const TERM_ROWS_MAX = 10_000
const NO_LIMIT = -1
/** Lets a long statement be cancelled. It asks at every 1,024th allocation. */
const GOES_ON = sql(`id % ${1024 * KINDS} OR goes_on()`)

/** Each has the index `listing_by_COLUMN`. */
const COLUMNS: Readonly<Record<ListingOrder, string>> = {
  ip: 'first',
  hostname: 'hostname',
  owner: 'owner',
  allocated_at: 'taken_ms',
  expires_at: 'expires_ms',
}

/** A part of an order that one walk along its index gives. */
type Stretch = { readonly bounds: readonly Sql[]; readonly keys: readonly string[] }

type Search = ListingQuery & { readonly extent: ListingExtent | null }

export class ListingSearch {
  readonly #db: Database
  #tick: CancellationCheck = () => {}

  constructor(db: Database) {
    this.#db = db
    db.function('goes_on', () => {
      this.#tick()
      return 1
    })
  }

  /** @param tick called periodically; throws if the query was cancelled or timed out */
  find(
    asked: ListingQuery,
    deletedNetworks: readonly number[],
    tick: CancellationCheck,
  ): Omit<ListingPage, 'rows'> & { readonly references: readonly Reference[] } {
    this.#tick = tick
    const { scope, labels = [] } = asked
    const groups = asked.hostname ? [] : termGroupsOf(asked)
    const extent = this.#narrowed(
      this.#smallestExtent(asked, deletedNetworks),
      groups,
      SMALL_SCOPE_ROWS,
    )
    if (extent?.rowCount === 0)
      return { references: [], total: asked.after === null ? 0 : null, next: null }
    const query = { ...asked, extent }
    const checks = listingChecks(query, deletedNetworks)
    if (scope !== undefined) checks.push(scopeCheck(scope))
    checks.push(...labels.map(labelCheck))
    // One more than the page holds shows whether another page follows.
    const wanted = query.limit + 1
    const places = this.#alongIndex(query, checks, wanted) ?? this.#sorted(query, checks, wanted)
    const page = places.slice(0, query.limit)
    const isLast = places.length < wanted
    const count = () => (isLast ? page.length : this.#count(query, checks))
    return {
      references: page.map(([, , id]) => ({ kind: id % KINDS, ref: Math.floor(id / KINDS) })),
      total: query.after === null ? count() : null,
      next: isLast ? null : (page.at(-1) ?? null),
    }
  }

  /** @returns the ids of the allocations */
  candidates(
    query: CandidateQuery,
    deletedNetworks: readonly number[],
    tick: CancellationCheck,
  ): number[] {
    this.#tick = tick
    const { scope, groups, order, afterId, withHolds, limit = NO_LIMIT } = query
    const extent = this.#narrowed(
      this.#smallestExtent(query, deletedNetworks),
      withHolds ? [] : groups,
      TERM_ROWS_MAX,
    )
    if (extent?.rowCount === 0) return []
    const isLiveMatch = allOf([...groups.map(groupCheck), sql("state NOT IN ('held', 'reserved')")])
    const rows = matchingRows({ within: null, extent }, [
      withHolds ? joinSql([sql("state = 'held'"), isLiveMatch], ' OR ', '0') : isLiveMatch,
      sql('id > ?', afterId * KINDS),
      listCheck('network_id NOT IN', deletedNetworks),
      ...(scope === undefined ? [] : [scopeCheck(scope)]),
    ])
    const keys = order === 'id' ? 'id' : 'vrf_id, first, id'
    const statement = this.#db.prepare(`SELECT id / ${KINDS} ${rows.text} ORDER BY ${keys} LIMIT ?`)
    return statement.pluck().all(...rows.values, limit) as number[]
  }

  /** Replaces a large extent by that of a group of terms with fewer than `countMax` rows, if there is one. */
  #narrowed(
    extent: ListingExtent | null,
    groups: readonly (readonly IndexTerm[])[],
    countMax: number,
  ): ListingExtent | null {
    let smallest = extent
    for (const terms of groups) {
      if (smallest !== null && smallest.rowCount < SMALL_SCOPE_ROWS) break
      this.#tick()
      smallest =
        groupExtentOf(this.#db, terms, Math.min(countMax, smallest?.rowCount ?? countMax)) ??
        smallest
    }
    return smallest
  }

  /** Of the scope and the labels; null if the query has neither. */
  #smallestExtent(
    { scope, labels = [] }: Pick<ListingQuery, 'scope' | 'labels'>,
    deletedNetworks: readonly number[],
  ): ListingExtent | null {
    const extents = labels.map(label => labelExtentOf(this.#db, label, SCOPE_ROWS_MAX + 1))
    if (scope !== undefined) extents.push(extentOf(this.#db, scope, deletedNetworks))
    const [smallest = null, another] = extents.sort((a, b) => a.rowCount - b.rowCount)
    return smallest && { ...smallest, isExact: smallest.isExact && another === undefined }
  }

  /** @returns null if that would take too long */
  #alongIndex(query: Search, checks: readonly Sql[], wanted: number): ListingPlace[] | null {
    const { order, extent, hostname } = query
    // The index by host name has the rows of one name in address order.
    if (hostname && order !== 'ip') return null
    if (extent !== null && extent.rowCount < SMALL_SCOPE_ROWS) return null
    const check = allOf(checks)
    const places: ListingPlace[] = []
    let readCount = 0
    for (const { bounds, keys } of stretchesOf(query)) {
      const ofNetwork = keys[0] === 'first' ? networkBounds(query) : []
      const where = allOf([...nameBounds(query), ...bounds, ...ofNetwork])
      const text = `SELECT ${check.text}, ${placeColumns(order)}
        FROM listing INDEXED BY listing_by_${COLUMNS[hostname ? 'hostname' : order]}
        WHERE ${where.text} ORDER BY ${orderBy(keys, query)}`
      const statement = this.#db.prepare(text).raw()
      for (const row of statement.iterate(...check.values, ...where.values)) {
        const [isMatch, ...place] = row as [number | null, ...ListingPlace]
        if (isMatch && places.push(place) === wanted) return places
        if (++readCount > ORDERED_ROWS_MAX) return null
      }
    }
    return places
  }

  #sorted(query: Search, checks: readonly Sql[], wanted: number): ListingPlace[] {
    const column = COLUMNS[query.order]
    const stretches = stretchesOf(query).map(({ bounds }) => allOf(bounds))
    const rows = matchingRows(query, [...checks, joinSql(stretches, ' OR ', '0')])
    const text = `SELECT ${placeColumns(query.order)} ${rows.text}
      ORDER BY ${column} IS NULL, ${orderBy([column, 'first', 'id'], query)} LIMIT ?`
    const statement = this.#db.prepare(text).raw()
    return statement.all(...rows.values, wanted) as ListingPlace[]
  }

  #count(query: Search, checks: readonly Sql[]): number {
    if (query.extent?.isExact && listingChecks(query, []).length === 0) return query.extent.rowCount
    // Without a WHERE clause, SQLite counts the pages of its smallest index.
    const rows = checks.length === 0 ? sql('FROM listing') : matchingRows(query, checks)
    const statement = this.#db.prepare(`SELECT count(*) ${rows.text}`).pluck()
    return statement.get(...rows.values) as number
  }
}

/** A cursor replaces the bound at its end. Given both, SQLite might start each page at the network's edge. */
function networkBounds({ within, after, descending, extent }: Search): Sql[] {
  const bounds = within === null ? [...(extent?.bounds ?? [])] : startBounds(within)
  const startsAtCursor = after !== null && after[0] === null
  return startsAtCursor ? bounds.toSpliced(descending ? 1 : 0, 1) : bounds
}

function matchingRows(
  { within, extent, hostname }: Pick<Search, 'within' | 'extent' | 'hostname'>,
  checks: readonly Sql[],
): Sql {
  if (hostname) {
    const { text, values } = allOf([GOES_ON, ...checks])
    return sql(`FROM listing INDEXED BY listing_by_hostname WHERE ${text}`, ...values)
  }
  const ofScope =
    extent !== null && extent.rowCount <= SCOPE_ROWS_MAX
      ? [sql(`id IN (${extent.ids.text})`, ...extent.ids.values)]
      : []
  const where = allOf([GOES_ON, ...checks, ...(within === null ? ofScope : startBounds(within))])
  const index = within === null ? 'NOT INDEXED' : 'INDEXED BY listing_by_first'
  return sql(`FROM listing ${index} WHERE ${where.text}`, ...where.values)
}

/** What follows the query's cursor: the rows that have the sorted value, then those without. */
function stretchesOf({ order, descending, after }: ListingQuery): Stretch[] {
  const column = COLUMNS[order]
  const beyond = descending ? '<' : '>'
  const [value = null, address = '', id = 0] = after ?? []
  const rest = [Buffer.from(address, 'hex'), id]
  const afterAddress = after === null ? [] : [sql(`(first, id) ${beyond} (?, ?)`, ...rest)]
  if (order === 'ip') return [{ bounds: afterAddress, keys: ['first', 'id'] }]
  const without = { bounds: [sql(`${column} IS NULL`)], keys: ['first', 'id'] }
  if (after !== null && value === null)
    return [{ ...without, bounds: [...without.bounds, ...afterAddress] }]
  const bound =
    value === null
      ? sql(`${column} IS NOT NULL`)
      : sql(`(${column}, first, id) ${beyond} (?, ?, ?)`, value, ...rest)
  return [{ bounds: [bound], keys: [column, 'first', 'id'] }, without]
}

const allOf = (checks: readonly Sql[]): Sql => joinSql(checks, ' AND ', '1')

function placeColumns(order: ListingOrder): string {
  return `${order === 'ip' ? 'NULL' : COLUMNS[order]}, hex(first), id`
}

function orderBy(keys: readonly string[], { descending }: ListingQuery): string {
  return keys.map(key => (descending ? `${key} DESC` : key)).join(', ')
}
