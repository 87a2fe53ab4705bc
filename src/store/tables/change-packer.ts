// Writes history's lines. The newest ones, the tail, are kept in memory until they fill a block. Only what is left of
// the tail at a commit is written loose, so a busy node inserts few lines that it deletes again.
import type { Database, Statement } from '../open.js'
import { type BlockRow, type ChangeRaw, PackedLine, packBlock } from './change-block.js'
import { nextHash, positionOfLine, timeOfLine } from './change-encoding.js'
import { ChangeLines, unwrittenLines } from './change-lines.js'
import type { State } from './state-row.js'

/** A block is full at either limit. Reading one line inflates all of them. */
export const BLOCK_LINES = 100
const BLOCK_CHARACTERS = 128 << 10

type Tail = {
  /** The hash that the first line follows. */
  readonly previousHash: Uint8Array
  readonly lines: ChangeRaw[]
  characterCount: number
  /** So many of the first lines are also in `changes`. */
  looseCount: number
}

export class ChangePacker {
  readonly #state: State
  /** Leaves out damaged blocks: the lines after one stay loose. */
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

  /** @returns what puts the tail back, once the rows were rolled back to this moment */
  mark(): () => void {
    const tail = { ...this.#tail }
    const count = tail.lines.length
    return () => {
      this.#tail = { ...tail, lines: tail.lines.slice(0, count) }
    }
  }

  /** Deletes that line and all before it. Call once it is the state's anchor. */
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
   * Packs lines that an older program wrote. Nothing else may use this packer.
   * @returns the last position that it looked at; null if there was none
   */
  packLooseAfter(position: number, limit: number): number | null {
    const page = this.#looseAfter.all(position, limit)
    for (const raw of page) {
      this.#adopt(raw)
      this.#packIfFull()
    }
    return page.at(-1)?.position ?? null
  }

  #loadTail(): void {
    const { headHash } = this.#state
    this.#tail = emptyTail(headHash)
    for (const raw of this.#newestLoose.all(BLOCK_LINES - 1).reverse()) this.#adopt(raw)
    if (Buffer.compare(this.#lastHash(), headHash) !== 0) this.#tail = emptyTail(headHash)
  }

  /** A line that breaks the chain is never packed: it keeps its own hash, by which `ipam check` names it. */
  #adopt(raw: ChangeRaw): void {
    if (!isSound(this.#lastHash(), raw)) {
      const previousHash = this.#lines.before(raw.position, 1)[0]?.hash ?? this.#state.anchorHash
      const follows = isSound(previousHash, raw)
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

/** Whether a block would give back the same position, line and hash. */
function isSound(previousHash: Uint8Array, { position, line, hash }: ChangeRaw): boolean {
  return (
    Buffer.compare(nextHash(previousHash, line), hash) === 0 &&
    positionOfLine(line) === position &&
    Number.isFinite(timeOfLine(line)) &&
    !line.includes('\n')
  )
}
