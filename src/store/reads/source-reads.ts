// Reads import sources, and the live networks, allocations and reservations that they own.
import type { Allocation, Network, Reservation, Source } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { ALLOCATION_JSON, allocationFromJson } from '../tables/allocation-row.js'
import { SourceTable } from '../tables/import-rows.js'
import {
  type ActiveReservationRow,
  activeReservationFromRow,
  RESERVATION_COLUMNS,
} from '../tables/reservation-rows.js'

export type SourceEntryPage = {
  readonly afterId: number
  readonly limit: number
  /** If true, only the missing entries are returned. */
  readonly isMissing?: boolean
}
export type SourceCounts = { readonly entries: number; readonly missing: number }
type EntryPages<Entry> = (sourceId: number, page: SourceEntryPage) => readonly Entry[]

export interface SourceReads {
  byId(id: number): Source | null
  byName(name: string): Source | null
  /** In the order of their names. */
  all(): readonly Source[]
  /** Each of these three returns live entries in id order. */
  readonly networks: EntryPages<Network>
  readonly allocations: EntryPages<Allocation>
  readonly reservations: EntryPages<Reservation>
  counts(sourceId: number): SourceCounts
}

const NETWORKS = 'networks INDEXED BY networks_by_source WHERE source_id = @sourceId'
const CLAIMS = 'claims INDEXED BY claims_by_source WHERE source_id = @sourceId AND status = 0'
const RESERVATIONS = 'reservations INDEXED BY reservations_by_source WHERE source_id = @sourceId'

export function sqliteSourceReads(db: Database): SourceReads {
  const sources = new SourceTable(db)
  const sorted = sources.select<[]>('ORDER BY name')
  const marks = [NETWORKS, CLAIMS, RESERVATIONS].map(rows => `SELECT missing_since_ms FROM ${rows}`)
  const counts = db.prepare<[{ sourceId: number }], SourceCounts>(
    `SELECT count(*) AS entries, count(missing_since_ms) AS missing FROM (${marks.join(' UNION ALL ')})`,
  )
  const { networks } = storedTables
  return {
    byId: id => sources.byKey(id),
    byName: name => sources.byName(name),
    all: () => sorted.all(),
    networks: pagesOf(db, networks.columns, NETWORKS, (row: unknown[]) => networks.fromRow(row)),
    allocations: pagesOf(db, ALLOCATION_JSON, CLAIMS, ([json]: [string]) =>
      allocationFromJson(json),
    ),
    reservations: pagesOf(db, RESERVATION_COLUMNS, RESERVATIONS, (row: ActiveReservationRow) =>
      activeReservationFromRow(row),
    ),
    counts: sourceId => counts.get({ sourceId }) as SourceCounts,
  }
}

function pagesOf<Row, Entry>(
  db: Database,
  columns: string,
  rows: string,
  entryOf: (row: Row) => Entry,
): EntryPages<Entry> {
  const select = db
    .prepare<[Record<string, number>]>(
      `SELECT ${columns} FROM ${rows} AND id > @afterId AND (missing_since_ms IS NOT NULL OR NOT @onlyMissing)
       ORDER BY id LIMIT @limit`,
    )
    .raw()
  return (sourceId, { afterId, limit, isMissing }) =>
    (select.all({ sourceId, afterId, limit, onlyMissing: isMissing ? 1 : 0 }) as Row[]).map(entryOf)
}
