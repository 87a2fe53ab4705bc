// XLSX export. Runs in a worker thread, as a workbook must be built in one piece.
import { startWorker } from '../lib/index.js'
import { columnsOf, type Entry, type EntryKind } from './entry.js'
import { type Cells, cellsOf, headerOf } from './formats/table.js'

export const WORKBOOK_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'
export const WORKBOOK_ROWS_MAX = 100_000

const WORKER_URL = new URL('./workbook-worker.js', import.meta.url)
const sheetNames: { readonly [Kind in EntryKind]: string } = {
  vrf: 'VRFs',
  network: 'Networks',
  address: 'Addresses',
  range: 'Ranges',
  block: 'Blocks',
  region: 'Regions',
  reservation: 'Reservations',
  pool: 'Pools',
  number: 'Numbers',
}

export type Sheet = { readonly name: string; readonly rows: readonly (Cells | readonly string[])[] }

/** Collects entries, one sheet per kind. Strings are stored as text cells, so none is treated as a formula. */
export class Workbook {
  readonly #sheets = new Map<EntryKind, Cells[]>()
  #count = 0

  add(entry: Entry): void {
    // `entry.entry` is the entry's kind.
    const rows = this.#sheets.get(entry.entry) ?? []
    rows.push(cellsOf(entry, columnsOf([entry.entry])))
    this.#sheets.set(entry.entry, rows)
    this.#count += 1
  }

  get isFull(): boolean {
    return this.#count >= WORKBOOK_ROWS_MAX
  }

  async bytes(kinds: readonly EntryKind[], signal: AbortSignal): Promise<Uint8Array> {
    // Empty sheets are left out, except the first: a workbook needs at least one.
    const sheets = kinds
      .filter((kind, index) => this.#sheets.has(kind) || index === 0)
      .map(kind => ({
        name: sheetNames[kind],
        rows: [headerOf([kind]), ...(this.#sheets.get(kind) ?? [])],
      }))
    const worker = startWorker(WORKER_URL, sheets)
    const stop = () => void worker.terminate()
    signal.addEventListener('abort', stop, { once: true })
    try {
      return await new Promise<Uint8Array>((resolve, reject) => {
        worker.once('message', resolve)
        worker.once('error', reject)
        worker.once('exit', () =>
          reject(signal.reason ?? new Error('The thread that makes the file ended early.')),
        )
      })
    } finally {
      signal.removeEventListener('abort', stop)
      await worker.terminate()
    }
  }
}
