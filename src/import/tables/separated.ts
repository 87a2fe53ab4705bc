// Parses delimited text into a sheet, choosing the delimiter that gives the most consistent column count.

import { COLUMNS_MAX, ROWS_MAX } from '../limits.js'
import { FileRefused, RowRefused, tooLarge } from '../refusal.js'
import { readAligned, readSpaced } from './aligned.js'
import { isDrawn, readDrawn } from './boxed-tables.js'
import { isAddress } from './column-uses.js'
import { CsvRecords } from './csv-records.js'
import type { Sheet, SheetRow } from './sheet.js'
import { SheetRows } from './sheet-rows.js'
import { type SwallowedLine, swallowedLines } from './swallowed-lines.js'

const separators = [',', ';', '\t', '|'] as const
/** Sample size for delimiter detection. */
const SAMPLE_CHARACTERS = 64 * 1024
/** The line that Excel (`sep=;`) or PowerShell (`#TYPE …`) writes above a table. */
const PREAMBLE = /^(?:"?sep=(.)"?\n|#TYPE [^\n]*\n)/i
/** A quoted cell of a CSV file, in which bars are text. */
const QUOTED = /[,;\t]"[^"]*"/g

export type DelimitedSheet = Sheet & { readonly swallowed: Iterable<SwallowedLine> }

/** @throws FileRefused */
export function readDelimitedText(text: string): DelimitedSheet {
  if (isDrawn(text)) return { name: null, rows: SheetRows.of(drawnRows(text)), swallowed: [] }
  const lastBlankLineEnd = /^\s*/.exec(text)?.[0].lastIndexOf('\n') ?? -1
  const preamble = PREAMBLE.exec(text.slice(lastBlankLineEnd + 1))
  // Leave an empty line in place of the preamble to preserve row numbers.
  const body =
    preamble === null ? text : `\n${text.slice(lastBlankLineEnd + 1 + preamble[0].length)}`
  const droppedLines =
    preamble === null ? 0 : text.slice(0, lastBlankLineEnd + 1).split('\n').length - 1
  const separator = preamble?.[1] ?? separatorOf(body)
  // Without a delimiter, try columns that are aligned or separated by spaces.
  const spacedRows = separator === null ? spacedRowsOf(body) : null
  const parsedRows = spacedRows === null ? split(body, separator ?? ',') : SheetRows.of(spacedRows)
  const rows =
    droppedLines === 0
      ? parsedRows
      : parsedRows.map(one => ({ ...one, row: one.row + droppedLines }))
  // Most files have a row for each line, and are spared another pass.
  const mayHaveSwallowed =
    separator !== null && rows.length < lineCount(body) + (body.endsWith('\n') ? 0 : 1)
  return { name: null, rows, swallowed: mayHaveSwallowed ? swallowedLines(rows, separator) : [] }
}

function drawnRows(text: string): SheetRow[] {
  if (lineCount(text) > ROWS_MAX) throw tooManyRows()
  return readDrawn(text).map(withinWidth)
}

function spacedRowsOf(text: string): SheetRow[] | null {
  return (readAligned(text) ?? readSpaced(text))?.map(withinWidth) ?? null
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
    const winsTie =
      best !== null &&
      score === bestScore &&
      addressCount(sample, separator) > addressCount(sample, best)
    if (score > bestScore || winsTie) [best, bestScore] = [separator, score]
  }
  return best
}

/** The right separator leaves addresses alone in their cells. */
function addressCount(sample: string, separator: string): number {
  return sample.split('\n').flatMap(line => line.split(separator).filter(isAddress)).length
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
function splitSample(sample: string, separator: string): SheetRows {
  try {
    return split(sample, separator)
  } catch (error) {
    if (!(error instanceof FileRefused) || error.reason !== 'file-not-readable') throw error
    return split(`${sample}"`, separator)
  }
}

function split(text: string, separator: string): SheetRows {
  const { rows, unclosedAt, tooLongRow, tooWideRow } = new CsvRecords(text, separator, {
    isTyped: true,
  })
  if (unclosedAt !== null) {
    const line = lineCount(text.slice(0, unclosedAt)) + 1
    throw notReadable(`a quote that opens in line ${line} is never closed`)
  }
  if (rows.length > ROWS_MAX) throw tooManyRows()
  if (tooWideRow !== null) throw tooWide(tooWideRow)
  if (tooLongRow !== null) throw notReadable(`row ${tooLongRow} is too long`)
  return rows
}

function withinWidth(line: SheetRow): SheetRow {
  if (line.cells.length <= COLUMNS_MAX) return line
  throw tooWide(line.row)
}

function lineCount(text: string): number {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return count
}

const tooManyRows = () => tooLarge(`has more than ${ROWS_MAX} rows`)
const tooWide = (row: number) =>
  new RowRefused('file-too-large', row, ` has more than ${COLUMNS_MAX} columns.`)
const notReadable = (why: string) =>
  new FileRefused('file-not-readable', `The table cannot be read: ${why}.`)
