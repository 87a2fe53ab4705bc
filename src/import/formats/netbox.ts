// NetBox API data as collected by `ipam import --from-netbox`: one list per endpoint, with empty values omitted.
import { readAddress } from '../address-cell.js'
import { cidrOf } from '../cidr-cell.js'
import type { Fields, RowEmitter, VlanReference } from '../rows.js'
import type { TextFormat } from './format.js'
import { parseJson } from './json-values.js'

type Named = { readonly name?: string; readonly slug?: string }
/** A NetBox choice field, such as a status. */
type Choice = { readonly value?: string }
type NetboxObject = {
  /** Only VLANs have it, and not in files of earlier releases. */
  readonly id?: number
  readonly name?: string
  readonly description?: string
  readonly rd?: string
  readonly prefix?: string
  readonly address?: string
  readonly start_address?: string
  readonly end_address?: string
  readonly dns_name?: string
  readonly vid?: number
  readonly asn?: number
  readonly vrf?: Named
  readonly tenant?: Named
  readonly role?: Named & Choice
  readonly rir?: Named
  readonly site?: Named
  readonly scope?: Named
  readonly scope_type?: string
  readonly vlan?: NetboxObject
  readonly group?: Named
  readonly status?: Choice
  readonly assigned_object?: Named & { readonly device?: Named; readonly virtual_machine?: Named }
  readonly tags?: readonly Named[]
  readonly custom_fields?: { readonly [name: string]: unknown }
}

/** The source's VLANs by number. */
type Vlans = ReadonlyMap<number | undefined, readonly NetboxObject[]>

const readers: {
  readonly [endpoint: string]: (
    object: NetboxObject,
    row: number,
    rows: RowEmitter,
    vlans: Vlans,
  ) => void
} = {
  'ipam/vrfs': ({ name = '', rd, ...object }, row, rows) => {
    const { vrf: _unusedVrf, customFields, ...common } = commonFieldsOf(object, {})
    const fieldsWithRd = rd === undefined ? customFields : { ...customFields, rd }
    rows.add(row, { type: 'vrf', name, ...common, customFields: fieldsWithRd })
  },
  'ipam/aggregates': readPrefix,
  'ipam/prefixes': readPrefix,
  'ipam/ip-ranges': readRange,
  'ipam/ip-addresses': readIpAddress,
  'ipam/vlans': ({ vid, group, ...object }, row, rows) =>
    readNumber('vlan', { ...object, value: vid, pool: group?.name }, row, rows),
  'ipam/asns': ({ asn, ...object }, row, rows) =>
    readNumber('asn', { ...object, value: asn }, row, rows),
}

