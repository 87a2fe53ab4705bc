// Reads the output of `ipam export` (CSV, XLSX or JSON). Every field round-trips.
// `lines` are the rows of the input, and `rows` collects what is parsed from them.

import { entryKinds, fieldsByEntryKind } from '../../export/index.js'
import {
  addressBits,
  checkHolder,
  HOLDERS_MAX,
  isLeaseHolder,
  isOldVlanLink,
  strategies,
} from '../../ledger/index.js'
import { IMPORTED_TAG, isFailure, parseAsdot } from '../../lib/index.js'
import { mayLackZero } from '../asn-cell.js'
import { excerptOf } from '../fitting.js'
import { addressFrom } from '../plan/merge-fields.js'
import type { RowEmitter } from '../row-emitter.js'
import { type Held, type Item, type RowType, rowTypes } from '../rows.js'
import type { Cell, Sheet } from '../sheet.js'
import type { SheetRows } from '../sheet-rows.js'
import type { TableFormat, TextFormat } from './format.js'
import {
  addressIn,
  cidrIn,
  expiryIn,
  type FieldGetter,
  fieldsIn,
  flagIn,
  InvalidValue,
  kindIn,
  listIn,
  numberIn,
  throwInvalid,
} from './ipam-export-values.js'
import { json, readLists } from './json.js'
import { isFilled, isObject, objectsIn, otherKeys, parseJson } from './json-values.js'

