// The format of a block: consecutive lines of history, joined by line feeds and deflated. Of their hashes it keeps the
// last and the one before the first, from which the others follow. Each node chooses its own blocks.
import { deflateSync, inflateSync } from 'node:zlib'
import { DamagedHistoryError } from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import {
  formatPosition,
  nextHash,
  positionOfLine,
  revisionOf,
  timeOfLine,
} from './change-encoding.js'

/** Lines repeat their neighbours, so the fastest level loses little. */
const DEFLATE = { level: 1 }
/** Nearly every block inflates into one buffer of this size, which is the one that `inflate` frees. */
const INFLATE = { chunkSize: 256 << 10 }

export type ChangeRaw = {
  readonly position: number
  readonly line: string
  /** May be computed when it is read, so read it only where it is needed. */
  readonly hash: Uint8Array
}

/** A row of `change_blocks`. `first` and `last` are positions. */
export type BlockRow = {
  readonly last: number
  readonly first: number
  readonly line_count: number
  readonly previous_hash: Uint8Array
  readonly hash: Uint8Array
  readonly first_ms: number
  /** JSON: revision → time, both less the block's first. Lists ask for a time per row, too often to inflate. */
  readonly times: string
  readonly lines: Uint8Array
}

export function packBlock(previousHash: Uint8Array, lines: readonly ChangeRaw[]): BlockRow {
  const [first, last] = [lines[0], lines.at(-1)]
  assert(first !== undefined && last !== undefined, 'a block has lines')
  return {
    last: last.position,
    first: first.position,
    line_count: lines.length,
    previous_hash: previousHash,
    hash: last.hash,
    ...timesOf(lines),
    lines: deflateSync(lines.map(({ line }) => line).join('\n'), DEFLATE),
  }
}

export function timesOf(lines: readonly ChangeRaw[]): Pick<BlockRow, 'first_ms' | 'times'> {
  const firstRevision = revisionOf(lines[0]?.position ?? 0)
  const firstMs = timeOfLine(lines[0]?.line ?? '')
  const times: Record<number, number> = {}
  for (const { position, line } of lines)
    times[revisionOf(position) - firstRevision] ??= timeOfLine(line) - firstMs
  return { first_ms: firstMs, times: JSON.stringify(times) }
}

export function nameOfBlock({ first, last }: BlockRow): string {
  return `block of Changes ${formatPosition(first)} to ${formatPosition(last)}`
}

/** An opened block. */
export class ChangeBlock {
  readonly row: BlockRow
  readonly lines: readonly PackedLine[]
  readonly #hashes: Uint8Array[] = []

  /** @throws DamagedHistoryError, which names the block */
  constructor(row: BlockRow) {
    this.row = row
    const texts = inflate(row).split('\n')
    this.lines = texts.map((line, index) => new PackedLine(line, index, this))
    const isAsListed =
      texts.length === row.line_count &&
      this.lines[0]?.position === row.first &&
      this.lines.at(-1)?.position === row.last
    if (!isAsListed) throw new DamagedHistoryError(`The ${nameOfBlock(row)} holds other lines.`)
  }

  /** The last line has the stored hash, so an edit of any line breaks the chain there. */
  hashOf(index: number): Uint8Array {
    if (index === this.lines.length - 1) return this.row.hash
    const hashes = this.#hashes
    for (const { line } of this.lines.slice(hashes.length, index + 1))
      hashes.push(nextHash(hashes.at(-1) ?? this.row.previous_hash, line))
    return hashes[index] as Uint8Array
  }
}

export class PackedLine implements ChangeRaw {
  readonly position: number
  readonly line: string
  readonly block: ChangeBlock
  readonly #index: number

  constructor(line: string, index: number, block: ChangeBlock) {
    this.position = positionOfLine(line)
    this.line = line
    this.block = block
    this.#index = index
  }

  get hash(): Uint8Array {
    return this.block.hashOf(this.#index)
  }

  /** Whether this line's hash is computed from that line's rather than stored, so that the two cannot disagree. */
  derivesHashFrom(previous: object): boolean {
    const { lines } = this.block
    return this.#index > 0 && this.#index < lines.length - 1 && lines[this.#index - 1] === previous
  }
}

/** The zlib format ends in a checksum, so this also notices a changed bit. */
function inflate(row: BlockRow): string {
  try {
    const bytes = inflateSync(row.lines, INFLATE)
    const text = bytes.toString()
    // zlib's handle keeps the buffer until a full collection, so a thread that reads much history would pile up 60 MB.
    bytes.buffer.transfer(0)
    return text
  } catch (cause) {
    if (!(cause as NodeJS.ErrnoException).code?.startsWith('Z_')) throw cause
    throw new DamagedHistoryError(`The ${nameOfBlock(row)} is damaged.`, { cause })
  }
}
