// Finds live claims and DNS records by the key of their name. In the SQL, status 0 is live.

import {
  type Allocation,
  addressToBytes,
  type DnsRecord,
  keyOfName,
  NAMESAKES_MAX,
  type NameRows,
  nameKeyOf,
  type RecordBrief,
  recordTypes,
} from '../../ledger/index.js'
import { NAME_AUTHOR } from '../migrations/0019-name-authors.js'
import { NAMES_HOST, RECORD_TARGET } from '../migrations/0019-record-targets.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { storedTables } from '../records/stored-tables.js'
import { ALLOCATION_COLUMNS, type AllocationRaw, allocationFromRaw } from './allocation-row.js'

/** Small, as most callers stop at the first row. Written into the SQL, since a bound limit is slower. */
const PAGE_ROWS = 32
const NAMED = `name_key = ? AND id > ? ORDER BY id LIMIT ${PAGE_ROWS}`
const BETWEEN = `name_key > ? AND name_key < ? ORDER BY name_key, id LIMIT ${PAGE_ROWS}`

export class SqliteNameRows implements NameRows {
  readonly recordCount: NameRows['recordCount']
  readonly zoneIdsWithRecords: NameRows['zoneIdsWithRecords']
  readonly otherClaimsNamed: NameRows['otherClaimsNamed']
  readonly claimsNamedByOthers: NameRows['claimsNamedByOthers']
  readonly recordsTo: NameRows['recordsTo']
  readonly recordsNaming: NameRows['recordsNaming']
  readonly hasType: NameRows['hasType']
  readonly hasCname: NameRows['hasCname']
  readonly briefsNamed: NameRows['briefsNamed']
  readonly #claims: ByKey<Allocation>
  readonly #records: ByKey<DnsRecord>
  readonly #page: PreparedSelect<[number, number, number], DnsRecord>

