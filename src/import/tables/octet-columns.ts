// Joins four columns that hold one octet each into a single address column.

import { meaningOf, normalizeHeader } from './header-words.js'
import { type Cell, isEmpty, type SheetRow, textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'

/** The header must be among this many rows at the top. */
const HEADER_SEARCH_ROWS = 20
/** `Octet 1`, `1st octet`, `Oktett1`, `Byte 1` or `IP1`, after normalization. */
const OCTET_HEADER = /^(?:ip)?(?:\d(?:st|nd|rd|th)?)?(?:o[ck]t(?:ett?o?)?|byte|ip)\d?$/

/** @returns the same rows if there are no such columns */
export function withOctetsJoined(rows: SheetRows): SheetRows {
  for (const [headerIndex, header] of [...rows.slice(0, HEADER_SEARCH_ROWS)].entries()) {
    const below = rows.get(headerIndex + 1)?.cells ?? []
    const start = below.findIndex(
      (_, at) => areOctets(below.slice(at, at + 4)) && areOctetHeaders(header.cells, at),
    )
    if (start < 0) continue
    return rows.map((row, at) => (at < headerIndex ? row : joinOctets(row, start)))
  }
  return rows
}

function areOctets(cells: readonly Cell[]): boolean {
  return cells.length === 4 && cells.every(cell => /^\d{1,3}\.?$/.test(textOf(cell)))
}

/** Either each column has its own header, or one address header is merged across all four. */
function areOctetHeaders(cells: readonly Cell[], start: number): boolean {
  const titles = [0, 1, 2, 3].map(offset => textOf(cells[start + offset]))
  if (titles.every(title => OCTET_HEADER.test(normalizeHeader(title)))) return true
  return meaningOf(titles[0] ?? '') === 'address' && titles.slice(1).every(isEmpty)
}

function joinOctets(row: SheetRow, start: number): SheetRow {
  const octets = row.cells.slice(start, start + 4)
  const isHeader = areOctetHeaders(row.cells, start)
  // A title or a total in the first of the columns stays as it is.
  if (!isHeader && octets.slice(1).every(isEmpty)) return row
  const text = isHeader ? 'IP' : octets.map(cell => textOf(cell).replace(/\.$/, '')).join('.')
  return { ...row, cells: row.cells.toSpliced(start, 4, text, null, null, null) }
}
