// The nouns of the ledger as plain data. Addresses are integers: bigint from 0 to 2^32-1 or
// 2^128-1 with their family beside them; text only at the edges and in Changes. Times are milliseconds since 1970.

import { formatAddress } from './address/address-text.js'
import { formatCidr } from './address/cidr-text.js'
import type { Cidr } from './address/range.js'
import { details } from './details.js'
import type { ChangeAction, EntityKind } from './kinds.js'
import {
  address,
  count,
  customFields,
  later,
  maybe,
  number,
  oneOf,
  silent,
  text,
  texts,
  time,
  toldAs,
} from './records/field.js'
import type { NameOf } from './records/name-codes.js'
import {
  type allocationKinds,
  allocationStatuses,
  families,
  numberKinds,
  routeFormats,
  strategies,
} from './records/names.js'
import { part, type RecordOf, record, spread } from './records/record.js'
import { HostFacts, RegionFacet } from './regions/nouns.js'

export type Family = NameOf<typeof families>

export const Vrf = record({
  id: count,
  /** Unique; `default` (id 1) always exists. */
  name: text,
  description: maybe(text),
  createdMs: time,
  /** Log index of the last change; the entity's ETag. */
  revision: count,
  details,
})
export type Vrf = RecordOf<typeof Vrf>

/** How a pool chooses among its free aligned blocks of the size wanted. */
export type PlacementStrategy = NameOf<typeof strategies>

/**
 * Facet of a network: it hands out aligned blocks of its whole range, first and last address included, under a name of
 * its own.
 */
export const PoolFacet = record({
  /** The pools' own sequence. */
  id: toldAs('pool_id', count),
  /** Unique among the pools of addresses. */
  name: toldAs('pool_name', text),
  description: toldAs('pool_description', maybe(text)),
  strategy: toldAs('pool_strategy', oneOf(strategies)),
  /** Log index at which the strategy was set: what was released before it counts as never released. */
  strategyRevision: silent(count),
  createdMs: toldAs('pool_created_at', time),
})
export type PoolFacet = RecordOf<typeof PoolFacet>

/** JSON values by the name of the field; names need no definition. */
export type CustomFields = { readonly [name: string]: string | number | boolean }
/** What is left out stays; null takes a field away. */
export type CustomFieldChanges = { readonly [name: string]: CustomFields[string] | null }

/** Facet of a network: what an office network team keeps of it. */
export const SubnetFacet = record({
  /**
   * The network's own claim on a usable address of it that no child network has: counted as allocated, and there is no allocation.
   * Where a live or held claim has the address, that one counts until it ends.
   */
  gateway: toldAs('gateway', maybe(address), (gateway, { family }: Cidr) =>
    gateway === null ? null : formatAddress(family, gateway),
  ),
  /** 1 to 4094 (IEEE 802.1Q). */
  vlanId: maybe(number),
  location: maybe(text),
  customFields,
  /** The user who made the facet; null: nobody had signed in. */
  createdBy: maybe(number),
})
export type SubnetFacet = RecordOf<typeof SubnetFacet>

/** A CIDR in a VRF. Networks nest by containment; the tree is never stored. */
export const Network = record({
  id: count,
  vrfId: count,
  family: silent(oneOf(families)),
  /** First address of the range, host bits cleared. */
  first: toldAs('cidr', address, (_, cidr: Cidr) => formatCidr(cidr)),
  prefixLength: silent(count),
  description: maybe(text),
  /** In the order given, each once. */
  tags: texts,
  /** Hours that a released or expired address is kept back before it is handed out again. */
  holdHours: number,
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** null: no pool. */
  pool: later(maybe(spread(PoolFacet)), () => null),
  /** null: nobody has said anything of the kind. */
  subnet: later(maybe(part(SubnetFacet)), () => null),
  /** null: no region. */
  region: later(maybe(part(RegionFacet)), () => null),
})
export type Network = RecordOf<typeof Network>

export type AllocationStatus = NameOf<typeof allocationStatuses>

/** What is said of an allocation besides, by commands that carry it. */
export const AllocationDetails = record({
  /** Small letters, `aa:bb:cc:dd:ee:ff`. */
  mac: toldAs('mac_address', maybe(text)),
  /**
   * Its earlier MAC addresses, the latest first, at most 8. While there are any, the address is in conflict; setting
   * the current one once more ends that.
   */
  formerMacs: texts,
  deviceType: maybe(text),
  location: maybe(text),
  customFields,
  /** The user who asked for it; null: nobody had signed in. */
  allocatedBy: maybe(number),
  /** Why it was released, in the words of whoever did. */
  releaseReason: maybe(text),
  /** null: nobody has said anything of the kind. */
  host: later(maybe(part(HostFacts)), () => null),
})
export type AllocationDetails = RecordOf<typeof AllocationDetails>

