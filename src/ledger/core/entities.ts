// The ledger's entities as plain data. Addresses are bigints (up to 2^32-1 or 2^128-1) with a separate family, and are
// text only in input, output and history. Times are milliseconds since 1970.
// A "claim" is an allocation of addresses or of a number. A "facet" is an optional group of a network's attributes.
// In a `record`, `count` is a non-negative integer, `historyAs` gives a field's name in history, and `addedLater` gives
// its default for data from older releases. `part` stores a nested record as its own array; `inlinedRecord` stores it inline.

import {
  addedLater,
  address,
  count,
  customFields,
  flag,
  historyAs,
  maybe,
  notInHistory,
  number,
  oneOf,
  optional,
  text,
  texts,
  time,
} from '../declarations/field.js'
import type { NameOf } from '../declarations/name-codes.js'
import {
  type allocationKinds,
  allocationStatuses,
  families,
  nameSources,
  numberKinds,
  routeFormats,
  strategies,
} from '../declarations/names.js'
import { inlinedRecord, listOf, part, type RecordOf, record } from '../declarations/record.js'
import { formatAddress } from '../space/address/address-text.js'
import { formatCidr } from '../space/address/cidr-text.js'
import type { Family } from '../space/address/family.js'
import type { Cidr } from '../space/address/range.js'
import { details } from './catalogue/details.js'
import { type SourceMarks, sourceMarks } from './claims/source-marks.js'
import { dhcpFacet } from './dhcp/scope.js'
import { HostFacts, RegionFacet } from './region-facts.js'

/** The user who created it, from command version 11. null is nobody. History has the caller of each change instead. */
const creatorId = addedLater(notInHistory(maybe(count)), () => null)

/** The names that it is held by, from command version 11; absent if there are none. Read it with `holdersOf`. */
const holders = optional(texts)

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
 * Makes a network a named pool, which allocates aligned blocks from its whole range, including the network and
 * broadcast addresses.
 */
export const PoolFacet = record({
  /** Pools have their own id sequence. */
  id: historyAs('pool_id', count),
  /** Unique among address pools. */
  name: historyAs('pool_name', text),
  description: historyAs('pool_description', maybe(text)),
  strategy: historyAs('pool_strategy', oneOf(strategies)),
  /** Log index at which the strategy was set. `least_recently_released` ignores blocks released before that. */
  strategyRevision: notInHistory(count),
  createdMs: historyAs('pool_created_at', time),
})
export type PoolFacet = RecordOf<typeof PoolFacet>

/** A network's optional LAN attributes. */
export const SubnetFacet = record({
  /**
   * A usable address outside any child network, counted as allocated although it has no allocation.
   * If the address is already allocated or on hold, that allocation counts instead until it ends.
   */
  gateway: historyAs('gateway', maybe(address), (gateway, { family }: Cidr) =>
    gateway === null ? null : formatAddress(family, gateway),
  ),
  /** 1 to 4094 (IEEE 802.1Q). */
  vlanId: maybe(number),
  location: maybe(text),
  customFields,
  /** The user who added the facet; null if anonymous. */
  createdBy: maybe(number),
  /** The VLAN that `vlanId` stands for. It counts only while that claim lasts, so read it with `vlanOf`. */
  vlanClaimId: addedLater(
    historyAs('vlan_claim_id', maybe(number), id => id || undefined),
    () => null,
  ),
})
export type SubnetFacet = RecordOf<typeof SubnetFacet>

/** A CIDR in a VRF. Networks nest by containment; the tree is never stored. */
export const Network = record({
  id: count,
  vrfId: count,
  family: notInHistory(oneOf(families)),
  /** First address of the range, host bits cleared. */
  first: historyAs('cidr', address, (_, cidr: Cidr) => formatCidr(cidr)),
  prefixLength: notInHistory(count),
  description: maybe(text),
  /** In the order given, without duplicates. */
  tags: texts,
  /** Hours that a released or expired address is held before it can be reused. */
  holdHours: number,
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** null if the network is not a pool. */
  pool: addedLater(maybe(inlinedRecord(PoolFacet)), () => null),
  /** null if no subnet attributes were set. */
  subnet: addedLater(maybe(part(SubnetFacet)), () => null),
  /** null if the network is not a region. */
  region: addedLater(maybe(part(RegionFacet)), () => null),
  /** Hosts may have the first and last address too, as in NAT pools and networks of loopbacks. */
  allUsable: addedLater(
    historyAs('all_usable', flag, allUsable => allUsable || undefined),
    () => false,
  ),
  creatorId,
  holders,
  /** Absent unless the network has a DHCP scope, on or off. Read it with `dhcpOf`. */
  dhcp: optional(dhcpFacet),
  ...sourceMarks,
  /** The fields of the NetBox aggregate with this CIDR, as JSON, if they are kept apart. Read it with `aggregateOf`. */
  aggregate: optional(text),
  /** The site that a NetBox client last set as the scope. Such a client removes the scope by omitting it. */
  scopeSite: optional(text),
})
export type Network = RecordOf<typeof Network> & {
  /** Set on the hidden network that holds a VRF's addresses outside every network. Its CIDR is 0.0.0.0/0 or ::/0. */
  readonly isOutside?: true
}

