// The Raft state machine on SQLite. The ledger (the business rules) applies committed entries, and each SQLite
// transaction holds one or more whole batches plus the applied index. Reads and scans use the same rows. A snapshot
// replaces everything atomically.
import type { ImportTrial, RehearsalTerms, Surprise } from '../ledger/index.js'
import { assert, orAborted, type Release, type StateSlice } from '../lib/index.js'
import {
  type ApplyEntry,
  type Index,
  type SnapshotHeader,
  type SnapshotMark,
  type SnapshotSink,
  type SnapshotSource,
  type SnapshotStore,
  type StateMachine,
  type StateTime,
  systemClock,
} from '../raft/index.js'
import { stateFailedError } from './connection-guard.js'
import { searchIndexFile } from './directory-layout.js'
import type { Preview, PreviewQuestion } from './dry-run/preview.js'
import { FilePreviews } from './dry-run/previews.js'
import {
  FileRehearsals,
  type Rehearsal,
  type RehearsalRoom,
  rehearseInMemory,
} from './dry-run/rehearsals.js'
import { LiveState } from './live-state.js'
import { type Database, openDatabase, openSerializedDatabase } from './open.js'
import { IN_MEMORY, openStateToServe } from './open-state.js'
import { PendingStateHash } from './pending-state-hash.js'
import type { Reads } from './reads/reads.js'
import { RuleFailures } from './rule-failures.js'
import type { Scans } from './scan/scans.js'
import type { StateHash } from './scan/state-hash.js'
import { isIndexedEarly } from './search-index/early-indexing.js'
import type { SearchIndex } from './search-index/search-index-queries.js'
import type { SharedIndex } from './search-index/shared-index.js'
import { StoreSearchIndex } from './search-index/store-search-index.js'
import { FileSnapshots } from './snapshot/file-snapshots.js'
import { MemorySnapshots } from './snapshot/memory-snapshots.js'
import { systemDiskSpace } from './snapshot/no-room-error.js'
import { removeReplacedState } from './snapshot/snapshot-files.js'
import type { AppliedRequest, OpenStoreOptions, StoreDependencies, StoreView } from './types.js'

type AppliedListener = (requests: readonly AppliedRequest[]) => void

export class Store implements StateMachine, StoreView, SnapshotStore {
  readonly #options: OpenStoreOptions
  readonly #dependencies: StoreDependencies
  readonly #snapshots: FileSnapshots | MemorySnapshots
  readonly #rehearsals = new FileRehearsals((work, signal) => this.#whileReading(work, signal))
  readonly #previews: FilePreviews
  readonly #listeners = new Set<AppliedListener>()
  readonly #searchIndex: StoreSearchIndex
  /** The current state: its SQLite connection, its ledger and, unless it is in memory, its `background` worker. */
  #live: LiveState
  /** States replaced by a snapshot, kept open until their last scan ends. */
  readonly #retiring = new Map<LiveState, Promise<void>>()
  /** The pending request of `hashAt`, if any. */
  readonly #pendingHash = new PendingStateHash()
  /** Once set, the store is unusable, because the ledger's memory may be ahead of the rows. */
  #failure: Error | null = null
  readonly #ruleFailures: RuleFailures
  #reloading: Promise<void> | null = null
  #isClosed = false

