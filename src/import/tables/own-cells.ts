// Tells a row that has only an address from one that says something in a column that describes no host.

import type { ColumnUse } from '../choices.js'
import { addressesIn } from '../completeness/address-finder.js'
import type { Column } from './column-uses.js'
import { type SheetRow, textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'

/** These give the row's addresses or describe their network, or the user has switched them off. */
const NOT_OWN: ReadonlySet<ColumnUse | null> = new Set<ColumnUse>([
  'address',
  'last',
  'network',
  'mask',
  'gateway',
  'isGateway',
  'vlan',
  'vlanName',
  'vrf',
  'section',
  'site',
  'tenant',
  'none',
])

export type OwnCell = { readonly title: string; readonly text: string }

export class OwnCells {
  /** By the index of the column. */
  readonly #isFurniture: boolean[] = []

  constructor(
    readonly columns: readonly Column[],
    readonly lines: SheetRows,
  ) {}

  of(row: SheetRow): OwnCell[] {
    const found: OwnCell[] = []
    for (const [at, { use, title }] of this.columns.entries()) {
      // A column without a title is empty, or belongs to a table beside this one.
      const text = title === '' || NOT_OWN.has(use) ? '' : textAt(row, at)
      if (text === '') continue
      this.#isFurniture[at] ??= this.#saysNothing(at, use)
      if (!this.#isFurniture[at]) found.push({ title, text })
    }
    return found
  }

  /** Whether the column only numbers the rows, or gives them all one place, mask or server. */
  #saysNothing(at: number, use: ColumnUse | null): boolean {
    let previous: string | null = null
    let isCounter = true
    let isConstant = true
    for (const row of this.lines) {
      if (row.cells.filter(cell => textOf(cell) !== '').length === 1 && isHeading(row)) continue
      const text = textAt(row, at)
      isCounter &&= /^\d+$/.test(text) && (previous === null || follows(previous, text))
      isConstant &&= text === (previous ?? text)
      if (!isCounter && !isConstant) return false
      previous = text
    }
    return isCounter || use === 'location' || [...addressesIn(previous ?? '')].length > 0
  }
}

/** A count may begin anew for each network. */
const follows = (previous: string, text: string): boolean =>
  Number(text) === Number(previous) + 1 || Number(text) <= 1

const isHeading = ({ cells }: SheetRow): boolean => cells.some(cell => /\p{L}/u.test(textOf(cell)))

function textAt({ cells, above }: SheetRow, at: number): string {
  return textOf(cells[at] ?? above?.get(at))
}
