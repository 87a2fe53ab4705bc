// Takes out of an answer what an export does not carry. Everything else is compared.
import type { Fields, Json } from './test-node.js'

/** What each id or NetBox URL stands for. */
export type Names = Map<string, string>

/** `scope_id` repeats `scope`, which is compared. */
const ids = ['id', 'display_url', 'scope_id']
const history = [
  'revision',
  'serial',
  'created',
  'created_at',
  'allocated_at',
  'updated_at',
  'last_updated',
  'moved_from',
  'moved_to',
]
const creators = ['created_by', 'updated_by', 'user_id', 'holder_origin']
const countries = ['country', 'country_code', 'continent']
const sources = ['source', 'missing_since']
const notCarried = new Set([
  ...sources,
  ...ids,
  ...history,
  ...creators,
  ...countries,
  'tsig_key',
  'effects_off',
])
const beforeRelease = [
  'hostname',
  'fqdn',
  'mac_address',
  'owner',
  'description',
  'tags',
  'custom_fields',
  'dhcp',
]
const endedStatus = /^(?:released|expired|cancelled|converted|retired)$/i

export function portable(value: Json, names: Names): Json {
  if (typeof value === 'string')
    return names.get(value) ?? value.replace(/(?<=T\d\d:\d\d:\d\d)\.\d+/, '')
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return portableList(value, names)
  const keys = Object.keys(value)
    .filter(key => isCarried(value, key))
    .sort()
  const fields = keys.map(key => [key, portableField(key, value, names)])
  return Object.fromEntries(fields.filter(([, field]) => !isUnset(field)))
}

function portableField(key: string, object: Fields, names: Names): Json {
  const value = object[key]
  // Beside a VLAN number, this is the id by which earlier releases linked the VLAN.
  if (key === 'custom_fields' && object.vlan_id && Number.isInteger(value?.vlan))
    return portable({ ...value, vlan: null }, names)
  if (key === 'nat_inside' && typeof value === 'number') return names.get(`alloc-${value}`)
  if (key === 'duplicate_mac') return [...value].sort()
  return portable(value, names)
}

/** /api/v1 omits some empty fields until one of them has been written. */
function isUnset(value: Json): boolean {
  return value === undefined || value === null || JSON.stringify(value) === '{}'
}

/** An import keeps a scope's settings in custom fields, and a take-over leaves them there. The scope is compared. */
export function withoutImportedSettings(network: Fields): Fields {
  const fields = Object.entries(network.custom_fields ?? {})
  return {
    ...network,
    custom_fields: Object.fromEntries(fields.filter(([name]) => !name.startsWith('dhcp_'))),
  }
}

/** Lists of objects are mostly in the order of their ids, so they are sorted. */
function portableList(list: readonly Json[], names: Names): Json[] {
  const items = list.filter(item => !hasEnded(item)).map(item => portable(item, names))
  if (typeof list[0] !== 'object' && !names.has(list[0])) return items
  return items
    .map(item => JSON.stringify(item))
    .sort()
    .map(text => JSON.parse(text))
}

function hasEnded(item: Json): boolean {
  return typeof item?.status === 'string' && endedStatus.test(item.status)
}

function isCarried(object: Fields, key: string): boolean {
  if (object.state === 'held' && beforeRelease.includes(key)) return false
  return !notCarried.has(key)
}
