// Finds tables that are placed side by side in a sheet, and therefore share their rows.
import { type ColumnMeaning, keyMeanings, meaningOf, normalizeHeader } from './header-words.js'
import { type SheetRow, textOf } from './sheet.js'

/** Column indexes; `end` is exclusive. */
export type Span = { readonly start: number; readonly end: number }

const WHOLE: readonly Span[] = [{ start: 0, end: Number.POSITIVE_INFINITY }]

/**
 * Splits a header row into tables, each starting where the first header repeats. Every table needs a key column (such
 * as the address), and must either follow an empty column or have the same headers as the first table.
 */
export function spansOf({ cells }: SheetRow): readonly Span[] {
  const headers = cells.map(cell => normalizeHeader(textOf(cell)))
  const first = headers.find(header => header !== '')
  const starts = headers.flatMap((header, at) => (header === first ? [at] : []))
  if (starts.length < 2) return WHOLE
  const headersByTable = starts.map((start, n) =>
    headers.slice(start, starts[n + 1]).filter(header => header !== ''),
  )
  const areTables = headersByTable.every(
    (tableHeaders, n) =>
      tableHeaders.some(header => keyMeanings.has(meaningOf(header) as ColumnMeaning)) &&
      (tableHeaders.join() === headersByTable[0]?.join() || headers[(starts[n] ?? 0) - 1] === ''),
  )
  if (!areTables) return WHOLE
  return starts.map((start, n) => ({
    start: n === 0 ? 0 : start,
    end: starts[n + 1] ?? Number.POSITIVE_INFINITY,
  }))
}

/**
 * Each table's part of the title rows (the rows above the headers). A table without titles continues the one to its
 * left, and gets the same titles.
 */
export function titlesBySpan(titles: readonly SheetRow[], spans: readonly Span[]): SheetRow[][] {
  let previous: SheetRow[] = []
  return spans.map(({ start, end }) => {
    const spanTitles = titles.map(one => ({ ...one, cells: one.cells.slice(start, end) }))
    if (spanTitles.some(({ cells }) => cells.some(cell => textOf(cell) !== '')))
      previous = spanTitles
    return previous
  })
}
