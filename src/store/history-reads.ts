// Reads the history table. `changes.line` is a serialized change; reads.ts documents the methods.
import { ChangeScope } from './change-scope.js'
import type { Database, Statement } from './open.js'
import type { ChangePosition, ChangeRow } from './reads.js'
import {
  changeNumberOf,
  packChangePosition,
  parseChangeLine,
  revisionOf,
} from './tables/change-encoding.js'
import type { ChangeRaw } from './tables/change-rows.js'
import type { State } from './tables/state-row.js'

export class HistoryReads {
  readonly scope: ChangeScope
  readonly #state: State
  readonly #changesAfter: Statement<[number, number], ChangeRaw>
  readonly #changesBefore: Statement<[number, number], ChangeRaw>
  readonly #firstOfRevision: Statement<[number, number], string>
  readonly #oldestPosition: Statement<[], number>
  readonly #oldestChangeLine: Statement<[], string>

  constructor(db: Database, state: State) {
    this.scope = new ChangeScope(db)
    this.#state = state
    this.#changesAfter = db.prepare(
      'SELECT * FROM changes WHERE position > ? ORDER BY position LIMIT ?',
    )
    this.#changesBefore = db.prepare(
      'SELECT * FROM changes WHERE position < ? ORDER BY position DESC LIMIT ?',
    )
    this.#firstOfRevision = db
      .prepare<[number, number], string>(
        'SELECT line FROM changes WHERE position BETWEEN ? AND ? ORDER BY position LIMIT 1',
      )
      .pluck() as Statement<[number, number], string>
    this.#oldestPosition = db
      .prepare<[], number>('SELECT position FROM changes ORDER BY position LIMIT 1')
      .pluck() as Statement<[], number>
    this.#oldestChangeLine = db
      .prepare<[], string>('SELECT line FROM changes ORDER BY position LIMIT 1')
      .pluck() as Statement<[], string>
  }

  changesAfter(position: ChangePosition, limit: number): readonly ChangeRow[] {
    return this.#changesAfter.all(packChangePosition(position), limit).map(changeRowOf)
  }

  changesBefore(position: ChangePosition | null, limit: number): readonly ChangeRow[] {
    const before = position === null ? Number.MAX_SAFE_INTEGER : packChangePosition(position)
    return this.#changesBefore.all(before, limit).map(changeRowOf)
  }

  revisionTimeMs(revision: number): number | null {
    const [from, to] = [
      packChangePosition({ revision, n: 0 }),
      packChangePosition({ revision, n: Infinity }),
    ]
    const line = this.#firstOfRevision.get(from, to)
    return line === undefined ? null : parseChangeLine(line).timeMs
  }

  oldestChangeMs(): number | null {
    const line = this.#oldestChangeLine.get()
    return line === undefined ? null : parseChangeLine(line).timeMs
  }

  /** Returns the oldest complete revision; a partly pruned one does not count. */
  oldestRevision(): number {
    // The anchor is the last pruned change; 0 if nothing was pruned.
    const { anchorPosition } = this.#state
    if (anchorPosition === 0) return 0
    const oldest = this.#oldestPosition.get()
    const isComplete = oldest !== undefined && changeNumberOf(oldest) === 0
    return isComplete ? revisionOf(oldest) : revisionOf(anchorPosition) + 1
  }

  chainHead(): { readonly revision: number; readonly n: number; readonly hash: Uint8Array } {
    const { headPosition, headHash } = this.#state
    return { revision: revisionOf(headPosition), n: changeNumberOf(headPosition), hash: headHash }
  }
}

function changeRowOf(raw: ChangeRaw): ChangeRow {
  return { ...parseChangeLine(raw.line), hash: raw.hash }
}
