// Finds tables that are placed side by side in a sheet, and therefore share their rows.
import { keyMeanings, type Meaning, meaningOf, normalizeHeader } from './header-words.js'
import { type SheetRow, textOf } from './sheet.js'

/** Column indexes; `end` is exclusive. */
export type Span = { readonly start: number; readonly end: number }

const WHOLE: readonly Span[] = [{ start: 0, end: Number.POSITIVE_INFINITY }]

/** A new table starts where the first header repeats, after an empty column or with all the same headers. */
export function spansOf({ cells }: SheetRow): readonly Span[] {
  const titles = cells.map(cell => normalizeHeader(textOf(cell)))
  const first = titles.find(title => title !== '')
  const starts = titles.flatMap((title, at) => (title === first ? [at] : []))
  if (starts.length < 2) return WHOLE
  const headers = starts.map((start, n) =>
    titles.slice(start, starts[n + 1]).filter(title => title !== ''),
  )
  const areTables = headers.every(
    (tableHeaders, n) =>
      tableHeaders.some(title => keyMeanings.has(meaningOf(title) as Meaning)) &&
      (tableHeaders.join() === headers[0]?.join() || titles[(starts[n] ?? 0) - 1] === ''),
  )
  if (!areTables) return WHOLE
  return starts.map((start, n) => ({
    start: n === 0 ? 0 : start,
    end: starts[n + 1] ?? Number.POSITIVE_INFINITY,
  }))
}

/**
 * The title rows of each table. A table without titles continues the table to its left, and shares that one's titles.
 */
export function titlesBySpan(titles: readonly SheetRow[], spans: readonly Span[]): SheetRow[][] {
  let previous: SheetRow[] = []
  return spans.map(({ start, end }) => {
    const spanTitles = titles.map(({ row, cells }) => ({ row, cells: cells.slice(start, end) }))
    if (spanTitles.some(({ cells }) => cells.some(cell => textOf(cell) !== '')))
      previous = spanTitles
    return previous
  })
}
