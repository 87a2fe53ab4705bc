// Output formatting: tables and text for humans; JSON, YAML and CSV for scripts.
import { escapeControls } from '../../lib/index.js'
import { batchesOf, type Rows } from './spool.js'
import type { Paint } from './terminal.js'
import type { WarningPrinter } from './warnings.js'

export const FORMATS = ['table', 'wide', 'json', 'yaml', 'csv'] as const
export type Format = (typeof FORMATS)[number]

export type Column<Row> = {
  readonly title: string
  readonly value: (row: Row) => unknown
  /** What --sort compares if `value` is formatted text, such as a percentage, a duration or a local time. */
  readonly sortValue?: (row: Row) => unknown
  /** Only with `-o wide`. */
  readonly wide?: boolean
  /** Marks a column of long text, which is truncated first in a narrow terminal. */
  readonly text?: boolean
  /** Dropped if the terminal is too narrow, rightmost first. */
  readonly optional?: boolean
  /** Left out if no row has a value. */
  readonly sparse?: boolean
  readonly colour?: (row: Row) => keyof Paint | null
}

/** @param name as given to --columns or --sort, where scripts may still call the owner `for` */
export function hasTitle({ title }: { readonly title: string }, name: string): boolean {
  const wanted = name.toLowerCase()
  return title.toLowerCase() === wanted || (title === 'OWNER' && wanted === 'for')
}

export type ColumnChoice = {
  /** In lower case. */
  readonly names: readonly string[]
  /** Such as `network list`. */
  readonly command: string
}

export type Output = {
  readonly format: Format
  readonly write: (text: string) => void
  /** Resolves once the reader has taken what was written. */
  readonly flush: () => Promise<void>
  readonly warnings: WarningPrinter
  /** Fields to sort by, `-` for descending; null = the server's order. */
  readonly sort: string | null
  /** What --columns names; null = the usual ones. */
  readonly choice: ColumnChoice | null
  /** Terminal width; null = not a terminal, so nothing is truncated. */
  readonly columns: number | null
  /** Functions that colour text, or leave it unchanged if colours are off. */
  readonly paint: Paint
  readonly onEmptyTable?: () => Promise<void>
}

/** Prints a response in the requested format, using `formatText` for the human-readable ones. */
export async function show<Answer>(
  output: Output,
  answer: Answer,
  formatText: (answer: Answer) => string,
): Promise<void> {
  if (isHumanReadable(output)) output.write(`${formatText(answer)}\n`)
  else if (output.format === 'csv') await writeCsv(output, [answer].flat() as object[])
  else output.write(await documentText(output, answer))
}

export type List<Answer, Row> = {
  readonly answer: Answer
  readonly rows: Rows<Row>
  /** The response field that holds the rows; absent if the response is a bare array. */
  readonly rowsField?: string
  readonly columns: readonly Column<Row>[]
  /** Printed instead of an empty table. */
  readonly emptyText: string
}

/** Prints a list in the requested format and order, a few rows at a time. */
export async function showList<Answer, Row extends object>(
  output: Output,
  { answer, rows, rowsField, columns, emptyText }: List<Answer, Row>,
): Promise<void> {
  const { format, sort, choice } = output
  const sorted = sort === null ? rows : (await import('./sorting.js')).sortRows(rows, sort, columns)
  if (format === 'csv') return writeCsv(output, sorted)
  if (!isHumanReadable(output)) {
    const answerWith = (some: readonly unknown[]): unknown =>
      rowsField === undefined ? some : { ...answer, [rowsField]: some }
    return writePieces(output, documentPieces(output, sorted, answerWith))
  }
  if (rows.length === 0) {
    output.write(`${emptyText}\n`)
    return output.onEmptyTable?.()
  }
  const shown =
    choice === null
      ? columns.filter(column => (!column.wide || format === 'wide') && !isUnused(column, rows))
      : (await import('./columns.js'))
          .chooseColumns(choice, rows, columns)
          .map(column => ({ ...column, title: column.title.toUpperCase() }))
  await writePieces(output, (await import('./table.js')).tablePieces(shown, sorted, output))
}

function isUnused<Row>({ sparse, value }: Column<Row>, rows: Rows<Row>): boolean {
  return sparse === true && Iterator.from(rows).every(row => formatCell(value(row)) === '-')
}

async function writeCsv(output: Output, rows: Rows<object>): Promise<void> {
  await writePieces(output, (await import('./csv.js')).csvPieces(rows, output.choice))
}

/** Waits for the reader after each piece, so that the text does not pile up in front of a slow one. */
async function writePieces(
  { write, flush }: Output,
  pieces: Iterable<string> | AsyncIterable<string>,
): Promise<void> {
  for await (const piece of pieces) {
    write(piece)
    await flush()
  }
}

/** One `name: value` line per field. */
export function formatFields(fields: object): string {
  const entries = Object.entries(fields)
  const width = Math.max(...entries.map(([name]) => name.length))
  return entries
    .map(([name, value]) => `${`${name}:`.padEnd(width + 2)}${formatCell(value)}`)
    .join('\n')
}

/** Always returns a single line. */
export function formatCell(value: unknown): string {
  if (value === null || value === undefined || value === '') return '-'
  if (Array.isArray(value))
    return value.length === 0 ? '-' : escapeControls(value.map(String).join(','))
  // JSON leaves DEL, C1 and bidi controls as they are.
  return escapeControls(
    typeof value === 'object' ? JSON.stringify(value, bigintReplacer) : String(value),
  )
}

export function isHumanReadable({ format }: Pick<Output, 'format'>): boolean {
  return format === 'table' || format === 'wide'
}

function bigintReplacer(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? value.toString() : value
}

/** JSON and YAML show the whole response. */
async function documentText({ format }: Output, answer: unknown): Promise<string> {
  if (format === 'yaml') return (await import('yaml')).stringify(answer)
  return `${await jsonText(answer)}\n`
}

/**
 * The text of `documentText` for a whole list. Each batch is formatted inside the response, which gives it its
 * indentation, and is then cut out of it. A placeholder row shows where to cut.
 */
async function* documentPieces(
  output: Output,
  rows: Rows<object>,
  answerWith: (rows: readonly unknown[]) => unknown,
): AsyncGenerator<string> {
  if (rows.length === 0) return yield await documentText(output, answerWith([]))
  const placeholder = crypto.randomUUID()
  const frame = await documentText(output, answerWith([placeholder]))
  const position = frame.indexOf(placeholder)
  const head = frame.slice(0, frame.lastIndexOf('\n', position) + 1)
  const tail = frame.slice(frame.indexOf('\n', position))
  let lead = head
  for (const batch of batchesOf(rows)) {
    const text = await documentText(output, answerWith(batch))
    yield lead + text.slice(head.length, -tail.length)
    lead = output.format === 'yaml' ? '\n' : ',\n'
  }
  yield tail
}

/** JSON.stringify throws on bigint; lossless-json is slow to load, so it is only the fallback. */
async function jsonText(answer: unknown): Promise<string | undefined> {
  try {
    return JSON.stringify(answer, null, 2)
  } catch {
    return (await import('lossless-json')).stringify(answer, null, 2)
  }
}
