// Finds rows that ended up inside a quoted cell. Two ditto marks, or a forgotten quote, make one cell of all between them.
import { isAddress } from './column-uses.js'
import type { SheetRow } from './sheet.js'

/** `row` is the row whose cell has the line. */
export type SwallowedLine = { readonly row: number; readonly text: string }

/** The lines with an address, of those cells that have the shape of rows of their table. */
export function* swallowedLines(
  rows: Iterable<SheetRow>,
  separator: string,
): Generator<SwallowedLine> {
  for (const { row, cells } of rows)
    for (const [at, cell] of cells.entries()) {
      if (cells.length < 2 || typeof cell !== 'string' || !cell.includes('\n')) continue
      const lines = cell.split('\n').map(line => line.split(separator))
      // Its first line would complete this row, and its last would begin another.
      const endsFit = lines[0]?.length === cells.length - at && lines.at(-1)?.length === at + 1
      const hasWholeRow = lines.slice(1, -1).some(line => line.length === cells.length)
      if (!endsFit && !hasWholeRow) continue
      for (const line of lines)
        if (line.length > 1 && line.some(isAddress)) yield { row, text: line.join(separator) }
    }
}
