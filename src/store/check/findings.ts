// Collects the problems that an integrity check of the state finds, up to a limit, as a corrupt file could produce
// millions.

export type CheckArea =
  // Whether the database file opens and passes SQLite's integrity check.
  | 'file'
  // Whether JSON columns are valid, and related columns are set together.
  | 'columns'
  // The hashes that link each history entry to the one before it.
  | 'chain'
  // Whether each row matches its latest history entry.
  | 'history'
  | 'overlap'
  // Whether each address or number lies in the right network or pool.
  | 'placement'
  | 'pools'
  // Whether the index of holders agrees with the rows, and no name is twice in one place.
  | 'holders'
  // Whether the stored counters agree with the rows.
  | 'counters'
  | 'keys'

export type CheckFinding = { readonly area: CheckArea; readonly message: string }

const FINDINGS_MAX = 100

export class Findings {
  readonly list: CheckFinding[] = []

  /** @param message a full sentence that names the row. */
  add(area: CheckArea, message: string): void {
    if (this.list.length < FINDINGS_MAX) this.list.push({ area, message })
  }
}

/** For a check that runs from the newest change to the oldest. It keeps the oldest findings, where the damage began. */
export class ReversedFindings {
  readonly #newestFirst: CheckFinding[] = []

  add(area: CheckArea, message: string): void {
    this.#newestFirst.push({ area, message })
    if (this.#newestFirst.length > FINDINGS_MAX) this.#newestFirst.shift()
  }

  /** Adds them oldest first. */
  copyTo(findings: Findings): void {
    for (const { area, message } of this.#newestFirst.toReversed()) findings.add(area, message)
  }
}
