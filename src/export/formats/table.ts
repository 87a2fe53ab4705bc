// CSV and workbook cells: one column per field, one row per entry.
import { stringify } from 'csv-stringify/sync'
import { columnsOf, type Entry, type EntryField, type EntryKind, entryKinds } from '../entry.js'
import type { Format } from '../format.js'

/** Without a BOM, Excel reads UTF-8 as the system's legacy encoding. */
export const BYTE_ORDER_MARK = '\uFEFF'
/** Text a spreadsheet would treat as a formula. Leading apostrophes match too, so that the escape can be undone. */
const FORMULA = /^'*[=+\-@\t\r]/

export type Cells = readonly (string | number | null)[]

export function headerOf(kinds: readonly EntryKind[]): readonly string[] {
  return ['entry', ...columnsOf(kinds)]
}

export function cellsOf(entry: Entry, columns: readonly EntryField[]): Cells {
  // `entry.entry` is the kind of the entry, such as network or address.
  return [entry.entry, ...columns.map(column => cellOf(entry[column]))]
}

function cellOf(value: Entry[EntryField]): string | number | null {
  if (value === undefined) return null
  if (typeof value === 'string' || typeof value === 'number') return value
  // A list is comma-separated, unless an item would make that ambiguous; then it is JSON.
  const isList = Array.isArray(value) && value.every(item => !/[,"[]|^\s/.test(item))
  return isList ? value.join(', ') : JSON.stringify(value)
}

export const csv: Format = {
  mediaType: 'text/csv; charset=utf-8; header=present',
  extension: 'csv',
  kinds: entryKinds,
  open({ kinds }) {
    const columns = columnsOf(kinds)
    return {
      head: BYTE_ORDER_MARK + csvText([headerOf(kinds)]),
      write: entries => csvText(entries.map(entry => cellsOf(entry, columns).map(escapeFormula))),
      end: '',
    }
  },
}

export function escapeFormula(cell: Cells[number]): Cells[number] {
  return typeof cell === 'string' && FORMULA.test(cell) ? `'${cell}` : cell
}

export function csvText(rows: readonly Cells[]): string {
  return stringify(rows as Cells[number][][], {
    record_delimiter: 'windows',
    quoted_match: /[\r\n]/,
  })
}
