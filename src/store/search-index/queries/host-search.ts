// Searches hosts: the live allocations in regions (10.X.Y.0/24 networks). A small candidate set is collected and
// sorted. Otherwise hosts are scanned in the requested order until the page is full, falling back to collecting all
// matches if that takes too many rows. A "source" is a SELECT of candidate ids from an index. `places` holds the
// regions and addresses that the query is limited to, as ranges of row ids, which are in address order.

import type { Database, Statement } from '../../open.js'
import { FactCodes } from '../indexing/fact-codes.js'
import { RegionBits } from '../region-bits.js'
import type { HostQuery } from '../search-index-queries.js'
import { type FindEnclosing, type Sql, sql } from './conditions.js'
import { prepareFindEnclosing } from './enclosing-ranges.js'
import { type CancellationCheck, type FoundIds, findIds, type Ids } from './found-ids.js'
import {
  type HostCondition,
  hostConditions,
  type IndexLookups,
  MAX_CODE_POINT,
  type NameMatch,
} from './host-conditions.js'
import { HostSearchScope } from './host-search-scope.js'
import { type HostColumn, type HostCriteria, HostStreams } from './host-streams.js'

/** Thresholds for choosing between an ordered scan and collecting and sorting. */
export type HostLimits = {
  /** Up to this many candidates are always collected and sorted. */
  readonly gatherMax: number
  /** Rows, or id ranges, to scan in order before falling back to collecting all matches. */
  readonly orderedRowsMax: number
  readonly orderedRangesMax: number
  /** With up to this many id ranges, their hosts are counted first, to see if there are few enough to collect. */
  readonly countedRangesMax: number
}
const defaultLimits: HostLimits = {
  gatherMax: 20_000,
  orderedRowsMax: 20_000,
  orderedRangesMax: 1500,
  countedRangesMax: 256,
}
const NO_RESULTS: FoundIds = { ids: [], total: 0, totalIsExact: true }

/** One pass of a query. There is one per kind of name match, most relevant first. */
type Search = {
  readonly criteria: HostCriteria
  readonly streams: HostStreams
  /** The number of matches needed to fill the page, including the skipped ones. */
  readonly pageEnd: number
}

export class HostSearch {
  readonly #db: Database
  readonly #regionBitmap: RegionBits
  readonly #vocabulary: IndexLookups
  readonly #findCoveringRanges: FindEnclosing
  readonly #limits: HostLimits

