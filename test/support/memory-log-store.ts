// A log store on a simulated disk in memory. Batches are atomic, and a crash loses whatever was not synced.
import { assert } from '../../src/lib/index.js'
import type { Entry, HardState, Index } from '../../src/raft/core/index.js'
import type { LoadedLog, LogBatch, LogStore } from '../../src/raft/ports.js'

/** The index, term and time of the last entry that a compaction removes. */
type Mark = Parameters<LogStore['compact']>[0]
type Content = { readonly hardState: HardState; readonly entries: readonly Entry[] }

/** Runs the callback once the disk is done with a step. The default disk is as fast as a promise. */
export type DiskDelay = (callback: () => void, fsyncCount: number) => void

/** A new term or vote is also copied to the identity file, which syncs that file and its directory. */
const FSYNCS_PER_VOTE = 3

/** Outlives its node, and is opened again after a close or a crash. */
export class MemoryDisk {
  /** The snapshot being installed, if any. On a real disk this is recorded in the identity file. */
  installing: Pick<Mark, 'index' | 'term'> | null = null
  /** The synced appends so far, for tests that count them. */
  readonly batches: LogBatch[] = []
  #hardState: HardState = { term: 0, vote: 0, commit: 0 }
  /** The disk's content at the last sync; null if nothing was written since. */
  #lastSynced: Content | null = null
  /** Written since the last sync, in order. */
  #unsynced: LogBatch[] = []
  #compacted: Mark = { index: 0, term: 0, timeMs: 0 }
  #entries: Entry[] = []
  #failure: Error | null = null
  #opened: MemoryLogStore | null = null
  /** Operations waiting while the disk hangs; null while it responds. */
  #hung: (() => void)[] | null = null
  readonly #delay: DiskDelay

  constructor(delay: DiskDelay = queueMicrotask) {
    this.#delay = delay
  }

