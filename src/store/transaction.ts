// The main connection's write transaction. It stays open for several batches of log entries, which saves commits and
// writes hot pages only once. It also saves storing most command outcomes: an outcome is kept for retries until the
// node that sent the command confirms receipt, which usually happens before the commit.
import type { Clock } from '../raft/index.js'
import type { ConnectionGuard } from './connection-guard.js'
import type { Database, Statement } from './open.js'

/** A transaction commits after this long or this many entries, whichever comes first. */
const OPEN_MS_MAX = 250
const OPEN_ENTRIES_MAX = 1024

export type TransactionDependencies = {
  readonly clock: Clock
  /** Flushes buffered writes. */
  readonly beforeCommit: () => void
  /** Records a failed commit, after which it rejects all further commits. */
  readonly guard: ConnectionGuard
}

export class Transaction {
  readonly #db: Database
  readonly #dependencies: TransactionDependencies
  readonly #begin: Statement
  readonly #commit: Statement
  #entries = 0
  #cancelTimer: () => void = () => {}
  /** While true every batch is committed at once. */
  isEager = false

  constructor(db: Database, dependencies: TransactionDependencies) {
    this.#db = db
    this.#dependencies = dependencies
    this.#begin = db.prepare('BEGIN IMMEDIATE')
    this.#commit = db.prepare('COMMIT')
  }

  /** Makes sure that a transaction is open. */
  open(): void {
    const { guard } = this.#dependencies
    guard.assertNotFailed()
    if (guard.expectsTransaction) return
    this.#begin.run()
    guard.expectsTransaction = true
    this.#entries = 0
    if (this.isEager) return
    this.#cancelTimer = this.#dependencies.clock.after(OPEN_MS_MAX, () => {
      try {
        this.commit()
      } catch {
        // The guard has reported it.
      }
    })
  }

  /** Counts the entries that were added, and commits when there are enough. */
  countEntries(entries: number): void {
    this.#entries += entries
    if (this.isEager || this.#entries >= OPEN_ENTRIES_MAX) this.commit()
  }

  /**
   * Makes applied entries visible to other connections. The applied index is among the buffered writes, so it is stored
   * only if the transaction that holds the entries' rows is still open.
   * @throws if the state has failed, now or earlier
   */
  commit(): void {
    const { guard, beforeCommit } = this.#dependencies
    guard.assertNotFailed()
    if (!guard.expectsTransaction) return
    try {
      beforeCommit()
      this.#commit.run()
    } catch (error) {
      guard.fail(error as Error)
      this.rollback()
      throw error
    }
    this.#end()
  }

  /** Only for a state that has failed or is closing: the ledger's memory is not rolled back. */
  rollback(): void {
    this.#end()
    // Not a prepared statement, which the guard would refuse.
    if (this.#db.inTransaction) this.#db.exec('ROLLBACK')
  }

  #end(): void {
    this.#cancelTimer()
    this.#dependencies.guard.expectsTransaction = false
  }
}
