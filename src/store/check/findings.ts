// Collects a check's findings, up to a limit, as a corrupt file could produce millions.

export type CheckArea =
  | 'file'
  | 'columns'
  // The hashes that link each history entry to the one before it.
  | 'chain'
  // Whether the rows are what their latest history entries say.
  | 'history'
  | 'overlap'
  | 'placement'
  | 'pools'
  | 'counters'

export type CheckFinding = { readonly area: CheckArea; readonly message: string }

const FINDINGS_MAX = 100

export class Findings {
  readonly list: CheckFinding[] = []

  /** @param message a full sentence that names the row. */
  add(area: CheckArea, message: string): void {
    if (this.list.length < FINDINGS_MAX) this.list.push({ area, message })
  }
}