  constructor(db: Database, limits = defaultLimits) {
    this.#db = db
    this.#limits = limits
    this.#regionBitmap = new RegionBits(db)
    const terms = db
      .prepare('SELECT term FROM word_terms WHERE term >= ? AND term < ?')
      .pluck() as Statement<[string, string], string>
    this.#vocabulary = {
      facts: new FactCodes(db),
      terms: prefix => terms.all(prefix, prefix + MAX_CODE_POINT),
    }
    this.#findCoveringRanges = prepareFindEnclosing(db)
  }

  /**
   * @param deletedNetworks ids of deleted networks, whose allocations no longer count
   * @param tick called periodically; throws if the query was cancelled or timed out
   */
  find(query: HostQuery, deletedNetworks: readonly number[], tick: CancellationCheck): FoundIds {
    const places = new HostSearchScope(query, this.#regionBitmap.read(), this.#findCoveringRanges)
    if (places.ranges.length === 0) return NO_RESULTS
    const isByName = query.order === 'relevance' && (query.hostname ?? '') !== ''
    // The text equals the host name, begins it, or first occurs later in it (`behind`).
    const matches: readonly NameMatch[] = isByName ? ['equal', 'beginning', 'behind'] : ['anywhere']
    const order: HostColumn = query.order === 'relevance' ? 'ip_address' : query.order
    const descending = query.descending && query.order !== 'relevance'
    const searches = matches.flatMap(match => {
      const conditions = hostConditions(query, match, this.#vocabulary)
      if (conditions === null) return []
      const criteria = { order, descending, places, conditions, deletedNetworks }
      const streams = new HostStreams(this.#db, criteria, tick)
      return [{ criteria, streams, pageEnd: query.skip + query.limit }]
    })
    const page = { skip: query.skip, limit: query.limit, total: query.total, rowsMax: null }
    const ids = searches.map(search => this.#hits(search))
    return findIds(ids, page, tick) ?? NO_RESULTS
  }

  /** Lazy: no SQL runs until the first id is requested. */
  *#hits(search: Search): Ids {
    const { streams, criteria } = search
    const { places, order, conditions } = criteria
    const smallest = this.#smallestSource(conditions)
    if (smallest?.rows === 0) return
    if (smallest !== null) yield* streams.collect(smallest.source)
    else if (this.#isSmall(places)) yield* streams.collectInRanges(places.ranges)
    else if (places.isOrdered) yield* this.#byRegionOrder(search)
    else if (order !== 'ip_address') yield* this.#byColumn(search, order)
    else yield* this.#byAddress(search)
  }

  *#byAddress({ streams, criteria }: Search): Ids {
    const source = intersectOrderedSources(criteria)
    yield* source === null
      ? streams.inRanges(criteria.places.ranges)
      : streams.inSourceOrder(source)
  }

  /** Scans in the column's order. The stream yields 0 for each row that does not match. */
  *#byColumn({ streams, criteria, pageEnd }: Search, order: 'hostname' | 'created_at'): Ids {
    let [scanned, yielded] = [0, 0]
    for (const id of streams.byColumn(order)) {
      if (id > 0) yielded += 1
      yield id
      if (++scanned <= this.#limits.orderedRowsMax + pageEnd || yielded >= pageEnd) continue
      yield* this.#collectAll(streams, criteria).slice(yielded)
      return
    }
  }

  /** Goes through the regions in the order that the query gave them. */
  *#byRegionOrder({ streams, criteria, pageEnd }: Search): Ids {
    const { places, order } = criteria
    let [ranges, yielded] = [0, 0]
    for (const group of places.groups()) {
      ranges += group.length
      if (ranges > this.#limits.orderedRangesMax && yielded < pageEnd) {
        yield* this.#collectAll(streams, criteria).slice(yielded)
        return
      }
      const ids = order === 'ip_address' ? streams.inRanges(group) : streams.collectInRanges(group)
      for (const id of ids) {
        if (id > 0) yielded += 1
        yield id
      }
    }
  }

  #collectAll(streams: HostStreams, criteria: HostCriteria): number[] {
    const source = intersectOrderedSources(criteria)
    return source === null
      ? streams.collectInRanges(criteria.places.ranges)
      : streams.collect(source)
  }

  /** The most selective source, if it is small enough to collect. */
  #smallestSource(
    conditions: readonly HostCondition[],
  ): { readonly source: Sql; readonly rows: number } | null {
    const tooMany = this.#limits.gatherMax + 1
    let smallest: { source: Sql; rows: number } | null = null
    for (const { source } of conditions) {
      if (source === null) continue
      const text = `SELECT count(*) FROM (${source.text} LIMIT ${tooMany})`
      const rows = this.#db
        .prepare(text)
        .pluck()
        .get(...source.values) as number
      if (rows < (smallest?.rows ?? tooMany)) smallest = { source, rows }
    }
    return smallest
  }

  /** Whether these ranges together have few enough hosts to collect. */
  #isSmall({ ranges, isNarrow }: HostSearchScope): boolean {
    if (!isNarrow || ranges.length > this.#limits.countedRangesMax) return false
    const text = `SELECT count(*) FROM (SELECT 1 FROM occupants h INDEXED BY occupants_hosts
      WHERE h.host = 1 AND h.id BETWEEN ? AND ? LIMIT ?)`
    const count = this.#db.prepare(text).pluck()
    let remaining = this.#limits.gatherMax
    for (const { first, last } of ranges) {
      remaining -= count.get(first, last, remaining + 1) as number
      if (remaining < 0) return false
    }
    return true
  }
}

/** Intersects all address-ordered sources, in the requested direction; null if there are none. */
function intersectOrderedSources({ conditions, places, descending }: HostCriteria): Sql | null {
  const sources = conditions.flatMap(({ source, isInOrder }) =>
    source !== null && isInOrder ? [source] : [],
  )
  if (sources.length === 0) return null
  const [from, to] = [places.ranges[0]?.first ?? 0, places.ranges.at(-1)?.last ?? 0]
  // Each SELECT is sorted, so SQLite can intersect them by merging.
  const selects = sources.map(({ text }) => `SELECT id FROM (${text}) WHERE id BETWEEN ? AND ?`)
  const text = `${selects.join(' INTERSECT ')} ORDER BY 1${descending ? ' DESC' : ''} LIMIT -1`
  return sql(text, ...sources.flatMap(({ values }) => [...values, from, to]))
}
