// Reads XLSX, XLS, ODS, and HTML or XML saved as .xls, into sheets. Formulas are never evaluated; their cached results
// are used.

import { createRequire } from 'node:module'
import {
  CELLS_MAX,
  COLUMNS_MAX,
  SHEET_ROWS_MAX,
  SHEETS_MAX,
  UNPACKED_BYTES_MAX,
} from '../limits.js'
import { FileRefused } from '../refusal.js'
import type { Cell, Sheet } from './sheet.js'
import { SheetRows } from './sheet-rows.js'
import { checkUnpacked } from './unpacked-size.js'

/** A wrapper of SheetJS. Loaded lazily, as loading takes as long as parsing a thousand lines of text. */
const library = (): typeof import('node-xlsx') => createRequire(import.meta.url)('node-xlsx')

/** SheetJS notation: `r` and `c` are the 0-based row and column; `s` and `e` an area's start and end. */
type Corner = { readonly r: number; readonly c: number }
type Area = { readonly s: Corner; readonly e: Corner }
/** A SheetJS cell: `t` is the type (`e` error, `s` string), `v` the value, `f` the formula, `w` the displayed text, `r` a shared string's XML. */
type RawCell = {
  t: string
  v?: unknown
  readonly f?: string
  readonly w?: string
  readonly r?: string
}
/** `!data` has the cells by row and column, with holes. */
type RawSheet = {
  readonly '!data'?: readonly (readonly RawCell[])[]
  readonly [name: string]: unknown
}
/** The index of a sheet's first row (`top`), and the values of its merged cells (see `mergedValuesOf`). */
type Layout = { readonly top: number; readonly merged: ReadonlyMap<number, Map<number, Cell>> }

const ERROR_TEXT = '#ERROR'

/** Every ZIP-based workbook contains one of these. */
const markerFiles = ['xl/workbook.xml', 'xl/workbook.bin', 'content.xml']

/** @throws FileRefused */
export function readWorkbook(bytes: Buffer): Sheet[] {
  if (bytes.subarray(0, 2).toString('latin1') === 'PK') {
    const names = checkUnpacked(bytes, { bytesMax: UNPACKED_BYTES_MAX, cellsMax: CELLS_MAX })
    if (!markerFiles.some(name => names.has(name)))
      throw new FileRefused('file-unknown', 'This is a ZIP file, but not a workbook.')
  }
  const layouts: Layout[] = []
  // The `range` callback runs before each sheet's cells are extracted, and is the only hook that sees the raw sheet.
  const range = (sheet: RawSheet) => {
    layouts.push(layoutOf(sheet, layouts.length))
    return undefined
  }
  const sheets = translateErrors(() =>
    library().parse<Cell[]>(bytes, {
      ...{ sheetRows: SHEET_ROWS_MAX + 1, cellDates: true, cellHTML: false, UTC: true },
      ...{ raw: true, blankrows: true, dense: true, range },
    }),
  )
  return sheets.map(({ name, data }, at) => {
    const { top, merged } = layouts[at] ?? { top: 0, merged: new Map() }
    const rows = (data as unknown[][]).map((cells, index) => ({
      row: top + index + 1,
      cells: Array.from(cells, cellOf),
      above: merged.get(top + index) ?? null,
    }))
    return { name, rows: SheetRows.of(rows) }
  })
}

/** A large number in a cell that is formatted as a date gives an invalid date. */
function cellOf(value: unknown): Cell {
  if (typeof value === 'number' || value instanceof Date)
    return Number.isNaN(Number(value)) ? ERROR_TEXT : value
  return value === null || value === undefined ? null : String(value)
}

/**
 * Checks the sheet's size and returns its layout. Also replaces error cells with their formula or displayed text, so
 * that they are not skipped.
 * @throws FileRefused
 */
function layoutOf(sheet: RawSheet, sheetIndex: number): Layout {
  if (sheetIndex >= SHEETS_MAX)
    throw new FileRefused('file-too-large', `The workbook has more than ${SHEETS_MAX} sheets.`)
  const { s, e } = areaOf(String(sheet['!fullref'] ?? sheet['!ref'] ?? 'A1'))
  if (e.c >= COLUMNS_MAX) throw tooLarge(sheetIndex, `${COLUMNS_MAX} columns`)
  if (e.r >= SHEET_ROWS_MAX) throw tooLarge(sheetIndex, `${SHEET_ROWS_MAX} rows`)
  const isOwn = sheet['!data']?.[0]?.[0]?.v === 'entry'
  for (const cells of Object.values(sheet['!data'] ?? []))
    for (const cell of Object.values(cells ?? [])) {
      if (isOwn && cell?.r?.includes('\n')) cell.v = withCarriageReturns(String(cell.v), cell.r)
      if (cell?.t !== 'e') continue
      cell.t = 's'
      cell.v = cell.v === undefined && cell.f !== undefined ? `=${cell.f}` : (cell.w ?? ERROR_TEXT)
    }
  return { top: s.r, merged: mergedValuesOf(sheet, { s, e }) }
}

/** SheetJS reads CR LF as LF, but our own export must come back unchanged. */
function withCarriageReturns(text: string, xml: string): string {
  const breaks = xml.match(/_x[\da-f]{4}_\n?|\n/gi)?.filter(match => match.endsWith('\n')) ?? []
  let at = 0
  return text.replaceAll('\n', () => (/^_x000d_/i.test(breaks[at++] ?? '') ? '\r\n' : '\n'))
}

/** A merged cell has its value only in its first row. Returns that value for the rows below, by row and column. */
function mergedValuesOf(sheet: RawSheet, area: Area): Map<number, Map<number, Cell>> {
  const merged = new Map<number, Map<number, Cell>>()
  for (const { s, e } of (sheet['!merges'] ?? []) as readonly Area[]) {
    const cell = sheet['!data']?.[s.r]?.[s.c]
    if (cell?.v === undefined) continue
    for (let row = s.r + 1; row <= Math.min(e.r, area.e.r); row++) {
      const cells = merged.get(row) ?? new Map<number, Cell>()
      merged.set(row, cells.set(s.c - area.s.c, cellOf(cell.v)))
    }
  }
  return merged
}

/** @param text `A1:C20` */
function areaOf(text: string): Area {
  const [first = 'A1', last = first] = text.split(':')
  return { s: cornerOf(first), e: cornerOf(last) }
}

function cornerOf(text: string): Corner {
  const [, column = 'A', row = '1'] = /^\$?([A-Z]+)\$?(\d+)$/.exec(text) ?? []
  const c = [...column].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1
  return { r: Number(row) - 1, c }
}

function tooLarge(sheetIndex: number, what: string): FileRefused {
  return new FileRefused('file-too-large', `Sheet ${sheetIndex + 1} has more than ${what}.`)
}

function translateErrors<Result>(read: () => Result): Result {
  try {
    return read()
  } catch (error) {
    if (error instanceof FileRefused) throw error
    const { message } = error as Error
    if (/password|encrypt/i.test(message))
      throw new FileRefused(
        'file-encrypted',
        'The workbook has a password; save it without one and send it again.',
      )
    throw new FileRefused('file-not-readable', 'The workbook is damaged, or of an unknown kind.')
  }
}
