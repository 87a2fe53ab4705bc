// What an export selects, and the comparisons of CIDRs that its readers share.
import type { Entry, EntryKind } from '../../export/index.js'
import type { HostNameRule } from '../../ledger/index.js'
import {
  type Cidr,
  type Network,
  networkRange,
  rangeContains,
  type Span,
  type Vrf,
  type Zone,
} from '../../ledger/index.js'
import type { Occupant } from '../../store/index.js'
import type { TermGroups } from '../search/candidates.js'

export type ExportFilter = {
  /** What every matching allocation meets. A label is always a group of its own. */
  readonly terms: TermGroups
  /** False if no allocation of the network can match. @param tags all that its allocations have */
  readonly mayBeIn: (networkId: number, tags: readonly string[]) => boolean
  /** Tests only the tags and labels. The network supplies the labels that `tags` lacks. */
  readonly hasTags: (tags: readonly string[], networkId: number | null) => boolean
  readonly network: (network: Network, vrf: Vrf) => boolean
  /** Filters whatever takes up an address: allocations, holds, reservations and gateways. */
  readonly occupant: (occupant: Occupant) => boolean
  /** Filters VRFs, named ranges, pools, numbers, zones and definitions. A range comes with its network. */
  readonly other: (entry: Entry, networkId?: number | null) => boolean
}

export type ExportSelection = {
  readonly kinds: ReadonlySet<EntryKind>
  /** null exports all VRFs, plus entries that belong to no VRF. */
  readonly vrf: Vrf | null
  /** Limits the export to this range. null exports everything, including entries without an address. */
  readonly cidr: Cidr | null
  /** Limits the export to this pool and its allocations; null exports everything. */
  readonly pool: string | null
  readonly filter: ExportFilter
  /** The zones, as far as the caller may see them. */
  readonly zones: readonly Zone[]
  /** For a zone file: an address gives the records that it publishes in this zone, which is the only one in `zones`. */
  readonly servedZone: Zone | null
  /**
   * For a DHCP server, which must know these whatever the filter: a named range gives an entry for each stretch that is
   * free or leased, and a network's contents carry its gateway and DHCP settings.
   */
  readonly handsOutAddresses: boolean
  /** For a DHCPv6 server: an IPv6 address without a MAC gets those of its host, which this rule identifies. */
  readonly hostMacRule?: HostNameRule
}

export type Start = Pick<Cidr, 'family' | 'first'>

export function spanOf(cidr: Cidr): Span {
  return { family: cidr.family, ...networkRange(cidr) }
}

export function contains(outer: Cidr, inner: Cidr): boolean {
  return outer.family === inner.family && rangeContains(networkRange(outer), networkRange(inner))
}

export function overlaps(left: Cidr, right: Cidr): boolean {
  return contains(left, right) || contains(right, left)
}

export function byAddress(a: Start, b: Start): number {
  return a.family - b.family || (a.first < b.first ? -1 : Number(a.first > b.first))
}
