// The common row model that every format is parsed into.
import type { Entry, EntryField, EntryKind, Stamp } from '../export/index.js'
import type {
  CustomField,
  NameSource,
  NumberKind,
  PlacementStrategy,
  RegionStatus,
  ReservationDetails,
} from '../ledger/index.js'
import type { HiddenPool } from '../lib/index.js'
import type { EditedCell } from './cells/reformatted.js'
import type { Clause, Sentence } from './clauses/clause.js'

export const rowTypes = [
  'vrf',
  'network',
  'address',
  'range',
  'reservation',
  'number',
  'tag',
  'zone',
  'record',
  'hold',
  'field',
  'dhcp',
] as const
export type RowType = (typeof rowTypes)[number]
export type Fields = { readonly [name: string]: string | number | boolean }

/** A row of our own export, where an empty cell can say that the field is empty. */
export type OwnRow = {
  readonly kind: EntryKind
  /** One bit for each field of that kind, set if the row has its column or key. */
  readonly given: number
  /** Those of `given` whose cell removes nothing: it is empty or a list, in a file that does not clear. */
  readonly spared: number
  /** The fields that the item lacks or has in another form, as the row has them. */
  readonly written: Omit<Entry, 'entry'>
  /** Only if this cluster exported the row. `edits` has the cells that differ from the export. */
  readonly stamp?: Stamp & {
    readonly edits: readonly (EditedCell & { readonly field: EntryField })[]
  }
  /** The planner adds this revision, which the row's object must still have when the edit is applied. */
  readonly revision?: number
  /** The planner adds this reason if the row must be refused rather than change an existing object. */
  readonly conflict?: Sentence
}
/** What matters only if the row's thing exists. */
export type Compared = {
  readonly own?: OwnRow
  /** The file gives the status "active", which is stored as the lack of a status tag. */
  readonly isActive?: true
  /** The planner adds the stored tags that the row's source wrote earlier, and that the row no longer has. */
  readonly staleTags?: readonly string[]
}

/** As a table names them. The planner finds their tags. */
export type Labelled = { readonly labels?: { readonly tenant?: string; readonly site?: string } }
/** What a host's row says about its network. */
export type OnNetwork = { readonly gateway?: string; readonly vlanId?: number | null }

/** Optional details of a VRF, number or number pool. */
export type ItemDetails = {
  /** Display name. */
  readonly title?: string | null
  readonly tags?: readonly string[]
  readonly customFields?: Fields
} & Labelled &
  Compared
/** Only a single address that is `shared` has more than one holder. The list is never empty. */
export type Held = { readonly holders?: readonly string[]; readonly shared?: true }
/** An entry of the tag catalogue, such as `tenant=acme` with the title "Acme, Inc.". */
export type TagItem = {
  readonly type: 'tag'
  readonly name: string
  readonly color: string | null
  readonly description: string | null
} & ItemDetails
export type FieldItem = { readonly type: 'field' } & ItemDetails &
  Pick<CustomField, 'entityType' | 'fieldName' | 'fieldType' | 'isRequired' | 'fieldOptions'>
export type VrfItem = {
  /** A VRF of its name that has another `rd` is another VRF. */
  readonly isKnownByRd?: true
  readonly type: 'vrf'
  readonly name: string
  readonly description: string | null
} & ItemDetails
/** What a file says about the VLAN that a network's number stands for. */
export type VlanReference = {
  /** null: the pool that a VLAN without a group goes into. */
  readonly pool: string | null
  /** null: any. */
  readonly name: string | null
  /** The sites that it may be at, with null for none. Absent: any. */
  readonly sites?: readonly (string | null)[]
}
/** What a network of a cloud listing is. `vpc` identifies its VPC or VNet, and is null if the listing names none. */
export type CloudPlace = { readonly kind: 'vpc' | 'subnet'; readonly vpc: string | null }
/** A null `vrf` means the default VRF. */
export type NetworkItem = {
  readonly type: 'network'
  readonly vrf: string | null
  readonly cidr: string
  readonly description: string | null
  readonly gateway: string | null
  readonly vlanId: number | null
  readonly vlan?: VlanReference
  readonly allUsable?: true
  /** In the form of `aggregateText`. */
  readonly aggregate?: string
  readonly location: string | null
  /** How long a released address is held before reuse. */
  readonly holdHours?: number | null
  /** Set only in cloud listings without a source: the VRF for its VPC or VNet if that needs its own, or null if the file names none. */
  readonly cloudVrf?: string | null
  readonly cloud?: CloudPlace
  readonly tags: readonly string[]
  readonly customFields: Fields
} & Held &
  Compared &
  Labelled
