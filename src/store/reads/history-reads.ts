// Reads the history. reads.ts documents the methods.
import { DamagedHistoryError } from '../../ledger/index.js'
import type { Database } from '../open.js'
import {
  changeNumberOf,
  packChangePosition,
  parseChangeLine,
  revisionOf,
} from '../tables/change-encoding.js'
import { ChangeLines, type ChangeRaw } from '../tables/change-lines.js'
import type { State } from '../tables/state-row.js'
import { ChangeScope } from './change-scope.js'
import type { ChangePosition, ChangeRow } from './reads.js'

export class HistoryReads {
  readonly scope: ChangeScope
  readonly #state: State
  readonly #lines: ChangeLines

  constructor(db: Database, state: State) {
    this.scope = new ChangeScope(db)
    this.#state = state
    this.#lines = new ChangeLines(db)
  }

  changesAfter(position: ChangePosition, limit: number): readonly ChangeRow[] {
    return this.#lines.after(packChangePosition(position), limit).map(changeRowOf)
  }

  changesBefore(position: ChangePosition | null, limit: number): readonly ChangeRow[] {
    const before = position === null ? Number.MAX_SAFE_INTEGER : packChangePosition(position)
    return this.#lines.before(before, limit).map(changeRowOf)
  }

  revisionTimeMs(revision: number): number | null {
    return this.#lines.timeOf(revision)
  }

  /** Also null if the oldest change is unreadable: the status and the metrics, which report damage, depend on this. */
  oldestChangeMs(): number | null {
    try {
      const line = this.#lines.after(-1, 1)[0]?.line
      return line === undefined ? null : parseChangeLine(line).timeMs
    } catch (error) {
      if (error instanceof DamagedHistoryError) return null
      throw error
    }
  }

  /** Returns the oldest complete revision; a partly pruned one does not count. */
  oldestRevision(): number {
    // The anchor is the last pruned change; 0 if nothing was pruned.
    const { anchorPosition } = this.#state
    if (anchorPosition === 0) return 0
    const oldest = this.#lines.after(-1, 1)[0]?.position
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
