// Reads space-aligned tables, as printed in a terminal.
import { addressLabelOf } from './header-labels.js'
import { meaningOf } from './header-words.js'
import type { SheetRow } from './sheet.js'

/** Rows sampled to detect the columns. */
const SAMPLE_ROWS = 2000

/** @returns null if the text is not an aligned table */
export function readAligned(text: string): SheetRow[] | null {
  const lines = text.split('\n')
  const headerLine = lines.findIndex(line => knownHeaderCount(line) >= 2)
  if (headerLine < 0) return null
  const starts = columnStarts(
    lines[headerLine] ?? '',
    lines.slice(headerLine, headerLine + SAMPLE_ROWS),
  )
  if (starts.length < 2) return null
  return lines.map((line, at) => ({
    row: at + 1,
    cells: at < headerLine ? [line] : starts.map((start, n) => line.slice(start, starts[n + 1])),
  }))
}

/** Reads headerless, space-separated rows, such as a router's neighbour table. @returns null if not a table */
export function readSpaced(text: string): SheetRow[] | null {
  const rows = text.split('\n').map((line, at) => ({
    row: at + 1,
    cells: line.trim().split(/\s+/),
  }))
  const filled = rows.slice(0, SAMPLE_ROWS).filter(({ cells }) => cells[0] !== '')
  const widths = new Map<number, number>()
  for (const { cells } of filled) widths.set(cells.length, (widths.get(cells.length) ?? 0) + 1)
  const isTable = [...widths].some(([width, count]) => width > 1 && count > filled.length / 2)
  return isTable ? rows : null
}

/** Counts the known headers in a line, splitting at wide gaps. */
function knownHeaderCount(line: string): number {
  return line.split(/\s{2,}/).filter(word => (meaningOf(word) ?? addressLabelOf(word)) !== null)
    .length
}

/** Column starts: offsets where a header word begins and all rows have whitespace just before. */
function columnStarts(headerLine: string, lines: readonly string[]): number[] {
  const starts: number[] = []
  for (const { index, 0: word } of headerLine.matchAll(/\S+/g)) {
    const hasGapBefore = index === 0 || lines.every(line => /^\s?$/.test(line.charAt(index - 1)))
    // The second word of a header may reach beyond all the cells below it.
    const before = headerLine.slice(starts.at(-1), index)
    const isBlank = (line: string) => /^[\s=-]*$/.test(line.slice(index, index + word.length + 1))
    const isSecondWord = /\S $/.test(before) && !meaningOf(before) && lines.slice(1).every(isBlank)
    if (hasGapBefore && !isSecondWord) starts.push(starts.length === 0 ? 0 : index)
  }
  return starts
}
