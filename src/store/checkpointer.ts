// Runs periodic SQLite checkpoints in a worker thread, to make applied entries durable and keep the write-ahead log
// short. While the worker resets that log, the main thread's writes are paused, and its event loop keeps running.
import { stat } from 'node:fs/promises'
import type { Clock, Index, Log } from '../raft/index.js'
import { syncPathAsync } from './directory-layout.js'
import type { ScanSlots } from './scan/scan-slots.js'
import type { StateWorker } from './scan/state-worker-client.js'
import type { Transaction } from './transaction.js'

/** A failed reset of the write-ahead log is retried. Warn once the log exceeds this multiple of its limit. */
const WAL_WARNING_FACTOR = 4
/** Above this multiple of the write-ahead log's limit, writes wait for a slow checkpoint instead of outrunning it. */
const WAL_PAUSE_FACTOR = 2
const PAGE_BYTES = 4096

export type CheckpointerOptions = {
  readonly intervalMs: number
  readonly walPath: string
  /** Up to this size the write-ahead log is never reset, and syncing it needs no worker. */
  readonly smallWalBytes: number
  /** A periodic checkpoint only syncs the write-ahead log, until this much of it waits to be copied. */
  readonly copyBytesMin: number
  /** Above this size the write-ahead log is reset, even if entries and scans have to wait for that. */
  readonly walBytesMax: number
}

export type CheckpointerDependencies = {
  readonly worker: StateWorker
  /** Controls when scans (long reads) may start. A running scan keeps the write-ahead log from being reset. */
  readonly slots: ScanSlots
  readonly transaction: Pick<Transaction, 'commit' | 'pause' | 'resume'>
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
  /** Whether a caller of `run` still waits for a copy, because it joined a checkpoint that only synced. */
  #isCopyWanted = false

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

  /** Starts a checkpoint that copies, or joins the running one. Never rejects: failures go to `onFailure`. */
  run(): Promise<void> {
    this.#isCopyWanted = true
    return this.#runExclusive(() => this.#checkpoint())
  }

  /** The pages of the write-ahead log that the last checkpoint did not copy, usually because a reader was in the way. */
  pendingPages(): number {
    return this.#pendingPages
  }

  /** Shrinks the write-ahead log to one page. @returns false if a scan or a checkpoint is running; try again later */
  async truncateWal(): Promise<boolean> {
    if (this.#running !== null || this.#dependencies.slots.active > 0) return false
    await this.#runExclusive(async () => {
      await this.#copyWal()
      await this.#resetWal(0)
    })
    return true
  }

  /** Makes the first write to a state that was just opened, in the worker. Never rejects: failures go to `onFailure`. */
  startWal(): Promise<void> {
    return this.#runExclusive(() => this.#resetWal(0))
  }

  /** A pause of the writes lasts until the work has ended, and its failure has been reported. */
  #runExclusive(work: () => Promise<unknown>): Promise<void> {
    if (this.#running !== null) return this.#running
    const { transaction, onFailure } = this.#dependencies
    const stopWatching = this.#watchWalSize()
    this.#running = work()
      .then(() => {}, onFailure)
      .finally(() => {
        stopWatching()
        this.#running = null
        transaction.resume()
      })
    return this.#running
  }

  /** Pauses the writes if the write-ahead log grows far beyond its limit. @returns a function that stops watching */
  #watchWalSize(): () => void {
    const { clock, transaction, onFailure } = this.#dependencies
    const { intervalMs, walPath } = this.#options
    let isWatching = true
    const check = async (): Promise<void> => {
      const { size } = await stat(walPath)
      if (!isWatching) return
      if (size > this.#pauseBytes) transaction.pause()
      else cancelTimer = schedule()
    }
    const fail = (error: Error): void => {
      if (isWatching) onFailure(error)
    }
    const schedule = (): (() => void) => clock.after(intervalMs, () => check().catch(fail))
    let cancelTimer = schedule()
    return () => {
      isWatching = false
      cancelTimer()
    }
  }

  /** A reset cuts the file to this size, so a larger file means that the write-ahead log itself is larger. */
  get #pauseBytes(): number {
    return this.#options.walBytesMax * WAL_PAUSE_FACTOR
  }

  /** Stops scheduling checkpoints and waits for the running one. */
  async stop(): Promise<void> {
    this.#isStopped = true
    this.#cancelTimer()
    await this.#running
  }

  #schedule(): void {
    const { clock, appliedIndex, slots } = this.#dependencies
    const tick = async (): Promise<void> => {
      if (appliedIndex() > this.#durableIndex || slots.isHeld)
        await this.#runExclusive(() => this.#periodicCheckpoint())
      if (!this.#isStopped) this.#schedule()
    }
    this.#cancelTimer = clock.after(this.#options.intervalMs, () => void tick())
  }

  async #periodicCheckpoint(): Promise<void> {
    const { isStarted } = this.#dependencies.worker
    if (isStarted || (await this.#syncWal()) > this.#options.smallWalBytes) await this.#checkpoint()
  }

  async #checkpoint(): Promise<void> {
    const { slots, appliedIndex } = this.#dependencies
    const { smallWalBytes, copyBytesMin, walBytesMax } = this.#options
    const indexBefore = appliedIndex()
    const pagesMin = this.#isCopyWanted ? 0 : copyBytesMin / PAGE_BYTES
    this.#isCopyWanted = false
    const walBytes = await this.#copyWal(pagesMin)
    if (walBytes > walBytesMax) return this.#resetLargeWal(walBytes)
    // With nothing left to copy, a reset costs a single fsync, and it keeps the file of a quiet node small.
    const isIdle = appliedIndex() === indexBefore && this.#pendingPages === 0 && slots.active === 0
    slots.resume()
    if (isIdle && walBytes > smallWalBytes) await this.#resetWal(this.#pauseBytes)
  }

  async #resetLargeWal(walBytes: number): Promise<void> {
    const { slots, log } = this.#dependencies
    // A reader prevents the reset, so hold back new scans. Running ones end within the scan timeout.
    slots.hold()
    if (slots.active > 0) return
    // After another checkpoint little is left to copy, which shortens the pause.
    await this.#copyWal()
    const didReset = await this.#resetWal(this.#pauseBytes)
    slots.resume()
    if (!didReset && walBytes > this.#options.walBytesMax * WAL_WARNING_FACTOR) {
      log.warn({ walBytes }, 'write-ahead log grows: another program keeps the state file open')
    }
  }

  /** @returns whether the log was reset */
  async #resetWal(keptBytes: number): Promise<boolean> {
    const { transaction, worker, log } = this.#dependencies
    transaction.pause()
    const didReset = await worker.call({ type: 'reset', keptBytes })
    if (didReset) log.debug({}, 'write-ahead log reset')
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

  /**
   * Makes all applied entries durable, and copies them into the database file if they take at least `pagesMin` pages.
   * @returns the log's size in bytes
   */
  async #copyWal(pagesMin = 0): Promise<number> {
    const report = await this.#dependencies.worker.call({ type: 'checkpoint', pagesMin })
    this.#pendingPages = report.walPages - report.movedPages
    this.#durableIndex = Math.max(this.#durableIndex, report.durableIndex)
    return report.walPages * PAGE_BYTES
  }
}
