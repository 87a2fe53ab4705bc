// The one reader of history's lines. A line is a change as text, and a position packs its revision and its number
// within that log entry (change-encoding.ts). A line lies in a block, or loose in `changes`, or is not written yet.
// Lines move into blocks, so a connection that does not write must read within a transaction.
import { DamagedHistoryError } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type BlockRow, ChangeBlock, type ChangeRaw } from './change-block.js'
import { packChangePosition, parseChangeLine, revisionOf, timeOfLine } from './change-encoding.js'

export type { ChangeRaw }

const PAGE_LINES = 256
const CACHED_BLOCKS = 16
const END = Number.MAX_SAFE_INTEGER

/** For a connection that writes: its newest lines, which wait for their block or the commit. */
export const unwrittenLines = new WeakMap<Database, () => readonly ChangeRaw[]>()

/** Is told of a block that cannot be read, which is then left out. */
export type OnDamage = (error: DamagedHistoryError) => void

/** Methods that return lines throw DamagedHistoryError for a block that cannot be read. */
export class ChangeLines {
  readonly #db: Database
  readonly #looseUp: Statement<[number, number, number], ChangeRaw>
  readonly #looseDown: Statement<[number, number, number], ChangeRaw>
  readonly #blockFrom: Statement<[number], BlockRow>
  readonly #blockBefore: Statement<[number], BlockRow>
  readonly #blockTime: Statement<[number], Pick<BlockRow, 'first' | 'first_ms' | 'times'>>
  readonly #onDamage: OnDamage | null
  readonly #cachedBlocks: number
  /** By last position, the least recently used first. */
  readonly #opened = new Map<number, ChangeBlock>()

  constructor(db: Database, onDamage: OnDamage | null = null, cachedBlocks = CACHED_BLOCKS) {
    const loose = 'SELECT * FROM changes WHERE position BETWEEN ? AND ? ORDER BY position'
    const blockFrom = 'FROM change_blocks WHERE last >= ? ORDER BY last LIMIT 1'
    this.#db = db
    this.#onDamage = onDamage
    this.#cachedBlocks = cachedBlocks
    this.#looseUp = db.prepare(`${loose} LIMIT ?`)
    this.#looseDown = db.prepare(`${loose} DESC LIMIT ?`)
    this.#blockFrom = db.prepare(`SELECT * ${blockFrom}`)
    this.#blockTime = db.prepare(`SELECT first, first_ms, times ${blockFrom}`)
    this.#blockBefore = db.prepare(
      'SELECT * FROM change_blocks WHERE last < ? ORDER BY last DESC LIMIT 1',
    )
  }

  /** Oldest first; both ends are included. */
  between(first: number, last: number, limit: number): ChangeRaw[] {
    const found: ChangeRaw[] = []
    const take = (lines: readonly ChangeRaw[]) => {
      for (const raw of lines)
        if (raw.position >= first && raw.position <= last && found.length < limit) found.push(raw)
    }
    for (let from = first; from <= last && found.length < limit;) {
      const block = this.#blockFrom.get(from)
      const looseEnd = Math.min(last, (block?.first ?? END) - 1)
      if (from <= looseEnd) take(this.#looseUp.all(from, looseEnd, limit - found.length))
      if (block === undefined) take(this.#unwritten())
      else if (block.first <= last && found.length < limit) take(this.#open(block))
      from = (block?.last ?? END) + 1
    }
    return found
  }

  /** Oldest first. */
  after(position: number, limit: number): ChangeRaw[] {
    return this.between(position + 1, END, limit)
  }

  /** Newest first. */
  before(position: number, limit: number): ChangeRaw[] {
    const found: ChangeRaw[] = []
    const take = (lines: readonly ChangeRaw[]) => {
      for (const raw of lines) if (raw.position < position && found.length < limit) found.push(raw)
    }
    take(this.#unwritten().toReversed())
    for (let to = position - 1; to >= 0 && found.length < limit;) {
      const block = this.#blockUpTo(to)
      take(this.#looseDown.all((block?.last ?? -1) + 1, to, limit - found.length))
      if (block !== undefined && found.length < limit) take(this.#open(block).toReversed())
      // A damaged block may end before it begins, and must not be found again.
      to = Math.min(to, block?.first ?? 0, block?.last ?? 0) - 1
    }
    return found
  }

  at(position: number): ChangeRaw | null {
    return this.between(position, position, 1)[0] ?? null
  }

  /** Every later line, oldest first. No statement stays open between two of them. */
  *allAfter(position: number): Generator<ChangeRaw, void, void> {
    let page = this.after(position, PAGE_LINES)
    for (let last = page.at(-1); last !== undefined; last = page.at(-1)) {
      yield* page
      page = this.after(last.position, PAGE_LINES)
    }
  }

  /** Every line, newest first. */
  *allNewestFirst(): Generator<ChangeRaw, void, void> {
    let page = this.before(END + 1, PAGE_LINES)
    for (let last = page.at(-1); last !== undefined; last = page.at(-1)) {
      yield* page
      page = this.before(last.position, PAGE_LINES)
    }
  }

  /** When the revision was written; null if history has no line of it. Opens no block. */
  timeOf(revision: number): number | null {
    // Each write asks for its own revision, which on a busy node is nearly always still in memory.
    const unwritten = this.#unwritten().findLast(
      ({ position }) => revisionOf(position) === revision,
    )
    if (unwritten !== undefined) return timeOfLine(unwritten.line)
    const first = packChangePosition({ revision, n: 0 })
    const last = packChangePosition({ revision, n: Infinity })
    const block = this.#blockTime.get(first)
    if (block !== undefined && block.first <= last) {
      const key = `"${revision - revisionOf(block.first)}":`
      const at = block.times.indexOf(key)
      if (at === -1) return null
      return block.first_ms + Number.parseFloat(block.times.slice(at + key.length))
    }
    const raw = this.#looseUp.get(first, last, 1)
    return raw === undefined ? null : parseChangeLine(raw.line).timeMs
  }

  /** The last block that begins at or before the position. */
  #blockUpTo(position: number): BlockRow | undefined {
    const next = this.#blockFrom.get(position)
    return next !== undefined && next.first <= position ? next : this.#blockBefore.get(position)
  }

  #unwritten(): readonly ChangeRaw[] {
    return unwrittenLines.get(this.#db)?.() ?? []
  }

  #open(row: BlockRow): readonly ChangeRaw[] {
    const known = this.#opened.get(row.last)
    this.#opened.delete(row.last)
    // Pruning cuts a block, and after a rollback another may end at the same position.
    const isSame = known?.row.first === row.first && Buffer.compare(known.row.hash, row.hash) === 0
    try {
      const block = isSame ? known : new ChangeBlock(row)
      this.#opened.set(row.last, block)
      const [oldest = 0] = this.#opened.keys()
      if (this.#opened.size > this.#cachedBlocks) this.#opened.delete(oldest)
      return block.lines
    } catch (error) {
      if (this.#onDamage === null || !(error instanceof DamagedHistoryError)) throw error
      this.#onDamage(error)
      return []
    }
  }
}
