// The sheet and cell model shared by all tabular formats.

import { normalizeWord } from '../cells/words.js'
import type { SheetRows } from './sheet-rows.js'

/** Numbers and dates come from workbooks. In an address column they mean the spreadsheet mangled the value. */
export type Cell = string | number | Date | null
export type Sheet = {
  /** null for a file with a single table. */
  readonly name: string | null
  readonly rows: SheetRows
}
export type SheetRow = {
  /** The row number shown in the spreadsheet. */
  readonly row: number
  readonly cells: readonly Cell[]
  /** Values of merged cells that start in an earlier row, by column index. */
  readonly above?: ReadonlyMap<number, Cell> | null
  /** Known only where a table is drawn: `head` is its header row, and `prose` is text outside it. */
  readonly role?: 'head' | 'prose'
}

/** Placeholders that mean "empty", in several languages, as `normalizeWord` normalizes them: lower case, no final dot. */
const placeholders: ReadonlySet<string> = new Set(
  ' na n/a n.a #n/a [n/a] [n/s] none null nil undefined <empty> k.a n.v kein keine aucun aucune ninguno ninguna nessuno 无 ?'.split(
    ' ',
  ),
)

const PLACEHOLDER_CHARACTERS_MAX = 12

/** Whether the text is a placeholder for "empty", such as `n/a`, a dash or a whole rule of them. */
export function isBlankOrPlaceholder(text: string): boolean {
  if (/^[-–—_=:─═]*$/.test(text)) return true
  return text.length <= PLACEHOLDER_CHARACTERS_MAX && placeholders.has(normalizeWord(text))
}

/** Non-breaking and zero-width spaces. */
const BLANKS = /[\u00a0\u202f\u200b\ufeff]/g
const ESCAPED = /^['=]/
/** ASCII with nothing to trim or unwrap. No placeholder has a digit, or is that long. */
const TIDY = /^(?=\D*\d|.{13})[a-zA-Z\d][ -~]*$(?<! )/

/** The trimmed text; '' for an empty cell or a placeholder. */
export function textOf(cell: Cell | undefined): string {
  if (typeof cell === 'string') {
    if (TIDY.test(cell)) return cell
    const text = cell.replace(BLANKS, ' ').trim()
    const bare = ESCAPED.test(text) ? unwrapped(text) : text
    return isBlankOrPlaceholder(bare) ? '' : bare
  }
  if (cell === null || cell === undefined) return ''
  if (typeof cell === 'number') return String(cell)
  return cell.toISOString().replace(/T00:00:00.000Z$/, '')
}

let lastCells: SheetRow['cells'] = []
let lastTexts: readonly string[] = []

/** `textOf` of each cell. The last row's are kept, because reading a row, checking it and showing it all need them. */
export function textsOf({ cells }: SheetRow): readonly string[] {
  if (cells !== lastCells) {
    lastTexts = cells.map(textOf)
    lastCells = cells
  }
  return lastTexts
}

/** Removes spreadsheet escapes: `="10.0.0.1"` prevents reformatting, and `'=…` prevents evaluation. */
function unwrapped(text: string): string {
  const formula = /^="(.*)"$/s.exec(text)
  if (formula !== null) return (formula[1] ?? '').replaceAll('""', '"').trim()
  return /^'[=+\-@]/.test(text) ? text.slice(1) : text
}

export function isEmptyRow({ cells }: SheetRow): boolean {
  return cells.every(isEmpty)
}

export function isEmpty(cell: Cell | undefined): boolean {
  return cell === null || cell === undefined || cell === '' || textOf(cell) === ''
}
