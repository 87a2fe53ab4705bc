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
  /** Whether a slice has failed. What is cached about the index, such as the codes of names, may be wrong since. */
  hasRolledBack = false
  readonly #db: Database
  readonly #isEager: boolean
  #workMs = 0

  /** @param isEager commits every slice */
  constructor(db: Database, { isEager }: { readonly isEager: boolean }) {
    this.#db = db
    this.#isEager = isEager
  }

  /**
   * If `work` throws, the whole transaction is rolled back. A savepoint would spare the earlier slices, but makes
   * indexing 40% slower, because SQLite then walks the savepoint's journal after every statement.
   */
  write<Result>(work: () => Result): Result {
    const startMs = performance.now()
    if (!this.#db.inTransaction) this.#begin()
    try {
      const result = work()
      this.#workMs += performance.now() - startMs
      if (this.#isCommitDue()) this.commit()
      return result
    } catch (error) {
      this.hasRolledBack = true
      if (this.#db.inTransaction) this.#db.exec('ROLLBACK')
      throw error
    }
  }

  commit(): void {
    this.#workMs = 0
    if (this.#db.inTransaction) this.#db.exec('COMMIT')
  }

  /**
   * Statement journals stay in memory, while large sorts still spill to disk. SQLite 3.54
   * journals every page that an insert of several rows changes, which on disk is three times the index's own writes. It
   * reads `temp_store` for the journals as the transaction begins, and for a sort as that begins.
   */
  #begin(): void {
    this.#db.pragma('temp_store = MEMORY')
    this.#db.exec('BEGIN IMMEDIATE')
    this.#db.pragma('temp_store = FILE')
  }

  #isCommitDue(): boolean {
    if (this.#isEager || this.#workMs >= WORK_MS_MAX) return true
    return statSync(`${this.#db.name}-wal`).size >= WAL_BYTES_MAX
  }
}
