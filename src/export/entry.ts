// The export model: one flat record per object, with the same fields in every format. The importer reads them back.

/** Extra fields that NetBox clients set on VRFs, numbers and number pools. `title` is a display name. */
const details = ['title', 'tags', 'custom_fields'] as const
const range = ['vrf', 'network', 'address', 'last_address'] as const
const allocationFields = [
  'hostname',
  'mac',
  'owner',
  'device_type',
  'location',
  'expires_at',
  'description',
  'tags',
  'custom_fields',
  'holders',
  'host_details',
] as const

/** The keys of `host_details`, and the names under which they are stored. */
export const hostDetailNames = {
  os_type: 'osType',
  application: 'application',
  cost_center: 'costCenter',
  purpose: 'purpose',
  notes: 'notes',
} as const

/** The fields of each kind of entry. A new field goes last, because stamps name fields by their position. */
export const fieldsByEntryKind = {
  vrf: ['vrf', 'description', ...details],
  network: [
    'vrf',
    'network',
    'gateway',
    'vlan',
    'location',
    'hold_hours',
    'description',
    'tags',
    'custom_fields',
    'all_usable',
    /** The pool whose number `vlan` is; unset if the network has only the number. */
    'vlan_pool',
    'holders',
    /** Of its DHCP scope. */
    'dhcp_settings',
    /** The description, tags and custom fields of the NetBox aggregate with its CIDR, as JSON text. */
    'aggregate',
  ],
  /** Extra data for a network that is a region: a 10.X.Y.0/24, where X identifies the country. */
  region: ['vrf', 'network', 'name', 'owner', 'status'],
  /** With `outside`, it lies in no network, and an import makes none for it. With `dhcp`, it is a lease. */
  address: [
    'vrf',
    'network',
    'address',
    ...allocationFields,
    'outside',
    'shared',
    'dhcp',
    'unpublished',
    /** As in `10.0.0.5`, or `10.0.0.5@office` if it is in another VRF. */
    'nat_inside',
    /** Its own, named as in `dhcp_settings`. An empty text means that none is sent. */
    'dhcp_host_settings',
    'other_macs',
    /** Its `dns_ttl` counts only up to the TTL of its zone. */
    'ttl_capped',
  ],
  /** A run: one allocation of several addresses. */
  range: [...range, ...allocationFields],
  /** A part of a network from which single addresses are handed out; with `dhcp`, by the network's scope. */
  'named-range': [...range, 'name', 'description', 'tags', 'custom_fields', 'outside', 'dhcp'],
  /** A CIDR allocated as a whole, inside which networks may be created. */
  block: ['vrf', 'network', 'block', ...allocationFields],
  /** `owner` holds it and `description` is the reason. The fields after those are for the host that it will become. */
  reservation: [
    ...range,
    'owner',
    'expires_at',
    'description',
    'hostname',
    'mac',
    'host_owner',
    'host_description',
    'tags',
    'custom_fields',
  ],
  /**
   * A number pool or, if `kind` is `ip`, a network that allocates blocks. For route targets and distinguishers,
   * `administrator` is the part before the colon and `format` its type (0 to 2). A VLAN pool's `administrator` is its
   * VLAN domain.
   */
  pool: [
    'vrf',
    'network',
    'pool',
    'kind',
    'strategy',
    'administrator',
    'format',
    'number',
    'last_number',
    'description',
    ...details,
  ],
  number: ['pool', 'kind', 'number', 'name', 'owner', 'description', ...details, 'holders'],
  /** `tsig_key` is the key's name. Its secret is never exported. */
  zone: ['vrf', 'zone', 'networks', 'ttl', 'ns', 'contact', 'secondaries', 'tsig_key', 'ns_ttl'],
  /** `name` is the full name. `strings` are those of a TXT record as in a zone file, unless `data` gives them. */
  record: ['vrf', 'zone', 'name', 'type', 'data', 'ttl', 'strings'],
  /** An address, run or block that was released, and is not handed out before `expires_at`. */
  hold: [...range, 'block', 'expires_at', 'outside'],
  /** Of the catalogue, such as `tenant=acme` with the title "Acme, Inc.". */
  tag: ['name', 'color', 'description', ...details],
  /** The definition of a custom field. */
  field: ['applies_to', 'name', 'type', 'required', 'options', ...details],
} as const

export type EntryKind = keyof typeof fieldsByEntryKind
export type EntryField<Kind extends EntryKind = EntryKind> =
  (typeof fieldsByEntryKind)[Kind][number]
export const entryKinds = Object.keys(fieldsByEntryKind) as readonly EntryKind[]

type Value = string | number | true | readonly string[] | { readonly [name: string]: unknown }
/** The key of the id of an entry's object. It is a symbol, so that only the stamp carries the id into a file. */
export const OBJECT_ID: unique symbol = Symbol('object id')
/** The last column of our own formats; see `stamp.ts`. */
export const STAMP_COLUMN = 'export_stamp'
/** `entry` is the kind of record. Unset fields are undefined. */
export type Entry = {
  readonly entry: EntryKind
  readonly [OBJECT_ID]?: number
  readonly [STAMP_COLUMN]?: string
} & {
  readonly [Field in EntryField]?: Value | undefined
}

/** All kinds share one column order, so that they can be mixed in one table. */
export function columnsOf(kinds: readonly EntryKind[]): readonly EntryField[] {
  const wanted = new Set<EntryField>(kinds.flatMap(kind => fieldsByEntryKind[kind]))
  return columnOrder.filter(field => wanted.has(field))
}

const columnOrder: readonly EntryField[] = [
  ...range,
  'block',
  'hostname',
  'mac',
  'owner',
  'device_type',
  'gateway',
  'vlan',
  'location',
  'hold_hours',
  'expires_at',
  'pool',
  'kind',
  'strategy',
  'administrator',
  'format',
  'number',
  'last_number',
  'name',
  'title',
  'status',
  'description',
  'tags',
  'custom_fields',
  'all_usable',
  'vlan_pool',
  'outside',
  'host_owner',
  'host_description',
  'holders',
  'shared',
  'zone',
  'networks',
  'ttl',
  'ns',
  'contact',
  'secondaries',
  'tsig_key',
  'type',
  'data',
  'dhcp',
  'dhcp_settings',
  'unpublished',
  'nat_inside',
  'host_details',
  'color',
  'applies_to',
  'required',
  'options',
  'dhcp_host_settings',
  'other_macs',
  'ns_ttl',
  'strings',
  'ttl_capped',
  'aggregate',
]

/** The columns that no release before 1.3.0 wrote or read. */
export const laterColumns: ReadonlySet<string> = new Set(
  columnOrder.slice(columnOrder.indexOf('nat_inside')),
)

/** The host name, for a file from which DNS is answered; null if there is none or it is unpublished. */
export function publishedNameOf(entry: Entry): string | null {
  return entry.unpublished ? null : entryFieldText(entry, 'hostname')
}

export function entryFieldText(entry: Entry, field: EntryField): string | null {
  const value = entry[field]
  return value === undefined ? null : String(value)
}

/** As in `10.0.0.5`, or `10.0.0.20-10.0.0.49` for a run or a range. */
export function addressesText({ address, last_address: last }: Entry): string {
  return last === undefined ? String(address) : `${address}-${last}`
}
