// Generic JSON, as any API might return: each list of objects is read as a table.

import { COLUMNS_MAX, SHEETS_MAX } from '../limits.js'
import type { NameList } from '../name-list.js'
import { EmptyList, FileRefused, tooLarge } from '../refusal.js'
import type { RowEmitter } from '../row-emitter.js'
import { type ColumnMeaning, keyMeanings, meaningOf } from '../tables/header-words.js'
import type { Cell, Sheet } from '../tables/sheet.js'
import { SheetRows } from '../tables/sheet-rows.js'
import { readTables } from '../tables/tables.js'
import type { TextFormat } from './format.js'
import { HOST_RANGE, HostPatterns } from './host-patterns.js'
import { isFilled, isObject, type JsonObject, parseJson } from './json-values.js'

const DEPTH_MAX = 16
const PAGING = /^(?:count|next|previous)$/
const VRF_KEY = /^vrf(?:[_-]?name)?$/i
const RESERVED_KEY = /^(?:reservations|reserved)$/i
const HOST_MEANINGS: readonly ColumnMeaning[] = ['hostname', 'mac', 'clientId', 'status']
const STARTS_AS_ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|[0-9a-f]{4}:[0-9a-f]{0,4}:)/i

/** YAML in one line, which has no quotes around its keys: `[{address: 10.0.0.5}]`. */
export const FLOW_YAML = /^\s*(?:\[\s*)?\{\s*[\w-]+: /
/** The key with which an API points to its next page, and the start of its value. A plain `next` needs a URL. */
const NEXT_PAGE =
  /(?:"|^)((?:@odata\.)?next(?:_?(?:page_?)?(?:token|link|marker|cursor|id)|_?page|(?="?: *(?:null|"?(?:http|\/))))|\$?skip_?token|has_?more|is_?truncated)"? ?: *(null|false|""|\S)/gim

/** NetBox's last page has no `next`, but it points to the page before it. */
const PREVIOUS_PAGE = /"previous" ?: *(null|"http)/

/** @returns the key that shows the text to be one page of a longer list, or null */
export function pagingKeyOf(text: string): string | null {
  // A file may have several pages, so only the pointers at its ends count.
  const [, key = '', value] = [...text.matchAll(NEXT_PAGE)].at(-1) ?? []
  if (value?.length === 1) return key
  return PREVIOUS_PAGE.exec(text)?.[1] === '"http' ? 'previous' : null
}

export const json: TextFormat = {
  kind: 'json',
  // Starts with `{` or a JSON array, after any `//` comments. Not `[web]` (an INI file) or `[2001:db8::1]` (a table).
  recognizes: text =>
    /^\s*(?:\/\/[^\n]*\n\s*){0,100}(?:\{|\[\s*(?:[{["\]/]|$))/.test(text) && !FLOW_YAML.test(text),
  read: (text, rows) => readLists(parseJson(text), rows),
}

/** What a document has. */
type Found = {
  /** The objects of all lists with the same key, wherever they are nested, and the keys under which those stand. */
  readonly lists: Map<string, { readonly objects: JsonObject[]; readonly parents: Set<string> }>
  readonly unreadKeys: NameList
  readonly patterns: HostPatterns
  /** Only a source reads such a list as reservations. Scripts that import without one expect allocations. */
  readonly isReservedKey: (key: string) => boolean
}
/** `path` has the keys that lead to a value. `vrf` is the one that the objects around it name. */
type Place = { readonly path: readonly string[]; readonly depth: number; readonly vrf: JsonObject }

/** @throws FileRefused */
export function readLists(document: unknown, rows: RowEmitter): void {
  const found: Found = {
    lists: new Map(),
    unreadKeys: rows.unreadKeys,
    patterns: new HostPatterns(),
    isReservedKey: key => rows.choices.source !== null && RESERVED_KEY.test(key),
  }
  const { lists } = found
  collect(document, { path: [], depth: 0, vrf: {} }, found)
  if (lists.size === 0) {
    const message = 'The file has no list of addresses, networks or VLANs.'
    throw isEmptyList(document)
      ? new EmptyList(rows.choices, message)
      : new FileRefused('file-unknown', message)
  }
  if (lists.size > SHEETS_MAX) throw tooLarge(`has more than ${SHEETS_MAX} lists`)
  // Keys that tell lists apart, such as the names of sites, are lost when those become one table.
  for (const { parents } of lists.values())
    for (const parent of parents.size > 1 ? parents : [])
      if (parent !== '') rows.unreadKeys.add(parent)
  readTables(
    [...lists].map(([name, { objects }]) => sheetOf(name || null, objects)),
    rows,
  )
}

/** Accepts `[]` and `{"count": 0, "results": []}`, but not an error that has an empty list of details. */
function isEmptyList(document: unknown): boolean {
  const values = isObject(document) ? Object.values(document) : [document]
  return values.some(Array.isArray) && values.every(value => !value || !isFilled(value))
}

/** Finds every list of records in `value`, and the keys that lead to none. @returns whether it has any */
function collect(value: unknown, place: Place, found: Found): boolean {
  const key = place.path.at(-1) ?? ''
  // Ansible's `vars` name the servers that a group uses, not its members.
  if (typeof value !== 'object' || value === null || place.depth > DEPTH_MAX || key === 'vars')
    return false
  const expanded = key === 'hosts' ? withHostRanges(value, found.patterns) : value
  const listed = [...recordsIn(expanded), ...plainAddressesIn(key, expanded, found)]
  const records = found.isReservedKey(key) ? listed.map(asReserved) : listed
  if (records.length === 0) return collectBelow(value, place, found)
  const list = found.lists.get(key) ?? { objects: [], parents: new Set() }
  found.lists.set(key, list)
  list.parents.add(place.path.slice(0, -1).join('.'))
  for (const record of records) {
    const vrf = vrfIn(record) ?? place.vrf
    // A network may contain a list of its hosts, which becomes a table of its own. Other nested values stay cells.
    const nested = Object.keys(record).filter(name => isNestedList(name, record[name], found))
    for (const name of nested)
      collect(record[name], { path: [...place.path, name], depth: place.depth + 1, vrf }, found)
    const cells =
      nested.length === 0
        ? record
        : Object.fromEntries(Object.entries(record).filter(([name]) => !nested.includes(name)))
    list.objects.push(isFilled(vrf) ? { ...cells, ...vrf } : cells)
  }
  return true
}

/** Replaces each of Ansible's ranges, whether it is a key or an entry of a list, with its hosts. */
function withHostRanges(hosts: object, patterns: HostPatterns): object {
  if (Array.isArray(hosts))
    return hosts.flatMap(host => (typeof host === 'string' ? patterns.expand(host) : [host]))
  if (!Object.keys(hosts).some(name => HOST_RANGE.test(name))) return hosts
  const entries = Object.entries(hosts).flatMap(([pattern, variables]) =>
    patterns.expand(pattern).map(name => [name, variables]),
  )
  return Object.fromEntries(entries)
}

function isNestedList(key: string, value: unknown, found: Found): boolean {
  if (typeof value !== 'object' || value === null || meaningOf(key) === 'tags') return false
  return (
    recordsIn(value).length > 0 ||
    (found.isReservedKey(key) && plainAddressesIn(key, value, found).length > 0)
  )
}

/** A record with a name or a MAC address stays a host, because DHCP servers call their fixed addresses reservations. */
function asReserved(record: JsonObject): JsonObject {
  const meanings = new Set(
    Object.keys(record)
      .filter(key => isFilled(record[key]))
      .map(meaningOf),
  )
  if (!meanings.has('address') || HOST_MEANINGS.some(meaning => meanings.has(meaning)))
    return record
  const { reason, ...others } = record
  const hasOnlyReason = reason !== undefined && !meanings.has('description')
  return { ...(hasOnlyReason ? { ...others, description: reason } : record), status: 'reserved' }
}

function collectBelow(value: object, { path, depth, vrf: outer }: Place, found: Found): boolean {
  const own = isObject(value) ? vrfIn(value) : null
  const pathTo = (name: string): readonly string[] =>
    Array.isArray(value) ? path : [...path, name]
  const entries = Object.entries(value)
  const unread = entries.filter(
    ([name, inner]) =>
      !collect(inner, { path: pathTo(name), depth: depth + 1, vrf: own ?? outer }, found),
  )
  if (unread.length === entries.length) return false
  for (const [name, inner] of unread)
    if (isFilled(inner) && !Object.hasOwn(own ?? {}, name) && !PAGING.test(name))
      found.unreadKeys.add(pathTo(name).join('.') || `[${name}]`)
  return true
}

/** The object's VRF, under its key. */
function vrfIn(object: JsonObject): JsonObject | null {
  const key = Object.keys(object).find(name => VRF_KEY.test(name))
  const name = key === undefined ? null : object[key]
  const isName = isFilled(name) && (typeof name !== 'object' || (isObject(name) && 'name' in name))
  return key !== undefined && isName ? { [key]: name } : null
}

/** Accepts `[{ip}]` and `{web1: {ip}}`. @returns an empty list for anything else */
function recordsIn(value: unknown): JsonObject[] {
  if (Array.isArray(value)) return value.some(isRecord) ? value.filter(isObject) : []
  if (!isObject(value)) return []
  const entries = Object.entries(value)
  const isKeyedByName =
    entries.every(([, child]) => !child || isObject(child)) &&
    entries.some(
      ([name, child]) => isAddressText(name) || (name !== 'vars' && hasAddressKey(child)),
    )
  return isKeyedByName
    ? entries.map(([name, child]) => ({
        name,
        ...(isAddressText(name) ? { ip: name } : {}),
        ...(child as object),
      }))
    : []
}

/**
 * Accepts `["10.0.0.1"]` and `{web1: "10.0.0.1"}`, but only at the top level or under a key such as `ips` or `hosts`.
 */
function plainAddressesIn(key: string, value: object, found: Found): JsonObject[] {
  const meaning = key === '' ? 'address' : meaningOf(key)
  if (key === '' && hasAddressKey(value)) return [value as JsonObject]
  const listsAddresses =
    meaning === 'address' || meaning === 'network' || key === 'hosts' || found.isReservedKey(key)
  if (!listsAddresses) return []
  const entries = Object.entries(value)
  if (hasAddressKey(value) || !entries.every(([, child]) => isAddressText(child))) return []
  return entries.map(([name, ip]) => (Array.isArray(value) ? { ip } : { name, ip }))
}

const isAddressText = (value: unknown) => typeof value === 'string' && STARTS_AS_ADDRESS.test(value)
/** Whether a column of this name identifies what a table lists, as "ip" or "network" does. */
const isKeyColumn = (name: string) => keyMeanings.has(meaningOf(name) as ColumnMeaning)

/** Whether the value is an object with an address under such a name. */
function hasAddressKey(value: unknown): boolean {
  return (
    isObject(value) &&
    Object.entries(value).some(([name, child]) => isAddressText(child) && isKeyColumn(name))
  )
}

/** Whether the value can be a table row: an object with an address, or a key column that is not a list of objects. */
function isRecord(value: unknown): boolean {
  return (
    isObject(value) &&
    Object.entries(value).some(
      ([name, child]) =>
        isAddressText(child) ||
        (isKeyColumn(name) && !(Array.isArray(child) && child.some(isObject))),
    )
  )
}

function sheetOf(name: string | null, objects: readonly JsonObject[]): Sheet {
  const keys = [...new Set(objects.flatMap(object => Object.keys(object)))]
  if (keys.length > COLUMNS_MAX)
    throw tooLarge(`has more than ${COLUMNS_MAX} different keys in one list`)
  const tagKeys = new Set(keys.filter(key => meaningOf(key) === 'tags'))
  const lines = objects.map((object, at) => ({
    row: at + 1,
    cells: keys.map(key => {
      // A key such as `constructor` would otherwise find an inherited value in the objects that lack it.
      if (!Object.hasOwn(object, key)) return null
      return tagKeys.has(key) ? tagsCellOf(object[key]) : cellOf(object[key])
    }),
  }))
  return { name, rows: SheetRows.of([{ row: 0, cells: keys }, ...lines]) }
}

/** A map of tags stays whole, even if one of them is called `name`. */
function tagsCellOf(value: unknown): Cell {
  if (isObject(value)) return JSON.stringify(value)
  const isPair = (one: unknown): boolean => isObject(one) && ('key' in one || 'Key' in one)
  return Array.isArray(value) && value.some(isPair) ? JSON.stringify(value) : cellOf(value)
}

/** Flattens a value to a cell; a nested object becomes its display name. */
function cellOf(value: unknown): Cell {
  if (value === null || value === undefined) return null
  if (Array.isArray(value)) return value.map(cellOf).join(', ')
  if (!isObject(value)) return typeof value === 'number' ? value : String(value)
  const { display, label, name, value: innerValue } = value
  return cellOf(display ?? label ?? name ?? innerValue ?? JSON.stringify(value))
}
