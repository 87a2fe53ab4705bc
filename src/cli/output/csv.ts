// Rows as CSV: a column for every field that any row has.
import { type Options, stringify } from 'csv-stringify/sync'
import { stringify as stringifyJson } from 'lossless-json'
import { escapeControls } from '../../lib/index.js'
import { chooseColumns, fieldsOf } from './columns.js'
import type { ColumnChoice } from './output.js'
import { batchesOf, mapRows, type Rows, Spool } from './spool.js'

type Row = { readonly [field: string]: unknown }

const NOT_ASCII = /[^\p{ASCII}]/u
/** Without it, Excel on Chinese Windows reads UTF-8 as GBK. */
const BYTE_ORDER_MARK = '\uFEFF'
/** Fields that hold several figures. Each figure gets a column at the end, such as `fullness_used`. */
const FIGURE_FIELDS = ['fullness', 'adopted']
/** A cell can hold tabs and line breaks, and scripts read those as they are. */
const CONTROLS_IN_TEXT = /[^\P{Cc}\t\n\r]/gu
const BETWEEN_BREAKS = /[^\t\n\r]+/g

const CELL_OPTIONS: Options = {
  // Cells that look like formulas get an apostrophe.
  escape_formulas: true,
  quoted_match: /[\r\n]/,
  cast: {
    boolean: String,
    bigint: String,
    string: text => text.replace(CONTROLS_IN_TEXT, escapeControls),
    object: value => nestedText(value).replace(BETWEEN_BREAKS, escapeControls),
  },
}

function nestedText(value: object): string {
  const isFlatList = Array.isArray(value) && value.every(item => typeof item !== 'object')
  return isFlatList ? value.join(',') : (stringifyJson(value) ?? '')
}

/** @throws UsageError if a chosen column is unknown */
export function* csvPieces(answers: Rows<object>, choice: ColumnChoice | null): Generator<string> {
  const rows = mapRows(answers as Rows<Row>, withFigures)
  const header =
    choice === null
      ? [...fieldsOf(answers).union(fieldsOf(rows))]
      : chooseColumns(choice, rows).map(({ title }) => title)
  if (header.length === 0) return yield '\n'
  // The byte order mark comes first, but depends on all of the text.
  const pieces = new Spool<string>({ blockRows: 1 })
  let isAscii = true
  const addLines = (lines: unknown[][]): void => {
    const text = stringify(lines, CELL_OPTIONS)
    isAscii &&= !NOT_ASCII.test(text)
    pieces.add([text])
  }
  addLines([header])
  for (const batch of batchesOf(rows)) addLines(batch.map(row => header.map(field => row[field])))
  if (!isAscii) yield BYTE_ORDER_MARK
  yield* pieces
}

/** One row of a stream, with every cell in quotes. */
export function csvLine(cells: readonly string[]): string {
  return stringify([cells], { ...CELL_OPTIONS, quoted: true, quoted_empty: true })
}

/** The field's own cell is its percentage, if it has one. */
function withFigures(row: Row): Row {
  const flat = { ...row }
  for (const field of FIGURE_FIELDS) {
    if (typeof row[field] !== 'object' || row[field] === null) continue
    for (const [name, figure] of Object.entries(row[field]))
      flat[name === 'percent' ? field : `${field}_${name}`] = figure
  }
  return flat
}