/** A live or past claim on first..last (both included) in a network. */
export type Allocation = {
  readonly id: number
  readonly networkId: number
  readonly vrfId: number
  readonly family: Family
  readonly first: bigint
  readonly last: bigint
  /** `address`: one; `run`: contiguous; `block`: aligned, with its prefix length. */
  readonly kind: NameOf<typeof allocationKinds>
  /** Of a block; null otherwise. */
  readonly prefixLength: number | null
  /** The blocks' own sequence, of a block that is or was a pool's; null otherwise. */
  readonly blockId: number | null
  readonly hostname: string | null
  readonly description: string | null
  /** Who it is for, as the client says. */
  readonly owner: string | null
  readonly tags: readonly string[]
  /** null: there is nothing to say. */
  readonly details: AllocationDetails | null
  readonly status: AllocationStatus
  readonly allocatedMs: number
  /** null = never. */
  readonly expiresMs: number | null
  /** When released or expired; null while live. */
  readonly releasedMs: number | null
  /** Released or expired but kept back until then; null when not held (or no longer). */
  readonly heldUntilMs: number | null
  readonly revision: number
}

/** What a number pool hands out: route targets, route distinguishers, VLAN ids, AS numbers. */
export type NumberKind = NameOf<typeof numberKinds>

/** RT and RD formats: 0 two-octet ASN, 1 IPv4 address, 2 four-octet ASN (RFC 4364, 4.2; RFC 4360; RFC 5668). */
export type RouteFormat = NameOf<typeof routeFormats>

/**
 * Numbers from rangeStart to rangeEnd, both included. Pools of one space (kind, format and administrator) may overlap,
 * and a number taken in one of them is taken in all.
 */
export const NumberPool = record({
  id: count,
  /** Unique among number pools of all kinds. */
  name: text,
  description: maybe(text),
  kind: oneOf(numberKinds),
  /** Of RT and RD; null otherwise. */
  format: toldAs('format_type', maybe(oneOf(routeFormats))),
  /** Of RT and RD the ASN or IPv4 address as canonical text; of VLANs the domain they are unique in, or null; of ASNs null. */
  administrator: toldAs('admin_value', maybe(text)),
  rangeStart: count,
  rangeEnd: count,
  createdMs: time,
  updatedMs: time,
  revision: count,
  details,
})
export type NumberPool = RecordOf<typeof NumberPool>

/** A live or past claim on one number of a pool. */
export const NumberClaim = record({
  /** The numbers' own sequence. */
  id: count,
  poolId: count,
  value: count,
  description: maybe(text),
  owner: maybe(text),
  status: oneOf(allocationStatuses.only('allocated', 'released')),
  allocatedMs: time,
  releasedMs: maybe(time),
  revision: count,
  /** Of a VLAN, say. */
  name: later(maybe(text), () => null),
  details,
})
export type NumberClaim = RecordOf<typeof NumberClaim>

/** A pool that was deleted with more claims than one command may end: `sweep` goes on with them. */
export type Deletion = {
  /** Entry time and log index of the deletion: its claims count as released then. */
  readonly timeMs: number
  readonly revision: number
} & (
  | { readonly kind: 'network'; readonly networkId: number }
  | { readonly kind: 'number-pool'; readonly pool: NumberPool }
)

/** A line of the cluster's address book: a member, or a node on its way in or out. Absent = not so. */
export type Member = {
  readonly nodeId: number
  /** host:port; empty while nobody has said it. */
  readonly raftAddress: string
  readonly apiAddress: string
  /** Made once for each data directory; null: added, and not met yet. */
  readonly dataUuid: string | null
  /** It is to go: the leader takes it out of the configuration, and then it is forgotten. */
  readonly leaving?: true
  /** It goes even if fewer voters than a majority are heard from afterwards. */
  readonly forced?: true
  /** It takes that node's place in the step that makes it a voter. */
  readonly replaces?: number
}

/** Who asked, as recorded in Changes. `actor` is `system` where nobody is named. */
export type Origin = {
  readonly actor: string
  /** The user's id, if signed in. A name is not enough, because names can be reused. */
  readonly userId?: number
  readonly clientAddress: string | null
  readonly userAgent: string | null
}

/** An entity as history keeps it: JSON values only, addresses as text, no secrets. */
export type Image = {
  readonly [field: string]: string | number | boolean | null | readonly string[] | CustomFields
}

/** One line of history. (revision, n) is its identity; n counts the Changes of one entry from 0. */
export type Change = {
  readonly revision: number
  readonly n: number
  readonly timeMs: number
  readonly origin: Origin
  readonly action: ChangeAction
  readonly entity: EntityKind
  readonly entityId: number
  /**
   * Of an address allocation that lay in a region, and of an alert about how full a region was, at that time: the id of the region's
   * network. Absent: there was none.
   */
  readonly regionId?: number
  /** null when created. */
  readonly before: Image | null
  /** null when deleted. */
  readonly after: Image | null
}

/** Exact figures of one network. */
export type NetworkStatistics = {
  readonly networkId: number
  /** Usable addresses less those of child networks. */
  readonly total: bigint
  readonly allocated: bigint
  /** Held back after release (and reservations). */
  readonly reserved: bigint
  readonly available: bigint
  /** Lowest address that `count: 1` would get; null when full. */
  readonly firstAvailable: bigint | null
  /** Highest address of a live claim; null when none. */
  readonly lastAllocated: bigint | null
}

/** Of a pool of addresses: every address of the range counts, edges too, and what child networks have is not free. */
export type PoolFigures = {
  readonly total: bigint
  /** total - available. */
  readonly allocated: bigint
  readonly available: bigint
}

/** Of a number pool. `available` is also without what other pools of the same space have taken in its range. */
export type NumberFigures = {
  readonly total: number
  /** Numbers that this pool handed out. */
  readonly allocated: number
  readonly available: number
}