  private constructor(options: OpenStoreOptions, dependencies: StoreDependencies, live: LiveState) {
    this.#options = options
    this.#dependencies = dependencies
    this.#live = live
    const room = dependencies.room ?? systemDiskSpace
    this.#previews = new FilePreviews((work, signal) => this.#whileReading(work, signal), room)
    this.#ruleFailures = new RuleFailures(dependencies)
    this.#searchIndex = new StoreSearchIndex(() =>
      this.#live.openSearchIndex(searchIndexFile(options.directory)),
    )
    this.#snapshots =
      options.directory === IN_MEMORY
        ? new MemorySnapshots({ applied: () => this.applied, serialize: () => this.serialize() })
        : new FileSnapshots(options.directory, {
            clock: dependencies.clock ?? systemClock,
            whileReading: (work, signal) => this.#whileReading(work, signal),
            onStep: dependencies.onInstallStep ?? (() => {}),
            room,
          })
  }

  /** Loads the ledger in slices, so that timers and sockets keep running. @throws a readable error */
  static async open(options: OpenStoreOptions, dependencies: StoreDependencies): Promise<Store> {
    let store: Store | null = null
    // Until the store exists, a failure is thrown.
    const onBroken = (error: Error, state: LiveState) => {
      if (store !== null) store.#onBroken(error, state)
    }
    const db = await openStateToServe(options, dependencies.log)
    const live = await LiveState.open(db, options, { ...dependencies, onBroken })
    store = new Store(options, dependencies, live)
    store.#startIndexingEarly()
    return store
  }

  get applied(): SnapshotMark {
    return this.#live.applied
  }

  get time(): StateTime {
    return this.#live.time
  }

  get reads(): Reads {
    this.#assertUsable()
    return this.#live.reads
  }

  get scans(): Scans {
    this.#assertUsable()
    return this.#live.scans
  }

  get searchIndex(): SearchIndex {
    this.#assertUsable()
    return this.#searchIndex
  }

  get sharedIndex(): SharedIndex {
    return this.#searchIndex
  }

  searchIndexFailure(): string | null {
    return this.#searchIndex.failure()
  }

  get isLoading(): boolean {
    return this.#reloading !== null
  }

  get failedIndex(): Index {
    return this.#live.failedIndex
  }

  /**
   * Applies committed entries and notifies listeners immediately. Other connections see the changes after the next
   * SQLite commit, which comes soon and before any scan or checkpoint. A crash before then is repaired from the Raft
   * log.
   *
   * If a command's rule throws, the command is rolled back, the ledger's in-memory data is reloaded from SQLite, and
   * the command is retried. If it throws again, it is refused.
   * @returns a promise if writes are paused or the ledger is reloaded; apply nothing else until it has settled
   * @throws if an entry cannot be applied or the disk fails; the batch is rolled back and the store becomes unusable
   */
  apply(entries: readonly ApplyEntry[]): Promise<void> | undefined {
    this.#assertUsable()
    assert(!this.isLoading, 'nothing is applied while the ledger loads')
    const { appliedIndex, pauseEnded: pause } = this.#live
    if (pause !== null) return pause.then(() => (this.#isClosed ? undefined : this.apply(entries)))
    const unapplied = entries.filter(entry => entry.index > appliedIndex)
    if (unapplied.length === 0) return undefined
    // Split the batch at the index that `hashAt` is waiting for, so the hash sees exactly that state.
    const splitAt = this.#pendingHash.splitPoint(unapplied)
    const batch = this.#live.apply(unapplied.slice(0, splitAt), this.#ruleFailures.refusedIndex)
    const { applied, thrown } = batch
    this.#ruleFailures.note(batch)
    if (batch.hasEndedImport) this.#startIndexingEarly()
    this.#pendingHash.onIndexApplied(this.appliedIndex())
    if (thrown !== null) return this.#reloadAndResume(applied, unapplied)
    for (const listener of this.#listeners) listener(applied)
    return splitAt < unapplied.length ? this.apply(unapplied) : undefined
  }

  /** Hashes the state when exactly that index is applied; null if that was not possible. One request at a time. */
  async hashAt(index: Index, slice?: StateSlice): Promise<StateHash | null> {
    this.#assertUsable()
    return this.#pendingHash.requestAt(index, this.appliedIndex(), () =>
      this.#live.scans.hashNow(slice),
    )
  }

  /** The history hash at that index; null if it was pruned or is not applied yet. */
  historyAt(index: Index): Uint8Array | null {
    this.#assertUsable()
    return this.#live.historyAt(index)
  }

  durableIndex(): Index {
    return this.#live.background?.durableIndex() ?? this.appliedIndex()
  }

  freeBytes(): number {
    return this.#live.background?.freeBytes() ?? 0
  }

  hasFailed(): boolean {
    return this.#failure !== null
  }

  appliedIndex(): number {
    return this.#live.appliedIndex
  }

  appliedTimeMs(): number {
    return this.#live.appliedTimeMs
  }

  /** The node's latest session: its start count, and the lowest request number whose outcome it may still need. */
  session(nodeId: number): { readonly start: number; readonly awaitedFrom: number } | null {
    return this.#live.session(nodeId)
  }

  onApplied(listener: AppliedListener): () => void {
    this.#listeners.add(listener)
    return () => {
      this.#listeners.delete(listener)
    }
  }

  /** Makes applied entries durable now. Resolves once `durableIndex` has advanced. */
  async checkpoint(): Promise<void> {
    await this.#live.background?.checkpoint()
    this.#assertUsable()
  }

  /** Serializes the whole state, for the `image` option of another in-memory store. */
  serialize(): Uint8Array {
    this.#assertUsable()
    return this.#live.serialize()
  }

  /** Returns a snapshot that covers at least `leastIndex`. */
  async take(leastIndex: Index): Promise<SnapshotSource> {
    this.#assertUsable()
    return this.#snapshots.take(leastIndex)
  }

  async takeConverted(release: Release): Promise<SnapshotSource> {
    this.#assertUsable()
    if (this.#snapshots instanceof FileSnapshots) return this.#snapshots.takeConverted(release)
    throw new Error('A state that is kept in memory cannot be converted.')
  }

  async rehearse(
    terms: RehearsalTerms,
    room: RehearsalRoom,
    signal: AbortSignal,
  ): Promise<Rehearsal> {
    this.#assertUsable()
    if (this.#options.directory === IN_MEMORY) return rehearseInMemory(this.serialize(), terms)
    return this.#rehearsals.start(terms, room, signal)
  }

  tryPreview(question: PreviewQuestion, signal: AbortSignal): Promise<Preview | null> {
    return this.#inTrial(signal, () => this.#live.preview(question, 'tryToRehearse'))
  }

  tryImport(trial: ImportTrial, signal: AbortSignal): Promise<Surprise[][] | null> {
    return this.#inTrial(signal, () => this.#live.tryImport(trial))
  }

  async #inTrial<Result>(signal: AbortSignal, work: () => Result): Promise<Result> {
    // A trial takes the write lock. Entries that waited for the same pause may start a reload of the ledger.
    while (this.#live.pauseEnded ?? this.#reloading)
      await orAborted(Promise.allSettled([this.#live.pauseEnded, this.#reloading]), signal)
    this.#assertUsable()
    return work()
  }

  async previewOnCopy(question: PreviewQuestion, signal: AbortSignal): Promise<Preview> {
    if (this.#options.directory !== IN_MEMORY) return this.#previews.run(question, signal)
    return this.#live.preview(question, 'rehearse') as Preview
  }

  /** The disk space that running rehearsals (dry runs of imports) may still use. */
  get rehearsalBytes(): number {
    return this.#rehearsals.reservedBytes
  }

  async receive(header: SnapshotHeader): Promise<SnapshotSink> {
    this.#assertUsable()
    return this.#snapshots.receive(header)
  }

  /** Switches to the received snapshot and calls the listeners. Running scans finish on the old state. */
  async install(mark: SnapshotMark): Promise<void> {
    this.#assertUsable()
    try {
      const next = await this.#openReceived(mark)
      assert(next.applied.index === mark.index, 'the state that was opened is the snapshot')
      const previous = this.#live
      this.#live = next
      this.#retire(previous)
    } catch (error) {
      this.#live.guard.fail(error as Error)
      throw error
    }
    for (const listener of this.#listeners) listener([])
  }

  /** Raft calls this once an install is complete; the store has nothing left to do. */
  async installed(): Promise<void> {}

  /** Ends scans, makes everything durable, and closes the file. Calling it again does nothing. */
  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#pendingHash.cancel()
    try {
      await this.#rehearsals.close()
      await this.#previews.close()
      await this.#searchIndex.close()
      if (this.#snapshots instanceof FileSnapshots) await this.#snapshots.close()
      for (const [state, retired] of this.#retiring) {
        await state.background?.close()
        await retired
      }
    } finally {
      // Its timers and worker would keep the process alive.
      await this.#live.close(this.#failure === null ? 'commit' : 'rollback')
    }
  }

  /** Ignored for a replaced state, which nothing depends on. */
  #onBroken(error: Error, state: LiveState): void {
    if (this.#failure !== null || this.#retiring.has(state)) return
    this.#failure = error
    this.#dependencies.log.error({ error: error.message }, 'the state on disk failed')
    this.#dependencies.onFailure?.(error)
  }

  #openReceived(mark: SnapshotMark): Promise<LiveState> {
    const { cachePagesBytes: cacheBytes } = this.#options
    const openFile = (path: string) => openDatabase(path, { mode: 'write', cacheBytes })
    if (this.#snapshots instanceof FileSnapshots)
      return this.#snapshots.install(mark, path => this.#openLive(openFile(path)))
    return this.#openLive(openSerializedDatabase(this.#snapshots.takeReceived(mark), cacheBytes))
  }

  #openLive(db: Database): Promise<LiveState> {
    const onBroken = (error: Error, state: LiveState) => this.#onBroken(error, state)
    return LiveState.open(db, this.#options, { ...this.#dependencies, onBroken })
  }

  #retire(state: LiveState): void {
    const { log } = this.#dependencies
    const retired = this.#searchIndex
      .onStateReplaced()
      .then(() => state.retire())
      // A state in memory has no folder: its "path" would name the working directory.
      .then(() => (state.background === null ? undefined : removeReplacedState(state.databasePath)))
      .catch(error => log.warn({ error: String(error) }, 'a replaced state could not be removed'))
      .finally(() => this.#retiring.delete(state))
    this.#retiring.set(state, retired)
    this.#startIndexingEarly()
  }

  /** Keeps the search index up to date without waiting for the first query, if it exists or the state is large. */
  #startIndexingEarly(): void {
    const { directory } = this.#options
    if (directory === IN_MEMORY) return
    const start = async (): Promise<void> => {
      if (isIndexedEarly(directory, this.#live.searchableRowCount))
        await this.#searchIndex.startIndexing()
    }
    start().catch(error => {
      if (!this.#isClosed) this.#dependencies.log.warn({ error: String(error) }, 'indexing failed')
    })
  }

  #whileReading<T>(work: (databasePath: string) => Promise<T>, signal: AbortSignal): Promise<T> {
    const { background, databasePath } = this.#live
    assert(background !== null, 'a state in memory has no file')
    return background.whileReading(() => work(databasePath), signal)
  }

  /**
   * @param applied the outcomes before the throw; they are delivered after the reload, as callers then read the ledger
   */
  async #reloadAndResume(
    applied: readonly AppliedRequest[],
    entries: readonly ApplyEntry[],
  ): Promise<void> {
    this.#reloading = this.#live.reload()
    try {
      await this.#reloading
    } catch (error) {
      this.#live.guard.fail(error as Error)
      throw error
    } finally {
      this.#reloading = null
    }
    if (this.#isClosed) return
    for (const listener of this.#listeners) listener(applied)
    return this.apply(entries)
  }

  #assertUsable(): void {
    assert(!this.#isClosed, 'the store is open')
    if (this.#failure !== null) throw stateFailedError(this.#failure)
    this.#live.guard.assertNotFailed()
  }
}