export const netboxApi: TextFormat = {
  kind: 'netbox',
  recognizes: text => /^\s*\{\s*"netbox"\s*:/.test(text),
  read(text, rows) {
    const { netbox } = parseJson(text) as {
      readonly netbox: { [endpoint: string]: NetboxObject[] }
    }
    const vlans = new Map<number | undefined, NetboxObject[]>()
    for (const vlan of netbox['ipam/vlans'] ?? [])
      if (vlans.get(vlan.vid)?.push(vlan) === undefined) vlans.set(vlan.vid, [vlan])
    let row = 0
    for (const [endpoint, read] of Object.entries(readers)) {
      rows.sheet = endpoint
      for (const object of netbox[endpoint] ?? []) read(object, ++row, rows, vlans)
    }
  },
}

function readPrefix(object: NetboxObject, row: number, rows: RowEmitter, vlans: Vlans): void {
  const { prefix = '', vlan, role, rir, site, scope, scope_type: scopeType } = object
  const cidr = cidrOf(prefix)
  if (cidr === null) {
    rows.refuse(row, 'network', prefix, 'it is not a network')
    return
  }
  const place = site ?? scope
  const isSite = site !== undefined || scopeType === 'dcim.site'
  const links = { role: role?.slug, rir: rir?.slug, site: isSite ? place?.slug : undefined }
  const { vrf, description, tags, customFields } = commonFieldsOf(object, links)
  const placement = { location: place?.name ?? null, vlanId: vlan?.vid ?? null }
  rows.network(row, {
    cidr,
    vrf,
    description,
    tags,
    customFields,
    ...placement,
    ...(vlan && referenceTo(vlan, vlans)),
  })
}

/** A prefix has only its VLAN's id, number and name; the group and site are in the list of VLANs. */
function referenceTo(
  { id, vid, name }: NetboxObject,
  vlans: Vlans,
): { readonly vlan?: VlanReference } {
  const [vlan, other] = vlans.get(vid)?.filter(one => one.id === id && one.name === name) ?? []
  if (vlan === undefined || other !== undefined) return {}
  const sites = [vlan.site?.slug ?? null]
  return { vlan: { pool: vlan.group?.name ?? null, name: name ?? null, sites } }
}

function readRange(object: NetboxObject, row: number, rows: RowEmitter): void {
  const [[first, length], [last]] = [
    splitAddress(object.start_address),
    splitAddress(object.end_address),
  ]
  const common = commonFieldsOf(object, { role: object.role?.slug })
  if (first === null || last === null)
    rows.refuse(row, 'range', String(object.start_address), 'one of its ends is not an address')
  else if (first === last) rows.address(row, { ...common, ip: first, prefixLength: length })
  else rows.range(row, { ...common, first, last, prefixLength: length })
}

function readIpAddress(object: NetboxObject, row: number, rows: RowEmitter): void {
  const { address = '', dns_name: hostname = null, assigned_object: assignedObject } = object
  const [ip, prefixLength] = splitAddress(address)
  if (ip === null) {
    rows.refuse(row, 'address', address, 'it is not an address')
    return
  }
  const { customFields, ...common } = commonFieldsOf(object, { 'ip-role': object.role?.value })
  const device = assignedObject?.device?.name ?? assignedObject?.virtual_machine?.name
  const assignment = {
    ...(device === undefined ? {} : { device }),
    ...(assignedObject?.name === undefined ? {} : { interface: assignedObject.name }),
  }
  // `hasOwnMask`: the address keeps its prefix length even if its network's differs.
  rows.address(row, {
    ...{ ...common, ip, prefixLength, hasOwnMask: true, hostname },
    customFields: { ...assignment, ...customFields },
  })
}

/** A VLAN or an AS number. `pool` is the name of the VLAN's group. */
type Numbered = NetboxObject & {
  readonly value: number | undefined
  readonly pool?: string | undefined
}

function readNumber(kind: 'vlan' | 'asn', object: Numbered, row: number, rows: RowEmitter): void {
  const { value, pool = null, name = null, role, site, rir } = object
  const links = { role: role?.slug, site: site?.slug, rir: rir?.slug }
  const { vrf: _unusedVrf, ...common } = commonFieldsOf(object, links)
  rows.add(row, { type: 'number', kind, pool, value: String(value), name, owner: null, ...common })
}

function splitAddress(text = ''): readonly [ip: string | null, prefixLength: number | null] {
  const [address = '', length] = text.split('/')
  return [readAddress(address), length === undefined ? null : Number(length)]
}

/** @param links references to other objects, stored as tags: tag key → slug */
function commonFieldsOf(
  { vrf, description, tags = [], tenant, status, custom_fields: fields = {} }: NetboxObject,
  links: { readonly [key: string]: string | undefined },
) {
  const state = status?.value === 'active' ? undefined : status?.value
  const taggedValues = Object.entries({ status: state, tenant: tenant?.slug, ...links })
  return {
    vrf: vrf?.name ?? null,
    description: description ?? null,
    tags: [
      ...tags.map(({ slug, name }) => slug ?? name ?? ''),
      ...taggedValues.flatMap(([key, slug]) => (slug === undefined ? [] : [`${key}=${slug}`])),
    ],
    customFields: Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, toFieldValue(value)]),
    ) as Fields,
  }
}

/** Converts lists and object references in custom fields to JSON text. */
function toFieldValue(value: unknown): string | number | boolean {
  if (typeof value === 'number' || typeof value === 'boolean') return value
  return typeof value === 'string' ? value : JSON.stringify(value)
}
