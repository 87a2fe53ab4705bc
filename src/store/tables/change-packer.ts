// Writes the audit log (history), in which each change is one line of JSON. Lines are stored in compressed blocks. The
// newest lines, called the tail, are buffered in memory until they fill a block. At a commit, the lines still in the
// tail are stored as individual ("loose") rows in `changes`, which are deleted when their block is written. On a busy
// node, most lines go straight into a block, so few rows are inserted only to be deleted again.
import type { Database, Statement } from '../open.js'
import { type BlockRow, type ChangeRaw, PackedLine, packBlock } from './change-block.js'
import { nextHash, positionOfLine, timeOfLine } from './change-encoding.js'
import { ChangeLines, unwrittenLines } from './change-lines.js'
import type { State } from './state-row.js'

/** A block is full when it reaches either limit. Blocks are small because reading one line decompresses them whole. */
export const BLOCK_LINES = 100
const BLOCK_CHARACTERS = 128 << 10

type Tail = {
  /** The hash of the line before the tail. */
  readonly previousHash: Uint8Array
  readonly lines: ChangeRaw[]
  characterCount: number
  /** How many lines at the start of the tail are already stored as loose rows in `changes`. */
  looseCount: number
}

export class ChangePacker {
  readonly #state: State
  /** This reader skips damaged blocks. The lines that follow such a block are left as loose rows. */
  readonly #lines: ChangeLines
  readonly #insertLoose: Statement<[number, string, Uint8Array]>
  readonly #deleteLoose: Statement<[number, number]>
  readonly #looseAfter: Statement<[number, number], ChangeRaw>
  readonly #newestLoose: Statement<[number], ChangeRaw>
  readonly #saveBlock: Statement<[BlockRow]>
  readonly #deleteBlocks: Statement<[number]>
  #tail: Tail

  constructor(db: Database, state: State) {
    this.#state = state
    this.#lines = new ChangeLines(db, () => {})
    this.#insertLoose = db.prepare('INSERT INTO changes VALUES (?, ?, ?)')
    this.#deleteLoose = db.prepare('DELETE FROM changes WHERE position BETWEEN ? AND ?')
    this.#looseAfter = db.prepare(
      'SELECT * FROM changes WHERE position > ? ORDER BY position LIMIT ?',
    )
    this.#newestLoose = db.prepare('SELECT * FROM changes ORDER BY position DESC LIMIT ?')
    this.#saveBlock = db.prepare(
      `INSERT OR REPLACE INTO change_blocks
       VALUES (@last, @first, @line_count, @previous_hash, @hash, @first_ms, @times, @lines)`,
    )
    this.#deleteBlocks = db.prepare('DELETE FROM change_blocks WHERE last <= ?')
    this.#tail = emptyTail(state.headHash)
    unwrittenLines.set(db, () => this.#unwritten())
    this.#loadTail()
  }

  append(raw: ChangeRaw): void {
    this.#push(raw)
    this.#packIfFull()
  }

  /** Call before each commit. */
  flush(): void {
    for (const { position, line, hash } of this.#unwritten())
      this.#insertLoose.run(position, line, hash)
    this.#tail.looseCount = this.#tail.lines.length
  }

  /** @returns a function that restores the tail to its current state; call it after rolling back SQLite */
  mark(): () => void {
    const tail = { ...this.#tail }
    const count = tail.lines.length
    return () => {
      this.#tail = { ...tail, lines: tail.lines.slice(0, count) }
    }
  }

  /** Deletes that line and all earlier ones. Call it after making that line the anchor of the hash chain. */
  deleteUpTo(last: ChangeRaw): void {
    this.flush()
    this.#deleteLoose.run(0, last.position)
    this.#deleteBlocks.run(last.position)
    const block = last instanceof PackedLine ? last.block.lines : []
    const rest = block.filter(({ position }) => position > last.position)
    if (rest.length > 0) this.#saveBlock.run(packBlock(last.hash, rest))
    this.#loadTail()
  }

  /**
   * Packs loose rows that an older version wrote into blocks. The packer must not be used for anything else.
   * @returns the last position that it read; null if there was none
   */
  packLooseAfter(position: number, limit: number): number | null {
    const page = this.#looseAfter.all(position, limit)
    for (const raw of page) {
      this.#addLooseRowToTail(raw)
      this.#packIfFull()
    }
    return page.at(-1)?.position ?? null
  }

  #loadTail(): void {
    const { headHash } = this.#state
    this.#tail = emptyTail(headHash)
    for (const raw of this.#newestLoose.all(BLOCK_LINES - 1).reverse()) this.#addLooseRowToTail(raw)
    if (Buffer.compare(this.#lastHash(), headHash) !== 0) this.#tail = emptyTail(headHash)
  }

  /**
   * Adds a stored loose row to the tail. A line that breaks the hash chain is never packed: as a loose row it keeps its
   * stored hash, which lets `ipam check` identify it.
   */
  #addLooseRowToTail(raw: ChangeRaw): void {
    if (!isPackable(this.#lastHash(), raw)) {
      const previousHash = this.#lines.before(raw.position, 1)[0]?.hash ?? this.#state.anchorHash
      const follows = isPackable(previousHash, raw)
      this.#tail = emptyTail(follows ? previousHash : raw.hash)
      if (!follows) return
    }
    this.#push(raw)
    this.#tail.looseCount++
  }

  #push(raw: ChangeRaw): void {
    this.#tail.lines.push(raw)
    this.#tail.characterCount += raw.line.length
  }

  #packIfFull(): void {
    const { previousHash, lines, characterCount, looseCount } = this.#tail
    if (lines.length < BLOCK_LINES && characterCount < BLOCK_CHARACTERS) return
    const block = packBlock(previousHash, lines)
    this.#saveBlock.run(block)
    if (looseCount > 0) this.#deleteLoose.run(block.first, block.last)
    this.#tail = emptyTail(block.hash)
  }

  #lastHash(): Uint8Array {
    return this.#tail.lines.at(-1)?.hash ?? this.#tail.previousHash
  }

  #unwritten(): readonly ChangeRaw[] {
    return this.#tail.lines.slice(this.#tail.looseCount)
  }
}

function emptyTail(previousHash: Uint8Array): Tail {
  return { previousHash, lines: [], characterCount: 0, looseCount: 0 }
}

/** Whether the position, line and hash could all be recovered unchanged from a block. */
function isPackable(previousHash: Uint8Array, { position, line, hash }: ChangeRaw): boolean {
  return (
    Buffer.compare(nextHash(previousHash, line), hash) === 0 &&
    positionOfLine(line) === position &&
    Number.isFinite(timeOfLine(line)) &&
    !line.includes('\n')
  )
}
