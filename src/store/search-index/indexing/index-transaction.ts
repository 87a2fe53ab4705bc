// The search index's write transaction, which stays open for many slices of indexing. Host names arrive in random order,
// so each dirties another page of two indexes, and every commit would write most of those pages again. Queries use the
// same connection, so they see what is not committed. After a crash, the lost slices are indexed again.
import { statSync } from 'node:fs'
import type { Database } from '../../open.js'

/** The time spent on uncommitted slices, which is how much a crash can add to the first search. */
const WORK_MS_MAX = 2000
/** Changed pages that do not fit in the cache go to the write-ahead log, which only a commit lets SQLite reuse. */
const WAL_BYTES_MAX = 32 << 20

export class IndexTransaction {
  readonly #db: Database
  #workMs = 0

  constructor(db: Database) {
    this.#db = db
  }

  /** Runs `work` atomically: if it throws, only its own writes are rolled back. */
  write<Result>(work: () => Result): Result {
    const startMs = performance.now()
    if (!this.#db.inTransaction) this.#begin()
    // Inside a transaction, the driver uses a savepoint.
    const result = this.#db.transaction(work)()
    this.#workMs += performance.now() - startMs
    if (this.#workMs >= WORK_MS_MAX || this.#walBytes() >= WAL_BYTES_MAX) this.commit()
    return result
  }

  commit(): void {
    this.#workMs = 0
    if (this.#db.inTransaction) this.#db.exec('COMMIT')
  }

  /**
   * The journals of statements and savepoints stay in memory, while large sorts still spill to disk. SQLite 3.54
   * journals every page that an insert of several rows changes, which on disk is three times the index's own writes. It
   * reads `temp_store` for the journals as the transaction begins, and for a sort as that begins.
   */
  #begin(): void {
    this.#db.pragma('temp_store = MEMORY')
    this.#db.exec('BEGIN IMMEDIATE')
    this.#db.pragma('temp_store = FILE')
  }

  #walBytes(): number {
    return this.#db.memory ? 0 : statSync(`${this.#db.name}-wal`).size
  }
}
