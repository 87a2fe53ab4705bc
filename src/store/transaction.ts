// The main connection's write transaction. It stays open for several batches of log entries, which saves commits and
// writes hot pages only once. It also saves storing most command outcomes: an outcome is kept for retries until the
// node that sent the command confirms receipt, which usually happens before the commit.
import { assert, type Deferred, deferred } from '../lib/index.js'
import type { Clock } from '../raft/index.js'
import type { ConnectionGuard } from './connection-guard.js'
import type { Database, Statement } from './open.js'

/** On a quiet node, a transaction commits after this long, so that programs which read the file soon see its entries. */
const INTERVAL_MS = 250
/**
 * A node is busy if it applies this many entries in an interval. Host names arrive in random order, so each dirties a
 * page of their index, and a longer transaction lets more of them share the cost of writing that page.
 */
const BUSY_ENTRIES_MIN = 32
/** On a busy node, a transaction commits when it reaches any of the next three limits. */
const INTERVALS_MAX = 4
const OPEN_ENTRIES_MAX = 2048
/** The time spent applying entries. It keeps the commit of a few large entries from blocking the event loop for long. */
const WORK_MS_MAX = 250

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
  #workMs = 0
  #batchStartMs = 0
  #cancelTimer: () => void = () => {}
  #pause: Deferred<void> | null = null
  /** While true every batch is committed at once. */
  isEager = false

  constructor(db: Database, dependencies: TransactionDependencies) {
    this.#db = db
    this.#dependencies = dependencies
    this.#begin = db.prepare('BEGIN IMMEDIATE')
    this.#commit = db.prepare('COMMIT')
  }

  /** null if writing is allowed; otherwise resolves when the pause ends. Every writer must check this first. */
  get pauseEnded(): Promise<void> | null {
    return this.#pause?.promise ?? null
  }

  /**
   * Commits, and allows no write until `resume`. Writers then wait for a promise, whereas waiting for SQLite's write
   * lock would block the event loop.
   * @throws as `commit`
   */
  pause(): void {
    this.commit()
    this.#pause ??= deferred<void>()
  }

  resume(): void {
    this.#pause?.resolve()
    this.#pause = null
  }

  /** Call before each batch of entries. Makes sure that a transaction is open. */
  open(): void {
    const { guard, clock } = this.#dependencies
    guard.assertNotFailed()
    this.#batchStartMs = clock.monotonicMs()
    if (guard.expectsTransaction) return
    assert(this.#pause === null, 'nothing is written during a pause')
    this.#begin.run()
    guard.expectsTransaction = true
    this.#entries = 0
    this.#workMs = 0
    if (!this.isEager) this.#scheduleCommit(INTERVALS_MAX)
  }

  #scheduleCommit(intervalsLeft: number): void {
    const entriesBefore = this.#entries
    this.#cancelTimer = this.#dependencies.clock.after(INTERVAL_MS, () => {
      const isBusy = this.#entries - entriesBefore >= BUSY_ENTRIES_MIN
      if (isBusy && intervalsLeft > 1) return this.#scheduleCommit(intervalsLeft - 1)
      try {
        this.commit()
      } catch {
        // The guard has reported it.
      }
    })
  }

  /** Call after each batch. Commits if the transaction has grown large enough. */
  countEntries(entries: number): void {
    this.#entries += entries
    this.#workMs += this.#dependencies.clock.monotonicMs() - this.#batchStartMs
    const isLarge = this.#entries >= OPEN_ENTRIES_MAX || this.#workMs >= WORK_MS_MAX
    if (this.isEager || isLarge) this.commit()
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
