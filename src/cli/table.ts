// Aligned tables, each column as wide as its widest cell. In a narrow terminal, long text is truncated rather than
// wrapped, and optional columns are dropped.
import { type Column, formatCell, type Output } from './output.js'

const GAP = '  '
/** Text truncated to less than this would be meaningless. */
const TEXT_CHARS_MIN = 8
const NOT_ASCII = /[^\p{ASCII}]/u

/** Measures and truncates text by display width. */
type Measure = {
  readonly width: (text: string) => number
  readonly cut: (text: string, width: number) => string
}

const ascii: Measure = {
  width: text => text.length,
  cut: (text, width) => (text.length <= width ? text : `${text.slice(0, width - 1)}…`),
}

export async function table<Row>(
  columns: readonly Column<Row>[],
  rows: readonly Row[],
  { columns: room, paint }: Pick<Output, 'columns' | 'paint'>,
): Promise<string> {
  const cells = [
    columns.map(column => column.title),
    ...rows.map(row => columns.map(column => formatCell(column.value(row)))),
  ]
  const { width, cut } = await measureFor(cells)
  const widest = columns.map((_, at) =>
    cells.reduce((most, line) => Math.max(most, width(line[at] ?? '')), 0),
  )
  if (room !== null && leastWidth(widest, columns) > room) {
    const spare = columns.findLastIndex(column => column.spare)
    if (spare >= 0) return table(columns.toSpliced(spare, 1), rows, { columns: room, paint })
  }
  const widths = room === null ? widest : fitted(widest, columns, room)
  return cells
    .map((line, row) => {
      const padded = line.slice(0, widths.length).map((cell, at) => {
        const shown = cut(cell, widths[at] ?? 0)
        const colour = row === 0 ? 'strong' : columns[at]?.colour?.(rows[row - 1] as Row)
        const painted = colour == null ? shown : paint[colour](shown)
        const isLast = at === widths.length - 1
        return isLast
          ? painted
          : painted + ' '.repeat(Math.max(0, (widths[at] ?? 0) - width(shown)))
      })
      return padded.join(GAP).trimEnd()
    })
    .join('\n')
}

/** The table's width with every text column truncated to the minimum. */
function leastWidth<Row>(widest: readonly number[], columns: readonly Column<Row>[]): number {
  const least = widest.map((width, at) =>
    columns[at]?.text ? Math.min(width, TEXT_CHARS_MIN) : width,
  )
  return least.reduce((sum, width) => sum + width + GAP.length, -GAP.length)
}

/**
 * Shrinks the widest text columns first; if that is not enough, cuts lines at the terminal's edge.
 * @returns the widths of the visible columns
 */
function fitted<Row>(
  widest: readonly number[],
  columns: readonly Column<Row>[],
  room: number,
): number[] {
  const widths = [...widest]
  const excess = () => widths.reduce((sum, width) => sum + width + GAP.length, -GAP.length) - room
  while (excess() > 0) {
    const texts = widths.map((width, at) => (columns[at]?.text ? width : 0))
    const most = Math.max(...texts)
    if (most <= TEXT_CHARS_MIN) break
    const at = texts.indexOf(most)
    widths[at] = Math.max(TEXT_CHARS_MIN, most - excess())
  }
  let left = room
  return widths.flatMap(width => {
    const shown = Math.min(width, left)
    left -= shown + GAP.length
    return shown > 0 ? [shown] : []
  })
}

/** @param room terminal width; null = unlimited */
export async function cutLine(line: string, room: number | null): Promise<string> {
  return room === null ? line : (await measureFor([[line]])).cut(line, room)
}

/** CJK characters take two columns and combining marks none. ASCII-only tables skip loading the libraries. */
async function measureFor(cells: readonly (readonly string[])[]): Promise<Measure> {
  if (!cells.some(line => line.some(cell => NOT_ASCII.test(cell)))) return ascii
  const [{ default: width }, { default: cut }] = await Promise.all([
    import('string-width'),
    import('cli-truncate'),
  ])
  return { width, cut }
}
