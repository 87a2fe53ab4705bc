// The history table: changes are appended to the hash chain, read by position and pruned oldest first. The head is the
// newest change, and the anchor the last pruned one. A position packs a revision and `n`, the change's number within
// that log entry, into one sortable number. A line is the change as stored text.
import { CHANGES_PER_REVISION, type Change, type PruneBatch } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import {
  nextHash,
  packChangePosition,
  parseChangeLine,
  serializeChange,
} from './change-encoding.js'
import { ChangeLines } from './change-lines.js'
import type { State } from './state-row.js'

export class ChangeRows {
  readonly #state: State
  readonly #insert: Statement<[number, string, Uint8Array]>
  readonly #deleteUpTo: Statement<[number]>
  readonly #lines: ChangeLines

  constructor(db: Database, state: State) {
    this.#state = state
    this.#insert = db.prepare('INSERT INTO changes VALUES (?, ?, ?)')
    this.#deleteUpTo = db.prepare('DELETE FROM changes WHERE position <= ?')
    this.#lines = new ChangeLines(db)
  }

  add(change: Change): void {
    const state = this.#state
    const position = packChangePosition(change)
    const line = serializeChange(change)
    const hash = nextHash(state.headHash, line)
    this.#insert.run(position, line, hash)
    state.headPosition = position
    state.headHash = hash
    state.changeCount++
  }

  /** All changes made by one log entry. */
  ofRevision(revision: number): Change[] {
    const [first, last] = [0, Number.MAX_SAFE_INTEGER].map(n => packChangePosition({ revision, n }))
    return this.#lines
      .between(first as number, last as number, CHANGES_PER_REVISION)
      .map(({ line }) => parseChangeLine(line))
  }

  /** Hash of the last change at or before the revision, which covers all earlier ones; null if pruned. */
  hashAt(revision: number): Uint8Array | null {
    const { headPosition, headHash, anchorPosition, anchorHash } = this.#state
    // n = -1 is the position just before a revision's first change.
    const end = packChangePosition({ revision: revision + 1, n: -1 })
    if (headPosition <= end) return headHash
    if (anchorPosition > end) return null
    return this.#lines.before(end + 1, 1)[0]?.hash ?? anchorHash
  }

  /** The last deleted change becomes the anchor for verifying the rest of the chain. @returns the number deleted */
  prune({ beforeMs, excess, limit }: PruneBatch): number {
    const oldest = this.#lines.after(-1, limit)
    // The first `excess` rows are over the row limit, and are deleted whatever their age.
    const end = oldest.findIndex(
      (row, index) => index >= excess && parseChangeLine(row.line).timeMs >= beforeMs,
    )
    const count = end === -1 ? oldest.length : end
    const last = oldest[count - 1]
    if (last === undefined) return 0
    this.#deleteUpTo.run(last.position)
    this.#state.anchorPosition = last.position
    this.#state.anchorHash = last.hash
    this.#state.changeCount -= count
    return count
  }
}