  constructor(db: Database) {
    const live = `SELECT ${ALLOCATION_COLUMNS} FROM claims INDEXED BY claims_by_name WHERE status = 0 AND`
    const claims: Select<Allocation> = where => {
      const statement = db.prepare(`${live} ${where}`).raw()
      return (...values) => (statement.all(...values) as AllocationRaw[]).map(allocationFromRaw)
    }
    const reader = new RecordReader(db, storedTables.dnsRecords)
    this.#claims = new ByKey(claims, ({ hostname }) => nameKeyOf(hostname) ?? '')
    this.#records = new ByKey(
      where => reader.select(`INDEXED BY dns_records_by_name WHERE ${where}`).all,
      ({ nameKey }) => nameKey,
    )
    this.#page = reader.select('WHERE zone_id = ? AND id > ? ORDER BY id LIMIT ?')
    this.recordCount = reader.prepareCount('WHERE zone_id = ?')
    const nextZoneId = db
      .prepare<[number], number>(
        'SELECT zone_id FROM dns_records WHERE zone_id > ? ORDER BY zone_id LIMIT 1',
      )
      .pluck()
    this.zoneIdsWithRecords = () => {
      const ids: number[] = []
      for (let id = nextZoneId.get(0); id !== undefined; id = nextZoneId.get(id)) ids.push(id)
      return ids
    }
    // For `IN (?, ?)`, SQLite would build a temporary table each time. The index gives each half in id order.
    const other = 'name_key = ? AND id != ?'
    const others = claims(`${other} UNION ALL ${live} ${other} LIMIT ${NAMESAKES_MAX}`)
    this.otherClaimsNamed = (keys, id) => {
      const [key = '', otherKey = ''] = keys
      return key < otherKey ? others(key, id, otherKey, id) : others(otherKey, id, key, id)
    }
    const byAuthor = `FROM claims INDEXED BY claims_by_name_author
      WHERE status = 0 AND name_key IS NOT NULL AND network_id = ? AND ${NAME_AUTHOR}`
    const nextAuthor = db
      .prepare<[number, number], number>(`SELECT ${NAME_AUTHOR} ${byAuthor} > ? ORDER BY 1 LIMIT 1`)
      .pluck()
    const ofAuthor = db
      .prepare(`SELECT ${ALLOCATION_COLUMNS} ${byAuthor} = ? AND first BETWEEN ? AND ?`)
      .raw()
    // It steps from one author to the next, so it reads one row for all the hosts of a listed user.
    this.claimsNamedByOthers = (networkId, first, last, userIds) => {
      const span = [addressToBytes(first), addressToBytes(last)]
      const pages: AllocationRaw[][] = []
      let author = nextAuthor.get(networkId, Number.MIN_SAFE_INTEGER)
      for (; author !== undefined; author = nextAuthor.get(networkId, author))
        if (!userIds.includes(author))
          pages.push(ofAuthor.all(networkId, author, ...span) as AllocationRaw[])
      return pages.flat().map(allocationFromRaw)
    }
    const withData = reader.select<[number, string, number]>(
      'INDEXED BY dns_records_by_data WHERE type = ? AND data = ? ORDER BY id LIMIT ?',
    )
    this.recordsTo = (type, data, limit) => withData.all(recordTypes.codeOf(type), data, limit)
    this.recordsNaming = reader.select<[string, number]>(
      `INDEXED BY dns_records_by_target WHERE ${NAMES_HOST} AND ${RECORD_TARGET} = ? ORDER BY id LIMIT ?`,
    ).all
    const ofType = reader.select<[number]>('INDEXED BY dns_records_by_data WHERE type = ? LIMIT 1')
    this.hasType = type => ofType.all(recordTypes.codeOf(type)).length > 0
    // A CNAME is alone under its name.
    const firstType = db
      .prepare<[string], number>(
        'SELECT type FROM dns_records INDEXED BY dns_records_by_name WHERE name_key = ? ORDER BY id LIMIT 1',
      )
      .pluck()
    this.hasCname = name => firstType.get(keyOfName(name)) === recordTypes.codeOf('CNAME')
    // As one text, because the driver pays for each value that it hands over.
    const briefs = db
      .prepare<[string], string>(
        `SELECT json_group_array(json_array(id, type, data, strings, ttl))
         FROM dns_records INDEXED BY dns_records_by_name WHERE name_key = ?`,
      )
      .pluck()
    this.briefsNamed = key => JSON.parse(briefs.get(key) ?? '[]').map(briefOf)
  }

  claimsNamed(key: string): Iterable<Allocation> {
    return this.#claims.named(key)
  }

  claimsBelow(key: string, afterKey?: string): Iterable<Allocation> {
    return this.#claims.below(key, afterKey)
  }

  recordsNamed(key: string): Iterable<DnsRecord> {
    return this.#records.named(key)
  }

  recordsBelow(key: string): Iterable<DnsRecord> {
    return this.#records.below(key)
  }

  recordPage(zoneId: number, page: Parameters<NameRows['recordPage']>[1]): DnsRecord[] {
    return this.#page.all(zoneId, page.afterId, page.limit)
  }
}

type BriefRaw = [id: number, type: number, data: string, strings: string | null, ttl: number | null]

function briefOf([id, code, data, strings, ttl]: BriefRaw): RecordBrief {
  return {
    id,
    type: recordTypes.nameOf(code),
    data,
    ...(strings !== null && { strings }),
    ...(ttl !== null && { ttl }),
  }
}

type Select<Row> = (where: string) => (key: string, ...rest: (string | number)[]) => Row[]

/** Reads by pages, so that no statement is left open while the caller reads or writes other rows. */
class ByKey<Row extends { readonly id: number }> {
  readonly #named: ReturnType<Select<Row>>
  readonly #between: ReturnType<Select<Row>>

  constructor(
    select: Select<Row>,
    private readonly keyOf: (row: Row) => string,
  ) {
    this.#named = select(NAMED)
    this.#between = select(BETWEEN)
  }

  *named(key: string, afterId = 0): Generator<Row> {
    for (let id: number | undefined = afterId; id !== undefined;) {
      const page = this.#named(key, id)
      yield* page
      id = page[PAGE_ROWS - 1]?.id
    }
  }

  *below(key: string, afterKey = `${key}.`): Generator<Row> {
    for (let after = afterKey; ;) {
      // The slash is the character after the dot.
      const page = this.#between(after, `${key}/`)
      yield* page
      const last = page[PAGE_ROWS - 1]
      if (last === undefined) return
      after = this.keyOf(last)
      yield* this.named(after, last.id)
    }
  }
}
