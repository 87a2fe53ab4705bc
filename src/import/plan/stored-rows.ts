// The stored form of a part of a preview's rows: JSON, deflated, in base64. What has once been stored is read for ever.
import { deflateRawSync, inflateRawSync } from 'node:zlib'
import { english, NO_REASON, type Sentence } from '../clauses/clause.js'
import { type Spans, sentenceFrom, spansOf } from '../clauses/spans.js'
import type { PlannedRow } from './types.js'

/** One sentence, in English and in clauses. */
export type Reason = { readonly reason: string | null; readonly clauses: Sentence }
/** A row as the preview shows it. */
export type ShownRow = Omit<PlannedRow, 'step' | 'reason'> & Reason
/** A row in a part that was stored as a list. Releases up to 1.2 wrote no `spans`. */
type StoredRow = Omit<ShownRow, 'clauses'> & { readonly spans?: Spans }

/** What most rows say. A part leaves out a field in which all of its rows say this. */
const usual = { sheet: null, type: 'address', result: 'add', reason: null, changes: [] } as const
type UsualField = keyof typeof usual

/** The rows field by field, as like beside like compresses best. Before `SHORT_IMPORT_VERSION` a part is a list of rows. */
type Columns = {
  /** How far each row's number is from the one before, beginning at 0. */
  readonly rowGaps: readonly number[]
  /** A number is the index of the row's cell that has the same text. */
  readonly values: readonly (string | number)[]
  /** The number of each row's cells, null if it has none. */
  readonly widths: readonly (number | null)[]
  /** By column, then by row. */
  readonly cells: readonly (readonly string[])[]
  /** Of each row's reason. Absent if no row has any. */
  readonly spans?: readonly Spans[]
} & { readonly [Field in UsualField]?: readonly ShownRow[Field][] }

const noReason: Reason = { reason: null, clauses: NO_REASON }

export function reasonOf(clauses: Sentence): Reason {
  return clauses.length === 0 ? noReason : { reason: english(clauses), clauses }
}

export function packRows(rows: readonly ShownRow[]): string {
  const json = JSON.stringify(columnsOf(rows))
  return deflateRawSync(json, { level: 1 }).toString('base64')
}

export function unpackRows(packed: string): ShownRow[] {
  const json = inflateRawSync(Buffer.from(packed, 'base64')).toString()
  const stored: Columns | StoredRow[] = JSON.parse(json)
  return Array.isArray(stored) ? stored.map(shownRowOf) : rowsOf(stored)
}

function shownRowOf({ spans, ...row }: StoredRow): ShownRow {
  return { ...row, clauses: clausesOf(row.reason, spans) }
}

function clausesOf(reason: string | null, spans: Spans | undefined): Sentence {
  return reason === null ? NO_REASON : sentenceFrom(reason, spans)
}

function columnsOf(rows: readonly ShownRow[]): Columns {
  const widths = rows.map(({ cells }) => cells?.length ?? null)
  const width = Math.max(0, ...widths.map(Number))
  const unusual = (Object.keys(usual) as UsualField[])
    .filter(field =>
      rows.some(row =>
        field === 'changes' ? row.changes.length > 0 : row[field] !== usual[field],
      ),
    )
    .map(field => [field, rows.map(row => row[field])])
  const spans = rows.map(({ clauses }) => spansOf(clauses))
  return {
    rowGaps: rows.map(({ row }, at) => row - (rows[at - 1]?.row ?? 0)),
    values: rows.map(({ value, cells }) => (cells?.includes(value) ? cells.indexOf(value) : value)),
    widths,
    cells: Array.from({ length: width }, (_, at) => rows.map(({ cells }) => cells?.[at] ?? '')),
    ...Object.fromEntries(unusual),
    ...(spans.some(one => one !== null) && { spans }),
  }
}

function rowsOf(columns: Columns): ShownRow[] {
  let row = 0
  return columns.values.map((value, at) => {
    const width = columns.widths[at] ?? null
    const cells =
      width === null ? null : columns.cells.slice(0, width).map(texts => texts[at] as string)
    row += columns.rowGaps[at] as number
    const reason = columns.reason?.[at] ?? usual.reason
    return {
      row,
      sheet: columns.sheet?.[at] ?? usual.sheet,
      type: columns.type?.[at] ?? usual.type,
      value: typeof value === 'string' ? value : (cells?.[value] as string),
      result: columns.result?.[at] ?? usual.result,
      reason,
      clauses: clausesOf(reason, columns.spans?.[at]),
      changes: columns.changes?.[at] ?? usual.changes,
      cells,
    }
  })
}
