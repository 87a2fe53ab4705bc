// Searches the index for occupants: allocations, holds, reservations and gateways. If few rows match the most selective
// condition, they are filtered and sorted; otherwise rows are scanned in the requested order until the page is full.

import type { Database, Statement } from '../../open.js'
import { FactCodes } from '../indexing/fact-codes.js'
import { STATUS_ALLOCATED, STATUS_RESERVED } from '../occupant.js'
import { FIRST_IPV6_ROW_ID } from '../row-keys.js'
import type { AddressOrder, AddressQuery } from '../search-index-queries.js'
import {
  allOr,
  type CandidateSources,
  type Condition,
  type FindEnclosing,
  joinSql,
  neverMatches,
  rowFilterChecks,
  type Sql,
  sql,
  statusCode,
  tagCondition,
  wordConditions,
} from './conditions.js'
import { prepareFindEnclosing } from './enclosing-ranges.js'
import { type CancellationCheck, type CandidateQuery, type FoundIds, findIds } from './found-ids.js'
import { scopeCondition } from './scope-checks.js'

/** Up to this many candidates are checked one by one and sorted. */
const COLLECT_MAX = 5000
/** Counting continues up to this limit only to choose a scan order. */
const ESTIMATE_MAX = 20_000
/** The fraction of all rows assumed to match when there are too many to count. */
const ASSUMED_SELECTIVITY = 0.25
/** Rows to scan in the requested order before falling back to sorting all matches. */
const ORDERED_ROWS_MAX = 20_000
const NO_RESULTS: FoundIds = { ids: [], total: 0, totalIsExact: true }

/** `said_line(text, n)` is a custom SQL function that returns line n; `description` holds one field per line. */
const ORDERS: Readonly<Record<AddressOrder, readonly string[]>> = {
  ip_address: ['o.first', 'o.id'],
  hostname: ['o.hostname', 'o.id'],
  mac_address: ['o.mac', 'o.id'],
  status: ['o.status', 'o.first', 'o.id'],
  allocated_at: ['o.taken_ms', 'o.id'],
  created_at: ['o.taken_ms', 'o.id'],
  updated_at: ['o.revision', 'o.id'],
  // Occupants without an allocation id sort last.
  id: ['o.kind', 'o.status', 'o.ref', 'o.id'],
  allocated_by: ["coalesce(o.taken_by, '')", 'o.id'],
  subnet_id: ['o.network_id', 'o.first', 'o.id'],
  assigned_to: ['said_line(o.description, 0)', 'o.id'],
  device_type: ['said_line(o.description, 1)', 'o.id'],
  location: ['said_line(o.description, 2)', 'o.id'],
  description: ['said_line(o.description, 3)', 'o.id'],
}
/** The index for each sort order. The other orders have to sort all matches. */
const ORDER_INDEXES: Partial<Readonly<Record<AddressOrder, string>>> = {
  hostname: 'occupants_by_hostname',
  mac_address: 'occupants_by_mac',
  status: 'occupants_by_status',
  allocated_at: 'occupants_by_time',
  created_at: 'occupants_by_time',
}

/** A source of candidate ids. `rows` is their number, estimated if there are too many to count. */
type Driver = {
  readonly rows: number
  readonly ids: readonly Sql[]
  readonly kind: 'network' | 'status' | 'indexed'
}

export class AddressSearch {
  readonly #db: Database
  readonly #findEnclosing: FindEnclosing
  readonly #tagCodes: FactCodes
  readonly #counts: Statement<[number], [number, number]>
  readonly #reference: Statement<[number], [number, number]>

  constructor(db: Database) {
    this.#db = db
    this.#findEnclosing = prepareFindEnclosing(db)
    this.#tagCodes = new FactCodes(db)
    this.#counts = db
      .prepare('SELECT status, count FROM counts WHERE network_id = ?')
      .raw() as Statement<[number], [number, number]>
    this.#reference = db.prepare('SELECT kind, ref FROM occupants WHERE id = ?').raw() as Statement<
      [number],
      [number, number]
    >
  }

