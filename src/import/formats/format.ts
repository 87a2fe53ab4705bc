// Interfaces for detecting and reading formats other than plain tables. `read` adds what it finds to `rows`.
import type { RowEmitter } from '../rows.js'
import { isEmptyRow, type SheetRow } from '../sheet.js'

export type TextFormat = {
  /** The format's name, as reported to the user. */
  readonly kind: string
  /** Whether the text looks like this format. */
  recognizes(text: string): boolean
  /** @throws FileRefused */
  read(text: string, rows: RowEmitter): void
}
/** A format whose files are first split into rows and cells. */
export type TableFormat = {
  /** The format's name, as reported to the user. */
  readonly kind: string
  /** Whether the rows look like this format. */
  recognizes(lines: readonly SheetRow[]): boolean
  read(lines: readonly SheetRow[], rows: RowEmitter): void
}

/** How far to search for the header, as title rows may precede it. */
const HEADER_SEARCH_ROWS_MAX = 20

/** The first header row near the start of the file, or null. */
export function findHeaderRow(
  lines: readonly SheetRow[],
  isHeader: (line: SheetRow) => boolean,
): SheetRow | null {
  return (
    lines
      .filter(line => !isEmptyRow(line))
      .slice(0, HEADER_SEARCH_ROWS_MAX)
      .find(isHeader) ?? null
  )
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
  for (const [at, line] of text.split('\n').entries()) yield [at + 1, line.trim()]
}