/** How far to search for the header. People edit exports: they add titles, move columns and capitalize headers. */
const TITLE_ROWS_MAX = 20
const AS_WRITTEN = /^\s*\{\s*"revision"\s*:\s*\d+\s*,\s*"entries"\s*:/
const JSON_ENTRY = new RegExp(`"entry"\\s*:\\s*"(?:${entryKinds.join('|')})"`)
const knownFields: ReadonlyMap<unknown, ReadonlySet<string>> = new Map(
  entryKinds.map(kind => [kind, new Set(['entry', ...fieldsByEntryKind[kind]])]),
)
const NOT_SERVED = 'An import does not switch DHCP on: use ipam dhcp set NETWORK --take-over.'

export function isOwnTable(lines: SheetRows): boolean {
  return headerIndex(lines) >= 0
}

function headerIndex(lines: SheetRows): number {
  return lines.slice(0, TITLE_ROWS_MAX + 1).findIndex(({ cells }, at) => {
    const names = cells.map(normalizedName)
    if (!names.includes('vrf') && !names.includes('pool')) return false
    if (at === 0 && cells[0] === 'entry') return true
    // A hand-made table may also have an "Entry" column, with row numbers, so check the value below the header.
    return knownFields.has(normalizedName(lines.get(at + 1)?.cells[names.indexOf('entry')]))
  })
}

function normalizedName(cell: Cell | undefined): string {
  return (rawText(cell) ?? '').trim().toLowerCase().replaceAll(' ', '_')
}

export function readOwnTables(sheets: readonly Sheet[], rows: RowEmitter): void {
  for (const sheet of sheets) {
    rows.sheet = sheets.length > 1 ? sheet.name : null
    readLines(sheet.rows, rows, rawText)
  }
}

export const ownTable: TableFormat = {
  kind: 'ipam',
  recognizes: isOwnTable,
  read: (lines, rows) => readLines(lines, rows, unescaped),
}

function readLines(
  lines: SheetRows,
  rows: RowEmitter,
  textOf: (cell: Cell | undefined) => string | null,
): void {
  const headerAt = headerIndex(lines)
  const header = lines.get(headerAt)?.cells ?? []
  const columns = new Map(header.map((cell, at) => [normalizedName(cell), at]))
  // Spaces belong to a value, unless the header shows that the whole table is padded.
  const isPadded = header.some(cell => rawText(cell)?.startsWith(' '))
  const valueIn = isPadded ? (cell?: Cell) => textOf(cell)?.trim() || null : textOf
  const names = header.map(normalizedName)
  for (const { row, cells } of lines.slice(headerAt + 1)) {
    const filled: string[] = []
    for (let at = 0; at < cells.length; at++)
      if (valueIn(cells[at]) !== null) filled.push(names[at] || `column ${at + 1}`)
    readEntry(row, field => valueIn(cells[columns.get(field) ?? -1]), filled, rows)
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
    for (const [at, entry] of entries.entries()) {
      const get = (field: string) => {
        const value = entry[field]
        if (value === undefined || value === null) return null
        return typeof value === 'object' ? JSON.stringify(value) : String(value)
      }
      readEntry(
        at + 1,
        get,
        Object.keys(entry).filter(key => isFilled(entry[key])),
        rows,
      )
    }
  },
}

/** The raw text, without placeholder detection: a description may really be "none". */
function rawText(cell: Cell | undefined): string | null {
  if (cell === null || cell === undefined || cell === '') return null
  return cell instanceof Date ? cell.toISOString() : String(cell)
}

/** Removes the apostrophe that the CSV export adds to escape formulas. */
function unescaped(cell: Cell | undefined): string | null {
  const text = rawText(cell)
  return text !== null && /^'+[=+\-@\t\r]/.test(text) ? text.slice(1) : text
}

/** @param filled the fields that have a value */
function readEntry(
  row: number,
  get: FieldGetter,
  filled: readonly string[],
  rows: RowEmitter,
): void {
  const entry = normalizedName(get('entry'))
  if (entry === '' && filled.length > 0)
    rows.leaveOut(row, 'address', '', 'the row does not say what kind of entry it is')
  if (entry === '') return
  for (const field of filled)
    if (knownFields.get(entry)?.has(field) === false) rows.unreadKeys.add(`${entry}.${field}`)
  rows.isExact = true
  if (get('dhcp_settings') !== null && !rows.notes.includes(NOT_SERVED)) rows.note(NOT_SERVED)
  try {
    const item = itemOf(entry, get('kind') === 'asn' ? withPlainAsns(get) : get)
    const expiryMs = 'expiresMs' in item ? (item.expiresMs ?? null) : null
    if (isFailure(item)) rows.leaveOut(row, item.type, item.value, item.reason)
    else if (expiryMs !== null && expiryMs <= rows.choices.nowMs)
      rows.leaveOut(row, typeOf(entry), get('address') ?? '', 'it has already expired')
    else rows.add(row, item)
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error
    rows.refuse(
      row,
      typeOf(entry),
      get('address') ?? get('network') ?? get('zone') ?? entry,
      error.message,
    )
  }
}

/** Exports have plain AS numbers, but whoever edits one may type `1.10`. */
function withPlainAsns(get: FieldGetter): FieldGetter {
  return field => {
    const text = get(field)
    if (text === null || !field.endsWith('number')) return text
    if (mayLackZero(text))
      throw new InvalidValue(`${text} may be a shortened ${text}0; write it as a plain number`)
    return String(parseAsdot(text) ?? text)
  }
}

function typeOf(entry: string): RowType {
  if (entry === 'named-range') return 'range'
  return rowTypes.find(type => type === entry) ?? 'address'
}

/** An entry that an import cannot create, and therefore skips. */
type SkippedEntry = {
  readonly ok: false
  readonly type: RowType
  readonly value: string
  readonly reason: string
}

/** @throws InvalidValue */
function itemOf(entry: string, get: FieldGetter): Item | SkippedEntry {
  const [vrf, description] = [get('vrf'), get('description')]
  const common = () => ({
    vrf,
    description,
    // Leases, scopes and their settings arrive as from any other server: ready for a take-over, and not served.
    tags: tagsIn(get),
    customFields: { ...fieldsIn(get('custom_fields')), ...fieldsIn(get('dhcp_settings')) },
  })
  switch (entry) {
    case 'vrf':
      return { type: 'vrf', name: vrf ?? '', description, ...detailsIn(get) }
    case 'network': {
      const [gateway, pool, vlanId] = [get('gateway'), get('vlan_pool'), numberIn(get, 'vlan')]
      const { vlan, ...customFields } = common().customFields
      return {
        ...{ type: 'network', ...common(), cidr: cidrIn(get), location: get('location') },
        ...(isOldVlanLink(vlan, vlanId) && { customFields }),
        ...(pool !== null && { vlan: { pool, name: null } }),
        ...(flagIn(get, 'all_usable') && { allUsable: true }),
        gateway: gateway === null ? null : addressIn(gateway),
        vlanId,
        holdHours: numberIn(get, 'hold_hours'),
        ...holdersIn(get),
      }
    }
    case 'address':
      return {
        type: 'address',
        ip: addressIn(get('address')),
        isGateway: false,
        isHost: true,
        knownOnly: false, // Import it even if it lies in no known network.
        vlanId: null,
        ...common(),
        ...allocationFieldsIn(get),
        ...(hasGuessedKey(get) ? {} : holdersIn(get, flagIn(get, 'shared'))),
        ...(flagIn(get, 'unpublished') && { unpublished: true }),
        ...(flagIn(get, 'outside') && { outside: true }),
      }
    case 'named-range':
      return {
        ...{ type: 'named-range', ...common(), name: get('name') },
        ...{ first: addressIn(get('address')), last: addressIn(get('last_address')) },
        prefixLength: allocationFieldsIn(get).prefixLength,
        ...(flagIn(get, 'outside') && { outside: true }),
      }
    case 'range': {
      const [first, last] = [addressIn(get('address')), addressIn(get('last_address'))]
      return {
        type: 'range',
        ...common(),
        ...allocationFieldsIn(get),
        ...holdersIn(get),
        first,
        last,
      }
    }
    case 'block':
      return {
        type: 'block',
        ...common(),
        ...allocationFieldsIn(get),
        ...holdersIn(get),
        network: cidrIn(get),
        cidr: cidrIn(get, 'block'),
      }
    case 'region':
      return {
        ok: false,
        type: 'network',
        value: cidrIn(get),
        reason: 'regions cannot be imported',
      }
    case 'reservation':
      return reservationIn(get)
    case 'pool':
      if (get('kind') === 'ip') return ipPoolIn(get)
      return {
        ...{ type: 'pool', kind: kindIn(get), name: get('pool') ?? '', description },
        ...{ administrator: get('administrator'), format: numberIn(get, 'format') },
        ...{ first: numberIn(get, 'number') ?? 0, last: numberIn(get, 'last_number') ?? 0 },
        ...detailsIn(get),
      }
    case 'number':
      return {
        ...{ type: 'number', kind: kindIn(get), pool: get('pool'), value: get('number') ?? '' },
        ...{ name: get('name'), description, owner: get('owner') },
        ...holdersIn(get),
        ...detailsIn(get),
      }
    case 'zone': {
      const list = (field: string) => listIn(get(field), field)
      return {
        ...{ type: 'zone', zone: get('zone') ?? '', vrf, networks: list('networks') },
        ...{ ttl: numberIn(get, 'ttl'), ns: list('ns'), contact: get('contact') },
        ...{ secondaries: list('secondaries'), tsigKey: get('tsig_key') },
      }
    }
    case 'record':
      return {
        ...{ type: 'record', zone: get('zone') ?? '', fullName: get('name') ?? '' },
        ...{ recordType: get('type')?.toUpperCase() ?? '', data: get('data') ?? '' },
      }
    default:
      throw new InvalidValue(`'${excerptOf(entry)}' is not a known kind of entry`)
  }
}

function tagsIn(get: FieldGetter): readonly string[] {
  const tags = listIn(get('tags'), 'tags')
  if (!flagIn(get, 'dhcp')) return tags
  return [...tags.filter(tag => !tag.startsWith('status=')), IMPORTED_TAG]
}

/** A lease that is still tagged knows only its MAC, from which a take-over makes its holder again. */
function hasGuessedKey(get: FieldGetter): boolean {
  return flagIn(get, 'dhcp') && listIn(get('tags'), 'tags').includes(IMPORTED_TAG)
}

function detailsIn(get: FieldGetter) {
  const [tags, customFields] = [listIn(get('tags'), 'tags'), fieldsIn(get('custom_fields'))]
  return { title: get('title'), tags, customFields }
}

function allocationFieldsIn(get: FieldGetter) {
  const network = get('network')
  return {
    hostname: get('hostname'),
    mac: get('mac'),
    owner: get('owner'),
    deviceType: get('device_type'),
    location: get('location'),
    expiresMs: expiryIn(get),
    prefixLength: network === null ? null : Number(cidrIn(get).split('/')[1]),
  }
}

function holdersIn(get: FieldGetter, isShared = false): Held {
  const holders = [...new Set(listIn(get('holders'), 'holders'))]
  const isAddress = normalizedName(get('entry')) === 'address'
  const invalid = holders.find(
    name => checkHolder(name) !== null && !(isAddress && isLeaseHolder(name)),
  )
  if (invalid !== undefined) throwInvalid(invalid, 'a valid name of a holder')
  if (holders.length > (isShared ? HOLDERS_MAX : 1))
    throw new InvalidValue(`only a shared address has several holders, and at most ${HOLDERS_MAX}`)
  return { ...(holders.length > 0 && { holders }), ...(isShared && { shared: true }) }
}

function reservationIn(get: FieldGetter): Item {
  const { prefixLength, expiresMs, owner: holder, hostname, mac } = allocationFieldsIn(get)
  const { tags, customFields } = detailsIn(get)
  const texts = { hostname, mac, owner: get('host_owner'), description: get('host_description') }
  const hasDetails =
    Object.values(texts).some(text => text !== null) ||
    tags.length + Object.keys(customFields).length > 0
  const common = {
    ...{ vrf: get('vrf'), description: get('description'), expiresMs, holder },
    ...(hasDetails && { details: { ...texts, tags, customFields } }),
  }
  const ip = addressIn(get('address'))
  const last = addressIn(get('last_address') ?? ip)
  if (last === ip && prefixLength !== null)
    return { type: 'reservation', ...common, ip, prefixLength }
  return { type: 'reserved-cidr', ...common, cidr: cidrBetween(ip, last) }
}

function cidrBetween(first: string, last: string): string {
  const [from, to] = [addressFrom(first), addressFrom(last)]
  const size = to.value - from.value + 1n
  const bits = size.toString(2).length - 1
  const isCidr =
    from.family === to.family && size === 1n << BigInt(bits) && from.value % size === 0n
  if (!isCidr) return throwInvalid(`${first}-${last}`, 'a CIDR; write range instead of reservation')
  return `${first}/${addressBits(from.family) - bits}`
}

function ipPoolIn(get: FieldGetter): Item {
  const text = get('strategy') ?? 'first'
  const strategy = strategies.names.find(name => name === text) ?? throwInvalid(text, 'a strategy')
  const [vrf, name, description] = [get('vrf'), get('pool') ?? '', get('description')]
  return { type: 'ip-pool', vrf, network: cidrIn(get), name, strategy, description }
}
