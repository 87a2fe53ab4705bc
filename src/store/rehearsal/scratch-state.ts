// A throwaway copy of the state, on which the steps of an import are rehearsed.
import { ImportRehearsal, type RehearsalTerms, type Surprise } from '../../ledger/index.js'
import { readLedgerImage } from '../ledger-image.js'
import { connect, type Database } from '../open.js'
import { SqliteRows } from '../rows.js'

/** Small, because the C library keeps this memory after the worker has ended. */
const CACHE_KIB = 8 << 10
/** Each page of the original is read only once. */
const ORIGINAL_CACHE_KIB = 512
const PAGE_BYTES = 4096
/** These stay empty: they can be most of the state, and no step of an import reads them. */
const NOT_COPIED: ReadonlySet<string> = new Set([
  ...['changes', 'change_blocks', 'network_changes'],
  ...['past_allocations', 'past_numbers', 'past_reservations'],
  ...['imports', 'import_parts', 'idempotency', 'key_blocks', 'sessions', 'outcomes'],
  ...['pending_deliveries', 'delivery_attempts'],
])

/**
 * Copies into a temporary database. SQLite removes that file's name as soon as it has opened it, so nothing is left
 * even if the process is killed. A copy that fits the cache never reaches the disk.
 * @param bytesMax the copy cannot grow beyond it, then or later @throws SQLITE_FULL, or another error of the disk
 */
export function copyOfState(statePath: string, bytesMax: number): Database {
  const db = connect('')
  try {
    db.pragma(`cache_size = -${CACHE_KIB}`)
    db.pragma('journal_mode = MEMORY')
    db.pragma('foreign_keys = OFF')
    db.pragma(
      `max_page_count = ${Math.max(1, Math.min(2 ** 31, Math.floor(bytesMax / PAGE_BYTES)))}`,
    )
    db.prepare('ATTACH ? AS state').run(statePath)
    db.pragma(`state.cache_size = -${ORIGINAL_CACHE_KIB}`)
    // One transaction, so that all tables are of one moment.
    db.transaction(() => copyTables(db))()
    db.exec('DETACH state')
    return db
  } catch (error) {
    db.close()
    throw error
  }
}

/** With equal indexes on both sides, SQLite copies their entries in order instead of building them. */
function copyTables(db: Database): void {
  const parts = db
    .prepare<[], { type: string; name: string; sql: string }>(
      "SELECT type, name, sql FROM state.sqlite_schema WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite%' ORDER BY type = 'index'",
    )
    .all()
  for (const { sql } of parts) db.exec(sql)
  for (const { type, name } of parts)
    if (type === 'table' && !NOT_COPIED.has(name))
      db.exec(`INSERT INTO main."${name}" SELECT * FROM state."${name}"`)
}

class RowsWithoutHistory extends SqliteRows {
  override addChange(): void {}
}

export class ScratchState {
  readonly #db: Database
  readonly #rehearsal: ImportRehearsal

  /** @param db a copy, which it changes and finally closes */
  constructor(db: Database, terms: RehearsalTerms) {
    this.#db = db
    // Never committed: commits would take a fifth of the time.
    db.exec('BEGIN')
    const rows = new RowsWithoutHistory(db)
    this.#rehearsal = ImportRehearsal.open(
      rows,
      readLedgerImage(db),
      terms,
      rows.state.appliedIndex,
    )
  }

  /** After a throw, it can only be closed. */
  run(steps: string): Surprise[] {
    return this.#rehearsal.run(steps)
  }

  close(): void {
    this.#db.close()
  }
}