/** A null `ttl` is the zone's. */
export type NameInZone = { readonly name: string; readonly ttl: number | null }
export type AddressItem = {
  readonly type: 'address'
  readonly vrf: string | null
  readonly ip: string
  /** Prefix length of the address's network, according to the file. */
  readonly prefixLength: number | null
  /** The file gave the prefix length on the address itself. If it differs from the network's, it is kept. */
  readonly hasOwnMask?: boolean
  /** The prefix length is that of a reverse zone, which may cover only a part of a network. */
  readonly hasZoneMask?: true
  /** The file marks this address as its network's gateway. */
  readonly isGateway: boolean
  /** Whether it is an allocation if it is the gateway too. By default, it is if it has any detail. */
  readonly isHost?: boolean
  readonly unpublished?: true
  readonly ttlCapped?: true
  /** The planner adds `id` if that address exists, or `isMissing` if it will not. */
  readonly natInside?: {
    readonly vrf: string | null
    readonly ip: string
    readonly id?: number
    readonly isMissing?: true
  }
  /** By the keys of `hostDetailNames`. */
  readonly hostDetails?: Fields
  /** Its own DHCP settings, as `dhcp_` fields. Empty if the file says that it has none. */
  readonly dhcpSettings?: Fields
  /** Further MACs of the device that has `mac`. */
  readonly otherMacs?: readonly string[]
  /** It is not in use, but on hold until `expiresMs`. */
  readonly isHold?: true
  /** A zone's names for it. The planner makes one the host name, and records of the others. */
  readonly dns?: {
    readonly zone: string
    readonly names: readonly NameInZone[]
    /** In a reverse zone, the owner of the PTR records that give the names. */
    readonly reverseName?: string
  }
  /** Only in the files of a site: its DHCP configuration, zones and hosts file. */
  readonly nameFrom?: NameSource
  /** The planner adds it to a fixed address that a host in DNS has: that gets what it lacks, whatever the mode. */
  readonly alwaysFills?: true
  /** No network is created for it. */
  readonly outside?: true
  /** Skip the address if it is in no known network, as zone files also list external hosts. */
  readonly knownOnly: boolean
  /** The VLAN of the address's network. */
  readonly vlanId: number | null
  /** null: never. */
  readonly expiresMs: number | null
  readonly hostname: string | null
  readonly mac: string | null
  readonly description: string | null
  readonly owner: string | null
  readonly deviceType: string | null
  readonly location: string | null
  readonly tags: readonly string[]
  readonly customFields: Fields
} & Held &
  Compared &
  Labelled &
  OnNetwork
export type RangeItem = {
  readonly type: 'range'
  readonly vrf: string | null
  readonly first: string
  readonly last: string
} & Omit<
  AddressItem,
  'type' | 'vrf' | 'ip' | 'isGateway' | 'isHost' | 'outside' | 'knownOnly' | 'vlanId'
> &
  OnNetwork
/** Unlike a `RangeItem`, it occupies nothing. */
export type NamedRangeItem = {
  readonly type: 'named-range'
  readonly name: string | null
} & Pick<
  RangeItem,
  'vrf' | 'first' | 'last' | 'prefixLength' | 'description' | 'tags' | 'customFields'
> &
  Pick<AddressItem, 'outside'> &
  Compared &
  OnNetwork
/** A CIDR allocated as a whole from `network`; it may contain other networks. */
export type BlockItem = {
  readonly type: 'block'
  readonly network: string
  readonly cidr: string
} & Omit<RangeItem, 'type' | 'first' | 'last'>
export type IpPoolItem = {
  readonly type: 'ip-pool'
  readonly vrf: string | null
  readonly network: string
  readonly name: string
  readonly strategy: PlacementStrategy
  readonly description: string | null
} & Compared
export type RegionItem = {
  readonly type: 'region'
  readonly vrf: string | null
  readonly network: string
  readonly name: string
  readonly owner: string | null
  readonly status: RegionStatus
} & Compared
export type ReservationItem = {
  readonly type: 'reservation'
  readonly vrf: string | null
  readonly ip: string
  readonly prefixLength: number | null
  readonly description: string | null
  /** Absent or null: never. */
  readonly expiresMs?: number | null
  /** Defaults to the importing user. */
  readonly holder?: string | null
  readonly details?: ReservationDetails
  /** The cloud keeps this address of a subnet for itself. */
  readonly keptByCloud?: true
} & Labelled &
  Compared &
  OnNetwork &
  Pick<AddressItem, 'hasOwnMask'>
