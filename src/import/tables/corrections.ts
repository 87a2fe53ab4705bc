// Applies the cells that the user has corrected in the preview.
import type { CellCorrection } from '../choices.js'
import { type Sheet, textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'
import type { SheetTable } from './sheet-tables.js'

/** `at` is the cell's index in its table, which differs from that in the sheet if tables stand side by side. */
type Replacement = { readonly at: number; readonly before: string; readonly text: string }

/** The corrections of one sheet. */
export class Corrections {
  readonly #byRow: ReadonlyMap<number, readonly CellCorrection[]>

  constructor(corrections: readonly CellCorrection[]) {
    this.#byRow = Map.groupBy(corrections, ({ row }) => row)
  }

  rowsOf(table: SheetTable): SheetRows {
    if (this.#byRow.size === 0) return table.rows
    return table.rows.map(line => {
      if (!this.#byRow.has(line.row)) return line
      const cells = [...line.cells]
      for (const [at, text] of this.#textsIn(table, line.row)) cells[at] = text
      return { ...line, cells: Array.from(cells, cell => cell ?? null) }
    })
  }

  /** The sheet as if the file had been corrected: what a cell said before is not missed, and its neighbours still count. */
  sheetOf(sheet: Sheet, tables: readonly SheetTable[]): Sheet {
    if (this.#byRow.size === 0) return sheet
    const replacements = new Map(
      Array.from(this.#byRow.keys(), row => [
        row,
        tables.flatMap(table => this.#replacementsIn(table, row)),
      ]),
    )
    const rows = sheet.rows.map(line => {
      const ofRow = replacements.get(line.row)
      if (ofRow === undefined) return line
      const texts = line.cells.map(textOf)
      const cells = [...line.cells]
      for (const { at, before, text } of ofRow) {
        const isInPlace = (texts[at] ?? '') === before
        const found = isInPlace ? at : texts.indexOf(before)
        cells[found < 0 ? cells.length : found] = text
      }
      return { ...line, cells: Array.from(cells, cell => cell ?? null) }
    })
    return { ...sheet, rows }
  }

  #replacementsIn(table: SheetTable, row: number): Replacement[] {
    const line = table.rows.numbered(row)
    if (line === undefined) return []
    return Array.from(this.#textsIn(table, row), ([at, text]) => ({
      at,
      before: textOf(line.cells[at]),
      text,
    }))
  }

  /** By column index. The last correction of a cell counts. */
  #textsIn({ columns }: SheetTable, row: number): Map<number, string> {
    const texts = new Map<number, string>()
    for (const { column, text } of this.#byRow.get(row) ?? []) {
      const at = columns.findIndex(({ title }) => title === column)
      if (at >= 0) texts.set(at, text)
    }
    return texts
  }
}
