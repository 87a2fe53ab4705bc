// Finds tables that share their rows because they stand next to each other.
import { keyMeanings, type Meaning, meaningOf, simplified } from './header-words.js'
import { type SheetRow, textOf } from './sheet.js'

/** Column indexes; `end` is exclusive. */
export type Span = { readonly start: number; readonly end: number }

const WHOLE: readonly Span[] = [{ start: 0, end: Number.POSITIVE_INFINITY }]

/** A new table starts where the first header repeats, after an empty column or with all the same headers. */
export function spansOf({ cells }: SheetRow): readonly Span[] {
  const titles = cells.map(cell => simplified(textOf(cell)))
  const first = titles.find(title => title !== '')
  const starts = titles.flatMap((title, at) => (title === first ? [at] : []))
  if (starts.length < 2) return WHOLE
  const headers = starts.map((start, n) =>
    titles.slice(start, starts[n + 1]).filter(title => title !== ''),
  )
  const areTables = headers.every(
    (own, n) =>
      own.some(title => keyMeanings.has(meaningOf(title) as Meaning)) &&
      (own.join() === headers[0]?.join() || titles[(starts[n] ?? 0) - 1] === ''),
  )
  if (!areTables) return WHOLE
  return starts.map((start, n) => ({
    start: n === 0 ? 0 : start,
    end: starts[n + 1] ?? Number.POSITIVE_INFINITY,
  }))
}

/** A table with nothing above it continues the one to its left, and shares its titles. */
export function titlesBySpan(titles: readonly SheetRow[], spans: readonly Span[]): SheetRow[][] {
  let previous: SheetRow[] = []
  return spans.map(({ start, end }) => {
    const own = titles.map(({ row, cells }) => ({ row, cells: cells.slice(start, end) }))
    if (own.some(({ cells }) => cells.some(cell => textOf(cell) !== ''))) previous = own
    return previous
  })
}
