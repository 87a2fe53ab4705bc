// An SQLite savepoint that also covers what stays in memory until the commit.
import type { Database, Statement } from './open.js'
import type { ChangeRows } from './tables/change-rows.js'
import type { State } from './tables/state-row.js'
import type { ZoneRows } from './tables/zone-rows.js'

type Buffers = { readonly state: State; readonly changes: ChangeRows; readonly zones: ZoneRows }

/** One use at a time, but savepoints of different names may nest. */
export class Savepoint {
  readonly #begin: Statement
  readonly #release: Statement
  readonly #rollback: Statement
  readonly #state: State
  readonly #changes: ChangeRows
  readonly #zones: ZoneRows
  #saved: State
  #zonesMark = 0
  #undoChanges = () => {}

  constructor(db: Database, name: string, { state, changes, zones }: Buffers) {
    this.#begin = db.prepare(`SAVEPOINT ${name}`)
    this.#release = db.prepare(`RELEASE ${name}`)
    this.#rollback = db.prepare(`ROLLBACK TO ${name}`)
    this.#state = state
    this.#changes = changes
    this.#zones = zones
    this.#saved = state
  }

  begin(): void {
    this.#saved = { ...this.#state, sequences: { ...this.#state.sequences } }
    this.#undoChanges = this.#changes.mark()
    this.#zonesMark = this.#zones.mark
    this.#begin.run()
  }

  keep(): void {
    this.#release.run()
  }

  /** Also ends the savepoints that were begun inside this one. */
  undo(): void {
    this.#rollback.run()
    this.#release.run()
    Object.assign(this.#state, this.#saved)
    this.#undoChanges()
    this.#zones.rollBackTo(this.#zonesMark)
  }
}
