// An SQLite savepoint that also rolls back the writes that are buffered in memory until the commit.
import type { Database } from './open.js'
import type { ChangeRows } from './tables/change-rows.js'
import type { State } from './tables/state-row.js'
import type { ZoneRows } from './tables/zone-rows.js'

type Buffers = { readonly state: State; readonly changes: ChangeRows; readonly zones: ZoneRows }

/** Keeps or rolls back what was written to the database since `begin`. */
export type UndoScope = { begin(): void; keep(): void; undo(): void }

export function sqlSavepoint(db: Database, name: string): UndoScope {
  const begin = db.prepare(`SAVEPOINT ${name}`)
  const release = db.prepare(`RELEASE ${name}`)
  const rollback = db.prepare(`ROLLBACK TO ${name}`)
  return {
    begin: () => begin.run(),
    keep: () => release.run(),
    undo: () => {
      rollback.run()
      release.run()
    },
  }
}

/** An instance is not reentrant, but several instances may be nested. */
export class Savepoint {
  readonly #rows: UndoScope
  readonly #state: State
  readonly #changes: ChangeRows
  readonly #zones: ZoneRows
  #saved: State
  #zonesMark = 0
  #undoChanges = () => {}

  constructor(rows: UndoScope, { state, changes, zones }: Buffers) {
    this.#rows = rows
    this.#state = state
    this.#changes = changes
    this.#zones = zones
    this.#saved = state
  }

  begin(): void {
    this.#saved = { ...this.#state, sequences: { ...this.#state.sequences } }
    this.#undoChanges = this.#changes.mark()
    this.#zonesMark = this.#zones.mark
    this.#rows.begin()
  }

  keep(): void {
    this.#rows.keep()
  }

  /** Also ends the savepoints that were begun inside this one. */
  undo(): void {
    this.#rows.undo()
    Object.assign(this.#state, this.#saved)
    this.#undoChanges()
    this.#zones.rollBackTo(this.#zonesMark)
  }
}
