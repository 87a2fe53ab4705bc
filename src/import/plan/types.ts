// Types of an import plan, and the view of the state it is computed against.

import type { Entry, EntryKind, NatInside } from '../../export/index.js'
import type {
  Address,
  AddressRange,
  Allocation,
  Cidr,
  CustomField,
  Details,
  DnsRecord,
  ImportCommand,
  KeptInRange,
  NameRows,
  Network,
  NumberClaim,
  NumberKind,
  NumberPool,
  Publisher,
  Range,
  Reservation,
  Tag,
  Vlan,
  Vrf,
  Zone,
} from '../../ledger/index.js'
import type { Clause, Sentence } from '../clauses/clause.js'
import type { Item, Place, RowType } from '../rows.js'
import type { SourceTerms } from './sources/types.js'

/** What an import does with a row. `left-out`: skipped, which is not an error. `refused`: invalid or conflicting. */
export const importResults = ['add', 'change', 'same', 'left-out', 'refused'] as const
/** These occur only in a source's run, for the entries that it owns and no longer lists. */
export const sourceResults = ['missing', 'remove'] as const
/** Stored imports count their rows in this order, so a new result goes last. */
export const results = [...importResults, ...sourceResults] as const
export type RowResult = (typeof results)[number]

export type Step = {
  /**
   * Phases run in this order, as later ones depend on earlier ones. `source` marks entries and frees addresses, before
   * a new network can move them and so change their revisions. `prune` deletes networks, after their replacements exist.
   */
  readonly phase:
    | 'tag'
    | 'vrf'
    | 'number'
    | 'source'
    | 'network'
    | 'prune'
    | 'address'
    | 'scope'
    | 'field'
  /** Further commands for the same row, which run in the phase `source`, and before `command`. */
  readonly first?: readonly ImportCommand[]
  /** Order within the phase, lowest first. Steps without a rank run before all others. */
  readonly rank?: number
  readonly command: ImportCommand
  /** Marks a step that the file does not ask for. If the rehearsal refuses it, its row is `left-out` with this reason. */
  readonly ifRefused?: Clause
}

export type FieldChange = {
  readonly field: string
  /** null: it was empty. */
  readonly from: string | null
  /** '' if it is cleared. */
  readonly to: string
}

/** A row of the file (`Place` is its sheet and row number), and what the import will do with it. */
export type PlannedRow = Place & {
  readonly type: RowType
  readonly value: string
  readonly result: RowResult
  readonly reason: Sentence
  readonly changes: readonly FieldChange[]
  /** The original cells in column order; null if the row is not from a table. */
  readonly cells: readonly string[] | null
  /** null: nothing is to be done. */
  readonly step: Step | null
}

/** What occupies an address or part of a range. */
export type Holder =
  | { readonly kind: 'allocation'; readonly allocation: Allocation }
  | { readonly kind: 'hold'; readonly range: Allocation }
  | { readonly kind: 'gateway'; readonly range: AddressRange }
  | {
      readonly kind: 'reservation'
      readonly range: AddressRange
      readonly reservation: Reservation
    }

/** A pool that hands out numbers. */
export type NumberPoolView = {
  readonly pool: string
  readonly stored: NumberPool
  readonly details: Details | null
  readonly first: number
  readonly last: number
  isAllocated(value: number): boolean
  claim(value: number): NumberClaim | null
  /** Formats a number, e.g. `65000:100`. */
  text(value: number): string
}

/** An object as an export would write it now. */
export type ExportedObject = { readonly entry: Entry; readonly revision: number }

