// The durable Raft log on LevelDB. Each write is one atomic batch, and every byte is verified when it is read back.
// Each LevelDB value holds a "group" of consecutive entries, whose CRC continues that of the group before it. One
// "head" record holds the term, the vote, the position of the last entry, and the "mark": the last compacted entry.
import { assert } from '../../lib/index.js'
import type { Entry, Index } from '../core/index.js'
import { syncDirectory } from '../data-directory/durable-file.js'
import type { LoadedLog, LogBatch, LogStore } from '../ports.js'
import { LogDamagedError, LogStoreFailedError } from './errors.js'
import { encodeGroup, type GroupBounds, type LogPoint, splitGroups } from './group-codec.js'
import { GroupIndex } from './group-index.js'
import {
  groupKey,
  type LogDatabase,
  logMetadataKey,
  type Operation,
  writeBatch,
} from './level-database.js'
import { type GroupRef, groupsBetween, LogChainVerifier } from './log-walk.js'
import {
  type CompactionMark,
  chainStart,
  encodeLogMetadata,
  type LogMetadata,
} from './metadata-codec.js'
import { openLog } from './open-log.js'
import { emptyLog, loadedLogOf, loadLog } from './stored-log.js'

export type LevelLogStoreOptions = {
  /** The data directory's own UUID: a log that was copied here from another directory is refused. */
  readonly dataUuid: string
  /** Size limits of a group. They bound what a truncation rewrites and what reading one entry loads. */
  readonly groupEntriesMax?: number
  readonly groupBytesMax?: number
  /** Off by default: entries are small and short-lived, and our own checksums detect corruption in them. */
  readonly compression?: boolean
}

const groupEntriesMaxDefault = 256
const groupBytesMaxDefault = 1024 * 1024
/** Groups deleted per compaction batch, so that marshalling blocks the event loop only briefly. */
const deletesPerBatch = 512

type Mark = { readonly index: Index; readonly term: number; readonly timeMs: number }
/** A planned truncation: the last entry that remains (`tail`), and the LevelDB operations that delete the rest. */
type Truncation = {
  readonly tail: LogPoint
  readonly operations: Operation[]
  /** Number of groups left untouched. */
  readonly keptGroups: number
  /** The group that the truncation cuts through, if any. */
  readonly rewritten: GroupRef | null
}

export type OpenedLog = {
  readonly store: LevelLogStore
  readonly loaded: LoadedLog
  /** Bytes that LevelDB dropped as it recovered; worth a warning when not 0. */
  readonly droppedBytes: number
}

/** The first rejection is fatal: every later call rejects with the same error. */
export class LevelLogStore implements LogStore {
  readonly #directory: string
  readonly #database: LogDatabase
  readonly #bounds: GroupBounds
  readonly #groups: GroupIndex
  /** As on disk after the last write that succeeded. */
  #head: LogMetadata
  /** The latest queued call. Overlapping calls run in order. */
  #lastCall: Promise<void> = Promise.resolve()
  #pendingCalls = 0
  /** Never cleared once set. */
  #failure: LogDamagedError | LogStoreFailedError | null = null

  private constructor(
    directory: string,
    database: LogDatabase,
    state: { readonly head: LogMetadata; readonly groups: GroupIndex },
    options: LevelLogStoreOptions,
  ) {
    this.#directory = directory
    this.#database = database
    this.#head = state.head
    this.#groups = state.groups
    this.#bounds = {
      entriesMax: options.groupEntriesMax ?? groupEntriesMaxDefault,
      bytesMax: options.groupBytesMax ?? groupBytesMaxDefault,
    }
    assert(this.#bounds.entriesMax >= 1, 'A group has room for at least one entry.')
  }

  /**
   * Opens and verifies the whole log. It cannot tell if the latest writes were lost; `verifyLogAtStartup` checks that.
   * @throws DirectoryInUseError, LogDamagedError, LogStoreFailedError
   */
  static async open(directory: string, options: LevelLogStoreOptions): Promise<OpenedLog> {
    const { dataUuid, compression = false } = options
    const { database, contents, droppedBytes } = await openLog(
      directory,
      compression,
      async copy => {
        const stored = await loadLog(directory, copy)
        if (stored === null || stored.head.dataUuid === dataUuid) return stored
        const detail = `It belongs to the data directory ${stored.head.dataUuid}, and this one is ${dataUuid}.`
        throw new LogDamagedError('foreign-log', directory, null, detail)
      },
    )
    try {
      const stored = contents ?? emptyLog(dataUuid)
      if (contents === null) await writeFirstHead(directory, database, stored.head)
      const state = { head: stored.head, groups: new GroupIndex(stored.refs) }
      const store = new LevelLogStore(directory, database, state, options)
      return { store, loaded: loadedLogOf(stored), droppedBytes }
    } catch (error) {
      await database.close()
      throw error
    }
  }

