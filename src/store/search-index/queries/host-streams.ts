// Streams the ids of matching hosts, in each supported order. A host is a live allocation in a region (a 10.X.Y.0/24
// network). Row ids are in address order. A stream may yield 0 for a row that does not match, so that its reader can
// count the rows scanned.
import type { Database, Statement } from '../../open.js'
import { type Sql, sql } from './conditions.js'
import { type CancellationCheck, CHECK_DEADLINE, type Ids } from './found-ids.js'
import { allOf, type HostCondition } from './host-conditions.js'
import type { HostSearchScope, IdRange } from './host-search-scope.js'

export type HostColumn = 'ip_address' | 'hostname' | 'created_at'

export type HostCriteria = {
  readonly order: HostColumn
  readonly descending: boolean
  /** The regions and addresses that the query is limited to. */
  readonly places: HostSearchScope
  readonly conditions: readonly HostCondition[]
  /** Deleted networks: their allocations no longer count. */
  readonly deletedNetworks: readonly number[]
}

const HOSTS = 'occupants h INDEXED BY occupants_hosts'
const ORDERS: Readonly<Record<HostColumn, readonly string[]>> = {
  ip_address: ['h.id'],
  hostname: ['h.hostname', 'h.id'],
  created_at: ['h.taken_ms', 'h.id'],
}
const COLUMNS = {
  hostname: { index: 'occupants_by_hostname', column: 'hostname' },
  created_at: { index: 'occupants_by_time', column: 'taken_ms' },
} as const

export class HostStreams {
  readonly #db: Database
  readonly #criteria: HostCriteria
  readonly #filterSql: Sql
  /** Throws if the query was cancelled or has timed out. */
  readonly #tick: CancellationCheck
  #selectRange: Statement | null = null

  constructor(db: Database, criteria: HostCriteria, tick: CancellationCheck) {
    this.#db = db
    this.#criteria = criteria
    this.#filterSql = allOf(criteria.conditions, criteria.deletedNetworks)
    this.#tick = tick
  }

  /** Yields matches by address. @param ranges in address order */
  *inRanges(ranges: readonly IdRange[]): Ids {
    const { descending } = this.#criteria
    const { text, values } = this.#filterSql
    this.#selectRange ??= this.#prepare(
      `SELECT h.id FROM ${HOSTS} WHERE h.host = 1 AND h.id BETWEEN ? AND ? AND ${text}
       ORDER BY ${orderBy(['h.id'], descending)}`,
    )
    for (const { first, last } of descending ? [...ranges].reverse() : ranges) {
      this.#tick()
      for (const row of this.#selectRange.iterate(first, last, ...values))
        yield (row as [number])[0]
      yield CHECK_DEADLINE
    }
  }

  /** Yields the ids that the `source` query selects, which come in address order; 0 for those outside `places`. */
  *inSourceOrder(source: Sql): Ids {
    const { places } = this.#criteria
    const { text, values } = this.#filterSql
    const statement = this.#prepare(
      `SELECT h.id FROM (${source.text}) c CROSS JOIN ${HOSTS} ON h.id = c.id
       WHERE h.host = 1 AND ${text}`,
    )
    for (const row of statement.iterate(...source.values, ...values)) {
      const [id] = row as [number]
      yield places.has(id) ? id : 0
    }
  }

  /** Yields ids in the order of that column's index; 0 for each row that does not match. */
  *byColumn(order: 'hostname' | 'created_at'): Ids {
    const { places, conditions, descending } = this.#criteria
    const { index, column } = COLUMNS[order]
    const { text, values } = this.#filterSql
    // Apply the conditions on the indexed column first.
    const columnConditions = conditions.filter(({ check }) => check.text.includes(`h.${column}`))
    const columnCheck = allOf(columnConditions, [])
    const statement = this.#prepare(
      `SELECT CASE WHEN EXISTS (SELECT 1 FROM ${HOSTS} WHERE h.id = o.id AND h.host = 1 AND ${text})
         THEN o.id ELSE 0 END
       FROM occupants o INDEXED BY ${index} WHERE ${columnCheck.text.replaceAll('h.', 'o.')}
       ORDER BY ${orderBy([`o.${column}`, 'o.id'], descending)}`,
    )
    for (const row of statement.iterate(...values, ...columnCheck.values)) {
      const [id] = row as [number]
      yield places.has(id) ? id : 0
    }
  }

  /** All matches among the ids that the `source` query selects, in the requested order. */
  collect(source: Sql): number[] {
    return this.#sorted(
      sql(`(${source.text}) c CROSS JOIN ${HOSTS} ON h.id = c.id`, ...source.values),
    )
  }

  /** All matches in the ranges, in the requested order. */
  collectInRanges(ranges: readonly IdRange[]): number[] {
    const boundsJson = JSON.stringify(ranges.map(({ first, last }) => [first, last]))
    const rangeRows = `SELECT json_extract(value, '$[0]') AS first, json_extract(value, '$[1]') AS last
      FROM json_each(?)`
    return this.#sorted(
      sql(`(${rangeRows}) r CROSS JOIN ${HOSTS} ON h.id BETWEEN r.first AND r.last`, boundsJson),
    )
  }

  #sorted(from: Sql): number[] {
    const { places, order, descending } = this.#criteria
    const { text, values } = this.#filterSql
    const statement = this.#prepare(
      `SELECT h.id FROM ${from.text} WHERE h.host = 1 AND ${text}
       ORDER BY ${orderBy(ORDERS[order], descending)}`,
    )
    this.#tick()
    const rows = statement.all(...from.values, ...values) as [number][]
    const ids = rows.map(([id]) => id).filter(id => places.has(id))
    // If the query also orders the regions, that order comes first.
    return places.isOrdered ? ids.sort((a, b) => places.rankOf(a) - places.rankOf(b)) : ids
  }

  #prepare(text: string): Statement {
    return this.#db.prepare(text).raw()
  }
}

function orderBy(columns: readonly string[], descending: boolean): string {
  return columns.map(column => (descending ? `${column} DESC` : column)).join(', ')
}
