// The in-memory copy of the Raft log since its last compaction, and the indexes up to which it has been written,
// synced, committed and applied.
import { assert } from '../../lib/index.js'
import type { Entry, EntryId, Index, SnapshotMark, Term } from './types.js'

/** A compaction point: the last entry that was removed from the log. */
export type LogMark = { readonly index: Index; readonly term: Term; readonly timeMs: number }

/** The size of an entry without its data, as counted for memory use and message limits. */
const entryOverheadBytes = 32

export function entryBytes(entry: Entry): number {
  return entry.data.length + entryOverheadBytes
}

function bytesOf(entries: readonly Entry[]): number {
  let bytes = 0
  for (const entry of entries) bytes += entryBytes(entry)
  return bytes
}

export class RaftLog {
  #compacted: LogMark
  /** The compaction point on disk. It lags behind `#compacted` while a snapshot is being installed. */
  #compactedOnDisk: LogMark
  /** Contiguous from compacted.index + 1. */
  #entries: Entry[]
  /** A snapshot that replaced the log and is not installed yet: until then nothing is appended or applied. */
  #snapshot: SnapshotMark | null = null
  // Invariants: compacted.index <= applied <= applying <= commit <= lastIndex; durable <= writing <= lastIndex.
  #commit: Index
  /** The last index that was handed to the driver to be applied. */
  #applying: Index
  #applied: Index
  /** On disk. */
  #durable: Index
  /** On disk or in the Write in flight. */
  #writing: Index
  /** The total size of the entries, as counted by `entryBytes`. */
  #bytes: number
  /** Caches the last result of `slice`, so that followers at the same position share one array. */
  #sliceCache: { first: Index; bytesMax: number; entries: readonly Entry[] } | null = null

  /** Everything in `entries` is durable. */
  constructor(start: {
    readonly compacted: LogMark
    readonly entries: readonly Entry[]
    readonly commit: Index
    readonly applied: Index
  }) {
    this.#compacted = start.compacted
    this.#compactedOnDisk = start.compacted
    this.#entries = [...start.entries]
    this.#bytes = bytesOf(start.entries)
    this.#durable = this.lastIndex
    this.#writing = this.lastIndex
    start.entries.forEach((entry, at) => {
      const previous = start.entries[at - 1] ?? start.compacted
      assert(entry.index === previous.index + 1, 'the entries of a log are contiguous')
      assert(entry.term >= previous.term, 'the terms of a log do not decrease')
    })
    assert(start.applied >= start.compacted.index, 'a log is cut only where it was applied')
    assert(
      Math.max(start.applied, start.commit) <= this.lastIndex,
      `index ${Math.max(start.applied, start.commit)} was committed, but the log ends at ${this.lastIndex}: it was lost or damaged`,
    )
    this.#applied = start.applied
    this.#applying = start.applied
    this.#commit = Math.max(start.commit, start.applied)
  }

  get firstIndex(): Index {
    return this.#compacted.index + 1
  }

  get lastIndex(): Index {
    return this.#compacted.index + this.#entries.length
  }

