// CSV and workbook cells: one column per field, one row per entry.
import {
  columnsOf,
  type Entry,
  type EntryField,
  type EntryKind,
  entryKinds,
  STAMP_COLUMN,
} from '../entry.js'
import type { Format } from '../format.js'

/** Without a BOM, Excel reads UTF-8 as the system's legacy encoding. */
export const BYTE_ORDER_MARK = '\uFEFF'
/** Text a spreadsheet would treat as a formula. Leading apostrophes match too, so that the escape can be undone. */
const FORMULA = /^'*[=+\-@\t\r]/
const NEEDS_QUOTES = /[",\r\n]/
/** Text that may be a formula or need quotes. Most is neither, and one test then does for both. */
const NOT_PLAIN = /^['=+\-@\t]|[",\r\n]/

export type Cells = readonly (string | number | null)[]

export function headerOf(kinds: readonly EntryKind[]): readonly string[] {
  return ['entry', ...columnsOf(kinds), STAMP_COLUMN]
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
    const header = headerOf(kinds)
    const lineOf = lineWriter(header)
    return {
      head: BYTE_ORDER_MARK + csvText([header]),
      write: entries => entries.map(lineOf).join(''),
      end: '',
    }
  },
}

/** An entry fills only a few of some fifty columns, so a line is made from its fields, and commas fill the gaps. */
function lineWriter(header: readonly string[]): (entry: Entry) => string {
  const columnOf = new Map(header.map((name, column) => [name, column]))
  const commas = header.map((_, count) => ','.repeat(count))
  const cells = header.map(() => '')
  return entry => {
    for (const field in entry) {
      const value = entry[field as EntryField]
      const column = value === undefined ? undefined : columnOf.get(field)
      if (column !== undefined) cells[column] = safeText(cellOf(value))
    }
    let line = ''
    let written = 0
    for (let column = 0; column < cells.length; column++) {
      const cell = cells[column]
      if (cell === '') continue
      line += `${commas[column - written]}${cell}`
      written = column
      cells[column] = ''
    }
    return `${line}${commas[cells.length - 1 - written]}\r\n`
  }
}

function safeText(cell: Cells[number]): string {
  return typeof cell === 'string' && !NOT_PLAIN.test(cell) ? cell : csvCell(escapeFormula(cell))
}

export function escapeFormula(cell: Cells[number]): Cells[number] {
  return typeof cell === 'string' && FORMULA.test(cell) ? `'${cell}` : cell
}

/** RFC 4180. Not by csv-stringify, which takes longer for a row than all the rest of an export. */
export function csvText(rows: readonly Cells[]): string {
  return rows.map(row => `${row.map(csvCell).join(',')}\r\n`).join('')
}

function csvCell(cell: Cells[number]): string {
  const text = String(cell ?? '')
  return NEEDS_QUOTES.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
