// Reads the whole plan through every API, and compares two readings field by field.
import type { Json, Send } from './write-plan.js'

/** A list that shows the objects which some routes edit. */
export type List = {
  /** The path that reads the list. */
  readonly path: string
  /** The paths of the routes that edit one of its rows. Their last parameter is filled with the row's `key`. */
  readonly edits: readonly string[]
  /** The field that identifies a row. */
  readonly key: string
  /** Names the row's object in the same way in every API, such as `10.1.1.5`. */
  readonly nameOf: (row: Json) => string
}

const address = (field: string) => (row: Json) => String(row[field]).split('/')[0] ?? ''
const named =
  (kind: string, field = 'name') =>
  (row: Json) =>
    `${kind} ${row[field]}`
/** Tenants, sites, roles and RIRs are stored as tags, and share their ids. */
const tag = named('tag', 'id')
/** The id is `pool-3` in one API and 3 in another. */
const pool = ({ id }: Json) => `pool ${String(id).replace(/\D/g, '')}`
const network = (field: string) => named('network', field)

function list(path: string, nameOf: List['nameOf'], key = 'id', ...edits: string[]): List {
  const item = path.endsWith('/') ? `${path}{id}/` : `${path}/{${key === 'name' ? key : 'id'}}`
  return { path, nameOf, key, edits: edits.length > 0 ? edits : [item] }
}

/** A path that returns one object instead of a list. */
function single(path: string, name: string, edit = path): List {
  return list(path, () => name, '', edit)
}

export const lists: readonly List[] = [
  list('/api/v1/networks', network('cidr')),
  list('/api/v1/allocations', address('ip')),
  list('/api/v1/reservations', address('ip')),
  list('/api/v1/ranges', address('first')),
  list('/api/v1/vrfs', named('VRF')),
  list('/api/v1/zones', named('zone'), 'name'),
  list(
    '/api/v1/zones/lab.example/records',
    named('record', 'id'),
    'id',
    '/api/v1/zones/{name}/records/{id}',
  ),
  list('/api/v1/teams', named('team')),
  list('/api/v1/webhooks', named('webhook', 'id')),
  list('/api/v1/number-pools', pool, 'name'),
  list('/api/v1/ip-pools', network('cidr'), 'name'),
  list('/api/v1/rtrd-pools', pool, 'name'),
  single('/api/v1/networks/net-7/dhcp', 'network 10.1.1.0/24', '/api/v1/networks/{id}/dhcp'),
  single('/api/v1/allocations/alloc-1/dhcp', '192.168.1.201', '/api/v1/allocations/{id}/dhcp'),
  list('/api/subnets', network('network')),
  list('/api/users', named('user', 'username'), 'id', '/api/users/{id}', '/api/users/{id}/role'),
  list('/api/tags', tag),
  list('/api/custom-fields', named('field', 'field_name')),
  single('/api/auth/profile', 'user admin'),
  single('/api/system/config', 'settings'),
  list('/ipam/regions', network('cidr'), 'region_id'),
  list('/ipam/hosts', address('ip_address'), 'host_id'),
  single('/ipam/countries/IS', 'country IS', '/ipam/countries/{country}'),
  list('/ipam/webhooks', named('webhook', 'webhook_id'), 'webhook_id'),
  list('/ipam/notifications/rules', named('rule', 'rule_id'), 'rule_id'),
  single('/ipam/preferences', 'preferences'),
  list('/api/ipam/prefixes/', network('prefix')),
  list('/api/ipam/aggregates/', named('aggregate', 'prefix')),
  list('/api/ipam/ip-addresses/', address('address')),
  list('/api/ipam/ip-ranges/', address('start_address')),
  list('/api/ipam/vrfs/', named('VRF')),
  list('/api/ipam/vlans/', named('VLAN', 'id')),
  list('/api/ipam/vlan-groups/', pool),
  list('/api/ipam/asns/', named('AS number', 'asn')),
  list('/api/ipam/asn-ranges/', pool),
  list('/api/ipam/route-targets/', named('route target')),
  list('/api/ipam/roles/', tag),
  list('/api/ipam/rirs/', tag),
  list('/api/tenancy/tenants/', tag),
  list('/api/dcim/sites/', tag),
  list('/api/extras/tags/', tag),
  list('/api/extras/custom-fields/', named('field')),
]

export type Row = { readonly list: List; readonly name: string; readonly json: Json }
/** The rows of all lists, by the list's path and the row's key. */
export type Reading = ReadonlyMap<string, Row>

export async function readPlan(send: Send): Promise<Reading> {
  const reading = new Map<string, Row>()
  for (const list of lists) {
    const { status, json } = await send('GET', list.path)
    // DHCP settings end with their network.
    if (status === 404 && list.path.endsWith('/dhcp')) continue
    if (status !== 200) throw new Error(`${list.path}: ${JSON.stringify(json)}`)
    for (const row of rowsOf(list, json))
      reading.set(`${list.path} ${row[list.key]}`, { list, name: list.nameOf(row), json: row })
  }
  return reading
}

function rowsOf({ key }: List, json: Json): Json[] {
  if (key === '') return [json]
  return Array.isArray(json) ? json : (Object.values(json).find(Array.isArray) as Json[])
}

/** One field of one row that reads differently. */
export type Change = {
  readonly row: Row
  /** A path such as `custom_fields.rack`. The tag `tenant=acme` is the field `tags.tenant`. */
  readonly field: string
  readonly before: string | undefined
  readonly after: string | undefined
}

/** A row that has vanished is reported as a change of the field `exists`. New rows are not reported. */
export function changesBetween(earlier: Reading, later: Reading): Change[] {
  const changes: Change[] = []
  for (const [key, row] of earlier) {
    const laterRow = later.get(key)
    if (laterRow === undefined) {
      changes.push({ row, field: 'exists', before: 'true', after: undefined })
      continue
    }
    // Nearly all rows are unchanged, and flattening them costs far more than this comparison.
    if (JSON.stringify(row.json) === JSON.stringify(laterRow.json)) continue
    const fieldsBefore = fieldsOf(row.json)
    const fieldsAfter = fieldsOf(laterRow.json)
    for (const field of new Set([...fieldsBefore.keys(), ...fieldsAfter.keys()])) {
      const before = fieldsBefore.get(field)
      const after = fieldsAfter.get(field)
      if (before !== after) changes.push({ row, field, before, after })
    }
  }
  return changes
}

/** Flattens an object. An empty value counts as absent, and a related object counts by its id or slug. */
export function fieldsOf(json: Json, prefix = '', fields = new Map<string, string>()) {
  for (const [name, nested] of Object.entries<Json>(json)) {
    const value = Array.isArray(nested) ? nested.map(scalarOf) : scalarOf(nested)
    if (value === null || value === '' || value?.length === 0) continue
    if (name === 'tags' && Array.isArray(value))
      fieldsOf(tagsByKey(value), `${prefix}tags.`, fields)
    else if (typeof value === 'object' && !Array.isArray(value))
      fieldsOf(value, `${prefix}${name}.`, fields)
    else fields.set(prefix + name, JSON.stringify(value))
  }
  return fields
}

function scalarOf(value: Json): Json {
  if (value?.url !== undefined) return value.url.includes('/tags/') ? value.slug : value.id
  if (value?.pool_name !== undefined) return value.id
  return value?.label === undefined ? value : value.value
}

function tagsByKey(tags: readonly unknown[]): Json {
  const pairs = tags.map(tag => String(tag).split('='))
  return Object.fromEntries(pairs.map(([key, value = true]) => [key, value]))
}