  /**
   * @param deletedNetworks their occupants may still be in the index, and are ignored
   * @param tick called periodically; throws if the query was cancelled or timed out
   */
  find(query: AddressQuery, deletedNetworks: readonly number[], tick: CancellationCheck): FoundIds {
    if (query.networkId !== null && deletedNetworks.includes(query.networkId)) return NO_RESULTS
    const tagged = tagCondition(query.orTags ?? [], this.#tagCodes)
    const conditions = allOr(wordConditions(query, this.#findEnclosing), tagged)
    if (query.tags.length > 0) conditions.push(tagCondition(query.tags, this.#tagCodes))
    if (query.scope !== undefined) conditions.push(scopeCondition(query.scope))
    if (conditions.some(neverMatches)) return NO_RESULTS
    // `rowFilterChecks` tests an occupant's network, status and kind.
    const check = joinSql(
      [...rowFilterChecks(query, deletedNetworks), ...conditions.map(condition => condition.check)],
      ' AND ',
      '1',
    )
    // `isClaimed` excludes gateways, which the stored counts include.
    const hasStoredCount = conditions.length === 0 && !query.isClaimed
    const total = hasStoredCount ? this.#storedCount(query, deletedNetworks) : null
    if (total === 0) return NO_RESULTS
    const drivers = this.#drivers(query, conditions)
    const [mostSelective] = drivers
    if (mostSelective?.rows === 0) return NO_RESULTS
    if (mostSelective !== undefined && mostSelective.rows <= COLLECT_MAX) {
      return this.#collect(query, check, mostSelective)
    }
    const page = { skip: query.skip, limit: query.limit, total }
    const streams = this.#streams(query, check, drivers)
    const hasIndex = ORDER_INDEXES[query.order] !== undefined
    const canFallBackToSort = hasIndex && mostSelective !== undefined
    const rowsMax = canFallBackToSort ? ORDERED_ROWS_MAX + query.skip : null
    return (
      findIds(streams, { ...page, rowsMax }, tick) ??
      findIds([this.#sorted(query, check, mostSelective)], { ...page, rowsMax: null }, tick) ??
      NO_RESULTS
    )
  }

  /** Maps an index id to the occupant's kind and its id in the state. */
  reference(id: number): [kind: number, ref: number] {
    return this.#reference.get(id) as [number, number]
  }

  #storedCount({ networkId, status }: AddressQuery, deletedNetworks: readonly number[]): number {
    const code = status === null ? null : statusCode(status)
    const countIn = (network: number) =>
      this.#counts
        .all(network)
        .filter(([rowStatus]) => code === null || rowStatus === code)
        .reduce((sum, [, count]) => sum + count, 0)
    if (networkId !== null) return countIn(networkId)
    return deletedNetworks.reduce((left, network) => left - countIn(network), countIn(0))
  }

  /** The `counts` table stores the totals under network id 0. */
  #totalCount(): number {
    return this.#counts.all(0).reduce((sum, [, count]) => sum + count, 0)
  }

  /** Most selective first. */
  #drivers(query: AddressQuery, conditions: readonly Condition[]): Driver[] {
    const { networkId, status } = query
    const drivers: Driver[] = []
    const statusValues = status === null ? [] : [statusCode(status)]
    const statusFilter = status === null ? '' : ' AND status = ?'
    if (networkId !== null) {
      const text = `SELECT id FROM occupants INDEXED BY occupants_by_network WHERE network_id = ?${statusFilter}`
      const ids = [sql(text, networkId, ...statusValues)]
      drivers.push({ kind: 'network', rows: this.#storedCount(query, []), ids })
    } else if (status !== null) {
      const text = 'SELECT id FROM occupants INDEXED BY occupants_by_status WHERE status = ?'
      const ids = [sql(text, ...statusValues)]
      drivers.push({ kind: 'status', rows: this.#storedCount(query, []), ids })
    }
    for (const sources of combineSources(conditions)) {
      const ids = selectsOf(sources)
      drivers.push({ kind: 'indexed', rows: this.#countUpTo(ids), ids })
    }
    return drivers.sort((a, b) => a.rows - b.rows)
  }

  #countUpTo(ids: readonly Sql[]): number {
    for (const max of [COLLECT_MAX, ESTIMATE_MAX]) {
      const all = sql(
        ids.map(select => select.text).join(' UNION ALL '),
        ...ids.flatMap(select => select.values),
      )
      const statement = this.#prepare(`SELECT count(*) FROM (${all.text} LIMIT ${max + 1})`)
      const [rows] = statement.get(...all.values) as [number]
      if (rows <= max) return rows
    }
    return Math.max(ESTIMATE_MAX, this.#totalCount() * ASSUMED_SELECTIVITY)
  }

  #collect(query: AddressQuery, check: Sql, driver: Driver): FoundIds {
    const { statement, values } = this.#sorted(query, check, driver)
    const ids = (statement.all(...values) as [number][]).map(([id]) => id)
    const rows = ids.slice(query.skip, query.skip + query.limit)
    return { ids: rows, total: ids.length, totalIsExact: true }
  }

  /** All hits among a driver's rows, sorted. */
  #sorted(
    { order, descending }: AddressQuery,
    check: Sql,
    driver: Driver | undefined,
  ): CandidateQuery {
    const ids = driver?.ids ?? []
    const text = `SELECT o.id FROM (${ids.map(select => select.text).join(' UNION ')}) c
      CROSS JOIN occupants o ON o.id = c.id WHERE ${check.text}
      ORDER BY ${orderBy(ORDERS[order], descending)}`
    return {
      statement: this.#prepare(text),
      values: [...ids.flatMap(select => select.values), ...check.values],
    }
  }

  /** Statements that, read one after another, yield the candidates in the requested order. */
  #streams(query: AddressQuery, check: Sql, drivers: readonly Driver[]): CandidateQuery[] {
    const { order, descending } = query
    const [mostSelective] = drivers
    if (mostSelective?.kind === 'network' && (order === 'ip_address' || order === 'status')) {
      return [this.#networkStream(query, check)]
    }
    if (order !== 'ip_address') {
      const index = ORDER_INDEXES[order]
      if (index === undefined && mostSelective !== undefined)
        return [this.#sorted(query, check, mostSelective)]
      const indexHint = index === undefined ? '' : ` INDEXED BY ${index}`
      return [this.#stream(check, `occupants o${indexHint}`, query)]
    }
    if (mostSelective?.kind === 'status') {
      const from = 'occupants o INDEXED BY occupants_by_status WHERE o.status = ?'
      return [this.#stream(check, from, query, [statusCode(query.status ?? 'allocated')])]
    }
    // IPv4 rows have ids below FIRST_IPV6_ROW_ID, in address order. Only IPv6 rows have their address in the column `first`.
    const ipv4 =
      mostSelective?.kind === 'indexed'
        ? this.#indexedStream(query, check, mostSelective.ids)
        : this.#stream(check, `occupants o WHERE o.id < ${FIRST_IPV6_ROW_ID}`, query, [], ['o.id'])
    const from = 'occupants o INDEXED BY occupants_by_first WHERE o.first IS NOT NULL'
    const streams = [ipv4, this.#stream(check, from, query)]
    return descending ? streams.reverse() : streams
  }

  #stream(
    check: Sql,
    from: string,
    { order, descending }: AddressQuery,
    values: readonly unknown[] = [],
    columns: readonly string[] = ORDERS[order],
  ): CandidateQuery {
    const text = `SELECT ${hitColumn(check)} FROM ${from} ORDER BY ${orderBy(columns, descending)}`
    return { statement: this.#prepare(text), values: [...check.values, ...values] }
  }

  /** Scans each status in turn, or merges them by address. The index provides both orders. */
  #networkStream(query: AddressQuery, check: Sql): CandidateQuery {
    const { order, descending, networkId, status } = query
    const statuses = status === null ? [STATUS_ALLOCATED, STATUS_RESERVED] : [statusCode(status)]
    // ORDER BY column numbers: 1 is `first`, 2 `id` and 3 `status`.
    const columns = order === 'status' ? ['3', '1', '2'] : ['1', '2']
    const selects = statuses.map(
      () => `SELECT o.first, o.id, o.status, ${hitColumn(check)} FROM occupants o
        INDEXED BY occupants_by_network WHERE o.network_id = ? AND o.status = ?`,
    )
    // LIMIT -1 means no limit, but keeps SQLite from dropping the subquery's ORDER BY.
    const merged = `${selects.join(' UNION ALL ')} ORDER BY ${orderBy(columns, descending)} LIMIT -1`
    return {
      statement: this.#prepare(`SELECT hit FROM (${merged})`),
      values: statuses.flatMap(code => [...check.values, networkId, code]),
    }
  }

  /** IPv4 ids are in address order and every source yields sorted ids, so SQLite can merge them. */
  #indexedStream({ descending }: AddressQuery, check: Sql, ids: readonly Sql[]): CandidateQuery {
    const selects = ids.map(({ text }) => {
      const id = text.startsWith('SELECT rowid') ? 'rowid' : 'id'
      return `${text} AND ${id} < ${FIRST_IPV6_ROW_ID}`
    })
    const merged = `${selects.join(' UNION ')} ORDER BY ${orderBy(['1'], descending)} LIMIT -1`
    const text = `SELECT ${hitColumn(check)} FROM (${merged}) c CROSS JOIN occupants o ON o.id = c.id`
    return {
      statement: this.#prepare(text),
      values: [...check.values, ...ids.flatMap(select => select.values)],
    }
  }

  #prepare(text: string): Statement {
    return this.#db.prepare(text).raw()
  }
}

/**
 * Selects 0 for a row that does not match instead of skipping it, so the caller can count rows and check its deadline.
 */
function hitColumn(check: Sql): string {
  return `CASE WHEN ${check.text} THEN o.id ELSE 0 END AS hit`
}

function orderBy(columns: readonly string[], descending: boolean): string {
  return columns.map(column => (descending ? `${column} DESC` : column)).join(', ')
}

function selectsOf({ words, ids }: CandidateSources): Sql[] {
  if (words === null) return [...ids]
  return [sql('SELECT rowid AS id FROM words WHERE words MATCH ?', words), ...ids]
}

/** Combines the conditions that use only the word index into one full-text query. */
function combineSources(conditions: readonly Condition[]): CandidateSources[] {
  const indexed = conditions.map(condition => condition.sources).filter(sources => sources !== null)
  const isWordsOnly = ({ words, ids }: CandidateSources) => words !== null && ids.length === 0
  const queries = indexed.filter(isWordsOnly).map(({ words }) => `(${words})`)
  const others = indexed.filter(sources => !isWordsOnly(sources))
  return queries.length === 0 ? others : [...others, { words: queries.join(' AND '), ids: [] }]
}
