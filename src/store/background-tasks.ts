// Background work on a state file: the worker thread, scans (long reads), SQLite checkpoints and the vacuum.
import type { Clock, Index, Log } from '../raft/index.js'
import { Checkpointer } from './checkpointer.js'
import { FileScans } from './scan/file-scans.js'
import { ScanSlots } from './scan/scan-slots.js'
import { StateWorker } from './scan/state-worker-client.js'
import type { Transaction } from './transaction.js'
import type { OpenStoreOptions } from './types.js'
import { StateVacuum, type StateVacuumDependencies } from './vacuum/state-vacuum.js'

const CHECKPOINT_MS = 1000
/**
 * Large, because entries wait for three fsyncs at each reset of the write-ahead log. At full load that happens every
 * few seconds.
 */
const WAL_BYTES_MAX = 128 << 20
/** Below this size no checkpoint is needed, so a quiet node can delay starting the worker and save 20 MB. */
const SMALL_WAL_BYTES = 8 << 20
/** Most pages change many times in this much of the write-ahead log, and a checkpoint copies only their last version. */
const COPY_BYTES_MIN = 32 << 20
/** Far above what a scan of the largest state takes. */
const SCAN_MS_MAX = 600_000
/** Hashing reads the entire state. */
const HASH_MS_MAX = 120_000
/** Maximum concurrent scans; each has its own connection and cache. */
const SCANS_ACTIVE_MAX = 4
const SCANS_WAITING_MAX = 64
const SCAN_CACHE_BYTES = 2 << 20

export type FileBackgroundDependencies = Pick<
  StateVacuumDependencies,
  'db' | 'room' | 'isAvailable'
> & {
  readonly log: Log
  readonly clock: Clock
  readonly transaction: Pick<Transaction, 'commit' | 'pause' | 'resume' | 'pauseEnded'>
  readonly appliedIndex: () => Index
  readonly onFailure: (error: Error) => void
}

export class BackgroundTasks {
  readonly #slots: ScanSlots
  readonly #transaction: Pick<Transaction, 'commit'>
  readonly #scans: FileScans
  readonly #worker: StateWorker
  readonly #checkpointer: Checkpointer
  readonly #vacuum: StateVacuum

  /** All applied entries must be durable at this point, as they are right after opening. */
  constructor(
    databasePath: string,
    options: OpenStoreOptions,
    dependencies: FileBackgroundDependencies,
  ) {
    const slots = new ScanSlots({ activeMax: SCANS_ACTIVE_MAX, waitingMax: SCANS_WAITING_MAX })
    const worker = new StateWorker(
      { databasePath, cacheBytes: SCAN_CACHE_BYTES },
      { publish: () => dependencies.transaction.commit(), onFailure: dependencies.onFailure },
    )
    this.#slots = slots
    this.#transaction = dependencies.transaction
    const scanMsMax = options.scanMsMax ?? SCAN_MS_MAX
    const { clock } = dependencies
    this.#scans = new FileScans({ scanMsMax, hashMsMax: HASH_MS_MAX }, { worker, slots, clock })
    this.#worker = worker
    const { walBytesMax = WAL_BYTES_MAX } = options
    this.#checkpointer = new Checkpointer(
      {
        intervalMs: options.checkpointMs ?? CHECKPOINT_MS,
        walPath: `${databasePath}-wal`,
        smallWalBytes: Math.min(SMALL_WAL_BYTES, walBytesMax),
        copyBytesMin: Math.min(COPY_BYTES_MIN, walBytesMax),
        walBytesMax,
      },
      { ...dependencies, worker, slots },
      dependencies.appliedIndex(),
    )
    this.#vacuum = new StateVacuum(options.checkpointMs ?? CHECKPOINT_MS, {
      ...dependencies,
      checkpointer: this.#checkpointer,
    })
  }

  get scans(): FileScans {
    return this.#scans
  }

  durableIndex(): Index {
    return this.#checkpointer.durableIndex()
  }

  freeBytes(): number {
    return this.#vacuum.freeBytes
  }

  checkpoint(): Promise<void> {
    return this.#checkpointer.run()
  }

  startWal(): Promise<void> {
    return this.#checkpointer.startWal()
  }

  /**
   * Runs work that reads the file from another thread. It counts as a scan, since it too blocks WAL resets.
   * @throws ScanError, or the signal's reason
   */
  whileReading<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    return this.#reading(this.#slots.take(signal), work)
  }

  /** The same for brief reads, which do not wait for scans. @throws the signal's reason */
  whileReadingBriefly<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    return this.#reading(this.#slots.takeBriefly(signal), work)
  }

  async #reading<T>(slot: Promise<() => void>, work: () => Promise<T>): Promise<T> {
    const release = await slot
    try {
      this.#transaction.commit()
      return await work()
    } finally {
      release()
    }
  }

  /**
   * Stops checkpoints and waits for the remaining scans, which the scan timeout bounds. Afterwards the worker has the
   * file open, so the main connection is not the last one.
   */
  async drain(): Promise<void> {
    this.#vacuum.stop()
    await this.#checkpointer.stop()
    this.#slots.resume()
    await this.#slots.idle()
    // The call fails if the store is closing or the worker has died. The state must be closed all the same.
    await this.#worker.call({ type: 'connect' }).catch(() => {})
  }

  async close(): Promise<void> {
    this.#vacuum.stop()
    await this.#checkpointer.stop()
    this.#scans.close()
    await this.#worker.close()
  }
}
