// Tracks how far the search index has been built, and which state it belongs to.
import type { Database, Statement } from '../../open.js'

/**
 * The build phases, in order. The first three copy rows from the state, `words` indexes their text, `indexes` creates
 * the SQL indexes, and `changes` follows the history from then on.
 */
export const PHASES = ['claims', 'reservations', 'networks', 'words', 'indexes', 'changes'] as const
export type Phase = (typeof PHASES)[number]

export type Progress = {
  /** The cluster's UUID; empty while it has none. */
  readonly cluster: string
  readonly phase: Phase
  /** The last id processed, in phases that page by id. */
  readonly cursor: number
  /**
   * The occupants reflect every change up to this one: at first the newest when their copying began. The index is valid
   * for any state whose history has it, with this hash.
   */
  readonly position: number
  readonly hash: Uint8Array
  /** The last change in the tables of history. historyPosition <= position */
  readonly historyPosition: number
  /** Changes up to this position have been pruned from the index. */
  readonly prunedTo: number
}

type Raw = [
  cluster: string,
  phase: number,
  cursor: number,
  position: number,
  hash: Uint8Array,
  historyPosition: number,
  prunedTo: number,
]

export class ProgressRow {
  readonly #select: Statement<[], Raw>
  readonly #replace: Statement<Raw>

  constructor(db: Database) {
    this.#select = db
      .prepare(
        'SELECT cluster, phase, cursor, position, hash, history_position, pruned_to FROM progress',
      )
      .raw() as Statement<[], Raw>
    this.#replace = db.prepare<Raw>('REPLACE INTO progress VALUES (1, ?, ?, ?, ?, ?, ?, ?)')
  }

  /** null if indexing has not started. */
  read(): Progress | null {
    const raw = this.#select.get()
    if (raw === undefined) return null
    const [cluster, phase, cursor, position, hash, historyPosition, prunedTo] = raw
    const name = PHASES[phase] ?? PHASES[0]
    return { cluster, phase: name, cursor, position, hash, historyPosition, prunedTo }
  }

  write(progress: Progress): void {
    const { cluster, phase, cursor, position, hash, historyPosition, prunedTo } = progress
    this.#replace.run(
      cluster,
      PHASES.indexOf(phase),
      cursor,
      position,
      hash,
      historyPosition,
      prunedTo,
    )
  }
}
