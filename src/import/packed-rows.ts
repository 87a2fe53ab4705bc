// A file's rows, compressed in small batches. As objects, a million rows would take a gigabyte, and GC pauses would
// delay the node's heartbeats.
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { Item, ItemRow, ParsedRow } from './rows.js'

const BATCH_ROWS = 128

/** Can be sent to another thread. `bytes`: one line of JSON per row, compressed. `types`: the item types in it. */
export type RowBatch = { readonly types: readonly Item['type'][]; readonly bytes: Uint8Array }

export class RowPacker {
  readonly #batches: RowBatch[] = []
  #rows: ParsedRow[] = []

  readonly add = (row: ParsedRow): void => {
    if (this.#rows.push(row) === BATCH_ROWS) this.#pack()
  }

  finish(): readonly RowBatch[] {
    if (this.#rows.length > 0) this.#pack()
    return this.#batches
  }

  #pack(): void {
    const types = new Set<Item['type']>()
    for (const row of this.#rows) if ('item' in row) types.add(row.item.type)
    const packed = deflateRawSync(this.#rows.map(row => JSON.stringify(row)).join('\n'), {
      level: 1,
    })
    // A copy, as zlib's result keeps a much larger buffer alive.
    this.#batches.push({ types: [...types], bytes: new Uint8Array(packed) })
    this.#rows = []
  }
}

/** Rows are indexed from 0, in the order in which they were read. */
export class PackedRows {
  readonly #batches: readonly RowBatch[]
  /** Caches the batch that was unpacked last. */
  #unpacked: { readonly batch: number; readonly lines: readonly string[] } | null = null

  constructor(batches: readonly RowBatch[]) {
    this.#batches = batches
  }

  /** Rounded up to whole batches. */
  get roughCount(): number {
    return this.#batches.length * BATCH_ROWS
  }

  *all(): Generator<readonly [at: number, row: ParsedRow]> {
    for (const batch of this.#batches.keys()) yield* this.#rowsOf(batch)
  }

  /** The rows with an item of one of these types. Batches that have none are not unpacked. */
  *ofType(...types: Item['type'][]): Generator<readonly [at: number, row: ItemRow]> {
    for (const [batch, { types: batchTypes }] of this.#batches.entries()) {
      if (!batchTypes.some(type => types.includes(type))) continue
      for (const [at, row] of this.#rowsOf(batch))
        if ('item' in row && types.includes(row.item.type)) yield [at, row]
    }
  }

  at(index: number): ParsedRow {
    return JSON.parse(this.#linesOf(Math.floor(index / BATCH_ROWS))[index % BATCH_ROWS] as string)
  }

  *#rowsOf(batch: number): Generator<readonly [at: number, row: ParsedRow]> {
    let at = batch * BATCH_ROWS
    for (const line of this.#linesOf(batch)) yield [at++, JSON.parse(line)]
  }

  #linesOf(batch: number): readonly string[] {
    if (this.#unpacked?.batch !== batch) {
      const { bytes } = this.#batches[batch] as RowBatch
      this.#unpacked = { batch, lines: inflateRawSync(bytes).toString().split('\n') }
    }
    return this.#unpacked.lines
  }
}
