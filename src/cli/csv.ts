// Rows as CSV: a column for every field that any row has, in order of appearance.
import { type Options, stringify } from 'csv-stringify/sync'
import { stringify as stringifyJson } from 'lossless-json'
import { chooseColumns } from './columns.js'
import type { ColumnChoice } from './output.js'

type Row = { readonly [field: string]: unknown }

const NOT_ASCII = /[^\p{ASCII}]/u
/** Without it, Excel on Chinese Windows reads UTF-8 as GBK. */
const BYTE_ORDER_MARK = '\uFEFF'
/** Fields that hold several figures. Each figure gets a column at the end, such as `fullness_used`. */
const FIGURE_FIELDS = ['fullness', 'adopted']

const CELL_OPTIONS: Options = {
  // Cells that look like formulas get an apostrophe.
  escape_formulas: true,
  quoted_match: /[\r\n]/,
  cast: {
    boolean: String,
    bigint: String,
    object: value =>
      Array.isArray(value) && value.every(item => typeof item !== 'object')
        ? value.join(',')
        : (stringifyJson(value) ?? ''),
  },
}

/** @throws UsageError if a chosen column is unknown */
export function csvOf(answers: readonly object[], choice: ColumnChoice | null): string {
  const rows = (answers as readonly Row[]).map(withFigures)
  const header =
    choice === null
      ? headerOf(answers, rows)
      : chooseColumns(choice, rows).map(({ title }) => title)
  const cells = rows.map(row => header.map(field => row[field]))
  const text = header.length === 0 ? '\n' : stringify([header, ...cells], CELL_OPTIONS)
  return NOT_ASCII.test(text) ? BYTE_ORDER_MARK + text : text
}

/** What the dry run of a reshaping has after `adopted` is newer than that field's figures, whose columns must not move. */
function headerOf(answers: readonly object[], rows: readonly Row[]): string[] {
  const fieldsOf = (all: readonly object[]) => [...new Set(all.flatMap(row => Object.keys(row)))]
  const fields = fieldsOf(answers)
  const figures = fieldsOf(rows).filter(field => !fields.includes(field))
  const end = fields.includes('carry') ? fields.indexOf('adopted') + 1 : fields.length
  return [...fields.slice(0, end), ...figures, ...fields.slice(end)]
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
