// For every field of every kind of entry: where an imported item has it, and how it changes or why it cannot.
// A field of the export that is missing here does not compile.
import type { EntryField, EntryKind } from '../../export/index.js'
import type {
  Command,
  CustomFieldChanges,
  ReservationDetails,
  UpdateAllocationCommand,
} from '../../ledger/index.js'
import { type Clause, clause } from '../clauses/clause.js'
import type {
  AddressItem,
  Compared,
  FieldItem,
  Fields,
  IpPoolItem,
  NamedRangeItem,
  NetworkItem,
  NumberItem,
  PoolItem,
  RecordItem,
  RegionItem,
  ReservationItem,
  TagItem,
  VrfItem,
  ZoneItem,
} from '../rows.js'

export type FieldRule<From = string, To = string> = {
  /** Its key in the item. Without one, only `OwnRow.written` has it. */
  readonly from?: From
  /** Its name in a preview, if that is not the field's. */
  readonly label?: string
  /** Tags and fields are compared key by key, and holders in any order. */
  readonly form?: 'tags' | 'fields' | 'holders' | 'time'
  /** What is stored when it is empty; null by default. */
  readonly empty?: false | 0 | readonly []
  /** How a preview shows an empty text that is a value. */
  readonly blank?: string
  /** It cannot be emptied. */
  readonly isNeeded?: true
  /** It follows from other fields, so an empty cell says nothing. */
  readonly isDerived?: true
  /** To be empty is a choice, such as "never expires", which `fill` respects. */
  readonly isNeverFilled?: true
  /** Another value may mean another thing. The first such field that both sides have decides. */
  readonly identifies?: true
} & ({ readonly to: To } | { readonly fixed: Clause })

/** `key`: the row was matched by it, so another value means another thing. */
export type FieldTable<Kind extends EntryKind, Of extends Compared, Set> = {
  readonly rules: { readonly [Field in EntryField<Kind>]: 'key' | FieldRule<keyof Of, keyof Set> }
}
type SetOf<Type extends Command['type']> = Command<Type> extends { set: infer Set } ? Set : never

export const CANNOT_CHANGE = clause('row-fixed')
export const SERVED = clause('row-served')

const edit = <Key extends string>(key: Key) => ({ from: key, to: key })
const fixed = <Key extends string>(from: Key) => ({ from, fixed: CANNOT_CHANGE })
const derived = { fixed: clause('row-derived'), isDerived: true } as const
const unused = { fixed: clause('row-no-such-field') }
const description = edit('description')
const tags = { ...edit('tags'), form: 'tags' } as const
const custom_fields = { ...edit('customFields'), form: 'fields' } as const
const details = { title: edit('title'), tags, custom_fields }
const holders = { ...fixed('holders'), form: 'holders' } as const
const expires_at = {
  ...edit('expiresMs'),
  label: 'expires',
  form: 'time',
  isNeverFilled: true,
} as const
const place = { vrf: 'key', network: derived, address: 'key', last_address: 'key' } as const
const device = {
  hostname: { ...edit('hostname'), identifies: true },
  mac: { ...edit('mac'), identifies: true },
} as const

const vrf: FieldTable<'vrf', VrfItem, SetOf<'vrf.update'>> = {
  rules: { vrf: 'key', description, ...details },
}

const network: FieldTable<
  'network',
  NetworkItem & { readonly vlanPool?: string | null; readonly dhcpSettings?: Fields },
  SetOf<'subnet.update'> & { readonly vlanPool?: string | null }
> = {
  rules: {
    vrf: 'key',
    network: 'key',
    description,
    gateway: edit('gateway'),
    vlan: { ...edit('vlanId'), label: 'vlanId' },
    vlan_pool: { ...edit('vlanPool'), label: 'vlanPool' },
    all_usable: { ...edit('allUsable'), label: 'allUsable', empty: false },
    location: edit('location'),
    hold_hours: { ...edit('holdHours'), empty: 0 },
    tags,
    custom_fields,
    holders,
    dhcp_settings: { from: 'dhcpSettings', form: 'fields', fixed: SERVED },
    aggregate: edit('aggregate'),
  },
}

const region: FieldTable<'region', RegionItem, SetOf<'region.update'>> = {
  rules: {
    vrf: 'key',
    network: 'key',
    name: { ...edit('name'), isNeeded: true },
    owner: edit('owner'),
    status: edit('status'),
  },
}

export type ClaimChanges = UpdateAllocationCommand['set'] & {
  readonly expiresMs?: number | null
  readonly natText?: string | null
  readonly dhcpFields?: CustomFieldChanges
  readonly hostDetails?: { readonly [key: string]: string | null }
}
const claim: FieldTable<
  'address' | 'range' | 'block',
  Partial<Omit<AddressItem, 'type'>> & { readonly natText?: string | undefined },
  ClaimChanges