  get lastTerm(): Term {
    return (this.#entries.at(-1) ?? this.#compacted).term
  }

  get lastTimeMs(): number {
    return (this.#entries.at(-1) ?? this.#compacted).timeMs
  }

  /** The approximate memory use of the entries. */
  get bytes(): number {
    return this.#bytes
  }

  get commit(): Index {
    return this.#commit
  }

  get applied(): Index {
    return this.#applied
  }

  get durable(): Index {
    return this.#durable
  }

  get snapshot(): SnapshotMark | null {
    return this.#snapshot
  }

  /** Term of the entry at `index`; undefined when it is compacted away or not there yet. */
  termAt(index: Index): Term | undefined {
    if (index === this.#compacted.index) return this.#compacted.term
    return this.#entries[index - this.firstIndex]?.term
  }

  entryAt(index: Index): Entry | undefined {
    return this.#entries[index - this.firstIndex]
  }

  /** The index, term and time of an entry, which must be in the log or be the last compacted entry. */
  markAt(index: Index): LogMark {
    if (index === this.#compacted.index) return this.#compacted
    const entry = this.entryAt(index)
    assert(entry !== undefined, `entry ${index} is in the log`)
    return { index, term: entry.term, timeMs: entry.timeMs }
  }

  /** Whether a log that ends at (lastTerm, lastIndex) is at least as up to date as this one (Raft §5.4.1). */
  isUpToDate(other: { readonly lastTerm: Term; readonly lastIndex: Index }): boolean {
    if (other.lastTerm !== this.lastTerm) return other.lastTerm > this.lastTerm
    return other.lastIndex >= this.lastIndex
  }

  /**
   * Returns the highest index at or below `index` whose term is at most `term`. Another log that has `term` at `index`
   * cannot agree with this one above that point. The leader therefore needs one probe per term, rather than one per
   * entry, to find where the logs diverge. The returned term is 0 if the entry has been compacted.
   */
  findConflictByTerm(index: Index, term: Term): { readonly index: Index; readonly term: Term } {
    for (let at = index; at > 0; at--) {
      const here = this.termAt(at)
      if (here === undefined) return { index: at, term: 0 }
      if (here <= term) return { index: at, term: here }
    }
    return { index: 0, term: 0 }
  }

  /** Whether the log contains this entry. An index before the compaction point is assumed to match. */
  holds({ index, term }: EntryId): boolean {
    return index < this.#compacted.index || this.termAt(index) === term
  }

  /**
   * Returns the first index at which `entries` conflict with an entry that is committed here, or null if there is none.
   * For compacted entries, only the term of the last one is known, so an earlier index conflicts only if its term is
   * higher than that.
   */
  contradictedBy(entries: readonly EntryId[]): Index | null {
    const { index: compactedIndex, term: compactedTerm } = this.#compacted
    const contradicts = ({ index, term }: EntryId) =>
      index < compactedIndex
        ? term > compactedTerm
        : index <= this.#commit && this.termAt(index) !== term
    return entries.find(contradicts)?.index ?? null
  }

  /** The position in `entries` of the first one that this log does not contain; -1 if it contains them all. */
  findNew(entries: readonly Entry[]): number {
    return entries.findIndex(entry => !this.holds(entry))
  }

  /** Appends entries, after truncating the log from the first one's index. Committed entries are never truncated. */
  append(entries: readonly Entry[]): void {
    const first = entries[0]
    if (first === undefined) return
    assert(first.index <= this.lastIndex + 1, 'entries are appended without a gap')
    assert(
      first.index > this.#commit,
      `entry ${first.index} of term ${first.term} conflicts with a committed entry (commit ${this.#commit})`,
    )
    if (first.index <= this.lastIndex) this.#truncate(first.index)
    for (const entry of entries) this.#entries.push(entry)
    this.#bytes += bytesOf(entries)
    this.#sliceCache = null
  }

  /** Entries from `first` on: at least one, and more up to `bytesMax`. The array is shared and must not be changed. */
  slice(first: Index, bytesMax: number): readonly Entry[] {
    const cached = this.#sliceCache
    if (cached !== null && cached.first === first && cached.bytesMax === bytesMax)
      return cached.entries
    const entries = this.#between(first, this.lastIndex, bytesMax)
    this.#sliceCache = { first, bytesMax, entries }
    return entries
  }

  commitTo(index: Index): void {
    if (index <= this.#commit) return
    assert(
      index <= this.lastIndex,
      `commit ${index} is out of range: the log ends at ${this.lastIndex}; was it lost or damaged?`,
    )
    this.#commit = index
  }

  /** Whether there are entries that have not been included in a Write yet. */
  get hasUnwritten(): boolean {
    return this.#writing < this.lastIndex
  }

  /** Returns the entries for the next Write, and marks them as being written. */
  takeUnwritten(): readonly Entry[] {
    if (!this.hasUnwritten) return []
    const entries = this.#entries.slice(this.#writing + 1 - this.firstIndex)
    this.#writing = this.lastIndex
    return entries
  }

  /**
   * Records that the Write which ended with this entry is on disk. A new leader may have replaced the entry while the
   * Write was in flight. The term at that index then differs, and the call is ignored, because the new entry is not on
   * disk yet.
   */
  persistedTo(last: { readonly index: Index; readonly term: Term }): void {
    if (last.index <= this.#durable || this.termAt(last.index) !== last.term) return
    if (this.#snapshot !== null) return
    this.#durable = last.index
    this.#writing = Math.max(this.#writing, last.index)
  }

  get hasCommitted(): boolean {
    return this.#snapshot === null && Math.min(this.#commit, this.#durable) > this.#applying
  }

  /** Returns the next entries to apply: those that are both committed and on this node's disk. */
  takeCommitted(bytesMax: number): readonly Entry[] {
    if (!this.hasCommitted) return []
    const last = Math.min(this.#commit, this.#durable)
    const entries = this.#between(this.#applying + 1, last, bytesMax)
    this.#applying += entries.length
    return entries
  }

  appliedTo(index: Index): void {
    assert(index <= this.#applying, `index ${index} was given out before it was applied`)
    this.#applied = Math.max(this.#applied, index)
  }

  /** Whether a membership change is committed but not yet applied. It may change which nodes can campaign. */
  get hasUnappliedMembership(): boolean {
    for (let at = this.#applied + 1; at <= this.#commit; at++) {
      if (this.entryAt(at)?.kind === 'membership') return true
    }
    return false
  }

  compact(index: Index): LogMark {
    assert(index <= this.#applied, `a log is cut at ${index}, below what was applied`)
    if (index <= this.#compacted.index) return this.#compactedOnDisk
    const mark = this.markAt(index)
    this.#bytes -= bytesOf(this.#entries.slice(0, index + 1 - this.firstIndex))
    this.#entries = this.#entries.slice(index + 1 - this.firstIndex)
    this.#compacted = mark
    this.#compactedOnDisk = mark
    this.#sliceCache = null
    return mark
  }

  /** Replaces the whole log with a snapshot. Entries after the snapshot's index are discarded too. */
  restore(snapshot: SnapshotMark): void {
    assert(snapshot.index > this.#commit, 'a snapshot replaces only a log that is behind it')
    this.#snapshot = snapshot
    this.#compacted = { index: snapshot.index, term: snapshot.term, timeMs: snapshot.timeMs }
    this.#entries = []
    this.#bytes = 0
    this.#sliceCache = null
    this.#commit = snapshot.index
    this.#durable = Math.min(this.#durable, snapshot.index)
    this.#writing = snapshot.index
  }

  snapshotInstalled(): void {
    assert(this.#snapshot !== null, 'a snapshot is being installed')
    const { index } = this.#snapshot
    this.#snapshot = null
    this.#compactedOnDisk = this.#compacted
    this.#durable = index
    this.#applying = index
    this.#applied = index
  }

  #truncate(first: Index): void {
    this.#bytes -= bytesOf(this.#entries.slice(first - this.firstIndex))
    this.#entries.length = first - this.firstIndex
    this.#durable = Math.min(this.#durable, first - 1)
    this.#writing = Math.min(this.#writing, first - 1)
  }

  #between(first: Index, last: Index, bytesMax: number): readonly Entry[] {
    const start = first - this.firstIndex
    const end = last + 1 - this.firstIndex
    let at = start
    let bytes = 0
    while (at < end) {
      const entry = this.#entries[at]
      if (entry === undefined) break
      bytes += entryBytes(entry)
      if (bytes > bytesMax && at > start) break
      at++
    }
    return this.#entries.slice(start, at)
  }
}