  append(batch: LogBatch): Promise<void> {
    return this.#enqueue('written', () => this.#append(batch))
  }

  async #append({ hardState, entries, sync }: LogBatch): Promise<void> {
    const first = entries[0]
    if (first === undefined) {
      const { term, vote } = this.#head.hardState
      const changed = hardState.term !== term || hardState.vote !== vote
      assert(sync || !changed, 'A changed term or vote is synced.')
      const head = { ...this.#head, hardState }
      await this.#commit([], head, sync)
      return
    }
    assert(sync, 'Entries are synced.')
    const { last, compacted } = this.#head
    assert(first.index > compacted.index, 'Nothing is written below the compaction mark.')
    assert(first.index <= last.index + 1, 'Entries are appended without a gap.')
    const truncation =
      first.index > last.index ? this.#noTruncation() : await this.#planTruncation(first.index)
    assert(first.term >= truncation.tail.term, 'Terms never decrease along the log.')
    const added = truncation.rewritten === null ? [] : [truncation.rewritten]
    let tail = truncation.tail
    for (const group of splitGroups(entries, this.#bounds)) {
      added.push({ first: tail.index + 1, previousTerm: tail.term, previousCrc: tail.crc })
      const { value, lastCrc } = encodeGroup(group, tail.crc)
      truncation.operations.push({ type: 'put', key: groupKey(tail.index + 1), value })
      const term = group[group.length - 1]?.term ?? tail.term
      tail = { index: tail.index + group.length, term, crc: lastCrc }
    }
    await this.#commit(truncation.operations, { ...this.#head, hardState, last: tail }, true)
    this.#groups.replaceFrom(truncation.keptGroups, added)
  }

  async #commit(operations: readonly Operation[], head: LogMetadata, sync: boolean): Promise<void> {
    const put: Operation = { type: 'put', key: logMetadataKey, value: encodeLogMetadata(head) }
    await writeBatch(this.#database, [...operations, put], sync)
    this.#head = head
  }

  #noTruncation(): Truncation {
    return {
      tail: this.#head.last,
      operations: [],
      keptGroups: this.#groups.count,
      rewritten: null,
    }
  }

  /** Plans a truncation from `index` onward. Reads from disk only if that splits a group, which is then rewritten. */
  async #planTruncation(index: Index): Promise<Truncation> {
    const { compacted } = this.#head
    if (index === compacted.index + 1) {
      return { tail: compacted, operations: this.#deletionsFrom(0), keptGroups: 0, rewritten: null }
    }
    const position = this.#groups.positionOf(index)
    const operations = this.#deletionsFrom(position)
    const ref = this.#groups.at(position)
    assert(ref !== undefined, 'An index of the log lies in one of its groups.')
    if (ref.first === index) {
      const tail = { index: index - 1, term: ref.previousTerm, crc: ref.previousCrc }
      return { tail, operations, keptGroups: position, rewritten: null }
    }
    const group = await this.#readGroup(position)
    const entries = group.filter(entry => entry.index < index)
    const { value, lastCrc } = encodeGroup(entries, ref.previousCrc)
    operations.push({ type: 'put', key: groupKey(ref.first), value })
    const term = entries[entries.length - 1]?.term ?? ref.previousTerm
    const tail = { index: index - 1, term, crc: lastCrc }
    return { tail, operations, keptGroups: position, rewritten: ref }
  }

