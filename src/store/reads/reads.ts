// The read interface of a node's state. Callers first wait until the state is as fresh as they need. A claim is an
// allocation (live or on hold) or an allocated number, and a run is an allocated range of addresses. A region is a
// 10.X.Y.0/24 network, where X identifies the country; its allocations are called hosts.

import type {
  ActionReads,
  Address,
  AddressRange,
  Alert,
  Allocation,
  CatalogueView,
  Change,
  Cidr,
  ClusterIdentity,
  Comment,
  Country,
  GenericEntityRows,
  HolderEntry,
  HolderFilter,
  HolderPageRequest,
  HolderRows,
  IdentityView,
  NameRows,
  Nesting,
  Network,
  NetworkStatistics,
  NumberClaim,
  NumberFigures,
  NumberKind,
  NumberPool,
  Occupant,
  PendingRows,
  PlanView,
  PoolFigures,
  PrunableClaimSearch,
  PruneScanRange,
  Publisher,
  RegionFigures,
  RegionTotals,
  Reservation,
  ReservationStatus,
  TagJob,
  TagUsesView,
  Visible,
  Vrf,
  ZoneView,
} from '../../ledger/index.js'
import type { ImportReads } from './import-reads.js'
import type { PersonalReads } from './personal-view.js'
import type { SourceReads } from './source-reads.js'
import type { WebhookReads } from './webhook-view.js'

export type { Occupant }

export type AllocationFilter = {
  readonly networkId: number | null
  /** Include released and expired allocations. */
  readonly ended: boolean
}
/** Up to `limit` rows after `afterId`, in id order. */
export type PageRequest = { readonly afterId: number; readonly limit: number }

/** A change with its hash in the history chain. */
export type ChangeRow = Change & { readonly hash: Uint8Array }
/** `n` numbers the changes made by one log entry. */
export type ChangePosition = { readonly revision: number; readonly n: number }

/** `oldestMs`: the time of the log entry that wrote the oldest row; null if there is none, or it is unreadable. */
export type RetentionStats = { readonly count: number; readonly oldestMs: number | null }

/** The networks equal to, containing and directly inside a CIDR, which need not be a network itself. */
export type Surroundings = {
  readonly exact: Network | null
  /** Largest first. */
  readonly containing: readonly Network[]
  /** In address order, up to the requested limit. */
  readonly inside: readonly Network[]
}

/** The network statistics that are available from memory. */
export type NetworkCounts = Pick<
  NetworkStatistics,
  'total' | 'allocated' | 'reserved' | 'available'
>

/** Offset pagination. */
export type OffsetPage = { readonly skip: number; readonly limit: number }
export type PageWithTotal<Row> = { readonly rows: readonly Row[]; readonly total: number }

/**
 * Filters /24 and single-address reservations in the default VRF's 10.0.0.0/8. Never matches those that were cancelled,
 * or hidden from their holder's view.
 */
export type ReservationFilter = {
  /** null matches any holder. */
  readonly holderId: number | null
  readonly status: Exclude<ReservationStatus, 'cancelled'> | null
  readonly kind: 'region' | 'host' | null
}

/** Reads countries, regions, and region and host reservations. */
export interface RegionReads {
  /** In id order. Returns the built-in countries until one is first added, changed or deleted. */
  countries(): readonly Country[]
  countryOfX(x: number): Country | null
  /** In address order. From memory; yield to the event loop during long iterations. */
  regions(): Iterable<Network>
  regionCount(): number
  /** The region that contains this default-VRF address, even if other networks are nested in between. */
  regionAt(address: Address): Network | null
  /** From memory; null if the network is not a region. */
  regionFigures(networkId: number): RegionFigures | null
  /** From memory, but takes a few ms for 65,536 regions. Cache it until the applied index changes. */
  regionTotals(): RegionTotals
  /** The CIDR that `region.create` would assign next; null if the country is full or unknown. */
  nextRegion(country: string): Cidr | null
  /** The address that `hosts.create` would assign next in the region. */
  nextHost(regionId: number): Address | null
  /** Newest first. */
  commentPage(
    about: Pick<Comment, 'resourceType' | 'resourceId'>,
    window: OffsetPage,
  ): PageWithTotal<Comment>
  reservationByUid(uid: string): Reservation | null
  /** Newest first. */
  reservationPage(filter: ReservationFilter, window: OffsetPage): PageWithTotal<Reservation>
}

export interface JobReads {
  job(id: number): TagJob | null
  /** Unfinished jobs in id order. */
  openJobs(limit: number): readonly TagJob[]
}

/** Generic reads for the tables that need no special queries. */
export type PlainReads = {
  readonly [Name in keyof GenericEntityRows]: Pick<GenericEntityRows[Name], 'byKey' | 'all'>
}

/** The public part of the class, so that a scoped view can stand in for it. */
export type PlanReads = Pick<PlanView, keyof PlanView>

