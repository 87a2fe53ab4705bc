// Maps an idempotency key to the timestamps under which it may be stored in the `idempotency` table, which is ordered
// by time. False positives are harmless, because the caller checks each timestamp against the table. The index
// therefore needs no rollback, and differences between the nodes' indexes cannot change an outcome.
//
// The entries are stored in `key_blocks`, which is about a thirtieth of the size of the table. They are loaded into a
// hash table one slice at a time, and a lookup scans the entries that have not been loaded yet.
import type { Database, Statement } from '../open.js'
import {
  BLOCK_ENTRIES,
  ENTRY_BYTES,
  entriesOf,
  fingerprintAt,
  fingerprintOf,
  KeyBlock,
  timeAt,
} from './key-entries.js'
import { KeyTable } from './key-table.js'

/** About two milliseconds of work. */
const SLICE_BLOCKS = 128
const ALL = -1

/** Each entry is in `table`, in `waiting`, or in a stored block with an id below `unreadBelowId`. */
type Memory = {
  readonly table: KeyTable
  readonly waiting: DataView[]
  unreadBelowId: number
  /** How many more entries may be added. */
  room: number
}

export class KeyIndex {
  readonly #blocksBelow: Statement<[number, number], { id: number; entries: Buffer }>
  /** At least the number of stored blocks. */
  readonly #count: Statement<[], { count: number | null }>
  readonly #put: Statement<[number, number, Buffer]>
  readonly #cleanupStatements: readonly Statement<[]>[]
  /** The blocks with ids from `#openId` on. They may contain entries that are not in SQLite yet. */
  #open: KeyBlock[] = []
  #openId: number
  #isSaved = true
  /** null until the first use, and again once the hash table is full. */
  #memory: Memory | null = null

  constructor(db: Database) {
    this.#blocksBelow = db.prepare(
      'SELECT id, entries FROM key_blocks WHERE id < ? ORDER BY id DESC LIMIT ?',
    )
    this.#count = db.prepare(
      'SELECT (SELECT max(id) FROM key_blocks) - (SELECT min(id) FROM key_blocks) + 1 AS count',
    )
    this.#put = db.prepare('INSERT OR REPLACE INTO key_blocks VALUES (?, ?, ?)')
    const newest = '(SELECT max(time_ms) FROM idempotency)'
    this.#cleanupStatements = [
      'DELETE FROM key_blocks WHERE last_ms < (SELECT ifnull(min(time_ms), 1e19) FROM idempotency)',
      // Without this cap, a block that was written while the clock was ahead would be kept until that future time.
      `UPDATE key_blocks SET last_ms = ${newest} WHERE last_ms > ${newest}`,
    ].map(sql => db.prepare(sql))
    this.#openId = Number(db.prepare('SELECT max(id) FROM key_blocks').pluck().get()) + 1
  }

  timesOf(key: string): number[] {
    const memory = this.#memory ?? this.#beginLoading()
    if (memory.unreadBelowId > 0) this.#read(memory, ALL)
    if (memory.waiting.length > 0) this.loadSlice()
    const fingerprint = fingerprintOf(key)
    const times = memory.table.timesOf(fingerprint)
    for (const entries of memory.waiting) times.push(...search(entries, fingerprint))
    return times
  }

  add(key: string, timeMs: number): void {
    let block = this.#open.at(-1)
    if (block === undefined || block.isFull) {
      block = new KeyBlock()
      this.#open.push(block)
    }
    const fingerprint = fingerprintOf(key)
    block.add(fingerprint, timeMs)
    this.#isSaved = false
    // A full hash table is dropped. The next lookup rebuilds it at the right size and without the pruned entries.
    if (this.#memory !== null && this.#memory.room-- > 0)
      this.#memory.table.add(fingerprint, timeMs)
    else this.#memory = null
  }

  /** @returns whether more remains */
  loadSlice(): boolean {
    const memory = this.#memory ?? this.#beginLoading()
    if (memory.unreadBelowId > 0) this.#read(memory, SLICE_BLOCKS)
    for (const entries of memory.waiting.splice(-SLICE_BLOCKS)) addAll(memory.table, entries)
    return memory.unreadBelowId > 0 || memory.waiting.length > 0
  }

  /** Call before each commit. Only then is it certain that no rollback to a savepoint will restore a pruned row. */
  flush(hasPruned: boolean): void {
    if (!this.#isSaved) {
      for (const [at, { lastMs, bytes }] of this.#open.entries())
        this.#put.run(this.#openId + at, lastMs, bytes)
      this.#openId += this.#open.length - 1
      this.#open = this.#open.slice(-1)
      this.#isSaved = true
    }
    if (hasPruned) for (const statement of this.#cleanupStatements) statement.run()
  }

  #beginLoading(): Memory {
    const countMax = ((this.#count.get()?.count ?? 0) + this.#open.length) * BLOCK_ENTRIES
    const table = new KeyTable(countMax)
    const waiting = this.#open.map(({ bytes }) => entriesOf(bytes))
    this.#memory = { table, waiting, unreadBelowId: this.#openId, room: table.capacity - countMax }
    return this.#memory
  }

  #read(memory: Memory, limit: number): void {
    const blocks = this.#blocksBelow.all(memory.unreadBelowId, limit)
    for (const { entries } of blocks) memory.waiting.push(entriesOf(entries))
    memory.unreadBelowId = blocks[limit - 1]?.id ?? 0
  }
}

function addAll(table: KeyTable, entries: DataView): void {
  for (let at = 0, end = entries.byteLength; at < end; at += ENTRY_BYTES)
    table.add(fingerprintAt(entries, at), timeAt(entries, at))
}

function search(entries: DataView, fingerprint: number): number[] {
  const times: number[] = []
  for (let at = 0, end = entries.byteLength; at < end; at += ENTRY_BYTES)
    if (fingerprintAt(entries, at) === fingerprint) times.push(timeAt(entries, at))
  return times
}
