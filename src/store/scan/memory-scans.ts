// Scans (long reads) of an in-memory database, for tests. They page through its single connection.

import { setImmediate } from 'node:timers/promises'
import type { StateSlice } from '../../lib/index.js'
import type { Database } from '../open.js'
import { BaseScans } from './base-scans.js'
import { ScanQueries } from './scan-queries.js'
import { countRows, pageReader, type ScanRow, type ScanSource } from './scan-source.js'
import type { CountedSlice } from './scans.js'
import { hashState, type StateHash } from './state-hash.js'

export class MemoryScans extends BaseScans {
  readonly #db: Database
  readonly #readPages: ScanQueries

  constructor(db: Database) {
    super()
    this.#db = db
    this.#readPages = new ScanQueries(db)
  }

  async stateHash(signal: AbortSignal): Promise<StateHash> {
    signal.throwIfAborted()
    return this.#hash()
  }

  async hashNow(slice?: StateSlice): Promise<StateHash> {
    return this.#hash(slice)
  }

  /** Runs synchronously, so it sees a single applied index. */
  #hash(slice?: StateSlice): StateHash {
    const hashing = hashState(this.#db, slice)
    for (;;) {
      const step = hashing.next()
      if (step.done) return step.value
    }
  }

  /**
   * Yields pages of rows, each with the total count. It reads them all up front, because no separate transaction keeps
   * the count and the rows consistent.
   */
  protected async *slices<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<CountedSlice<Row>, void, void> {
    signal.throwIfAborted()
    const next = pageReader(this.#readPages, source)
    const total = countRows(this.#readPages, source) ?? 0
    const pages: (readonly Row[])[] = []
    for (let page = next(); page.length > 0; page = next()) pages.push(page as readonly Row[])
    for (const rows of pages) {
      signal.throwIfAborted()
      yield { total, rows }
      await setImmediate()
    }
  }

  protected async *pages<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<readonly Row[], void, void> {
    const next = pageReader(this.#readPages, source)
    for (;;) {
      signal.throwIfAborted()
      const page = next() as readonly Row[]
      if (page.length === 0) return
      yield page
      await setImmediate()
    }
  }
}