/** What is stored of a hidden network. It has a table of its own, so no list or count of networks includes it. */
export const OutsideNetwork = record({
  /** From the networks' sequence. */
  id: count,
  vrfId: count,
  family: oneOf(families),
  createdMs: time,
  revision: count,
})
export type OutsideNetwork = RecordOf<typeof OutsideNetwork>

export type AllocationStatus = NameOf<typeof allocationStatuses>

/** `id` is the allocation's. */
const OtherAddress = record({ id: count, vrfId: count, ip: text })

/** An allocation's optional attributes. */
export const AllocationDetails = record({
  /** Lowercase, as in `aa:bb:cc:dd:ee:ff`. */
  mac: historyAs('mac_address', maybe(text)),
  /**
   * Up to 8 previous MACs, newest first. If there are any, the allocation has a MAC conflict. Setting the current MAC
   * again clears the list.
   */
  formerMacs: texts,
  deviceType: maybe(text),
  location: maybe(text),
  customFields,
  /** The requesting user; null if anonymous. */
  allocatedBy: maybe(number),
  /** Free text given on release. */
  releaseReason: maybe(text),
  /** null if no host attributes are set. */
  host: addedLater(maybe(part(HostFacts)), () => null),
  /** A single address that several holders may have at once; absent unless true. */
  shared: optional(flag),
  /** A lease that the DHCP server gave; absent unless true. */
  dhcp: optional(flag),
  /** What the DHCP clients of a static address were told. Read them with `promisesOf`. */
  promises: optional(notInHistory(listOf(record({ mac: text, untilMs: number })))),
  /** When `promises` was last written, stored like their times. */
  promisesAtMs: optional(notInHistory(number)),
  /** A person or program gave this lease its name, so its client cannot change it; absent unless true. */
  isNamed: optional(flag),
  /** Its host name is not in DNS, as whoever gave it may not publish that name; absent unless true. */
  unpublished: optional(flag),
  /** The revision at which its client first renewed this lease after a restore: see `isHint`. */
  confirmedAt: optional(notInHistory(number)),
  /** This lease was last asked for by firmware that boots from the network; absent unless true. */
  isPxe: optional(notInHistory(flag)),
  /** Where its host was before a move, and where it went. `allocationImage` writes them into history. */
  movedFrom: optional(notInHistory(part(OtherAddress))),
  movedTo: optional(notInHistory(part(OtherAddress))),
  /** Of a static address, and never empty: see `hostSettingsOf` and `macsOf`. `allocationImage` writes them too. */
  dhcpSettings: optional(notInHistory(text)),
  otherMacs: optional(notInHistory(texts)),
  /** The only zone whose TTL its `dns_ttl` may exceed, or `NO_ZONE_ID`. Absent if its author managed all zones. */
  ttlZoneId: optional(count),
  /** Absent unless an import gave it its host name, and only the files of a site have changed it since. */
  nameFrom: optional(notInHistory(oneOf(nameSources))),
  /** Who chose its host name, if that was not its creator: see `nameAuthorOf`. */
  namedBy: optional(number),
  /** The prefix length of the network that it was in before an inner one was added or deleted: see `ownMaskOf`. */
  keptMask: optional(count),
  /** Where its holder runs, in the client's own words. Read it with `holderOriginOf`. */
  holderOrigin: optional(text),
})
export type AllocationDetails = RecordOf<typeof AllocationDetails>

/** A live or past claim on first..last (inclusive) in a network. */
export type Allocation = SourceMarks & {
  readonly id: number
  readonly networkId: number
  readonly vrfId: number
  readonly family: Family
  readonly first: bigint
  readonly last: bigint
  /** `address`: a single address. `run`: consecutive addresses. `block`: an aligned CIDR. */
  readonly kind: NameOf<typeof allocationKinds>
  /** Set for blocks only. */
  readonly prefixLength: number | null
  /** Set only for blocks that belong or belonged to a pool. Blocks have their own id sequence. */
  readonly blockId: number | null
  readonly hostname: string | null
  readonly description: string | null
  /** Who it is for, as given by the client. */
  readonly owner: string | null
  readonly tags: readonly string[]
  /** null if none are set. */
  readonly details: AllocationDetails | null
  readonly status: AllocationStatus
  readonly allocatedMs: number
  /** null = never. */
  readonly expiresMs: number | null
  /** When released or expired; null while live. */
  readonly releasedMs: number | null
  /** When the hold after a release or expiry ends; null if not on hold. */
  readonly heldUntilMs: number | null
  readonly revision: number
  /** The user who created it, from command version 11; absent if it is nobody's. */
  readonly creatorId?: number
  /** Absent if there are none. Read it with `holdersOf`. */
  readonly holders?: readonly string[]
}

/** What a number pool hands out: route targets, route distinguishers, VLAN ids, AS numbers, VXLAN network identifiers (VNIs). */
export type NumberKind = NameOf<typeof numberKinds>

