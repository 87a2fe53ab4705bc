// Aligned tables, each column as wide as its widest cell. In a narrow terminal, long text is truncated rather than
// wrapped, and optional columns are dropped.
import { type Column, formatCell, type Output } from './output.js'
import { batchesOf, type Rows } from './spool.js'

const GAP = '  '
/** Text truncated to less than this would be meaningless. */
const TEXT_CHARS_MIN = 8
const NOT_ASCII = /[^\p{ASCII}]/u

/** Measures and truncates text by display width. */
type Measure = {
  readonly width: (text: string) => number
  readonly truncate: (text: string, width: number) => string
}

const ascii: Measure = {
  width: text => text.length,
  truncate: (text, width) => (text.length <= width ? text : `${text.slice(0, width - 1)}…`),
}

type Look = Pick<Output, 'columns' | 'paint'>

export async function table<Row>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  look: Look,
): Promise<string> {
  return (await Array.fromAsync(tablePieces(columns, rows, look))).join('').slice(0, -1)
}

/** Reads the rows twice: once to measure the columns, and once to yield their lines, a few at a time. */
export async function* tablePieces<Row>(
  allColumns: readonly Column<Row>[],
  rows: Rows<Row>,
  { columns: terminalWidth, paint }: Look,
): AsyncGenerator<string> {
  const columns = [...allColumns]
  const cellsOf = (row: Row): string[] => columns.map(column => formatCell(column.value(row)))
  const widest = columns.map(() => 0)
  let measure = ascii
  const widen = async (lines: readonly (readonly string[])[]): Promise<void> => {
    if (measure === ascii) measure = await measureFor(lines)
    for (const line of lines)
      for (const [index, cell] of line.entries())
        widest[index] = Math.max(widest[index] ?? 0, measure.width(cell))
  }
  await widen([columns.map(column => column.title)])
  for (const batch of batchesOf(rows)) await widen(batch.map(cellsOf))
  while (terminalWidth !== null && minimumWidth(widest, columns) > terminalWidth) {
    const droppedIndex = columns.findLastIndex(column => column.optional)
    if (droppedIndex < 0) break
    columns.splice(droppedIndex, 1)
    widest.splice(droppedIndex, 1)
  }
  const widths = terminalWidth === null ? widest : fitWidths(widest, columns, terminalWidth)
  /** @param row null for the titles */
  const lineOf = (cells: readonly string[], row: Row | null): string => {
    const padded = widths.map((width, index) => {
      const shown = measure.truncate(cells[index] ?? '', width)
      const colour = row === null ? 'strong' : columns[index]?.colour?.(row)
      const painted = colour == null ? shown : paint[colour](shown)
      const isLast = index === widths.length - 1
      return isLast ? painted : painted + ' '.repeat(Math.max(0, width - measure.width(shown)))
    })
    return `${padded.join(GAP).trimEnd()}\n`
  }
  const titles = columns.map(column => column.title)
  yield lineOf(titles, null)
  for (const batch of batchesOf(rows)) yield batch.map(row => lineOf(cellsOf(row), row)).join('')
}

/** The table's width with every free-text column (`column.text`) truncated to the minimum. */
function minimumWidth<Row>(widest: readonly number[], columns: readonly Column<Row>[]): number {
  const minimums = widest.map((width, index) =>
    columns[index]?.text ? Math.min(width, TEXT_CHARS_MIN) : width,
  )
  return minimums.reduce((sum, width) => sum + width + GAP.length, -GAP.length)
}

/**
 * Shrinks the widest text columns first; if that is not enough, cuts lines at the terminal's edge.
 * @returns the widths of the visible columns
 */
function fitWidths<Row>(
  widest: readonly number[],
  columns: readonly Column<Row>[],
  terminalWidth: number,
): number[] {
  const widths = [...widest]
  const excess = () =>
    widths.reduce((sum, width) => sum + width + GAP.length, -GAP.length) - terminalWidth
  while (excess() > 0) {
    const textWidths = widths.map((width, index) => (columns[index]?.text ? width : 0))
    const maxWidth = Math.max(...textWidths)
    if (maxWidth <= TEXT_CHARS_MIN) break
    const index = textWidths.indexOf(maxWidth)
    widths[index] = Math.max(TEXT_CHARS_MIN, maxWidth - excess())
  }
  let remaining = terminalWidth
  return widths.flatMap(width => {
    const shown = Math.min(width, remaining)
    remaining -= shown + GAP.length
    return shown > 0 ? [shown] : []
  })
}

/** @param terminalWidth null = unlimited */
export async function truncateLine(line: string, terminalWidth: number | null): Promise<string> {
  return terminalWidth === null ? line : (await measureFor([[line]])).truncate(line, terminalWidth)
}

/** CJK characters take two columns and combining marks none. ASCII-only tables skip loading the libraries. */
async function measureFor(cells: readonly (readonly string[])[]): Promise<Measure> {
  if (!cells.some(line => line.some(cell => NOT_ASCII.test(cell)))) return ascii
  const [{ default: width }, { default: truncate }] = await Promise.all([
    import('string-width'),
    import('cli-truncate'),
  ])
  return { width, truncate }
}