/** The current state, queried repeatedly during planning. */
export interface PlanningState {
  /** Whether the caller may change only what a grant allows. */
  readonly needsGrants: boolean
  readonly customFields: readonly CustomField[]
  /** Whether the caller has the level `manage` there: for that allocation or network, or with null for a new one. */
  mayManage(vrf: string, place: Cidr, stored: Allocation | Network | null): boolean
  /** Whether its network, or one around that, has a DHCP scope. */
  isUnderScope(allocation: Allocation): boolean
  /** Whether its `dns_ttl` counts only up to the TTL of its zone. */
  isTtlCapped(host: Publisher): boolean
  /** Whether the caller is to be told of a cap if she gives the host this `dns_ttl`. */
  wouldCapTtl(host: Publisher, ttl: number): boolean
  /** Those that the caller sees. */
  zones(): readonly Zone[]
  /** Likewise. */
  zoneNetworks(zone: Zone): readonly string[]
  names(): Pick<NameRows, 'recordsNamed' | 'recordsBelow'>
  recordsOf(zone: Zone): Iterable<DnsRecord>
  /** The allocations that the caller sees and that may answer in the zone, among others. It need not be stored. */
  hostsAround(zone: Zone): Iterable<Allocation>
  vrf(name: string): Vrf | null
  vrfIdOf(name: string): number | null
  hasVrf(name: string): boolean
  rdOfVrf(name: string): string | null
  vrfNames(): readonly string[]
  /** The tag catalogue. */
  tags(): readonly Tag[]
  /** Those of the catalogue, and then those that are in use. */
  knownTags(): readonly { readonly tag: string; readonly title: string | null }[]
  /** The reservation of exactly that CIDR, unless a scan made it. */
  reservation(vrf: string, cidr: Cidr): Reservation | null
  /** The lowest reservation that overlaps a CIDR which has no network inside it. */
  firstReservation(vrf: string, cidr: Cidr): Reservation | null
  /** Whether a scan has reserved it, or an import keeps it. */
  isUnheld(vrf: string, address: Address): boolean
  /** What a new range from `from` to `last` would do to the reservations of earlier imports. */
  keptInRange(vrf: string, from: Address, last: bigint): KeptInRange
  /** The object that a row's stamp names; null if it has ended, or the caller does not see it. */
  exportedObject(kind: EntryKind, id: number, item: Item): ExportedObject | null
  natInsideOf(allocation: Allocation): NatInside | null
  /** The network with exactly that CIDR. */
  network(vrf: string, cidr: string): Network | null
  /** The networks around the CIDR, largest first, the one that equals it, and up to `insideMax` inside it. */
  surroundings(
    vrf: string,
    cidr: string,
    insideMax: number,
  ): {
    readonly exact: Network | null
    readonly containing: readonly Network[]
    readonly inside: readonly Network[]
  }
  /** Whether a smaller network lies in the CIDR. */
  hasNetworkInside(vrf: string, cidr: Cidr): boolean
  /** The most specific network containing the address. */
  networkAt(vrf: string, address: Address): Network | null
  /** As `networkAt`, but outside every network it is the hidden one, if there is one. */
  holdingNetwork(vrf: string, address: Address): Network | null
  /** The network's own named ranges that overlap `within`, in address order. */
  ranges(network: Network, within: AddressRange): readonly Range[]
  /** The VLAN that somebody gave the network. */
  vlanOf(network: Network): Vlan | null
  /** Up to `limit` holders of addresses in the range, in order, excluding child networks. */
  holders(network: Network, range: AddressRange, limit: number): readonly Holder[]
  /** The number pools of that kind. */
  numbers(kind: NumberKind): readonly NumberPoolView[]
}

/** How to handle an existing object that differs from the file. */
export const mergeModes = ['fill', 'overwrite', 'keep'] as const
/** `fill`: set only empty fields; `overwrite`: the file wins; `keep`: leave existing objects unchanged. */
export type MergeMode = (typeof mergeModes)[number]

export type PlanOptions = {
  /** The VRF for rows that do not name one. */
  readonly vrf: string
  readonly existing: MergeMode
  /** Keeps addresses outside every network that would be left out, or get a guessed network. */
  readonly outside?: boolean
  /** Only for a source's run. `existing` is then `keep`, and the source's own entries are overwritten. */
  readonly source?: SourceTerms
}
