// A throwaway copy of the state, on which the steps of an import or a long command are rehearsed.
import {
  type Change,
  ImportRehearsal,
  type KeptRow,
  type RehearsalTerms,
  type Surprise,
  type Warning,
} from '../../ledger/index.js'
import { valueAt } from '../../lib/index.js'
import { readLedgerImage } from '../ledger-image.js'
import { connect, type Database } from '../open.js'
import { SqliteRows } from '../rows.js'

/** Small, because the C library keeps this memory after the worker has ended. */
const CACHE_KIB = 8 << 10
/** Each page of the original is read only once. */
const ORIGINAL_CACHE_KIB = 512
export const HISTORY_CACHE_BYTES = 1 << 20
const PAGE_BYTES = 4096
const PAST_TABLES = ['past_allocations', 'past_numbers', 'past_reservations']
/** These stay empty: they can be most of the state, and no step of an import reads them. */
const NOT_COPIED: ReadonlySet<string> = new Set([
  ...['changes', 'change_blocks', 'network_changes'],
  ...PAST_TABLES,
  ...['imports', 'import_parts', 'idempotency', 'key_blocks', 'sessions', 'outcomes'],
  ...['pending_deliveries', 'delivery_attempts'],
])

/** What an undo needs in addition. */
type Extras = {
  /** The allocations and reservations that have ended, which it restores. */
  readonly withPast: boolean
  /** The import that it undoes. */
  readonly importUid?: string | undefined
}

/**
 * Copies into a temporary database. SQLite removes that file's name as soon as it has opened it, so nothing is left
 * even if the process is killed. A copy that fits the cache never reaches the disk.
 * @param bytesMax the copy cannot grow beyond it, then or later @throws SQLITE_FULL, or another error of the disk
 */
export function copyOfState(statePath: string, bytesMax: number, extras: Extras): Database {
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
    db.transaction(() => {
      copyTables(db)
      copyExtras(db, extras)
    })()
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

function copyExtras(db: Database, { withPast, importUid: uid }: Extras): void {
  if (withPast)
    for (const name of PAST_TABLES) db.exec(`INSERT INTO main.${name} SELECT * FROM state.${name}`)
  if (uid === undefined) return
  db.prepare('INSERT INTO main.imports SELECT * FROM state.imports WHERE uid = ?').run(uid)
  db.prepare('INSERT INTO main.import_parts SELECT * FROM state.import_parts WHERE id GLOB ?').run(
    `${uid}/*`,
  )
}

/** Reads the history from the original state, and keeps its own changes in memory. */
export class RowsWithOriginalHistory extends SqliteRows {
  readonly #original: SqliteRows
  readonly #ownChanges = new Map<number, Change[]>()

  constructor(db: Database, original: Database) {
    super(db)
    this.#original = new SqliteRows(original)
  }

  override addChange(change: Change): void {
    const own = valueAt(this.#ownChanges, change.revision, [])
    // A change that was rolled back leaves its number to the next one.
    while ((own.at(-1)?.n ?? -1) >= change.n) own.pop()
    if (this.keeps(change)) own.push(change)
  }

  override changesOf(revision: number): Change[] {
    if (revision <= this.state.appliedIndex) return this.#original.changesOf(revision)
    return [...(this.#ownChanges.get(revision) ?? [])]
  }

  protected keeps(_change: Change): boolean {
    return true
  }
}

/** Of its own changes, which can be millions, the undo of an import reads back only those of networks. */
class RowsOfUndo extends RowsWithOriginalHistory {
  protected override keeps({ entity }: Change): boolean {
    return entity === 'network'
  }
}

class RowsWithoutHistory extends SqliteRows {
  override addChange(): void {}
}

export class ScratchState {
  readonly #db: Database
  readonly #rehearsal: ImportRehearsal

  /** @param db a copy, which it changes and finally closes @param original has the history, which an undo needs */
  constructor(db: Database, terms: RehearsalTerms, original?: Database) {
    this.#db = db
    // Never committed: commits would take a fifth of the time.
    db.exec('BEGIN')
    const rows = original ? new RowsOfUndo(db, original) : new RowsWithoutHistory(db)
    this.#rehearsal = ImportRehearsal.open(
      rows,
      readLedgerImage(db),
      terms,
      rows.state.appliedIndex,
    )
  }

  /** After a throw, it can only be closed. */
  run(steps: string | null): Surprise[] {
    return this.#rehearsal.run(steps)
  }

  undo(uid: string): KeptRow[] {
    return this.#rehearsal.undo(uid)
  }

  warningsOfUndo(uid: string): Warning[] {
    return this.#rehearsal.warningsOfUndo(uid)
  }

  endedGrantIds(): number[] {
    return this.#rehearsal.endedGrantIds()
  }

  close(): void {
    this.#db.close()
  }
}
