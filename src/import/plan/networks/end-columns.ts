// Finds the columns that hold only the first or last usable address of each network. They may merely describe the
// networks, but routers have the same addresses. So the addresses are reserved, and a note lets the user decide.
import type { AddressRange } from '../../../ledger/index.js'
import type { Sentence } from '../../clauses/clause.js'
import type { Mentioned } from '../../completeness/mentioned.js'
import { NameList } from '../../name-list.js'

/** A single cell does not show a pattern. */
const CELLS_MIN = 2

type Tally = { firsts: number; lasts: number; cells: number; hasKept: boolean }

export class EndColumns {
  readonly #byTitle = new Map<string, Tally>()

  add(mention: Mentioned, address: bigint, usable: AddressRange, isKept: boolean): void {
    const { column, text, last } = mention
    if (column === null) return
    const tally = this.#byTitle.get(column) ?? { firsts: 0, lasts: 0, cells: 0, hasKept: false }
    this.#byTitle.set(column, tally)
    tally.cells++
    tally.hasKept ||= isKept
    const isBareAddress = last === undefined && !text.includes(' ')
    if (isBareAddress && address === usable.first) tally.firsts++
    if (isBareAddress && address === usable.last) tally.lasts++
  }

  get notes(): Sentence[] {
    const titles = new NameList('row-end-columns')
    for (const [title, { firsts, lasts, cells, hasKept }] of this.#byTitle) {
      const hasOnlyEnds = firsts === cells || lasts === cells
      if (hasKept && hasOnlyEnds && cells >= CELLS_MIN) titles.add(title)
    }
    return titles.notes
  }
}
