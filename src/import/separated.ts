// Parses delimited text into a sheet, choosing the delimiter that gives the most consistent column count.
import { parse } from 'csv-parse/sync'
import { readAligned, readSpaced } from './aligned.js'
import { isDrawn, readDrawn } from './drawn.js'
import { CELL_CHARACTERS_MAX, COLUMNS_MAX, ROWS_MAX } from './limits.js'
import { FileRefused, tooLarge } from './refusal.js'
import type { Sheet, SheetRow } from './sheet.js'

const separators = [',', ';', '\t', '|'] as const
/** Sample size for delimiter detection. */
const SAMPLE_CHARACTERS = 64 * 1024
/** The line that Excel (`sep=;`) or PowerShell (`#TYPE …`) writes above a table. */
const PREAMBLE = /^(?:"?sep=(.)"?\n|#TYPE [^\n]*\n)/i
/** A quoted cell of a CSV file, in which bars are text. */
const QUOTED = /[,;\t]"[^"]*"/g

/** @throws FileRefused */
export function readDelimitedText(text: string): Sheet {
  if (isDrawn(text)) return { name: null, rows: drawnRows(text) }
  const lastBlankLineEnd = /^\s*/.exec(text)?.[0].lastIndexOf('\n') ?? -1
  const preamble = PREAMBLE.exec(text.slice(lastBlankLineEnd + 1))
  // Leave an empty line in place of the preamble to preserve row numbers.
  const body =
    preamble === null ? text : `\n${text.slice(lastBlankLineEnd + 1 + preamble[0].length)}`
  const droppedLines =
    preamble === null ? 0 : text.slice(0, lastBlankLineEnd + 1).split('\n').length - 1
  const separator = preamble?.[1] ?? separatorOf(body)
  // Without a delimiter, try columns that are aligned or separated by spaces.
  const spacedRows = separator === null ? (readAligned(body) ?? readSpaced(body)) : null
  const parsedRows = spacedRows ?? split(body, separator ?? ',')
  return {
    name: null,
    rows:
      droppedLines === 0
        ? parsedRows
        : parsedRows.map(one => ({ ...one, row: one.row + droppedLines })),
  }
}

function drawnRows(text: string): SheetRow[] {
  if (lineCount(text) > ROWS_MAX) throw tooManyRows()
  return readDrawn(text).map(withinWidth)
}

/** @returns null if no delimiter is found */
function separatorOf(text: string): string | null {
  const cut = text.length > SAMPLE_CHARACTERS ? text.lastIndexOf('\n', SAMPLE_CHARACTERS) : -1
  const sample = cut < 0 ? text.slice(0, SAMPLE_CHARACTERS) : text.slice(0, cut)
  let best: string | null = null
  let bestScore = 0
  for (const separator of separators) {
    const score = consistencyScore(
      separator === '|' ? sample.replace(QUOTED, '') : sample,
      separator,
    )
    if (score > bestScore) [best, bestScore] = [separator, score]
  }
  return best
}

/** The number of rows that have the most common cell count, ignoring single-cell rows. */
function consistencyScore(sample: string, separator: string): number {
  if (!sample.includes(separator)) return 0
  const counts = new Map<number, number>()
  for (const { cells } of splitSample(sample, separator)) {
    if (cells.length > 1) counts.set(cells.length, (counts.get(cells.length) ?? 0) + 1)
  }
  return Math.max(0, ...counts.values())
}

/** The sample may end inside a quoted cell, so retry with a closing quote. */
function splitSample(sample: string, separator: string): SheetRow[] {
  try {
    return split(sample, separator)
  } catch (error) {
    if (!(error instanceof FileRefused) || error.reason !== 'file-not-readable') throw error
    return split(`${sample}"`, separator)
  }
}

function split(text: string, separator: string): SheetRow[] {
  // Without quotes each line is a row, and counting them is much quicker than parsing.
  if (!text.includes('"') && lineCount(text) > ROWS_MAX) throw tooManyRows()
  let records: string[][]
  try {
    records = parse(text, {
      delimiter: separator,
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: false,
      bom: true,
      max_record_size: COLUMNS_MAX * CELL_CHARACTERS_MAX,
      record_delimiter: '\n',
      to: ROWS_MAX + 1,
    })
  } catch (error) {
    throw new FileRefused(
      'file-not-readable',
      `The table cannot be read: ${describeParseError(error)}.`,
    )
  }
  if (records.length > ROWS_MAX) throw tooManyRows()
  // A cell may have several lines; spreadsheets count rows, not lines.
  return records.map((cells, at) => withinWidth({ row: at + 1, cells }))
}

function withinWidth(line: SheetRow): SheetRow {
  if (line.cells.length <= COLUMNS_MAX) return line
  throw new FileRefused('file-too-large', `Row ${line.row} has more than ${COLUMNS_MAX} columns.`)
}

function lineCount(text: string): number {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return count
}

const tooManyRows = () => tooLarge(`has more than ${ROWS_MAX} rows`)

function describeParseError(error: unknown): string {
  const { code, lines } = error as { code?: string; lines?: number }
  if (code === 'CSV_QUOTE_NOT_CLOSED') return `a quote that opens in line ${lines} is never closed`
  return (error as Error).message.replace(/\.$/, '')
}
