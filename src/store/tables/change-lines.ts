// The one reader of history's stored lines. A line is a change as text, and a position packs its revision and its
// number within that log entry (change-encoding.ts).
import type { Database, Statement } from '../open.js'

const PAGE_LINES = 256

export type ChangeRaw = {
  readonly position: number
  readonly line: string
  /** May be computed when it is read, so read it only where it is needed. */
  readonly hash: Uint8Array
}

export class ChangeLines {
  readonly #between: Statement<[number, number, number], ChangeRaw>
  readonly #before: Statement<[number, number], ChangeRaw>

  constructor(db: Database) {
    this.#between = db.prepare(
      'SELECT * FROM changes WHERE position BETWEEN ? AND ? ORDER BY position LIMIT ?',
    )
    this.#before = db.prepare(
      'SELECT * FROM changes WHERE position < ? ORDER BY position DESC LIMIT ?',
    )
  }

  /** Oldest first; both ends are included. */
  between(first: number, last: number, limit: number): ChangeRaw[] {
    return this.#between.all(first, last, limit)
  }

  /** Oldest first. */
  after(position: number, limit: number): ChangeRaw[] {
    return this.between(position + 1, Number.MAX_SAFE_INTEGER, limit)
  }

  /** Newest first. */
  before(position: number, limit: number): ChangeRaw[] {
    return this.#before.all(position, limit)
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
}
