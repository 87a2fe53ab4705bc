// Tracks how far the search index has been built, and which state it belongs to.
import type { Database, Statement } from '../open.js'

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
  /** Position and hash of the last indexed change. The index is valid for any state whose history has it. */
  readonly position: number
  readonly hash: Uint8Array
  /** The history's last position when the copying of rows began. Rows touched by later changes must be re-read. */
  readonly rowsFrom: number
  /** Changes up to this position have been pruned from the index. */
  readonly prunedTo: number
}

type Raw = [
  cluster: string,
  phase: number,
  cursor: number,
  position: number,
  hash: Uint8Array,
  rowsFrom: number,
  prunedTo: number,
]

export class ProgressRow {
  readonly #select: Statement<[], Raw>
  readonly #replace: Statement<Raw>

  constructor(db: Database) {
    this.#select = db
      .prepare('SELECT cluster, phase, cursor, position, hash, rows_from, pruned_to FROM progress')
      .raw() as Statement<[], Raw>
    this.#replace = db.prepare<Raw>('REPLACE INTO progress VALUES (1, ?, ?, ?, ?, ?, ?, ?)')
  }

  /** null if indexing has not started. */
  read(): Progress | null {
    const raw = this.#select.get()
    if (raw === undefined) return null
    const [cluster, phase, cursor, position, hash, rowsFrom, prunedTo] = raw
    const name = PHASES[phase] ?? PHASES[0]
    return { cluster, phase: name, cursor, position, hash, rowsFrom, prunedTo }
  }

  write(progress: Progress): void {
    const { cluster, phase, cursor, position, hash, rowsFrom, prunedTo } = progress
    this.#replace.run(cluster, PHASES.indexOf(phase), cursor, position, hash, rowsFrom, prunedTo)
  }
}
