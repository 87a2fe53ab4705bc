// Reads the output of `ipam export` (CSV, XLSX or JSON). Every field round-trips.
// `lines` are the rows of the input, and `rows` collects what is parsed from them.

import {
  type EntryKind,
  entryKinds,
  fieldsByEntryKind,
  isAsExported,
  laterColumns,
  STAMP_COLUMN,
} from '../../export/index.js'
import { parseAsdot } from '../../lib/index.js'
import { mayLackZero } from '../cells/asn-cell.js'
import { possibleMoments } from '../cells/date-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { type OwnRow, type RowType, rowTypes } from '../rows.js'
import { fieldBits } from '../tables/export-row-fields.js'
import type { Cell, Sheet } from '../tables/sheet.js'
import type { SheetRows } from '../tables/sheet-rows.js'
import type { TableFormat, TextFormat } from './format.js'
import { hasNatId, itemOf, writtenOf } from './ipam-export-items.js'
import { type FieldGetter, InvalidValue } from './ipam-export-values.js'
import { json, readLists } from './json.js'
import { isFilled, isObject, objectsIn, otherKeys, parseJson } from './json-values.js'

/** How far to search for the header. People edit exports: they add titles, move columns and capitalize headers. */
const TITLE_ROWS_MAX = 20
const AS_WRITTEN = /^\s*\{\s*"revision"\s*:\s*\d+\s*,\s*"entries"\s*:/
const JSON_ENTRY = new RegExp(`"entry"\\s*:\\s*"(?:${entryKinds.join('|')})"`)
const knownFields: ReadonlyMap<unknown, ReadonlySet<string>> = new Map(
  entryKinds.map(kind => [kind, new Set(['entry', STAMP_COLUMN, ...fieldsByEntryKind[kind]])]),
)
const allColumns: ReadonlySet<string> = new Set([
  ...Object.values(fieldsByEntryKind).flat(),
  STAMP_COLUMN,
])
/** A cell of these adds to what is there, unless its file clears. */
const MERGED_FIELDS: readonly string[] = ['tags', 'custom_fields']
const BLANK = /^\s*(?:\[\s*\]\s*)?$/
const NAT_ID = clause('row-nat-id')
const NOT_SERVED = uncoded(
  'An import does not switch DHCP on. Take each network over afterwards (ipam dhcp set NETWORK --take-over).',
)

export function isOwnTable(lines: SheetRows): boolean {
  return headerIndex(lines) >= 0
}

function headerIndex(lines: SheetRows): number {
  return lines.slice(0, TITLE_ROWS_MAX + 1).findIndex(({ cells }, at) => {
    const names = cells.map(normalizedName)
    const isTelling = names.some(name => /^(?:vrf|pool|color|applies_to)$/.test(name))
    // Any column may have been removed.
    if (!isTelling && 2 * names.filter(name => allColumns.has(name)).length < names.length)
      return false
    if (isTelling && at === 0 && cells[0] === 'entry') return true
    // A hand-made table may also have an "Entry" column, with row numbers, so check the value below the header.
    return knownFields.has(normalizedName(lines.get(at + 1)?.cells[names.indexOf('entry')]))
  })
}

function normalizedName(cell: Cell | undefined): string {
  return (rawText(cell) ?? '').trim().toLowerCase().replaceAll(' ', '_')
}

function columnNames(lines: SheetRows): string[] {
  return lines.get(headerIndex(lines))?.cells.map(normalizedName) ?? []
}

/**
 * Scripts for releases before 1.3.0 leave empty what is to stay. Only a later column tells that a file is not theirs.
 * @param names the columns or keys of the whole file, as a workbook's sheet of networks has no later one
 */
function clearsFields(names: readonly string[], { choices }: RowEmitter): boolean {
  return choices.clearEmpty || names.some(name => laterColumns.has(name))
}

export function readOwnTables(sheets: readonly Sheet[], rows: RowEmitter): void {
  const names = sheets.flatMap(sheet => (isOwnTable(sheet.rows) ? columnNames(sheet.rows) : []))
  const isClearing = clearsFields(names, rows)
  for (const sheet of sheets) {
    rows.sheet = sheets.length > 1 ? sheet.name : null
    if (isOwnTable(sheet.rows)) readLines(sheet.rows, rows, rawText, isClearing)
    else
      rows.note(
        uncoded(`Sheet '${excerptOf(sheet.name ?? '')}' is no part of the export and is left out.`),
      )
  }
}

export const ownTable: TableFormat = {
  kind: 'ipam',
  recognizes: isOwnTable,
  read: (lines, rows) => readLines(lines, rows, unescaped, clearsFields(columnNames(lines), rows)),
}

function readLines(
  lines: SheetRows,
  rows: RowEmitter,
  textOf: (cell: Cell | undefined) => string | null,
  isClearing: boolean,
): void {
  const headerAt = headerIndex(lines)
  const header = lines.get(headerAt)?.cells ?? []
  const columns = new Map(header.map((cell, at) => [normalizedName(cell), at]))
  // Spaces belong to a value, unless the header shows that the whole table is padded.
  const isPadded = header.some(cell => rawText(cell)?.startsWith(' '))
  const valueIn = isPadded ? (cell?: Cell) => textOf(cell)?.trim() || null : textOf
  const names = header.map(normalizedName)
  const has = (field: string) => columns.has(field)
  const clears = () => isClearing
  for (const { row, cells } of lines.slice(headerAt + 1)) {
    const filled: string[] = []
    for (let at = 0; at < cells.length; at++)
      if (valueIn(cells[at]) !== null) filled.push(names[at] || `column ${at + 1}`)
    const get = (field: string) => valueIn(cells[columns.get(field) ?? -1])
    readEntry(row, { get, has, clears, filled }, rows)
  }
}

export const ownJson: TextFormat = {
  kind: 'ipam',
  // Its keys may be in any order, and `jq` may have taken the entries out of their object.
  recognizes: text => AS_WRITTEN.test(text) || (json.recognizes(text) && JSON_ENTRY.test(text)),
  read(text, rows) {
    const document = parseJson(text)
    const isWrapped = isObject(document) && Array.isArray(document.entries)
    const entries = objectsIn(isWrapped ? document.entries : document)
    if (!AS_WRITTEN.test(text) && !entries.some(({ entry }) => knownFields.has(entry)))
      return readLists(document, rows)
    for (const key of isWrapped ? otherKeys(document, /^(?:revision|entries)$/) : [])
      rows.unreadKeys.add(key)
    const isClearing = entries.some(entry => clearsFields(Object.keys(entry), rows))
    for (const [at, entry] of entries.entries()) {
      const get = (field: string) => {
        const value = entry[field]
        if (value === undefined || value === null || value === '') return null
        return typeof value === 'object' ? JSON.stringify(value) : String(value)
      }
      const filled = Object.keys(entry).filter(key => isFilled(entry[key]))
      const clears = (field: string) => isClearing || entry[field] === null
      readEntry(at + 1, { get, has: field => field in entry, clears, filled }, rows)
    }
  },
}

/** The raw text, without placeholder detection: a description may really be "none". */
function rawText(cell: Cell | undefined): string | null {
  if (cell === null || cell === undefined || cell === '') return null
  // A day without a time means its end, as when it is typed into a CSV file.
  return cell instanceof Date ? cell.toISOString().replace('T00:00:00.000Z', '') : String(cell)
}

/** Removes the apostrophe that the CSV export adds to escape formulas. */
function unescaped(cell: Cell | undefined): string | null {
  const text = rawText(cell)
  return text !== null && /^'+[=+\-@\t\r]/.test(text) ? text.slice(1) : text
}

type Line = {
  readonly get: FieldGetter
  /** Whether it has that column or key, even if that is empty. */
  readonly has: (field: string) => boolean
  /** Whether that field loses what the line does not have. */
  readonly clears: (field: string) => boolean
  /** The fields that have a value. */
  readonly filled: readonly string[]
}

function isSpared({ get, has, clears }: Line, field: string): boolean {
  if (!has(field) || clears(field)) return false
  return MERGED_FIELDS.includes(field) || BLANK.test(get(field) ?? '')
}

function readEntry(row: number, line: Line, rows: RowEmitter): void {
  const { get, has, filled } = line
  const entry = normalizedName(get('entry'))
  if (entry === '' && filled.length > 0) rows.leaveOut(row, 'address', '', clause('row-no-kind'))
  if (entry === '') return
  const known = knownFields.get(entry)
  for (const field of filled)
    if (known?.has(field) === false) rows.unreadKeys.add(`${entry}.${field}`)
  rows.isExact = true
  if (get('dhcp_settings') !== null) rows.noteOnce(NOT_SERVED)
  try {
    const ofKind: FieldGetter = field => (known?.has(field) ? get(field) : null)
    const item = itemOf(entry, get('kind') === 'asn' ? withPlainAsns(ofKind) : ofKind)
    const kind = entry as EntryKind
    const own = {
      kind,
      given: fieldBits(kind, has),
      spared: fieldBits(kind, field => isSpared(line, field)),
      written: writtenOf(item, ofKind),
      ...stampOf(kind, line, rows),
    }
    const expiryMs = 'expiresMs' in item ? (item.expiresMs ?? null) : null
    if (expiryMs !== null && expiryMs <= rows.choices.nowMs)
      rows.leaveOut(row, typeOf(entry), get('address') ?? get('block') ?? '', clause('row-expired'))
    else
      rows.add(
        row,
        Object.assign(item, { own }),
        kind === 'address' && hasNatId(get) ? [NAT_ID] : [],
      )
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error
    rows.refuse(
      row,
      typeOf(entry),
      get('address') ?? get('network') ?? get('zone') ?? get('name') ?? entry,
      ...error.reason,
    )
  }
}

/** Reads the row's stamp, if it is from this cluster, and finds the cells that no longer match it. */
function stampOf(
  kind: EntryKind,
  { get, has }: Line,
  { stamps }: RowEmitter,
): Pick<OwnRow, 'stamp'> {
  const stamp = stamps?.read(kind, get(STAMP_COLUMN) ?? '')
  if (!stamp) return {}
  const edits = fieldsByEntryKind[kind]
    .filter(field => has(field) && !isAsExported(stamp, kind, field, get(field)))
    .map(field => {
      const text = get(field) ?? ''
      return { field, text, moments: possibleMoments(text) }
    })
  return { stamp: { ...stamp, edits } }
}

/** Exports have plain AS numbers, but whoever edits one may type `1.10`. */
function withPlainAsns(get: FieldGetter): FieldGetter {
  return field => {
    const text = get(field)
    if (text === null || !field.endsWith('number')) return text
    if (mayLackZero(text))
      throw new InvalidValue(
        uncoded(`${text} may be a shortened ${text}0`),
        uncoded('write it as a plain number'),
      )
    return String(parseAsdot(text) ?? text)
  }
}

function typeOf(entry: string): RowType {
  if (entry === 'named-range') return 'range'
  if (entry === 'region') return 'network'
  return rowTypes.find(type => type === entry) ?? 'address'
}
