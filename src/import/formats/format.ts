// Interfaces for detecting and reading formats other than plain tables. `read` adds what it finds to `rows`.

import type { RowEmitter } from '../row-emitter.js'
import { isEmptyRow, type SheetRow } from '../tables/sheet.js'
import type { SheetRows } from '../tables/sheet-rows.js'

export type TextFormat = {
  /** The format's name, as reported to the user. */
  readonly kind: string
  /** Whether the text looks like this format. */
  recognizes(text: string): boolean
  /** @throws FileRefused */
  read(text: string, rows: RowEmitter): void
  /** For a format with secrets: the text with all its lines and addresses, but nothing else that must not be quoted. */
  quotable?(text: string): string
  /** For a cloud's JSON: a `read` that places each file's networks by what all these parsed files contain. */
  forListing?(documents: readonly unknown[]): TextFormat['read']
}
/** A format whose files are first split into rows and cells. */
export type TableFormat = {
  /** The format's name, as reported to the user. */
  readonly kind: string
  /** Whether the rows look like this format. */
  recognizes(lines: SheetRows): boolean
  read(lines: SheetRows, rows: RowEmitter): void
}

/** How far to search for the header, as title rows may precede it. */
const HEADER_SEARCH_ROWS_MAX = 20

/** The first header row near the start of the file, or null. */
export function findHeaderRow(
  lines: SheetRows,
  isHeader: (line: SheetRow) => boolean,
): SheetRow | null {
  let searched = 0
  for (const line of lines) {
    if (isEmptyRow(line)) continue
    if (isHeader(line)) return line
    if (++searched === HEADER_SEARCH_ROWS_MAX) break
  }
  return null
}

const SAMPLE_CHARACTERS = 20_000

/** The trimmed lines at the start of a file, without empty ones and comments; for detecting its format. */
export function firstLines(text: string): string[] {
  const lines = text.slice(0, SAMPLE_CHARACTERS).split('\n')
  if (text.length > SAMPLE_CHARACTERS) lines.pop()
  return lines.map(line => line.trim()).filter(line => line !== '' && !line.startsWith('#'))
}

/** Each line with its 1-based number, trimmed. */
export function* numberedLines(text: string): Generator<readonly [row: number, line: string]> {
  for (let [row, start] = [1, 0]; start <= text.length; row++) {
    const next = text.indexOf('\n', start) + 1 || text.length + 1
    yield [row, text.slice(start, next - 1).trim()]
    start = next
  }
}
