// The main connection's write transaction. It stays open for several batches of log entries, which saves commits and
// writes hot pages only once. It also saves storing most command outcomes: an outcome is kept for retries until the
// node that sent the command confirms receipt, which usually happens before the commit.
import type { Clock } from '../raft/index.js'
import type { Database, Statement } from './open.js'

/** A transaction commits after this long or this many entries, whichever comes first. */
const OPEN_MS_MAX = 250
const OPEN_ENTRIES_MAX = 1024

export type TransactionDependencies = {
  readonly clock: Clock
  /** Flushes buffered writes. */
  readonly beforeCommit: () => void
  /** Called if a timer-driven commit fails; the disk can no longer be trusted. */
  readonly onFailure: (error: Error) => void
}

export class Transaction {
  readonly #db: Database
  readonly #dependencies: TransactionDependencies
  readonly #begin: Statement
  readonly #commit: Statement
  readonly #rollback: Statement
  #entries = 0
  #isOpen = false
  #cancelTimer: () => void = () => {}
  /** While true every batch is committed at once. */
  isEager = false

  constructor(db: Database, dependencies: TransactionDependencies) {
    this.#db = db
    this.#dependencies = dependencies
    this.#begin = db.prepare('BEGIN IMMEDIATE')
    this.#commit = db.prepare('COMMIT')
    this.#rollback = db.prepare('ROLLBACK')
  }

  /** Makes sure that a transaction is open. */
  open(): void {
    if (this.#isOpen) return
    this.#begin.run()
    this.#isOpen = true
    this.#entries = 0
    if (this.isEager) return
    this.#cancelTimer = this.#dependencies.clock.after(OPEN_MS_MAX, () => {
      try {
        this.commit()
      } catch (error) {
        this.#dependencies.onFailure(error as Error)
      }
    })
  }

  /** Counts the entries that were added, and commits when there are enough. */
  countEntries(entries: number): void {
    this.#entries += entries
    if (this.isEager || this.#entries >= OPEN_ENTRIES_MAX) this.commit()
  }

  /** Makes applied entries visible to other connections. @throws on disk failure, after rolling back */
  commit(): void {
    if (!this.#isOpen) return
    try {
      this.#dependencies.beforeCommit()
      this.#commit.run()
    } catch (error) {
      this.rollback()
      throw error
    }
    this.#end()
  }

  rollback(): void {
    this.#end()
    if (this.#db.inTransaction) this.#rollback.run()
  }

  #end(): void {
    this.#cancelTimer()
    this.#isOpen = false
  }
}