/** VRFs, and the tree of networks in each. */
export interface NetworkReads {
  readonly plan: PlanReads
  vrf(id: number): Vrf | null
  vrfNamed(name: string): Vrf | null
  /** All VRFs in id order. */
  vrfs(): readonly Vrf[]
  network(id: number): Network | null
  networkPage(vrfId: number, page: PageRequest): readonly Network[]
  statistics(networkId: number): NetworkStatistics | null
  /** Served entirely from memory, so cheap enough to call for every network. */
  figures(networkId: number): NetworkCounts | null
  /** The most specific network that contains the address. */
  networkAt(vrfId: number, address: Address): Network | null
  surroundings(vrfId: number, cidr: Cidr, insideMax: number): Surroundings
  /** Counts the network's ancestors and descendants. From memory, in O(depth). */
  nesting(networkId: number): Nesting | null
  /** The VRF's networks by address, larger first. From memory; yield to the event loop during long iterations. */
  networksInTreeOrder(vrfId: number): Iterable<Network>
  /** allocated / total of the network's own addresses, in hundredths of a percent; 0 if total is 0. */
  utilization(networkId: number): number
}

/** What is in a network: allocations, reservations and free addresses. */
export interface AddressReads {
  allocation(id: number): Allocation | null
  allocationPage(filter: AllocationFilter, page: PageRequest): readonly Allocation[]
  /** Counts live single addresses, runs or blocks directly in the network. From memory. */
  claimCount(networkId: number, kind: Allocation['kind']): number
  /** A page of the network's own addresses: those that are usable and not in a child network. */
  ownAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[]
  /** Like `ownAddresses`, but only free ones. */
  freeAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[]
  /** Up to `limit` free ranges of usable addresses, in address order starting at `from`. */
  freeRanges(networkId: number, from: bigint, limit: number): readonly AddressRange[]
  /** Up to `limit` occupants of first..last directly in the network, in address order. */
  occupants(networkId: number, first: bigint, last: bigint, limit: number): readonly Occupant[]
  reservation(id: number): Reservation | null
  /** The network's import reservations in the range, in address order. */
  keptIn(networkId: number, range: AddressRange): readonly Reservation[]
  /** Whether exactly this CIDR is reserved, inside a network or not. */
  exactReservation(vrfId: number, cidr: Cidr): Reservation | null
  /** The lowest reservation that overlaps a CIDR which has no network inside it. */
  firstReservation(vrfId: number, cidr: Cidr): Reservation | null
  /** Live claims, but no DHCP leases, that expire by `untilMs`, in (expiresMs, id) order. `after` is an exclusive cursor. */
  expiringLeasePage(
    untilMs: number,
    after: { readonly expiresMs: number; readonly id: number } | null,
    limit: number,
  ): readonly Allocation[]
  /** Active reservations, paged like `expiringLeasePage`. `activeReservations` pages them by id. */
  expiringReservations(
    ...page: Parameters<AddressReads['expiringLeasePage']>
  ): readonly Reservation[]
  activeReservations(page: PageRequest): readonly Reservation[]
  /** Live claims that have had more than one MAC address, in id order. */
  conflictPage(page: PageRequest): readonly Allocation[]
  /** Live claims with this MAC address in any network, by network id and then by id. */
  macPage(mac: string, after: Allocation | null, limit: number): readonly Allocation[]
  /** The network's live claims with this MAC address, in id order. */
  allocationsWithMac(networkId: number, mac: string, limit: number): readonly Allocation[]
  /** Of the network's allocations that had the address and a MAC, and are no longer held, the one that ended last. */
  lastEndedAt(networkId: number, address: bigint): Allocation | null
  /** Live claims whose custom field `nat_inside` is this id, in id order. */
  natOutside(insideId: number, limit: number): readonly Allocation[]
}

/** Lists across a set of networks. Those of reservations also have the ones that lie in no network. */
export type NetworkSetReads = Pick<
  AddressReads,
  'expiringLeasePage' | 'expiringReservations' | 'activeReservations' | 'conflictPage'
> & {
  allocationPage(ended: boolean, page: PageRequest): readonly Allocation[]
}

export interface PoolReads {
  /** The network that is the pool with this name. */
  pool(name: string): Network | null
  /** null when the network has no pool. O(1). */
  poolFigures(networkId: number): PoolFigures | null
  /** Networks that have a pool, ordered and paged by pool id. */
  poolPage(page: PageRequest): readonly Network[]
  /** Live blocks of a pool, paged by blockId. */
  blockPage(networkId: number, page: PageRequest): readonly Allocation[]
  /** Counts live blocks. O(1). */
  blockCount(networkId: number): number
  nextBlock(networkId: number, prefixLength: number): Cidr | null
}

