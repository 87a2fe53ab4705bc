// Rows of idempotency records: the outcome of the first request with each Idempotency-Key. `scopeHash` identifies the
// key, and `requestHash` the request that used it. The table is ordered by time, so new rows share a page. If it were
// ordered by hash, each insert would dirty a different page. `KeyIndex` finds the time for a key.

import type { IdempotencyRecord, PruneBatch } from '../../ledger/index.js'
import { decodeOutcome, encodeOutcome } from '../codec/outcome-codec.js'
import { KeyIndex } from '../keys/key-index.js'
import { limitedDelete } from '../limited-delete.js'
import type { Database, Statement } from '../open.js'
import type { State } from './state-row.js'

type Raw = {
  readonly scope_hash: string
  readonly request_hash: string
  readonly time_ms: number
  readonly outcome: Uint8Array
}

export class IdempotencyRows {
  readonly index: KeyIndex
  readonly #state: State
  readonly #get: Statement<[number, string], Raw>
  readonly #keysAfter: Statement<[number], Pick<Raw, 'scope_hash'>>
  readonly #put: Statement<[string, string, number, Uint8Array]>
  readonly #prune: Statement<[number, number]>
  readonly #capTimes: Statement<[number, number]>
  #hasPruned = false

  constructor(db: Database, state: State) {
    this.index = new KeyIndex(db)
    this.#state = state
    this.#get = db.prepare('SELECT * FROM idempotency WHERE time_ms = ? AND scope_hash = ?')
    this.#keysAfter = db.prepare('SELECT scope_hash FROM idempotency WHERE time_ms > ?')
    this.#put = db.prepare('INSERT INTO idempotency VALUES (?, ?, ?, ?)')
    this.#capTimes = db.prepare('UPDATE idempotency SET time_ms = ? WHERE time_ms > ?')
    const key = 'time_ms, scope_hash'
    this.#prune = db.prepare(
      limitedDelete({ table: 'idempotency', key, where: 'time_ms < ?', orderBy: key }),
    )
  }

  record(scopeHash: string): IdempotencyRecord | null {
    for (const timeMs of this.index.timesOf(scopeHash)) {
      const raw = this.#get.get(timeMs, scopeHash)
      if (raw !== undefined)
        return {
          scopeHash,
          requestHash: raw.request_hash,
          timeMs,
          outcome: decodeOutcome(raw.outcome),
        }
    }
    return null
  }

  save({ scopeHash, requestHash, timeMs, outcome }: IdempotencyRecord): void {
    this.index.add(scopeHash, timeMs)
    this.#put.run(scopeHash, requestHash, timeMs, encodeOutcome(outcome))
    this.#state.idempotencyCount++
  }

  /** Caps every record's timestamp at `latestMs`. */
  capTimes(latestMs: number): void {
    for (const raw of this.#keysAfter.iterate(latestMs)) this.index.add(raw.scope_hash, latestMs)
    this.#capTimes.run(latestMs, latestMs)
  }

  /**
   * Deletes up to `limit` records, oldest first: those older than `beforeMs`, then newer ones until `excess` (the
   * number of records over the table's size limit) have been deleted in all.
   * @returns how many were deleted
   */
  prune({ beforeMs, excess, limit }: PruneBatch): number {
    let count = this.#prune.run(beforeMs, limit).changes
    const more = Math.min(excess, limit) - count
    if (more > 0) count += this.#prune.run(Number.MAX_SAFE_INTEGER, more).changes
    this.#state.idempotencyCount -= count
    this.#hasPruned ||= count > 0
    return count
  }

  /** Call before each commit. */
  flush(): void {
    this.index.flush(this.#hasPruned)
    this.#hasPruned = false
  }
}
