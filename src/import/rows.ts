// The common row model that every format is parsed into.
import type { NumberKind, PlacementStrategy, ReservationDetails } from '../ledger/index.js'
import { type HiddenPool, IMPORTED_TAG } from '../lib/index.js'
import { Accounts } from './accounts.js'
import type { Choices } from './choices.js'
import { FileColumns } from './file-columns.js'
import { excerptOf, fitToStoredFields } from './fitting.js'
import { OTHER_ROWS_MAX, ROWS_MAX } from './limits.js'
import { tooLarge } from './refusal.js'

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
] as const
export type RowType = (typeof rowTypes)[number]
export type Fields = { readonly [name: string]: string | number | boolean }

/** Optional details of a VRF, number or number pool. */
export type ItemDetails = {
  /** Display name. */
  readonly title?: string | null
  readonly tags?: readonly string[]
  readonly customFields?: Fields
}
/** Only a single address that is `shared` has more than one holder. The list is never empty. */
export type Held = { readonly holders?: readonly string[]; readonly shared?: true }
/** An entry of the tag catalogue, such as `tenant=acme` with the title "Acme, Inc.". */
export type TagItem = {
  readonly type: 'tag'
  readonly name: string
  readonly color: string | null
  readonly description: string | null
} & ItemDetails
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
  /** The slugs of the sites that it may be at, with null for none. Absent: any. */
  readonly sites?: readonly (string | null)[]
}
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
  readonly location: string | null
  /** How long a released address is held before reuse. */
  readonly holdHours?: number | null
  readonly tags: readonly string[]
  readonly customFields: Fields
} & Held
export type AddressItem = {
  readonly type: 'address'
  readonly vrf: string | null
  readonly ip: string
  /** Prefix length of the address's network, according to the file. */
  readonly prefixLength: number | null
  /** The file gave the prefix length on the address itself. If it differs from the network's, it is kept. */
  readonly hasOwnMask?: boolean
  /** The file marks this address as its network's gateway. */
  readonly isGateway: boolean
  /** It is an allocation even if it is the gateway too. */
  readonly isHost?: true
  readonly unpublished?: true
  readonly natInside?: { readonly vrf: string | null; readonly ip: string }
  /** A zone's names for it. The planner makes one the host name, and records of the others. */
  readonly dns?: { readonly zone: string; readonly names: readonly string[] }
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
} & Held
export type RangeItem = {
  readonly type: 'range'
  readonly vrf: string | null
  readonly first: string
  readonly last: string
} & Omit<
  AddressItem,
  'type' | 'vrf' | 'ip' | 'isGateway' | 'isHost' | 'outside' | 'knownOnly' | 'vlanId'
>
/** Unlike a `RangeItem`, it occupies nothing. */
export type NamedRangeItem = {
  readonly type: 'named-range'
  readonly name: string | null
} & Pick<
  RangeItem,
  'vrf' | 'first' | 'last' | 'prefixLength' | 'description' | 'tags' | 'customFields'
