// Runs periodic SQLite checkpoints in a worker thread, to make applied entries durable and keep the write-ahead log
// short.
import { stat } from 'node:fs/promises'
import type { Clock, Index, Log } from '../raft/index.js'
import { syncPathAsync } from './directory-layout.js'
import type { CheckpointReport } from './scan/messages.js'
import type { ScanSlots } from './scan/scan-slots.js'
import type { StateWorker } from './scan/state-worker-client.js'
import type { Transaction } from './transaction.js'

/** A failed reset of the write-ahead log is retried. Warn once the log exceeds this multiple of its limit. */
const WAL_WARNING_FACTOR = 4

export type CheckpointerOptions = {
  readonly intervalMs: number
  readonly walPath: string
  /** Up to this size the write-ahead log is only synced, which needs no worker. */
  readonly smallWalBytes: number
  /** Above this size, in pages, the write-ahead log is reset. */
  readonly walPagesMax: number
}

export type CheckpointerDependencies = {
  readonly worker: StateWorker
  /** Controls when scans (long reads) may start. A running scan keeps the write-ahead log from being reset. */
  readonly slots: ScanSlots
  readonly transaction: Pick<Transaction, 'commit' | 'isEager'>
  readonly clock: Clock
  readonly log: Log
  readonly appliedIndex: () => Index
  /** Called when a checkpoint fails. The disk can no longer be trusted, so there is no retry. */
  readonly onFailure: (error: Error) => void
}

export class Checkpointer {
  readonly #options: CheckpointerOptions
  readonly #dependencies: CheckpointerDependencies
  #durableIndex: Index
  #running: Promise<void> | null = null
  #cancelTimer: () => void = () => {}
  #isStopped = false
  #pendingPages = 0

  constructor(
    options: CheckpointerOptions,
    dependencies: CheckpointerDependencies,
    durableIndex: Index,
  ) {
    this.#options = options
    this.#dependencies = dependencies
    this.#durableIndex = durableIndex
    this.#schedule()
  }

  durableIndex(): Index {
    return this.#durableIndex
  }

  /** Starts a checkpoint, or joins the running one. Never rejects: failures go to `onFailure`. */
  run(): Promise<void> {
    return this.#runExclusive(() => this.#checkpoint())
  }

  /** The pages of the write-ahead log that the last checkpoint could not copy, because a reader was in the way. */
  pendingPages(): number {
    return this.#pendingPages
  }

  /** Shrinks the write-ahead log to nothing. @returns false if a scan or a checkpoint is running; try again later */
  async truncateWal(): Promise<boolean> {
    const { slots } = this.#dependencies
    if (this.#running !== null || slots.active > 0) return false
    slots.hold()
    await this.#runExclusive(async () => {
      await this.#resetWal({ truncate: true })
    })
    return true
  }

  #runExclusive(work: () => Promise<void>): Promise<void> {
    this.#running ??= work()
      .catch(error => this.#dependencies.onFailure(error))
      .finally(() => {
        this.#running = null
      })
    return this.#running
  }

  /** Stops scheduling checkpoints and waits for the running one. */
  async stop(): Promise<void> {
    this.#isStopped = true
    this.#cancelTimer()
    await this.#running
  }

  #schedule(): void {
    this.#cancelTimer = this.#dependencies.clock.after(this.#options.intervalMs, async () => {
      const { appliedIndex, slots } = this.#dependencies
      if (appliedIndex() > this.#durableIndex || slots.isHeld)
        await this.#runExclusive(() => this.#periodicCheckpoint())
      if (!this.#isStopped) this.#schedule()
    })
  }

  async #periodicCheckpoint(): Promise<void> {
    const { isStarted } = this.#dependencies.worker
    if (isStarted || (await this.#syncWal()) > this.#options.smallWalBytes) await this.#checkpoint()
  }

  async #checkpoint(): Promise<void> {
    const { slots, log } = this.#dependencies
    const { walPages } = await this.#requestCheckpoint(false)
    if (walPages <= this.#options.walPagesMax) {
      slots.resume()
      return
    }
    // A reader prevents the reset, so hold back new scans. Running ones end within the scan timeout.
    slots.hold()
    if (slots.active > 0) return
    const didReset = await this.#resetWal({ truncate: false })
    if (didReset) log.debug({ walPages }, 'write-ahead log reset')
    else if (walPages > this.#options.walPagesMax * WAL_WARNING_FACTOR) {
      log.warn({ walPages }, 'write-ahead log grows: another program keeps the state file open')
    }
  }

  /** Call while scans are held back; it resumes them. @returns whether the log was reset */
  async #resetWal({ truncate }: { readonly truncate: boolean }): Promise<boolean> {
    await this.#requestCheckpoint(false)
    // After that checkpoint little is left to copy, so the reset blocks commits only briefly. `isEager` commits
    // every batch at once, as the worker can take the write lock only between transactions.
    const { transaction, slots } = this.#dependencies
    transaction.isEager = true
    const { didReset } = await this.#requestCheckpoint(true, truncate).finally(() => {
      transaction.isEager = false
    })
    slots.resume()
    return didReset
  }

  /**
   * Makes all applied entries durable by syncing the write-ahead log. Used only until the worker has started.
   * @returns the log's size in bytes
   */
  async #syncWal(): Promise<number> {
    const { transaction, appliedIndex } = this.#dependencies
    const { walPath } = this.#options
    transaction.commit()
    const index = appliedIndex()
    await syncPathAsync(walPath)
    this.#durableIndex = index
    return (await stat(walPath)).size
  }

  async #requestCheckpoint(reset: boolean, truncate = false): Promise<CheckpointReport> {
    const report = await this.#dependencies.worker.call({ type: 'checkpoint', reset, truncate })
    this.#pendingPages = report.walPages - report.movedPages
    this.#durableIndex = Math.max(this.#durableIndex, report.durableIndex)
    return report
  }
}
