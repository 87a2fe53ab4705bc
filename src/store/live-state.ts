// An open state: its SQLite connection, its ledger (the rules and their in-memory data) and its background work.
// Installing a snapshot opens a new one, and the store switches to it.
import { setImmediate } from 'node:timers/promises'
import { type ImportTrial, Ledger, type Surprise } from '../ledger/index.js'
import { type ApplyEntry, type SnapshotMark, type StateTime, systemClock } from '../raft/index.js'
import { BackgroundTasks } from './background-tasks.js'
import { applyEntries } from './batch.js'
import { ConnectionGuard } from './connection-guard.js'
import {
  type Preview,
  type PreviewMethod,
  type PreviewQuestion,
  previewWith,
} from './dry-run/preview.js'
import { loadLedger } from './ledger-image.js'
import type { Database } from './open.js'
import type { HashNow } from './pending-state-hash.js'
import { SqliteReads } from './reads/sqlite-reads.js'
import { SqliteRows } from './rows.js'
import { type BatchResult, isBugInRule } from './rule-failures.js'
import { MemoryScans } from './scan/memory-scans.js'
import type { Scans } from './scan/scans.js'
import { MemoryPort } from './search-index/memory-port.js'
import { StateSearchIndex } from './search-index/state-search-index.js'
import { WorkerPort } from './search-index/worker-port.js'
import { systemDiskSpace } from './snapshot/no-room-error.js'
import { clusterTimeMsOf } from './tables/state-row.js'
import { Transaction } from './transaction.js'
import type { OpenStoreOptions, StoreDependencies } from './types.js'
import { WriteJournal } from './write-journal.js'

export type LiveStateDependencies = StoreDependencies & {
  /** Called once, at the state's first failure. */
  readonly onBroken: (error: Error, state: LiveState) => void
}

export class LiveState {
  readonly reads: SqliteReads
  /** Long reads. `hashNow` hashes the state without waiting for other scans, or returns null if it would have to. */
  readonly scans: Scans & { readonly hashNow: HashNow }
  /** null for an in-memory state. */
  readonly background: BackgroundTasks | null
  readonly guard: ConnectionGuard
  readonly #db: Database
  readonly #rows: SqliteRows
  readonly #ledger: Ledger
  readonly #transaction: Transaction
  readonly #options: OpenStoreOptions
  readonly #dependencies: LiveStateDependencies
  /** Set while the ledger's memory is being loaded. */
  #loading: Generator<void, void, void> | null = null
  #closed: Promise<void> | null = null

  private constructor(
    db: Database,
    options: OpenStoreOptions,
    dependencies: LiveStateDependencies,
  ) {
    const { log, clock = systemClock, onBroken } = dependencies
    const guard = new ConnectionGuard(db, error => onBroken(error, this))
    this.guard = guard
    this.#db = db
    this.#options = options
    this.#dependencies = dependencies
    const journal = new WriteJournal(db)
    this.#rows = new SqliteRows(db, journal)
    // Persisted with the first batch, so that changing the options later cannot alter the initial membership.
    this.#rows.state.membership ??= options.initialMembership
    this.#ledger = new Ledger(this.#rows)
    this.reads = new SqliteReads(db, { ledger: this.#ledger, state: this.#rows.state })
    this.#transaction = new Transaction(db, {
      clock,
      beforeCommit: () => {
        journal.end()
        this.#rows.flush()
      },
      guard,
    })
    // An in-memory database commits after every batch: that costs nothing, and all readers share its one connection.
    this.#transaction.isEager = db.memory
    this.background = db.memory
      ? null
      : new BackgroundTasks(db.name, options, {
          log,
          clock,
          transaction: this.#transaction,
          db,
          room: dependencies.room ?? systemDiskSpace,
          isAvailable: () => this.#loading === null && !guard.hasFailed,
          appliedIndex: () => this.#rows.state.appliedIndex,
          onFailure: error => guard.fail(error),
        })
    this.scans = this.background?.scans ?? new MemoryScans(db)
  }

