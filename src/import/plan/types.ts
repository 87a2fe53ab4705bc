// What a plan is made of, and what it asks of the state that it is made against.
import type {
  Address,
  AddressRange,
  Allocation,
  Cidr,
  ImportCommand,
  Network,
  NumberKind,
} from '../../ledger/index.js'
import type { Place, RowType } from '../rows.js'

export const results = ['add', 'change', 'same', 'left-out', 'refused'] as const
export type RowResult = (typeof results)[number]

export type Step = {
  /** Steps are taken in this order: what comes later lies in what came before. */
  readonly phase: 'vrf' | 'network' | 'address' | 'number'
  /** Among networks the lowest comes first; absent: 0. */
  readonly rank?: number
  readonly command: ImportCommand
}

/** A fact that is to be another one. */
export type FieldChange = {
  readonly field: string
  /** null: it was empty. */
  readonly from: string | null
  readonly to: string
}

export type PlannedRow = Place & {
  readonly type: RowType
  readonly value: string
  readonly result: RowResult
  readonly reason: string | null
  readonly changes: readonly FieldChange[]
  /** As the file has them, in the order of its columns; null: it is no row of a table. */
  readonly cells: readonly string[] | null
  /** null: nothing is to be done. */
  readonly step: Step | null
}

/** Who has an address or some of a range. */
export type Holder =
  | { readonly kind: 'allocation'; readonly allocation: Allocation }
  | { readonly kind: 'gateway' | 'reservation' | 'hold'; readonly range: AddressRange }

/** A pool that hands out numbers. */
export type Numbers = {
  readonly pool: string
  readonly first: number
  readonly last: number
  has(value: number): boolean
  /** As people write that number: `65000:100`. */
  text(value: number): string
}

/** The state as it is; asked again and again while a plan is made. */
export interface State {
  hasVrf(name: string): boolean
  hasIpPool(name: string): boolean
  /** Whether exactly that CIDR is. */
  isReserved(vrf: string, cidr: Cidr): boolean
  /** The network with exactly that CIDR. */
  network(vrf: string, cidr: string): Network | null
  /** The most specific one. */
  networkAt(vrf: string, address: Address): Network | null
  /** Who has addresses of the range directly in the network, in order, at most `limit`. */
  holders(network: Network, range: AddressRange, limit: number): readonly Holder[]
  numbers(kind: NumberKind): readonly Numbers[]
}

/** Where something is there already, and says something else than the file. */
export const takings = ['fill', 'overwrite', 'keep'] as const
/** `fill`: only what is empty; `overwrite`: the file is right; `keep`: nothing that is there is changed. */
export type Taking = (typeof takings)[number]

export type PlanOptions = {
  /** Into which rows go that name none. */
  readonly vrf: string
  readonly existing: Taking
}
