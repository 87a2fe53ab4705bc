// Runs checkpoints in the worker, and resets the write-ahead log (WAL) so that the main thread never has to.
//
// SQLite restarts a fully copied WAL at the next commit, and that commit syncs the WAL's new header. To keep this fsync
// off the main thread, one of two things is always true while the main thread may write: the WAL has a page that is not
// copied yet, or a reader, the "pin", holds a position in it. In both cases SQLite appends to the WAL.
import { syncPath } from '../directory-layout.js'
import { type Database, openDatabase, startWal } from '../open.js'
import type { CheckpointReport, WalReset, WorkerOptions } from './messages.js'

/** Short, because entries wait while a reset waits for readers. */
const RESET_WAIT_MS = 50

/** The result of `wal_checkpoint`. `log`: pages in the WAL; `checkpointed`: pages copied; both -1 if it did not run. */
type CheckpointRow = { readonly busy: number; readonly log: number; readonly checkpointed: number }

export class WorkerCheckpoints {
  readonly #db: Database
  readonly #pin: Database

  constructor({ databasePath, cacheBytes }: WorkerOptions) {
    this.#db = openDatabase(databasePath, { mode: 'write', cacheBytes })
    this.#db.pragma(`busy_timeout = ${RESET_WAIT_MS}`)
    this.#pin = openDatabase(databasePath, { mode: 'read', cacheBytes })
  }

  /**
   * Syncs the WAL, then copies it into the database file if at least `pagesMin` pages wait for that.
   *
   * Reports as `durableIndex` the last Raft log index whose changes survive a power cut. It is read first, so everything
   * up to it is already committed, to the WAL or the database file. The explicit fsync then covers the WAL. Pages copied
   * earlier are durable too: at synchronous=NORMAL, SQLite syncs the WAL before copying, and the database before
   * restarting a fully copied WAL (sqlite.org/wal.html, Performance Considerations). So the index does not depend on this
   * copy, and advances even if a long scan keeps the copy from finishing.
   */
  checkpoint(pagesMin: number): CheckpointReport {
    const durableIndex = readAppliedIndex(this.#db)
    syncPath(`${this.#db.name}-wal`)
    const before = this.#run('NOOP')
    const waitingPages = before.log - before.checkpointed
    const shouldCopy = waitingPages >= pagesMin
    // A reader that starts on a fully copied WAL ignores the WAL and would not prevent its restart, so the pin moves
    // only while there are pages to copy.
    if (shouldCopy && waitingPages > 0) this.#movePin()
    const { log, checkpointed } = shouldCopy ? this.#run('PASSIVE') : before
    return { durableIndex, walPages: Math.max(0, log), movedPages: Math.max(0, checkpointed) }
  }

  /**
   * Copies the rest of the WAL and restarts it. The main thread must not write until this has returned.
   * @returns false if another connection was in the way
   */
  reset({ keptBytes }: WalReset): boolean {
    this.#releasePin()
    // The first commit after a restart cuts the file to this size.
    this.#db.pragma(`journal_size_limit = ${keptBytes}`)
    const isCopied = this.#run('RESTART').busy === 0
    // Even after a failed attempt the WAL may be fully copied, so the write is always needed.
    const didWrite = this.#tryStartWal()
    return isCopied && didWrite
  }

  /** The last connection to close copies the WAL and deletes it, which only one that may write can do. */
  close(): void {
    this.#pin.close()
    this.#db.close()
  }

  #tryStartWal(): boolean {
    try {
      startWal(this.#db)
      return true
    } catch (error) {
      // Only another program can hold the write lock now.
      if (String((error as NodeJS.ErrnoException).code).startsWith('SQLITE_BUSY')) return false
      throw error
    }
  }

  /** A checkpoint copies pages only up to the position of the oldest reader. */
  #movePin(): void {
    this.#releasePin()
    this.#pin.exec('BEGIN')
    readAppliedIndex(this.#pin)
  }

  #releasePin(): void {
    if (this.#pin.inTransaction) this.#pin.exec('ROLLBACK')
  }

  /** `busy` in the result means that another connection was in the way. The next checkpoint copies the rest. */
  #run(mode: 'NOOP' | 'PASSIVE' | 'RESTART'): CheckpointRow {
    const [row] = this.#db.pragma(`wal_checkpoint(${mode})`) as CheckpointRow[]
    if (row === undefined || (row.log < 0 && row.busy === 0)) {
      throw new Error(`${this.#db.name} has no write-ahead log.`)
    }
    return row
  }
}

function readAppliedIndex(db: Database): number {
  return db.prepare('SELECT applied_index FROM state').pluck().get() as number
}