> &
  Pick<AddressItem, 'outside'>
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
}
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
}
/** Unlike a reserved address, it needs no network. */
export type ReservedCidrItem = {
  readonly type: 'reserved-cidr'
  readonly cidr: string
} & Omit<ReservationItem, 'type' | 'ip' | 'prefixLength'>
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
  readonly ns: readonly string[]
  readonly contact: string | null
  readonly secondaries: readonly string[]
  /** Only the key's name: no file has its secret. */
  readonly tsigKey: string | null
}
export type RecordItem = {
  readonly type: 'record'
  readonly zone: string
  /** Unless `isAbsolute`, a name that does not end in the zone's is relative to it. */
  readonly fullName: string
  readonly isAbsolute?: true
  readonly recordType: string
  readonly data: string
}
/** Something that a row asks to import. */
export type Item =
  | TagItem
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
export type LocatedItem = Place & { readonly item: Item; readonly notes: readonly string[] }
/** A row that is not imported: `left-out` if that is harmless, `refused` if it is an error. */
export type SkippedRow = Place & {
  readonly result: 'left-out' | 'refused'
  readonly type: RowType
  readonly value: string
  readonly reason: string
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

const NOTES_MAX = 100
/** The reason given for skipping a lease when lease import is off. */
const LEASES_OFF_REASON = 'a DHCP lease; leases are imported only on request'

/** Emits the rows of one file. Values from every format are cleaned and truncated here to fit the stored fields. */
export class RowEmitter {
  count = 0
  /** Counts the items other than single addresses. They are limited separately. */
  #otherCount = 0
  /** Notes about the file as a whole. */
  readonly notes: string[] = []
  readonly columns = new FileColumns()
  readonly accounts = new Accounts()
  sheet: string | null = null
  /** Set for our own formats, whose texts are not tidied. */
  isExact = false
  /** Returns a row's original cells for the preview; set by the table reader. */
  cellsOf: (row: number) => readonly string[] | null = () => null

  /** @param choices the user's import options @param take called with each row */
  constructor(
    readonly choices: Choices,
    readonly take: (row: ParsedRow) => void,
  ) {}

  network(
    row: number,
    fields: Pick<NetworkItem, 'cidr'> & Partial<NetworkItem>,
    notes?: readonly string[],
  ): void {
    this.add(row, { ...emptyNetwork, ...fields }, notes)
  }

  address(
    row: number,
    fields: Pick<AddressItem, 'ip'> & Partial<AddressItem>,
    notes?: readonly string[],
  ): void {
    this.add(row, { ...emptyAddress, ...fields }, notes)
  }

  /** Adds a DHCP lease. A null `expiresMs` means it never expires. */
  lease(
    row: number,
    fields: Pick<AddressItem, 'ip' | 'expiresMs'> & Partial<AddressItem>,
    notes?: readonly string[],
  ): void {
    const { leases, nowMs } = this.choices
    const isExpired = fields.expiresMs !== null && fields.expiresMs <= nowMs
    if (!leases) this.leaveOut(row, 'address', fields.ip, LEASES_OFF_REASON)
    else if (isExpired) this.leaveOut(row, 'address', fields.ip, 'a lease that has expired')
    else this.address(row, { tags: [IMPORTED_TAG], ...fields }, notes)
  }

  range(row: number, fields: Pick<RangeItem, 'first' | 'last'> & Partial<RangeItem>): void {
    this.add(row, { ...emptyRange, ...fields })
  }

  add(row: number, item: Item, notes: readonly string[] = []): void {
    const fit = fitToStoredFields(item, this.isExact)
    this.#push({
      row,
      sheet: this.sheet,
      item: fit.item,
      notes: [...notes, ...fit.notes],
      cells: null,
    })
  }

  leaveOut(row: number, type: RowType, value: string, reason: string): void {
    this.#push({ row, sheet: this.sheet, result: 'left-out', type, value, reason, cells: null })
  }

  refuse(row: number, type: RowType, value: string, reason: string): void {
    this.#push({ row, sheet: this.sheet, result: 'refused', type, value, reason, cells: null })
  }

  skip(
    row: number,
    type: RowType,
    value: string,
    { result, reason }: Pick<SkippedRow, 'result' | 'reason'>,
  ): void {
    this.#push({ row, sheet: this.sheet, result, type, value, reason, cells: null })
  }

  /** Adds a note, unless there are already NOTES_MAX. Use it for notes that a file can cause many times. */
  note(text: string): void {
    if (this.notes.length < NOTES_MAX) this.notes.push(text)
  }

  /** Notes that a configuration file includes another file. @param row null if unknown */
  noteInclude(row: number | null, file: string): void {
    const where = row === null ? '' : `Row ${row}: `
    this.note(`${where}${excerptOf(file)} is an included file; import it separately.`)
    this.unread(row, `include ${file}`)
  }

  /** Reports a statement that was not understood and may hide inventory. @param row null if unknown */
  unread(row: number | null, text: string): void {
    this.accounts.report({ row, sheet: this.sheet, text })
    if (row !== null) this.irrelevant(row)
  }

  /** Keeps addresses that are in no row from being reported: those of a line, or those of a text wherever they stand. */
  irrelevant(what: number | string): void {
    if (typeof what === 'number') this.accounts.settle(this.sheet, what)
    else this.accounts.know(what)
  }

  #push(row: ParsedRow): void {
    if (++this.count > ROWS_MAX) throw tooLarge(`has more than ${ROWS_MAX} entries`)
    if ('item' in row && !('ip' in row.item) && ++this.#otherCount > OTHER_ROWS_MAX)
      throw tooLarge(`has more than ${OTHER_ROWS_MAX} networks, ranges and numbers`)
    row.cells = this.cellsOf(row.row)
    this.accounts.enter(row, this.columns.all)
    this.take(row)
  }
}
