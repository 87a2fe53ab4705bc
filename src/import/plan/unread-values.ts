// A row whose only new value cannot be read has the result `same`, and lists of changes leave such rows out. This
// repeats what is wrong with them in the notes on the file.
import { type ClauseCode, type Sentence, uncoded } from '../clauses/clause.js'
import type { ItemRow } from '../rows.js'
import type { PlannedRow } from './types.js'
import { textOfItem } from './verdict.js'

/** The notes share a size limit, so only this many rows are quoted, each with its first few clauses. */
export const QUOTED_ROWS_MAX = 10
const QUOTED_CLAUSES_MAX = 6

/** These notes of a reader only say how a value was read or where it is stored. Any other says that it is lost. */
const EXPLANATIONS: ReadonlySet<string | null> = new Set<ClauseCode>([
  'row-read-as',
  'row-read-as-network',
  'row-host-as-network',
  'row-network-used',
  'row-not-hostname',
  'row-ranges-joined',
  'row-vrf-name-taken',
])
/** What the planner says about a value that was read, but cannot be used. */
const UNUSABLE_VALUES: ReadonlySet<string | null> = new Set<ClauseCode>([
  'row-gateway-unused',
  'row-vlan-unused',
])

export class UnreadValues {
  readonly #quoted: Sentence[] = []
  #count = 0

  get notes(): readonly Sentence[] {
    const more = this.#count - this.#quoted.length
    if (more === 0) return this.#quoted
    const text = `Further rows that change nothing, but have a value that is not imported: ${more}.`
    return [...this.#quoted, [uncoded(text)]]
  }

  /** Passes on the planned rows of one row of the file. */
  *watch(row: ItemRow, planned: Iterable<PlannedRow>): Generator<PlannedRow> {
    // The rows of whatever must be created first precede the row's own.
    let own: PlannedRow | undefined
    for (own of planned) yield own
    if (own?.result === 'same' && own.reason.length > 0) this.#examine(row, own)
  }

  #examine({ item, notes }: ItemRow, { reason }: PlannedRow): void {
    const faults = [
      ...notes.filter(({ code }) => !EXPLANATIONS.has(code)),
      ...reason.filter(({ code }) => UNUSABLE_VALUES.has(code)),
    ]
    if (faults.length === 0 || ++this.#count > QUOTED_ROWS_MAX) return
    const subject = uncoded(`The row of ${textOfItem(item)} changes nothing`)
    this.#quoted.push([subject, ...faults.slice(0, QUOTED_CLAUSES_MAX)])
  }
}