export interface NumberReads {
  numberPool(name: string): NumberPool | null
  numberFigures(poolId: number): NumberFigures | null
  /** The number that would be allocated next, or null if none is free. */
  nextNumber(poolId: number): number | null
  /** Up to `limit` available numbers, in order. */
  freeNumbers(poolId: number, limit: number): readonly number[]
  numberPoolPage(kinds: readonly NumberKind[], page: PageRequest): readonly NumberPool[]
  /** A live claim, by its id or by its number. */
  number(id: number): NumberClaim | null
  numberAt(poolId: number, value: number): NumberClaim | null
  /** Live claims of a pool with exactly this name, in id order. Names have no index, so this scans the pool. */
  numbersNamed(poolId: number, name: string): readonly NumberClaim[]
  /** Live claims of a pool in id order. */
  numberPage(poolId: number, page: PageRequest): readonly NumberClaim[]
}

export type AlertCountFilter = {
  readonly open: boolean
  readonly vrf?: { readonly id: number; readonly exceptKind: Alert['kind'] }
}

export interface AlertReads {
  alert(id: number): Alert | null
  /** Newest first. Returns ids below `afterId`; 0 starts from the newest. */
  alertPage(filter: { readonly open: boolean }, page: PageRequest): readonly Alert[]
  /** Newest first, read as they are taken. Gives null for a hidden one, so that the caller can pause there too. */
  alerts(filter: { readonly open: boolean }): Iterable<Alert | null>
  alertCount(filter: AlertCountFilter): number
  /** In id order. */
  openAlertPage(page: PageRequest): readonly Alert[]
  /** About the network itself, or with `NOWHERE` about no network. In id order. */
  openAlertsOf(networkId: number): readonly Alert[]
  /** Alerts with an unsent email, in id order. */
  alertsToMail(limit: number): readonly Alert[]
}

export interface HistoryReads {
  /** Changes after a position, oldest first. */
  changesAfter(position: ChangePosition, limit: number): readonly ChangeRow[]
  /** Changes before a position, newest first. */
  changesBefore(position: ChangePosition | null, limit: number): readonly ChangeRow[]
  /** The change without the images that were outside the scope: the same object if none was, null if all were. */
  readonly changeInScope: <C extends Change>(visible: Visible, change: C) => C | null
  /** The time of the revision's log entry; null if its changes were pruned. */
  revisionTimeMs(revision: number): number | null
  /** Oldest revision whose changes are still kept; 0 when nothing was ever pruned. */
  oldestRevision(): number
  /** The latest change and its hash. Nodes at the same applied index have the same head. */
  chainHead(): { readonly revision: number; readonly n: number; readonly hash: Uint8Array }
}

/** What the leader's jobs need in order to expire, sweep and prune. */
export interface UpkeepReads {
  /** Whether a deleted network or pool still has claims for the `sweep` command to release. */
  hasPendingDeletions(): boolean
  /** When the next lease or hold ends (expiresMs of live claims, heldUntilMs of held ones); null when none will. */
  nextDueMs(): number | null
  /** Counts the leases, holds and reservations that end at or before that time. */
  expiredCountAt(timeMs: number): number
  /** What the leader has to expire and sweep, and what it has set aside. Valid until the next await. */
  pendingRows(): PendingRows
  /** Whether a VRF besides the default one was ever created. */
  hasHadOtherVrfs(): boolean
  /** Row counts and oldest timestamps, which drive pruning. */
  retentionStats(): { readonly changes: RetentionStats; readonly idempotency: RetentionStats }
  /** Scans up to `limit` ended allocations for any that the `prune` command may delete. */
  searchPast(range: PruneScanRange, limit: number): PrunableClaimSearch
}

/** Synchronous reads on indexed rows, at most a page each. */
export interface Reads
  extends NetworkReads,
    AddressReads,
    PoolReads,
    NumberReads,
    AlertReads,
    HistoryReads,
    UpkeepReads {
  /** For single rows and small tables, e.g. `reads.rows.tags.all()`. */
  readonly rows: PlainReads
  readonly regions: RegionReads
  readonly personal: PersonalReads
  readonly webhooks: WebhookReads
  readonly jobs: JobReads
  readonly actions: ActionReads
  readonly imports: ImportReads
  readonly sources: SourceReads
  inNetworks(ids: readonly number[]): NetworkSetReads
  /** Live holders, sorted by name and place. */
  holderPage(filter: HolderFilter, page: HolderPageRequest): readonly HolderEntry[]
  /** The index behind `holderPage`, with the rows of deleted pools. */
  readonly holderRows: Pick<HolderRows, 'page'>
  zones(): ZoneView
  /** DNS records, and live claims by their host names. */
  readonly names: NameRows
  /** Live single addresses with either name key; at most one more than `PUBLISHERS_MAX`. */
  publishersNamed(key: string, otherKey: string | null): readonly Publisher[]
  /** Runs reads under one file lock, instead of one for each statement. Nothing may be applied meanwhile. */
  together(work: () => void): void
  cluster(): ClusterIdentity | null
  identities(): IdentityView
  /** Tag definitions, custom fields and settings. */
  catalogue(): CatalogueView
  tagUses(): TagUsesView
}
