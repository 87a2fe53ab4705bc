// Generic JSON, as any API might return: each list of objects is read as a table.
import { keyMeanings, type Meaning, meaningOf } from '../header-words.js'
import { COLUMNS_MAX, SHEETS_MAX } from '../limits.js'
import { FileRefused, tooLarge } from '../refusal.js'
import type { Rows } from '../rows.js'
import type { Cell, Sheet } from '../sheet.js'
import { readTables } from '../tables.js'
import type { TextFormat } from './format.js'
import { isObject, type JsonObject, parseJson } from './json-values.js'

const DEPTH_MAX = 16
const HAS_ADDRESS = /\d\.\d{1,3}\.\d{1,3}\.\d|[0-9a-f]{4}:[0-9a-f:]*:/i

export const json: TextFormat = {
  kind: 'json',
  // `[web]` starts an INI file, and `[2001:db8::1]` a table.
  isIt: text => /^\s*(?:\/\/[^\n]*\n\s*){0,100}(?:\{|\[\s*(?:[{["\]/]|$))/.test(text),
  read: (text, rows) => readLists(parseJson(text), rows),
}

/** The objects of all lists with the same key, wherever they are nested. */
type Lists = Map<string, JsonObject[]>

/** @throws FileRefused */
export function readLists(document: unknown, rows: Rows): void {
  const lists: Lists = new Map()
  collect('', document, 0, lists)
  if (lists.size === 0)
    throw new FileRefused('file-unknown', 'The file has no list of addresses, networks or VLANs.')
  if (lists.size > SHEETS_MAX) throw tooLarge(`has more than ${SHEETS_MAX} lists`)
  readTables(
    [...lists].map(([name, objects]) => sheetOf(name || null, objects)),
    rows,
  )
}

function collect(key: string, value: unknown, depth: number, lists: Lists): void {
  if (typeof value !== 'object' || value === null || depth > DEPTH_MAX) return
  const records = recordsIn(value)
  if (records.length === 0) {
    for (const [name, inner] of Object.entries(value))
      collect(Array.isArray(value) ? key : name, inner, depth + 1, lists)
    return
  }
  const list = lists.get(key) ?? []
  lists.set(key, list)
  for (const record of records) {
    list.push(record)
    // A network may list its hosts. Other nested values only refer to something, and stay cells.
    for (const [name, inner] of Object.entries(record))
      if (isListOfRecords(inner)) collect(name, inner, depth + 1, lists)
  }
}

/** Accepts `[{ip}]`, `{web1: {ip}}` and `["10.0.0.1"]`. @returns an empty list for anything else */
function recordsIn(value: object): JsonObject[] {
  if (Array.isArray(value)) {
    if (isListOfRecords(value)) return value.filter(isObject)
    return value.length > 0 && value.every(isAddressText) ? value.map(ip => ({ ip })) : []
  }
  const entries = Object.entries(value)
  const isByName =
    entries.every(([, one]) => one === null || isObject(one)) &&
    entries.some(([, one]) => isRecord(one))
  return isByName ? entries.map(([name, one]) => ({ name, ...one })) : []
}

const isListOfRecords = (value: unknown) => Array.isArray(value) && value.some(isRecord)
const isAddressText = (value: unknown) =>
  typeof value === 'string' && HAS_ADDRESS.test(value.slice(0, 100))

function isRecord(value: unknown): boolean {
  return (
    isObject(value) &&
    Object.entries(value).some(
      ([name, one]) =>
        isAddressText(one) ||
        (keyMeanings.has(meaningOf(name) as Meaning) && !isListOfRecords(one)),
    )
  )
}

function sheetOf(name: string | null, objects: readonly JsonObject[]): Sheet {
  const keys = [...new Set(objects.flatMap(object => Object.keys(object)))]
  if (keys.length > COLUMNS_MAX)
    throw tooLarge(`has more than ${COLUMNS_MAX} different keys in one list`)
  const lines = objects.map((object, at) => ({
    row: at + 1,
    cells: keys.map(key => (isListOfRecords(object[key]) ? null : cellOf(object[key]))),
  }))
  return { name, rows: [{ row: 0, cells: keys }, ...lines] }
}

/** Flattens a value to a cell; a nested object becomes its display name. */
function cellOf(value: unknown): Cell {
  if (value === null || value === undefined) return null
  if (Array.isArray(value)) return value.map(cellOf).join(', ')
  if (!isObject(value)) return typeof value === 'number' ? value : String(value)
  const { display, label, name, value: own } = value
  return cellOf(display ?? label ?? name ?? own ?? JSON.stringify(value))
}
