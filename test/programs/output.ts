// Reads an answer or a command's output as a program would: as JSON, as CSV, or as lines.
import { parse as parseCsv } from 'csv-parse/sync'
import { parse } from 'lossless-json'

export type Row = { readonly [column: string]: unknown }

/** A CSV file. Programs find its columns by their names in the header. */
export class Table {
  readonly header: readonly string[]
  readonly rows: readonly Row[]
  readonly hasByteOrderMark: boolean
  readonly lineEnd: string

  constructor(csv: string) {
    const [header = [], ...rows] = rowsOf(csv)
    this.header = header
    this.rows = rows.map(cells =>
      Object.fromEntries(header.map((name, at) => [name, cellValueOf(cells[at] ?? '')])),
    )
    this.hasByteOrderMark = csv.startsWith('\ufeff')
    this.lineEnd = /\r?\n/.exec(csv)?.[0] ?? ''
  }
}

export function rowsOf(csv: string): string[][] {
  return parseCsv(csv, { bom: true, relax_column_count: true })
}

/** JSON in a cell may gain fields, too. */
function cellValueOf(cell: string): unknown {
  return /^[[{]/.test(cell) ? (jsonOf(cell) ?? cell) : cell
}

/** Numbers keep all their digits. */
function jsonOf(text: string): unknown {
  try {
    return parse(text)
  } catch {
    return undefined
  }
}

/** One JSON document, or else the lines, each of which may be one. */
export function documentOf(text: string): unknown {
  return jsonOf(text) ?? text.split('\n').map(cellValueOf)
}