/** Unlike a reserved address, it needs no network. */
export type ReservedCidrItem = {
  readonly type: 'reserved-cidr'
  readonly cidr: string
} & Pick<ReservationItem, 'vrf' | 'description' | 'expiresMs' | 'holder' | 'details' | 'own'>
/**
 * A number pool. Route targets and distinguishers also have an `administrator` (the part before the colon) and a
 * `format` (the RFC 4364 type: 0, 1 or 2).
 */
export type PoolItem = {
  readonly type: 'pool'
  /** It is a NetBox's group, which is known by its slug and site, whatever its name here. */
  readonly slug?: string
  readonly name: string
  readonly kind: NumberKind
  readonly administrator: string | null
  readonly format: number | null
  readonly first: number
  readonly last: number
  readonly description: string | null
} & ItemDetails
export type NumberItem = {
  readonly type: 'number'
  readonly kind: NumberKind
  /** Defaults to the pool whose range contains the number. */
  readonly pool?: string | null
  /** Created if there is no such pool. */
  readonly hiddenPool?: HiddenPool
  readonly value: string
  readonly name: string | null
  readonly description: string | null
  readonly owner: string | null
} & ItemDetails &
  Held
/** What is null or empty gets its default. */
export type ZoneItem = {
  readonly type: 'zone'
  readonly zone: string
  readonly vrf: string | null
  /** null: those in which the file's addresses lie. */
  readonly networks: readonly string[] | null
  readonly ttl: number | null
  readonly nsTtl: number | null
  /** Of a zone file's SOA record. Without one, the file is only a part of its zone. */
  readonly serial?: number
  readonly ns: readonly string[]
  readonly contact: string | null
  readonly secondaries: readonly string[]
  /** Only the key's name: no file has its secret. */
  readonly tsigKey: string | null
} & Compared
export type RecordItem = {
  readonly type: 'record'
  readonly zone: string
  /** Unless `isAbsolute`, a name that does not end in the zone's is relative to it. */
  readonly fullName: string
  readonly isAbsolute?: true
  readonly recordType: string
  readonly data: string
  /** Of a TXT record, as in a zone file. They replace `data`. */
  readonly strings?: string
  /** null: the zone's. */
  readonly ttl: number | null
} & Compared
/** Something that a row asks to import. */
export type Item =
  | TagItem
  | FieldItem
  | RegionItem
  | VrfItem
  | NetworkItem
  | AddressItem
  | RangeItem
  | NamedRangeItem
  | BlockItem
  | IpPoolItem
  | ReservationItem
  | ReservedCidrItem
  | PoolItem
  | NumberItem
  | ZoneItem
  | RecordItem

/** `row` is 1-based, as shown in a spreadsheet or editor. */
export type Place = { readonly row: number; readonly sheet: string | null }
/** A row that asks for an item to be imported, with the parser's notes on it. */
export type LocatedItem = Place & { readonly item: Item; readonly notes: readonly Clause[] }
/** A row that is not imported: `left-out` if that is harmless, `refused` if it is an error, `same` if nothing differs. */
export type SkippedRow = Place & {
  readonly result: 'left-out' | 'refused' | 'same'
  readonly type: RowType
  readonly value: string
  readonly reason: Sentence
}
/** The row's original cells; null if it is not from a table. */
type OriginalCells = { cells: readonly string[] | null }
export type ItemRow = LocatedItem & OriginalCells
export type ParsedRow = ItemRow | (SkippedRow & OriginalCells)

export const emptyNetwork = {
  type: 'network',
  vrf: null,
  description: null,
  gateway: null,
  vlanId: null,
  location: null,
  tags: [],
  customFields: {},
} as const
export const emptyAddress = {
  type: 'address',
  vrf: null,
  prefixLength: null,
  isGateway: false,
  knownOnly: false,
  vlanId: null,
  expiresMs: null,
  hostname: null,
  mac: null,
  description: null,
  owner: null,
  deviceType: null,
  location: null,
  tags: [],
  customFields: {},
} as const
export const emptyRange = {
  type: 'range',
  vrf: null,
  prefixLength: null,
  expiresMs: null,
  hostname: null,
  mac: null,
  description: null,
  owner: null,
  deviceType: null,
  location: null,
  tags: [],
  customFields: {},
} as const

/** The range that begins at the address, with its details. */
export function asRange(item: AddressItem, last: string): RangeItem {
  const { ip, isGateway: _isGateway, knownOnly: _knownOnly, ...details } = item
  return { ...details, type: 'range', first: ip, last }
}
