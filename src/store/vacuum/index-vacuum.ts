// Returns the free pages of the search index to the file system. It runs in the index's thread, between queries.
import { type Database, emptyWal } from '../open.js'
import { fileSpaceOf, isVacuumDue, type StepLimits, vacuumStep } from './free-pages.js'

/** Several times what one batch of pruning frees, so that the vacuum keeps up. */
const STEP: StepLimits = { pagesMax: 512, msMax: 20 }

export class IndexVacuum {
  readonly #db: Database
  readonly #commit: () => void
  #isRunning = false

  /** @param commit ends the open transaction, during which the file cannot shrink */
  constructor(db: Database, commit: () => void) {
    this.#db = db
    this.#commit = commit
  }

  /** @returns whether more remains */
  step(): boolean {
    this.#isRunning ||= isVacuumDue(fileSpaceOf(this.#db))
    if (!this.#isRunning) return false
    this.#commit()
    vacuumStep(this.#db, STEP)
    this.#isRunning = fileSpaceOf(this.#db).freeBytes > 0
    if (!this.#isRunning) emptyWal(this.#db)
    return this.#isRunning
  }
}