  /** @param delay the disk latency for this run of the node; default: the disk's own */
  open(delay: DiskDelay = this.#delay): { readonly store: LogStore; readonly loaded: LoadedLog } {
    assert(this.#opened === null, 'a disk is opened by one node at a time')
    this.#opened = new MemoryLogStore(this, delay)
    return { store: this.#opened, loaded: this.loaded() }
  }

  loaded(): LoadedLog {
    return {
      hardState: this.#hardState,
      compacted: this.#compacted,
      entries: this.#entries.slice(),
    }
  }

  /** Backs up the disk. @returns a function that restores the backup; call it only while the disk is not open */
  backUp(): () => void {
    const { hardState, entries, compacted } = this.synced
    const [kept, installing] = [[...entries], this.installing]
    return () => {
      assert(this.#opened === null, 'a disk is put back while its node is off')
      this.#hardState = hardState
      this.#entries = [...kept]
      this.#compacted = compacted
      this.installing = installing
      this.#allSynced()
    }
  }

  /** What is guaranteed to survive a power cut now. Do not modify it. */
  get synced(): Content & { readonly compacted: Mark } {
    const content = this.#lastSynced ?? { hardState: this.#hardState, entries: this.#entries }
    return { ...content, compacted: this.#compacted }
  }

  /** The term of the entry at `index` that would survive a power cut now. */
  syncedTermAt(index: Index): number | undefined {
    const { compacted, entries } = this.synced
    return index === compacted.index ? compacted.term : entries[index - compacted.index - 1]?.term
  }

  /**
   * A power cut. Unsynced batches, including the one being written, are lost, except for the first few. A batch never
   * survives in part: in the real store a torn batch fails its checksum.
   * @param keep given the number of unsynced batches, returns how many survive
   */
  crash(keep: (count: number) => number = () => 0): void {
    this.#hung = null
    const inFlight = this.#opened?.abandon() ?? null
    const unsynced = inFlight === null ? this.#unsynced : [...this.#unsynced, inFlight]
    const kept = unsynced.slice(0, keep(unsynced.length))
    const { hardState, entries } = this.synced
    this.#opened = null
    this.#failure = null
    this.#hardState = hardState
    this.#entries = [...entries]
    this.#allSynced()
    for (const batch of kept) this.write({ ...batch, sync: true })
  }

  /** Called by the store after a clean close, which syncs everything. */
  closed(): void {
    this.#opened = null
    this.#allSynced()
  }

  /** Every operation fails from now on, as on a full or broken disk. */
  failWith(error: Error): void {
    this.#failure = error
  }

  /** Operations neither complete nor fail until `stopHanging` is called. */
  hang(): void {
    this.#hung ??= []
  }

  /** Ends the hang and completes the waiting operations in order. */
  stopHanging(): void {
    const waiting = this.#hung ?? []
    this.#hung = null
    for (const step of waiting) step()
  }

  /** Runs `step` now, or as soon as the disk stops hanging. */
  whenAnswering(step: () => void): void {
    if (this.#hung === null) step()
    else this.#hung.push(step)
  }

  write(batch: LogBatch): void {
    this.#throwIfBroken()
    if (!batch.sync) {
      this.#lastSynced ??= { hardState: this.#hardState, entries: [...this.#entries] }
      this.#unsynced.push(batch)
    }
    const first = batch.entries[0]
    if (first !== undefined) this.#append(first.index, batch.entries)
    this.#hardState = batch.hardState
    if (!batch.sync) return
    this.#allSynced()
    this.batches.push(batch)
  }

  compact(mark: Mark): void {
    this.#throwIfBroken()
    const cutCount = mark.index - this.#compacted.index
    if (cutCount <= 0) return
    // If the log has a different entry at the mark, or none, the mark comes from a snapshot and replaces the log.
    const hasMarkedEntry = this.#entries[cutCount - 1]?.term === mark.term
    this.#entries.splice(0, hasMarkedEntry ? cutCount : this.#entries.length)
    this.#compacted = mark
    // The mark is synced, and with it everything before it.
    this.#allSynced()
  }

  read(first: Index, last: Index): Entry[] {
    const base = this.#compacted.index + 1
    assert(first >= base && last < base + this.#entries.length, 'the log holds what is read')
    return this.#entries.slice(first - base, last - base + 1)
  }

  #allSynced(): void {
    this.#lastSynced = null
    this.#unsynced = []
  }

  #append(firstIndex: Index, entries: readonly Entry[]): void {
    const keep = firstIndex - this.#compacted.index - 1
    assert(keep >= 0 && keep <= this.#entries.length, 'entries leave no hole in the log')
    this.#entries.splice(keep)
    for (const entry of entries) {
      const previous = this.#entries.at(-1) ?? this.#compacted
      assert(entry.index === previous.index + 1, 'indices are contiguous')
      assert(entry.term >= previous.term, 'terms never decrease along the log')
      this.#entries.push(entry)
    }
  }

  #throwIfBroken(): void {
    if (this.#failure !== null) throw this.#failure
  }
}

/** One node's handle on the disk, valid until the node closes it or crashes. */
export class MemoryLogStore implements LogStore {
  readonly #disk: MemoryDisk
  readonly #delay: DiskDelay
  #busy = false
  #isEnded = false
  #batchInFlight: LogBatch | null = null

  constructor(disk: MemoryDisk, delay: DiskDelay) {
    this.#disk = disk
    this.#delay = delay
  }

  append(batch: LogBatch): Promise<void> {
    const { term, vote } = this.#disk.synced.hardState
    const changesVote = batch.hardState.term !== term || batch.hardState.vote !== vote
    const write = (): void => {
      this.#batchInFlight = null
      this.#disk.write(batch)
    }
    const done = this.#step(write, changesVote ? FSYNCS_PER_VOTE : 1)
    this.#batchInFlight = batch
    return done
  }

  compact(mark: Mark): Promise<void> {
    return this.#step(() => this.#disk.compact(mark))
  }

  read(first: Index, last: Index): Promise<Entry[]> {
    return this.#step(() => this.#disk.read(first, last))
  }

  close(): Promise<void> {
    return this.#step(() => {
      this.#isEnded = true
      this.#disk.closed()
    })
  }

  /** The node has died: its pending operation never runs or settles. @returns the batch it was writing */
  abandon(): LogBatch | null {
    this.#isEnded = true
    return this.#batchInFlight
  }

  #step<T>(work: () => T, fsyncCount = 1): Promise<T> {
    assert(!this.#isEnded, 'a closed store is not used')
    assert(!this.#busy, 'calls to the log store never overlap')
    this.#busy = true
    return new Promise((resolve, reject) => {
      const finish = (): void => {
        if (this.#isEnded) return
        this.#busy = false
        try {
          resolve(work())
        } catch (error) {
          reject(error)
        }
      }
      this.#delay(() => this.#disk.whenAnswering(finish), fsyncCount)
    })
  }
}