> = {
  rules: {
    ...place,
    block: 'key',
    ...device,
    description,
    owner: edit('owner'),
    device_type: { ...edit('deviceType'), label: 'deviceType' },
    location: edit('location'),
    shared: { ...edit('shared'), empty: false },
    expires_at,
    tags,
    custom_fields,
    unpublished: { ...edit('unpublished'), empty: false, isNeverFilled: true },
    ttl_capped: { ...edit('ttlCapped'), empty: false, isNeverFilled: true },
    nat_inside: edit('natText'),
    host_details: { ...edit('hostDetails'), form: 'fields' },
    holders,
    outside: derived,
    dhcp: { fixed: SERVED },
    dhcp_host_settings: { from: 'dhcpSettings', to: 'dhcpFields', form: 'fields', blank: 'none' },
    other_macs: { ...edit('otherMacs'), empty: [] },
  },
}

const hold: FieldTable<'hold', Pick<AddressItem, 'expiresMs' | 'own'>, never> = {
  rules: {
    ...place,
    block: 'key',
    expires_at: { ...fixed('expiresMs'), label: 'expires', form: 'time' },
    outside: derived,
  },
}

const namedRange: FieldTable<'named-range', NamedRangeItem, SetOf<'range.update'>> = {
  rules: {
    ...place,
    name: edit('name'),
    description,
    tags,
    custom_fields,
    outside: derived,
    dhcp: { fixed: SERVED },
  },
}

const reservation: FieldTable<
  'reservation',
  Pick<ReservationItem, 'holder' | 'expiresMs' | 'own'> &
    Partial<ReservationDetails> & { readonly reason: string | null },
  SetOf<'reservation.update'>
> = {
  rules: {
    ...place,
    owner: fixed('holder'),
    expires_at,
    description: edit('reason'),
    ...device,
    host_owner: edit('owner'),
    host_description: description,
    tags,
    custom_fields,
  },
}

const numberPool: FieldTable<'pool', PoolItem, SetOf<'number-pool.update'>> = {
  rules: {
    pool: 'key',
    kind: fixed('kind'),
    administrator: fixed('administrator'),
    format: fixed('format'),
    number: { from: 'first', to: 'rangeStart', isNeeded: true },
    last_number: { from: 'last', to: 'rangeEnd', isNeeded: true },
    description,
    ...details,
    ...{ vrf: unused, network: unused, strategy: unused },
  },
}

const ipPool: FieldTable<'pool', IpPoolItem, SetOf<'pool.update'>> = {
  rules: {
    ...{ vrf: 'key', network: 'key', kind: 'key' },
    pool: fixed('name'),
    strategy: edit('strategy'),
    description,
    ...{ administrator: unused, format: unused, number: unused, last_number: unused },
    ...{ title: unused, tags: unused, custom_fields: unused },
  },
}

const number: FieldTable<'number', NumberItem, SetOf<'number.update'>> = {
  rules: {
    ...{ pool: 'key', kind: 'key', number: 'key' },
    name: { ...edit('name'), identifies: true },
    owner: edit('owner'),
    description,
    ...details,
    holders,
  },
}

const zone: FieldTable<'zone', ZoneItem, SetOf<'zone.update'>> = {
  rules: {
    vrf: 'key',
    zone: 'key',
    ttl: { ...edit('ttl'), isNeeded: true },
    ns_ttl: edit('nsTtl'),
    contact: { ...edit('contact'), isNeeded: true },
    networks: { ...edit('networks'), empty: [] },
    ns: { ...edit('ns'), isNeeded: true },
    secondaries: { ...edit('secondaries'), empty: [] },
    tsig_key: fixed('tsigKey'),
  },
}

const record: FieldTable<'record', RecordItem, never> = {
  // `RecordPlanner` compares the `ttl`, which belongs to all records of a name and type.
  rules: {
    vrf: derived,
    zone: 'key',
    name: 'key',
    type: 'key',
    data: 'key',
    strings: 'key',
    ttl: 'key',
  },
}

const tag: FieldTable<'tag', TagItem, SetOf<'tag.update'>> = {
  rules: { name: 'key', color: edit('color'), description, ...details },
}

const field: FieldTable<'field', FieldItem, SetOf<'custom-field.update'>> = {
  rules: {
    applies_to: 'key',
    name: 'key',
    type: edit('fieldType'),
    required: { ...edit('isRequired'), empty: false, isNeverFilled: true },
    options: { ...edit('fieldOptions'), isNeverFilled: true },
    ...details,
  },
}

export const entryFields = {
  ...{ vrf, network, region, hold, reservation, number, zone, record, tag, field },
  ...{ address: claim, range: claim, block: claim, 'named-range': namedRange },
  ...{ pool: numberPool, 'ip-pool': ipPool },
} satisfies { readonly [Kind in EntryKind | 'ip-pool']: object }