  #deletionsFrom(position: number): Operation[] {
    const firstIndexes = this.#groups.firstsFrom(position)
    return firstIndexes.map(first => ({ type: 'del', key: groupKey(first) }))
  }

  /**
   * Deletes entries up to and including the mark. A group that spans the mark stays until a later mark passes it. If
   * the log has no matching entry, the mark comes from a snapshot, and the whole log is discarded atomically with
   * writing it. A mark at or below the current one is a no-op.
   */
  async compact(mark: Mark): Promise<void> {
    await this.#enqueue('compacted', () => this.#compact(mark))
  }

  async #compact(mark: Mark): Promise<void> {
    if (mark.index <= this.#head.compacted.index) return
    const point = await this.#pointAt(mark.index)
    if (point !== null && point.term === mark.term) {
      const compacted: CompactionMark = { ...mark, crc: point.crc }
      await this.#commit([], { ...this.#head, compacted }, true)
    } else {
      const compacted: CompactionMark = { ...mark, crc: chainStart(mark) }
      const { index, term, crc } = compacted
      const position = Math.max(this.#groups.positionOf(mark.index), 0)
      const head = { ...this.#head, compacted, last: { index, term, crc } }
      await this.#commit(this.#deletionsFrom(position), head, true)
      this.#groups.replaceFrom(position, [])
    }
    await this.#deleteBelow(mark.index)
  }

  /** A crash here leaves groups below the mark. `walkLog` skips them and the next compaction deletes them. */
  async #deleteBelow(markIndex: Index): Promise<void> {
    const coversWholeLog = markIndex === this.#head.last.index
    let count = coversWholeLog
      ? this.#groups.count
      : Math.max(this.#groups.positionOf(markIndex + 1), 0)
    while (count > 0) {
      const firstIndexes = this.#groups.dropLowest(Math.min(count, deletesPerBatch))
      const operations = firstIndexes.map(first => ({ type: 'del' as const, key: groupKey(first) }))
      await writeBatch(this.#database, operations, false)
      count -= firstIndexes.length
    }
  }

  /** The term and chained CRC at `index`; null if it is past the end of the log. */
  async #pointAt(index: Index): Promise<LogPoint | null> {
    const { last } = this.#head
    if (index > last.index) return null
    if (index === last.index) return last
    const position = this.#groups.positionOf(index)
    if (this.#groups.at(position + 1)?.first === index + 1) {
      return this.#groups.pointBefore(position + 1) ?? null
    }
    const ref = this.#groups.at(position)
    assert(ref !== undefined, 'An index of the log lies in one of its groups.')
    const group = await this.#readGroup(position)
    const entries = group.filter(entry => entry.index <= index)
    const term = entries[entries.length - 1]?.term ?? ref.previousTerm
    return { index, term, crc: encodeGroup(entries, ref.previousCrc).lastCrc }
  }

  async #readGroup(position: number): Promise<readonly Entry[]> {
    const ref = this.#groups.at(position)
    assert(ref !== undefined, 'Only known groups are read.')
    return this.#readGroups(position, ref.first)
  }

  /** The range is inclusive and must be within the log. Entry data are views into the groups read. */
  async read(first: Index, last: Index): Promise<Entry[]> {
    return this.#enqueue('read', () => this.#read(first, last))
  }

  async #read(first: Index, last: Index): Promise<Entry[]> {
    const { compacted, last: end } = this.#head
    assert(first > compacted.index, 'Entries at or below the compaction mark are gone.')
    assert(last <= end.index, 'Entries beyond the end of the log cannot be read.')
    if (first > last) return []
    const entries = await this.#readGroups(this.#groups.positionOf(first), last)
    return entries.filter(entry => entry.index >= first && entry.index <= last)
  }

  async #readGroups(position: number, last: Index): Promise<Entry[]> {
    const start = this.#groups.pointBefore(position)
    assert(start !== undefined, 'An index of the log lies in one of its groups.')
    const end = this.#groups.pointBefore(this.#groups.positionOf(last) + 1) ?? this.#head.last
    const walk = new LogChainVerifier(this.#directory, start)
    const entries: Entry[] = []
    const groups = groupsBetween(this.#directory, this.#database, start.index + 1, last)
    for await (const [groupFirst, value] of groups) {
      for (const entry of walk.accept(groupFirst, value)) entries.push(entry)
    }
    walk.finish(end)
    return entries
  }

  /**
   * Serializes calls. If none is queued, the step starts synchronously, so that I/O overlaps with applying entries.
   * @param pastTenseVerb completes the error message "The Raft log could not be …"
   */
  #enqueue<T>(pastTenseVerb: string, step: () => Promise<T>): Promise<T> {
    const run = async (): Promise<T> => {
      if (this.#failure !== null) throw this.#failure
      try {
        return await step()
      } catch (error) {
        this.#failure = this.#asFailure(pastTenseVerb, error)
        throw this.#failure
      }
    }
    const result = this.#pendingCalls++ === 0 ? run() : this.#lastCall.then(run)
    const onSettled = (): void => {
      this.#pendingCalls--
    }
    this.#lastCall = result.then(onSettled, onSettled)
    return result
  }

  /** After a failed write or fsync the disk state is unknown, so every error is fatal. */
  #asFailure(pastTenseVerb: string, error: unknown): LogDamagedError | LogStoreFailedError {
    if (error instanceof LogDamagedError || error instanceof LogStoreFailedError) return error
    const reason = error instanceof Error ? error.message : String(error)
    const message = `The Raft log in ${this.#directory} could not be ${pastTenseVerb}: ${reason}`
    return new LogStoreFailedError(message, { cause: error })
  }

  /** Waits for pending calls; later calls reject. */
  async close(): Promise<void> {
    await this.#lastCall
    this.#failure ??= new LogStoreFailedError(`The Raft log in ${this.#directory} is closed.`)
    await this.#database.close()
  }
}

async function writeFirstHead(
  directory: string,
  database: LogDatabase,
  head: LogMetadata,
): Promise<void> {
  try {
    await database.put(logMetadataKey, encodeLogMetadata(head), { sync: true })
    await syncDirectory(directory)
  } catch (error) {
    throw new LogStoreFailedError(
      `The Raft log in ${directory} cannot be created: ${(error as Error).message}`,
      {
        cause: error,
      },
    )
  }
}
