// The scans (long reads) that are open in the worker thread. Each is a read transaction on its own connection.
import { setImmediate } from 'node:timers/promises'
import { assert, type StateSlice } from '../../lib/index.js'
import { type Database, openDatabase } from '../open.js'
import type { WorkerOptions } from './messages.js'
import { ScanQueries } from './scan-queries.js'
import { countRows, pageReader, type ScanPage, type ScanSource } from './scan-source.js'
import { hashState, type StateHash } from './state-hash.js'

type OpenScan = {
  readonly db: Database
  readonly next: () => ScanPage
}

export class WorkerScans {
  readonly #options: WorkerOptions
  readonly #scans = new Map<number, OpenScan>()
  /** The ids of the scans that are hashing the state. Removing an id cancels that scan. */
  readonly #hashingScans = new Set<number>()

  constructor(options: WorkerOptions) {
    this.#options = options
  }

  /** @returns the total row count, for lists that report one up front */
  open(scan: number, source: ScanSource): number | null {
    const db = this.#begin()
    const pages = new ScanQueries(db)
    this.#scans.set(scan, { db, next: pageReader(pages, source) })
    return countRows(pages, source)
  }

  /** Rows in id order; empty at the end. */
  next(scan: number): ScanPage {
    const open = this.#scans.get(scan)
    assert(open !== undefined, `scan ${scan} is open`)
    return open.next()
  }

  close(scan: number): void {
    this.#hashingScans.delete(scan)
    this.#scans.get(scan)?.db.close()
    this.#scans.delete(scan)
  }

  /** Yields to the worker's event loop after every page. @throws if the scan is closed meanwhile */
  async hash(scan: number, slice?: StateSlice): Promise<StateHash> {
    this.#hashingScans.add(scan)
    const db = this.#begin()
    try {
      const hashing = hashState(db, slice)
      for (;;) {
        const step = hashing.next()
        if (step.done) return step.value
        await setImmediate()
        if (!this.#hashingScans.has(scan)) throw new Error('Hashing the state was cancelled.')
      }
    } finally {
      this.#hashingScans.delete(scan)
      db.close()
    }
  }

  closeAll(): void {
    for (const scan of [...this.#scans.keys()]) this.close(scan)
    this.#hashingScans.clear()
  }

  /** The first read pins the transaction's snapshot. */
  #begin(): Database {
    const { databasePath, cacheBytes } = this.#options
    const db = openDatabase(databasePath, { mode: 'read', cacheBytes })
    db.exec('BEGIN')
    db.prepare('SELECT applied_index FROM state').get()
    return db
  }
}
