// Holds the rows of a list between their download and their output, in memory that does not grow with the list.
//
// Rows are not printed as they arrive. Tables, CSV and --sort need all of them before the first line, a download that
// fails must print nothing, and a slow reader such as `less` must not hold a connection that the server would time out.
import { openSync, readSync, unlinkSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { announceLargeWork } from '../large-work.js'

/** Few enough that the garbage collector frees a batch while it is young. */
const BATCH_ROWS = 100
/** A spool keeps this many blocks in memory, so that a short list needs no file. */
const MEMORY_BLOCKS = 10

/** A list that can be read more than once, such as an array or a spool. */
export type Rows<Row> = Iterable<Row> & { readonly length: number }

export class Spool<Row> implements Rows<Row> {
  length = 0
  /** The blocks of a short list; null once they have moved to the file. */
  #inMemory: (readonly Row[])[] | null = []
  readonly #inFile: (() => readonly Row[])[] = []
  readonly #blockRows: number

  /** @param blockRows how many rows are stored, and read back, together */
  constructor({ blockRows = BATCH_ROWS }: { readonly blockRows?: number } = {}) {
    this.#blockRows = blockRows
  }

  /** @param rows plain data, which `structuredClone` could copy */
  add(rows: Iterable<Row>): this {
    for (const block of batchesOf(rows, this.#blockRows)) {
      this.length += block.length
      if (this.#inMemory?.length === MEMORY_BLOCKS) {
        this.#inFile.push(...this.#inMemory.map(store))
        this.#inMemory = null
      }
      if (this.#inMemory === null) this.#inFile.push(store(block))
      else this.#inMemory.push(block)
    }
    return this
  }

  *[Symbol.iterator](): Generator<Row> {
    for (const block of this.#inMemory ?? []) yield* block
    for (const load of this.#inFile) yield* load()
  }
}

export async function spoolPages<Row>(
  pages: AsyncIterable<readonly Row[]>,
  keeps: (row: Row) => boolean = () => true,
): Promise<Rows<Row>> {
  const rows = new Spool<Row>()
  for await (const page of pages) rows.add(page.filter(keeps))
  return rows
}

/** A view that converts each row whenever it is read. */
export function mapRows<Row, Result>(rows: Rows<Row>, convert: (row: Row) => Result): Rows<Result> {
  return { length: rows.length, [Symbol.iterator]: () => Iterator.from(rows).map(convert) }
}

export function* batchesOf<Row>(rows: Iterable<Row>, size = BATCH_ROWS): Generator<Row[]> {
  let batch: Row[] = []
  for (const row of rows) {
    if (batch.push(row) < size) continue
    yield batch
    batch = []
  }
  if (batch.length > 0) yield batch
}

/** All spools share one temporary file. It has no name, so it vanishes however the process ends. */
let file: { readonly descriptor: number; size: number } | undefined

/** @returns a function that reads the block back */
function store<Row>(block: readonly Row[]): () => readonly Row[] {
  announceLargeWork()
  // Loading this module would slow down the start of every command.
  const { serialize, deserialize } = process.getBuiltinModule('node:v8')
  const read = storeBytes(serialize(block))
  return () => deserialize(read())
}

/** Keeps the bytes in memory if the temporary directory is missing, read-only or full, as in many containers. */
function storeBytes(bytes: Buffer): () => Buffer {
  try {
    file ??= { descriptor: openNamelessFile(), size: 0 }
    const { descriptor, size: position } = file
    const written = writeSync(descriptor, bytes, 0, bytes.length, position)
    if (written < bytes.length) return inMemory(bytes)
    file.size += written
    return inFile(descriptor, position, written)
  } catch {
    return inMemory(bytes)
  }
}

/** Apart from `storeBytes`, whose closures would all keep the bytes alive. */
function inMemory(bytes: Buffer): () => Buffer {
  return () => bytes
}

function inFile(descriptor: number, position: number, length: number): () => Buffer {
  return () => {
    const bytes = Buffer.allocUnsafe(length)
    if (readSync(descriptor, bytes, { position }) < length)
      throw new Error('the temporary file of the list cannot be read back')
    return bytes
  }
}

function openNamelessFile(): number {
  const path = join(tmpdir(), `ipam-list-${crypto.randomUUID()}`)
  const descriptor = openSync(path, 'wx+', 0o600)
  unlinkSync(path)
  return descriptor
}