  /** Loads the ledger in slices, yielding to the event loop between them. @throws a readable error */
  static async open(
    db: Database,
    options: OpenStoreOptions,
    dependencies: LiveStateDependencies,
  ): Promise<LiveState> {
    let live: LiveState
    try {
      live = new LiveState(db, options, dependencies)
    } catch (error) {
      db.close()
      throw error
    }
    try {
      const loading = loadLedger(live.#ledger, db)
      live.#loading = loading
      while (!loading.next().done) await setImmediate()
      live.#loading = null
      // Errors can be ignored here: the guard reports a disk failure, and any other error occurs again in the first
      // request that has an idempotency key.
      live.#loadKeys().catch(() => {})
      return live
    } catch (error) {
      await live.close('rollback')
      throw error
    }
  }

  /**
   * Preloads the index of idempotency keys in the background, so that the first request with a key need not load it.
   */
  async #loadKeys(): Promise<void> {
    while (this.#closed === null && this.#rows.state.idempotencyCount > 0 && this.#rows.loadKeys())
      await setImmediate()
  }

  get databasePath(): string {
    return this.#db.name
  }

  get applied(): SnapshotMark {
    const { state } = this.#rows
    return {
      index: state.appliedIndex,
      term: state.appliedTerm,
      timeMs: state.appliedTimeMs,
      membership: state.membership ?? this.#options.initialMembership,
    }
  }

  get appliedIndex(): number {
    return this.#rows.state.appliedIndex
  }

  /** About how many rows the search index would hold, of its larger part: allocations or changes. */
  get searchableRowCount(): number {
    const { sequences, changeCount } = this.#rows.state
    return Math.max(sequences.allocation, changeCount)
  }

  /** Cluster time at the last applied entry. */
  get appliedTimeMs(): number {
    return clusterTimeMsOf(this.#rows.state)
  }

  /** Clock corrections: the offset from entry time to cluster time, and when the clock was last set back. */
  get time(): StateTime {
    const { addedMs = 0, setBackMs = null, pauses } = this.#rows.state.cluster?.time ?? {}
    return { addedMs, setBackMs, pauses }
  }

  /** The history hash at that index; null if it was pruned or is not applied yet. */
  historyAt(index: number): Uint8Array | null {
    return index > this.appliedIndex ? null : this.#rows.hashAt(index)
  }

  /** `start` counts the node's runs. `awaitedFrom` is the lowest request number for which it awaits a response. */
  session(nodeId: number): { readonly start: number; readonly awaitedFrom: number } | null {
    return this.#rows.session(nodeId)
  }

  /** The last entry that was refused because its rule threw; 0 if there is none. */
  get failedIndex(): number {
    return this.#rows.state.cluster?.lastFailure?.revision ?? 0
  }

  /** Lets the worker make the first write to a file that was just installed. @throws if the disk fails */
  async startWal(): Promise<void> {
    await this.background?.startWal()
    this.guard.assertNotFailed()
  }

  /** null if `apply` and `preview` may be called now; otherwise resolves when the worker lets the writes continue. */
  get pauseEnded(): Promise<void> | null {
    return this.#transaction.pauseEnded
  }

  /**
   * Applies the entries, and stops at the first one whose rule throws. In that case, call `reload` next.
   * @param refusedIndex the index of an entry whose rule is known to throw; 0 for none
   * @throws if an entry cannot be applied, after which the state must not be used
   */
  apply(entries: readonly ApplyEntry[], refusedIndex: number): BatchResult {
    try {
      this.#transaction.open()
      const hadCluster = this.#rows.state.cluster !== null
      const result = applyEntries(entries, refusedIndex, { rows: this.#rows, ledger: this.#ledger })
      if (result.thrown === null) this.#transaction.countEntries(entries.length)
      // The ledger is about to be reloaded from SQLite, so the buffered writes must be stored first.
      else this.#transaction.commit()
      // `ipam cluster recover` refuses a state without a cluster, even if the log has acknowledged writes.
      if (!hadCluster && this.#rows.state.cluster !== null) this.#transaction.commit()
      return result
    } catch (error) {
      this.guard.fail(error as Error)
      this.#transaction.rollback()
      throw error
    }
  }

  /** Runs a command's rule and rolls it back. @throws what a bug in the rule causes, after which the state is usable */
  preview(question: PreviewQuestion, method: PreviewMethod): Preview | null {
    return this.#previewing(() => previewWith(this.#ledger, method, question, this.appliedIndex))
  }

  /** The same for the steps of an import. */
  tryImport(trial: ImportTrial): Surprise[][] | null {
    return this.#previewing(() => this.#ledger.tryImport(trial, this.appliedIndex))
  }

  #previewing<Result>(runAndRollBack: () => Result): Result {
    const { commandSavepoint } = this.#rows
    this.#transaction.open()
    commandSavepoint.begin()
    try {
      const preview = runAndRollBack()
      commandSavepoint.keep()
      this.#transaction.countEntries(0)
      return preview
    } catch (error) {
      this.#recoverFromPreview(error)
      throw error
    }
  }

  /** The reload is not done in slices, because Raft may apply an entry at the next turn of the event loop. */
  #recoverFromPreview(cause: unknown): void {
    try {
      // An error of the disk may have rolled back the transaction, with the entries that it holds.
      if (
        String((cause as NodeJS.ErrnoException).code).startsWith('SQLITE_') &&
        !isBugInRule(cause)
      )
        throw cause
      this.#rows.commandSavepoint.undo()
      this.#transaction.commit()
      for (const _ of loadLedger(this.#ledger, this.#db));
      this.reads.invalidateNetworkLists()
    } catch (error) {
      this.guard.fail(error as Error)
      this.#transaction.rollback()
    }
  }

  /** Reloads the ledger's in-memory data from SQLite, one slice per turn of the event loop. `close` aborts it. */
  async reload(): Promise<void> {
    const { clock = systemClock } = this.#dependencies
    this.reads.invalidateNetworkLists()
    const loading = loadLedger(this.#ledger, this.#db)
    this.#loading = loading
    while (!loading.next().done) await new Promise<void>(resolve => clock.soon(resolve))
    this.#loading = null
    this.reads.invalidateNetworkLists()
  }

  /**
   * Opens the search index for this state; the caller must close it.
   * @param searchIndexPath ignored for an in-memory state
   */
  openSearchIndex(searchIndexPath: string): StateSearchIndex {
    const { background } = this
    const { log, clock = systemClock } = this.#dependencies
    return new StateSearchIndex({
      port:
        background === null
          ? new MemoryPort(this.#db)
          : new WorkerPort({ statePath: this.#db.name, searchIndexPath }),
      whileReading: (work, signal) => background?.whileReadingBriefly(work, signal) ?? work(),
      progress: () => ({ appliedIndex: this.appliedIndex, changeCount: this.#rows.changeCount() }),
      clock,
      log,
    })
  }

  serialize(): Uint8Array {
    this.#transaction.commit()
    return this.#db.serialize()
  }

  /**
   * Closes a state that was replaced, once its scans have ended. SQLite runs a checkpoint when the last connection
   * closes, so the main connection closes before the worker's.
   */
  async retire(): Promise<void> {
    try {
      await this.background?.drain()
      this.#transaction.rollback()
      this.#db.close()
    } finally {
      await this.close('rollback')
    }
  }

  /** @param mode `commit` makes everything durable first; `rollback` is for a failed or obsolete state */
  close(mode: 'commit' | 'rollback'): Promise<void> {
    this.#closed ??= this.#close(mode)
    return this.#closed
  }

  async #close(mode: 'commit' | 'rollback'): Promise<void> {
    try {
      // An unfinished load may hold an open statement, which would keep the connection from closing.
      this.#loading?.return()
      await this.background?.close()
      if (mode === 'rollback' || this.guard.hasFailed) this.#transaction.rollback()
      else {
        this.#transaction.commit()
        if (this.background !== null) this.#db.pragma('wal_checkpoint(TRUNCATE)')
      }
    } finally {
      this.#db.close()
    }
  }
}
