// The short form in which a parsed row is packed: by position, and without the fields of its item that have their
// default. It passes only from the reading process to the node, and is never stored.

import { type ShortClause, shortClauseOf, wholeClauseOf } from './clauses/clause.js'
import {
  emptyAddress,
  emptyNetwork,
  emptyRange,
  type Item,
  type ItemRow,
  type ParsedRow,
} from './rows.js'

type Values = { [field: string]: unknown }
type ShortItemRow = readonly [
  row: number,
  item: Values,
  cells: ItemRow['cells'],
  sheet?: string | null,
  notes?: readonly ShortClause[],
]
type ShortSkippedRow = Omit<Exclude<ParsedRow, ItemRow>, 'reason'> & {
  readonly reason: readonly ShortClause[]
}
export type ShortRow = ShortItemRow | ShortSkippedRow

/** An item that names no type is an address. No default is a list or an object with anything in it. */
const addressDefaults: Values = { ...emptyAddress, ip: '', hasOwnMask: false }
const otherDefaults: { readonly [Type in Item['type']]?: Values } = {
  network: emptyNetwork,
  range: emptyRange,
}
const defaultsOf = (type: Item['type']) =>
  type === 'address' ? addressDefaults : (otherDefaults[type] ?? {})

export function shortRowOf(parsed: ParsedRow): ShortRow {
  if (!('item' in parsed)) return { ...parsed, reason: parsed.reason.map(shortClauseOf) }
  const { row, cells, sheet, notes } = parsed
  const { type } = parsed.item
  const all: Values = parsed.item
  const defaults = defaultsOf(type)
  const item: Values = type === 'address' ? {} : { type }
  for (const field in all) if (!isDefault(all[field], defaults[field])) item[field] = all[field]
  return sheet === null && notes.length === 0
    ? [row, item, cells]
    : [row, item, cells, sheet, notes.map(shortClauseOf)]
}

export function parsedRowOf(short: ShortRow): ParsedRow {
  if ('result' in short) return { ...short, reason: short.reason.map(wholeClauseOf) }
  const [row, values, cells, sheet = null, shortNotes] = short
  const notes = shortNotes?.map(wholeClauseOf) ?? []
  const defaults = defaultsOf((values.type ?? 'address') as Item['type'])
  return { row, sheet, item: Object.assign({ ...defaults }, values) as Item, notes, cells }
}

function isDefault(value: unknown, usual: unknown): boolean {
  if (value === usual) return true
  if (typeof value !== 'object' || value === null || typeof usual !== 'object' || usual === null)
    return false
  return (Array.isArray(value) ? value : Object.keys(value)).length === 0
}
