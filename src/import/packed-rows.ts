// A file's rows, compressed in small batches. As objects, a million rows would take a gigabyte, and GC pauses would
// delay the node's other requests.

import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { PACKED_BYTES_MAX, ROW_CHARACTERS_MAX, ROWS_CHARACTERS_MAX } from './limits.js'
import { RowRefused, tooLarge } from './refusal.js'
import type { Item, ItemRow, ParsedRow } from './rows.js'
import { parsedRowOf, type ShortRow, shortRowOf } from './short-row.js'
import { isSiteItem } from './site-item.js'

const BATCH_ROWS = 128

/** Can be sent to another process. `bytes`: a JSON list of short rows, compressed. `types`: the item types in it. */
export type RowBatch = {
  readonly types: readonly Item['type'][]
  readonly hasStamps: boolean
  readonly hasSiteAddresses: boolean
  readonly bytes: Uint8Array
}

export class RowPacker {
  readonly #batches: RowBatch[] = []
  #rows: ParsedRow[] = []
  #characters = 0
  #otherCharacters = 0
  #packedBytes = 0

  /** @param otherCharactersMax for the rows of networks, ranges and numbers together */
  constructor(readonly otherCharactersMax = Number.POSITIVE_INFINITY) {}

  /** @throws FileRefused */
  readonly add = (row: ParsedRow): void => {
    if (this.#rows.push(row) === BATCH_ROWS) this.#pack()
  }

  /** @throws FileRefused */
  finish(): readonly RowBatch[] {
    if (this.#rows.length > 0) this.#pack()
    return this.#batches
  }

  #pack(): void {
    const types = new Set<Item['type']>()
    for (const row of this.#rows) if ('item' in row) types.add(row.item.type)
    const packed = deflateRawSync(`[${this.#rows.map(row => this.#lineOf(row)).join()}]`, {
      level: 1,
    })
    this.#packedBytes += packed.length
    if (this.#packedBytes > PACKED_BYTES_MAX || this.#characters > ROWS_CHARACTERS_MAX)
      throw tooLarge('has too much text')
    const hasStamps = this.#rows.some(row => 'item' in row && row.item.own?.stamp !== undefined)
    const hasSiteAddresses = this.#rows.some(
      row => 'item' in row && row.item.type === 'address' && isSiteItem(row.item),
    )
    // A copy, as zlib's result keeps a much larger buffer alive.
    this.#batches.push({
      types: [...types],
      hasStamps,
      hasSiteAddresses,
      bytes: new Uint8Array(packed),
    })
    this.#rows = []
  }

  #lineOf(row: ParsedRow): string {
    const line = JSON.stringify(shortRowOf(row))
    if (line.length > ROW_CHARACTERS_MAX)
      throw new RowRefused('file-too-large', row.row, ' has too much text; shorten it.')
    this.#characters += line.length
    if ('item' in row && !('ip' in row.item)) this.#otherCharacters += line.length
    if (this.#otherCharacters > this.otherCharactersMax)
      throw tooLarge('has too much text in its networks, ranges and numbers')
    return line
  }
}

/** Rows are indexed from 0, in the order in which they were read. */
export class PackedRows {
  readonly #batches: readonly RowBatch[]
  /** Caches the batch that was unpacked last. */
  #unpacked: { readonly batch: number; readonly rows: readonly ShortRow[] } | null = null

  constructor(batches: readonly RowBatch[]) {
    this.#batches = batches
  }

  /** Rounded up to whole batches. */
  get roughCount(): number {
    return this.#batches.length * BATCH_ROWS
  }

  /** Whether this cluster exported any of the rows. */
  get hasStamps(): boolean {
    return this.#batches.some(batch => batch.hasStamps)
  }

  /** Whether any address is from a DHCP server, a zone or a hosts file. */
  get hasSiteAddresses(): boolean {
    return this.#batches.some(batch => batch.hasSiteAddresses)
  }

  all(): Generator<readonly [at: number, row: ParsedRow]> {
    return this.#rows(null)
  }

  /** The rows with an item of one of these types. Batches that have none are not unpacked. */
  ofType(...types: Item['type'][]) {
    return this.#rows(types) as Generator<readonly [at: number, row: ItemRow]>
  }

  at(index: number): ParsedRow {
    return parsedRowOf(this.#unpack(Math.floor(index / BATCH_ROWS))[index % BATCH_ROWS] as ShortRow)
  }

  *#rows(types: readonly Item['type'][] | null): Generator<readonly [at: number, row: ParsedRow]> {
    for (const [batch, { types: batchTypes }] of this.#batches.entries()) {
      if (types !== null && !batchTypes.some(type => types.includes(type))) continue
      let at = batch * BATCH_ROWS
      for (const short of this.#unpack(batch)) {
        const row = parsedRowOf(short)
        if (types === null || ('item' in row && types.includes(row.item.type))) yield [at, row]
        at++
      }
    }
  }

  #unpack(batch: number): readonly ShortRow[] {
    if (this.#unpacked?.batch !== batch) {
      const { bytes } = this.#batches[batch] as RowBatch
      this.#unpacked = { batch, rows: JSON.parse(inflateRawSync(bytes).toString()) }
    }
    return this.#unpacked.rows
  }
}
