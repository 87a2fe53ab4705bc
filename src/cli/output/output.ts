// Output formatting: tables and text for humans; JSON, YAML and CSV for scripts.
import { escapeControls } from '../../lib/index.js'
import type { Paint } from './terminal.js'
import type { WarningPrinter } from './warnings.js'

export const FORMATS = ['table', 'wide', 'json', 'yaml', 'csv'] as const
export type Format = (typeof FORMATS)[number]

export type Column<Row> = {
  readonly title: string
  readonly value: (row: Row) => unknown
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
  else output.write(await machineText(output, answer, [answer].flat() as object[]))
}

export type List<Answer, Row> = {
  readonly answer: Answer
  readonly rows: readonly Row[]
  /** The response field that holds the rows; absent if the response is a bare array. */
  readonly rowsField?: string
  readonly columns: readonly Column<Row>[]
  /** Printed instead of an empty table. */
  readonly emptyText: string
}

/** Prints a list in the requested format and order. */
export async function showList<Answer, Row extends object>(
  output: Output,
  { answer, rows, rowsField, columns, emptyText }: List<Answer, Row>,
): Promise<void> {
  const { format, sort, choice } = output
  const sorted = sort === null ? rows : (await import('./sorting.js')).sortRows(rows, sort, columns)
  if (isHumanReadable(output)) {
    const shown =
      choice === null
        ? columns.filter(column => (!column.wide || format === 'wide') && !isUnused(column, rows))
        : (await import('./columns.js'))
            .chooseColumns(choice, rows, columns)
            .map(column => ({ ...column, title: column.title.toUpperCase() }))
    const text =
      rows.length === 0
        ? emptyText
        : await (await import('./table.js')).table(shown, sorted, output)
    output.write(`${text}\n`)
    if (rows.length === 0) await output.onEmptyTable?.()
    return
  }
  const sortedAnswer = rowsField === undefined ? sorted : { ...answer, [rowsField]: sorted }
  output.write(await machineText(output, sortedAnswer, sorted))
}

function isUnused<Row>({ sparse, value }: Column<Row>, rows: readonly Row[]): boolean {
  return sparse === true && rows.every(row => formatCell(value(row)) === '-')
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

/** JSON and YAML show the whole response; CSV shows only `rows`. */
async function machineText(
  { format, choice }: Output,
  answer: unknown,
  rows: readonly object[],
): Promise<string> {
  if (format === 'yaml') return (await import('yaml')).stringify(answer)
  if (format === 'csv') return (await import('./csv.js')).csvOf(rows, choice)
  return `${await jsonText(answer)}\n`
}

/** JSON.stringify throws on bigint; lossless-json is slow to load, so it is only the fallback. */
async function jsonText(answer: unknown): Promise<string | undefined> {
  try {
    return JSON.stringify(answer, null, 2)
  } catch {
    return (await import('lossless-json')).stringify(answer, null, 2)
  }
}
