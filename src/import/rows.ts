// What every format is read into: rows that say what they want to be, in words of our own.
import type { NumberKind, PlacementStrategy } from '../ledger/index.js'
import type { Choices } from './choices.js'
import { FileColumns } from './file-columns.js'
import { fitted } from './fitting.js'
import { OTHER_ROWS_MAX, ROWS_MAX } from './limits.js'
import { tooLarge } from './refusal.js'

export const rowTypes = ['vrf', 'network', 'address', 'range', 'reservation', 'number'] as const
export type RowType = (typeof rowTypes)[number]
export type Fields = { readonly [name: string]: string | number | boolean }

/** What may be said besides of a VRF, a number or its pool. */
export type MoreSaid = {
  readonly title?: string | null
  readonly tags?: readonly string[]
  readonly customFields?: Fields
}
export type VrfItem = {
  readonly type: 'vrf'
  readonly name: string
  readonly description: string | null
} & MoreSaid
/** `vrf` null: the default one. */
export type NetworkItem = {
  readonly type: 'network'
  readonly vrf: string | null
  readonly cidr: string
  readonly description: string | null
  readonly gateway: string | null
  readonly vlanId: number | null
  readonly location: string | null
  /** How long a released address is kept back. */
  readonly holdHours?: number | null
  readonly tags: readonly string[]
  readonly customFields: Fields
}
export type AddressItem = {
  readonly type: 'address'
  readonly vrf: string | null
  readonly ip: string
  /** As the file has it beside the address: of the network that it wants. */
  readonly prefixLength: number | null
  /** The length stands behind the address itself, and is kept where its network has another. */
  readonly hasOwnMask?: boolean
  /** The file calls it the gateway of its network. */
  readonly isGateway: boolean
  /** Left out where it lies in no network that is there already: zone files name other people's machines. */
  readonly knownOnly: boolean
  /** Of its network. */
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
}
export type RangeItem = {
  readonly type: 'range'
  readonly vrf: string | null
  readonly first: string
  readonly last: string
} & Omit<AddressItem, 'type' | 'vrf' | 'ip' | 'isGateway' | 'knownOnly' | 'vlanId'>
/** A CIDR that `network` gave out as a whole; other networks may lie in it. */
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
  /** Absent or null: whoever imports. */
  readonly holder?: string | null
}
/** Unlike a reserved address, it needs no network. */
export type ReservedCidrItem = {
  readonly type: 'reserved-cidr'
  readonly cidr: string
} & Omit<ReservationItem, 'type' | 'ip' | 'prefixLength'>
export type PoolItem = {
  readonly type: 'pool'
  readonly name: string
  readonly kind: NumberKind
  readonly administrator: string | null
  readonly format: number | null
  readonly first: number
  readonly last: number
  readonly description: string | null
} & MoreSaid
export type NumberItem = {
  readonly type: 'number'
  readonly kind: NumberKind
  /** Absent or null: whichever has it. */
  readonly pool?: string | null
  readonly value: string
  readonly name: string | null
  readonly description: string | null
  readonly owner: string | null
} & MoreSaid
export type Item =
  | VrfItem
  | NetworkItem
  | AddressItem
  | RangeItem
  | BlockItem
  | IpPoolItem
  | ReservationItem
  | ReservedCidrItem
  | PoolItem
  | NumberItem

/** `row` as a spreadsheet or an editor shows it, from 1 on. */
export type Place = { readonly row: number; readonly sheet: string | null }
export type Wanted = Place & { readonly item: Item; readonly notes: readonly string[] }
export type Unwanted = Place & {
  readonly result: 'left-out' | 'refused'
  readonly type: RowType
  readonly value: string
  readonly reason: string
}
/** What a row of a table has in the columns of the file; null: it is in no table. */
type Shown = { cells: readonly string[] | null }
export type WantedRow = Wanted & Shown
export type ReadRow = WantedRow | (Unwanted & Shown)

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
const emptyAddress = {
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
const emptyRange = {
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

/** What becomes of a lease that nobody has asked for. */
const LEASE = 'a lease of a DHCP server, which ends by itself; only its reservations are taken'

/** Passes on the rows of one file; what the product could not keep as it is is fitted here, for all formats alike. */
export class Rows {
  count = 0
  #otherCount = 0
  /** About the file as a whole. */
  readonly notes: string[] = []
  readonly columns = new FileColumns()
  sheet: string | null = null
  /** The cells of the file that are shown beside a row. */
  cellsOf: (row: number) => readonly string[] | null = () => null

  constructor(
    readonly choices: Choices,
    readonly take: (row: ReadRow) => void,
  ) {}

  network(
    row: number,
    said: Pick<NetworkItem, 'cidr'> & Partial<NetworkItem>,
    notes?: readonly string[],
  ): void {
    this.add(row, { ...emptyNetwork, ...said }, notes)
  }

  address(
    row: number,
    said: Pick<AddressItem, 'ip'> & Partial<AddressItem>,
    notes?: readonly string[],
  ): void {
    this.add(row, { ...emptyAddress, ...said }, notes)
  }

  /** What a DHCP server has given to a machine for a while. @param said `expiresMs` null: for ever */
  lease(
    row: number,
    said: Pick<AddressItem, 'ip' | 'expiresMs'> & Partial<AddressItem>,
    notes?: readonly string[],
  ): void {
    const { leases, nowMs } = this.choices
    const isOver = said.expiresMs !== null && said.expiresMs <= nowMs
    if (!leases) this.leaveOut(row, 'address', said.ip, LEASE)
    else if (isOver) this.leaveOut(row, 'address', said.ip, 'a lease that is over')
    else this.address(row, { tags: ['status=dhcp'], ...said }, notes)
  }

  range(row: number, said: Pick<RangeItem, 'first' | 'last'> & Partial<RangeItem>): void {
    this.add(row, { ...emptyRange, ...said })
  }

  add(row: number, item: Item, notes: readonly string[] = []): void {
    const fit = fitted(item)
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

  #push(row: ReadRow): void {
    if (++this.count > ROWS_MAX) throw tooLarge(`has more than ${ROWS_MAX} entries`)
    if ('item' in row && !('ip' in row.item) && ++this.#otherCount > OTHER_ROWS_MAX)
      throw tooLarge(`has more than ${OTHER_ROWS_MAX} networks, ranges and numbers`)
    row.cells = this.cellsOf(row.row)
    this.take(row)
  }
}
