// What the manual says about the fields of an edited export.
import type { EntryKind } from '../../../src/export/index.js'
import type { Fields, Json } from './test-node.js'

type FieldLists = { readonly [Kind in EntryKind]: readonly string[] }

const span = ['vrf', 'address', 'last_address']

/** With another value in one of these, a row means another thing. */
const identifying: FieldLists = {
  vrf: ['vrf'],
  network: ['vrf', 'network'],
  region: ['vrf', 'network'],
  address: ['vrf', 'address'],
  range: span,
  'named-range': span,
  block: ['vrf', 'block'],
  reservation: span,
  pool: ['pool', 'kind', 'vrf', 'network'],
  number: ['pool', 'kind', 'number'],
  zone: ['zone'],
  record: ['zone', 'name', 'type', 'data', 'strings'],
  hold: [...span, 'block'],
  tag: ['name'],
  field: ['applies_to', 'name'],
}

/** These follow from where the thing is. Emptying one says nothing. */
const derived: Partial<FieldLists> = {
  address: ['network', 'outside'],
  range: ['network'],
  'named-range': ['network', 'outside'],
  block: ['network'],
  reservation: ['network'],
  hold: ['network', 'outside'],
  number: ['pool'],
  zone: ['vrf'],
  record: ['vrf'],
}

/** An import need not apply edits of these, but must name them. */
const fixed: Partial<FieldLists> = {
  reservation: ['owner'],
  pool: ['number', 'last_number', 'administrator', 'format'],
  hold: ['expires_at'],
}
const fixedEverywhere = ['holders', 'dhcp', 'dhcp_settings', 'tsig_key']
const defaults: Fields = {
  vrf: 'default',
  strategy: 'first',
  status: 'Active',
  number: 0,
  type: 'text',
}

/** An edit of the first field may empty the second, which means nothing without it. */
export const dependents: Fields = {
  vlan: 'vlan_pool',
  hostname: 'unpublished',
  type: 'options',
  tags: 'aggregate',
  custom_fields: 'ttl_capped',
}

export function isIdentifying(kind: EntryKind, field: string): boolean {
  return identifying[kind].includes(field)
}

export function isDerived(kind: EntryKind, field: string): boolean {
  return derived[kind]?.includes(field) ?? false
}

export function isEditable(kind: EntryKind, field: string): boolean {
  const isFixed = fixedEverywhere.includes(field) || fixed[kind]?.includes(field)
  return !isFixed && !isIdentifying(kind, field) && !isDerived(kind, field)
}

export function keyOf(entry: Fields): string {
  const parts = identifying[entry.entry as EntryKind].map(field => entry[field])
  return [entry.entry, ...parts].filter(part => part !== undefined).join(' ')
}

/** What an export shows once `typed` is applied. @param typed null for an emptied field, undefined for a removed one */
export function meaningOf(entry: Fields, field: string, typed: Json): Json {
  if (typed === undefined) return entry[field]
  if (typed === false) return undefined
  if (typed !== null) return typed
  // The data of a TXT record is what its strings say together, so that they bring it back.
  if (entry.entry === 'record' && field === 'data' && entry.strings !== undefined) return entry.data
  return isDerived(entry.entry, field) ? entry[field] : defaults[field]
}