/** RT and RD formats: 0 two-octet ASN, 1 IPv4 address, 2 four-octet ASN (RFC 4364, 4.2; RFC 4360; RFC 5668). */
export type RouteFormat = NameOf<typeof routeFormats>

/**
 * Numbers from rangeStart to rangeEnd, inclusive. Pools with the same kind, format and administrator share a number
 * space: they may overlap, and a number taken in one of them is taken in all.
 */
export const NumberPool = record({
  id: count,
  /** Unique among number pools of all kinds. */
  name: text,
  description: maybe(text),
  kind: oneOf(numberKinds),
  /** Set for RT and RD pools only. */
  format: historyAs('format_type', maybe(oneOf(routeFormats))),
  /** RT and RD: the ASN or IPv4 address as canonical text. VLAN: the VLAN domain, or null. ASN and VNI: null. */
  administrator: historyAs('admin_value', maybe(text)),
  rangeStart: count,
  rangeEnd: count,
  createdMs: time,
  updatedMs: time,
  revision: count,
  details,
})
export type NumberPool = RecordOf<typeof NumberPool>

export type NumberSpan = { readonly lowest: number; readonly highest: number }

/** A live or past claim on one number of a pool. */
export const NumberClaim = record({
  /** Number claims have their own id sequence. */
  id: count,
  poolId: count,
  value: count,
  description: maybe(text),
  owner: maybe(text),
  status: oneOf(allocationStatuses.only('allocated', 'released')),
  allocatedMs: time,
  releasedMs: maybe(time),
  revision: count,
  /** For example, a VLAN name. */
  name: addedLater(maybe(text), () => null),
  details,
  creatorId,
  holders,
})
export type NumberClaim = RecordOf<typeof NumberClaim>

/** A deleted pool that had more claims than one command may release. The `sweep` command releases the rest. */
export type PendingPoolDeletion = {
  /** Entry time and log index of the deletion: its claims count as released then. */
  readonly timeMs: number
  readonly revision: number
} & (
  | { readonly kind: 'network'; readonly networkId: number }
  | { readonly kind: 'number-pool'; readonly pool: NumberPool }
)

/** An entry in the cluster's address book: a member, or a node that is joining or leaving. Absent flags are false. */
export type Member = {
  readonly nodeId: number
  /** host:port; empty until known. */
  readonly raftAddress: string
  readonly apiAddress: string
  /** Generated once per data directory; null until first contact with the added node. */
  readonly dataUuid: string | null
  /** Marked for removal. The leader removes it from the Raft configuration, then from the address book. */
  readonly leaving?: true
  /** Remove it even if that leaves no reachable majority of voters. */
  readonly forced?: true
  /** The id of the node it replaces. That node is removed in the same step that makes this one a voter. */
  readonly replaces?: number
  /** It joined by an invitation. */
  readonly invited?: true
  /** It should not vote. The leader keeps it a Raft learner, or demotes it if it is still a voter. */
  readonly nonVoting?: true
  /** Demote it even if that leaves no reachable majority. Unlike `forced`, this does not apply to a removal. */
  readonly forcedDemotion?: true
  /** Absent unless it serves DHCP. */
  readonly dhcp?: MemberDhcp
}

/** What a node last reported of its DHCP server. */
export type MemberDhcp = {
  /** All IPv4 addresses of its DHCP interfaces. */
  readonly addresses: readonly string[]
  /** Those from which it answers, as `10.0.0.2/24`. */
  readonly wires: readonly string[]
  /** Its option `dhcp.relays`. */
  readonly relays: readonly string[]
  readonly canProbe: boolean
  /** The networks in which every address that it probes answers, so that probing tells nothing. */
  readonly allAnswer: readonly number[]
  /** The places that relays have named by link or subnet selection, each with its relay: `10.4.0.0 10.3.0.1`. */
  readonly selections?: readonly string[]
}

/** The caller, as recorded in history. `actor` is `system` if there is no named caller. */
export type Origin = {
  readonly actor: string
  /** The user's id, if signed in. A name is not enough, because names can be reused. */
  readonly userId?: number
  readonly clientAddress: string | null
  readonly userAgent: string | null
}

/** Exact address counts for one network. */
export type NetworkStatistics = {
  readonly networkId: number
  /** Usable addresses, excluding child networks. */
  readonly total: bigint
  readonly allocated: bigint
  /** Reserved, or on hold after release. */
  readonly reserved: bigint
  readonly available: bigint
  /** The address that the next single-address allocation would get; null when full. */
  readonly firstAvailable: bigint | null
  /** Highest address of a live claim; null when none. */
  readonly lastAllocated: bigint | null
}

/**
 * An address pool's counts. They include the network and broadcast addresses, and addresses in child networks are not
 * free.
 */
export type PoolFigures = {
  readonly total: bigint
  /** total - available. */
  readonly allocated: bigint
  readonly available: bigint
}

/** A number pool's counts. `available` also excludes numbers taken by overlapping pools in the same space, and those that VRFs use. */
export type NumberFigures = {
  readonly total: number
  /** Numbers that this pool handed out. */
  readonly allocated: number
  readonly available: number
}
