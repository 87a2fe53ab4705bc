// Everything that can be read from a node's state. The caller has first waited for the read level (gateway).
import type {
  Address,
  AddressRange,
  Alert,
  Allocation,
  CatalogueView,
  Change,
  ChangeAction,
  Cidr,
  ClusterIdentity,
  Comment,
  Country,
  EntityKind,
  IdentityView,
  Nesting,
  Network,
  NetworkStatistics,
  NumberClaim,
  NumberFigures,
  NumberKind,
  NumberPool,
  PastRange,
  PastSearch,
  PlainRows,
  PoolFigures,
  RegionFigures,
  RegionTotals,
  Reservation,
  ReservationStatus,
  TagJob,
  TagUsesView,
  Vrf,
} from '../ledger/index.js'
import type { ImportReads } from './import-reads.js'
import type { PersonalReads } from './personal-view.js'
import type { WebhookReads } from './webhook-view.js'

export type AllocationFilter = {
  readonly networkId: number | null
  /** Also released and expired ones. */
  readonly ended: boolean
}
/** After this id, at most `limit`, in id order. */
export type PageRequest = { readonly afterId: number; readonly limit: number }

/** A Change as it stands in the chain. */
export type ChangeRow = Change & { readonly hash: Uint8Array }
export type ChangePosition = { readonly revision: number; readonly n: number }

/** `oldestMs`: entry time of the oldest row; null when there is none. */
export type Kept = { readonly count: number; readonly oldestMs: number | null }

/** What has an address, or a range of them, directly in a network; `gateway`: the network itself. */
export type Occupant =
  | { readonly kind: 'allocation' | 'hold'; readonly allocation: Allocation }
  /** `part`: the addresses of a CIDR that are meant, others in it being reserved themselves; absent: all of it. */
  | {
      readonly kind: 'reservation'
      readonly reservation: Reservation
      readonly part?: AddressRange
    }
  | { readonly kind: 'gateway'; readonly network: Network; readonly address: bigint }

/** What lies around a CIDR that may or may not be a network: the one that equals it, all that contain it, those directly inside it. */
export type Surroundings = {
  readonly exact: Network | null
  /** From the largest on. */
  readonly containing: readonly Network[]
  /** In address order, at most as many as were asked for. */
  readonly inside: readonly Network[]
}

/** Of a network's statistics those that are in memory. */
export type Figures = Pick<NetworkStatistics, 'total' | 'allocated' | 'reserved' | 'available'>

/** Rows to leave out, and rows to show. */
export type Window = { readonly skip: number; readonly limit: number }
export type Counted<Row> = { readonly rows: readonly Row[]; readonly total: number }

/** A /24 or an address of 10.0.0.0/8 in the default VRF. Neither hidden nor cancelled ones. */
export type ReservationFilter = {
  /** null: of everybody. */
  readonly holderId: number | null
  readonly status: Exclude<ReservationStatus, 'cancelled'> | null
  readonly kind: 'region' | 'host' | null
}

/** Countries, regions, and reservations of them and of hosts. */
export interface RegionReads {
  /** In id order; the default ones while nobody has edited the table. */
  countries(): readonly Country[]
  countryOfX(x: number): Country | null
  /** Networks with the facet, in address order, from memory: for whoever goes over them in slices. */
  regions(): Iterable<Network>
  regionCount(): number
  /** The region that contains the address of the default VRF, whatever networks lie between. */
  regionAt(address: Address): Network | null
  /** From memory. null when it is no region. */
  regionFigures(networkId: number): RegionFigures | null
  /** From memory, a few milliseconds for 65,536 regions: keep it while the applied index is the same. */
  regionTotals(): RegionTotals
  /** What `region.create` would give to a country now; null when it has nothing left, or there is no such country. */
  nextRegion(country: string): Cidr | null
  /** What `hosts.create` would give to a region now. */
  nextHost(regionId: number): Address | null
  /** Newest first. */
  commentPage(about: Pick<Comment, 'resourceType' | 'resourceId'>, window: Window): Counted<Comment>
  reservationByUid(uid: string): Reservation | null
  /** Newest first. */
  reservationPage(filter: ReservationFilter, window: Window): Counted<Reservation>
}

export interface JobReads {
  job(id: number): TagJob | null
  /** Those that are not completed, in id order. */
  openJobs(limit: number): readonly TagJob[]
}

/** Rows of a plain kind of thing. */
export type PlainReads = {
  readonly [Name in keyof PlainRows]: Pick<PlainRows[Name], 'byKey' | 'all'>
}

/** Synchronous reads on indexed rows, at most a page each. */
export interface Reads {
  /** `reads.rows.tags.all()`; for few rows, or one. */
  readonly rows: PlainReads
  readonly regions: RegionReads
  readonly personal: PersonalReads
  readonly webhooks: WebhookReads
  readonly jobs: JobReads
  readonly imports: ImportReads
  cluster(): ClusterIdentity | null
  identities(): IdentityView
  catalogue(): CatalogueView
  tagUses(): TagUsesView
  vrf(id: number): Vrf | null
  vrfNamed(name: string): Vrf | null
  /** In id order; for whoever wants them all. */
  vrfs(): readonly Vrf[]
  network(id: number): Network | null
  networkPage(vrfId: number, page: PageRequest): readonly Network[]
  statistics(networkId: number): NetworkStatistics | null
  /** From memory alone, for whoever goes over all networks. */
  figures(networkId: number): Figures | null
  allocation(id: number): Allocation | null
  allocationPage(filter: AllocationFilter, page: PageRequest): readonly Allocation[]
  /** The most specific network that contains the address. */
  networkAt(vrfId: number, address: Address): Network | null
  surroundings(vrfId: number, cidr: Cidr, insideMax: number): Surroundings
  /** Live allocations of one address each, or of several in a row, directly in the network; from memory. */
  claimCount(networkId: number, kind: 'address' | 'run'): number
  /** From memory; goes over all networks below it. */
  nesting(networkId: number): Nesting | null
  /** All networks of the VRF in tree order (address, then the larger one first), from memory: for whoever goes over them in slices. */
  networksInTreeOrder(vrfId: number): Iterable<Network>
  /** Utilization of the network in hundredths of a percent of its own addresses: allocated / total, 0 when total is 0. */
  utilization(networkId: number): number
  /** The network's own addresses (usable, and no child network's), from the `skip`th on, at most `limit` of them. */
  ownAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[]
  /** Of these the free ones. */
  freeAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[]
  /** Free ranges of usable addresses from `from` on, at most `limit`, in address order. */
  freeRanges(networkId: number, from: bigint, limit: number): readonly AddressRange[]
  /** Who has addresses of first..last directly in the network, in address order, at most `limit`. */
  occupants(networkId: number, first: bigint, last: bigint, limit: number): readonly Occupant[]
  reservation(id: number): Reservation | null
  /** Whether exactly that CIDR is reserved, in a network or in none. */
  isReserved(vrfId: number, cidr: Cidr): boolean
  /** Entry time of that revision; null when its Changes are not kept any more. */
  revisionTimeMs(revision: number): number | null
  alert(id: number): Alert | null
  /** Newest first; the page goes by ids below `afterId` (0: from the newest on). */
  alertPage(filter: { readonly open: boolean }, page: PageRequest): readonly Alert[]
  alertCount(filter: { readonly open: boolean }): number
  /** Open ones in id order. */
  openAlertPage(page: PageRequest): readonly Alert[]
  /** Those whose mail waits, in id order. */
  alertsToMail(limit: number): readonly Alert[]
  /** Live claims of which expiresMs is at most `untilMs`, from the one after `after` on, in (expiresMs, id) order. */
  endingPage(
    untilMs: number,
    after: { readonly expiresMs: number; readonly id: number } | null,
    limit: number,
  ): readonly Allocation[]
  /** Active ones, as `endingPage`, or in id order. */
  endingReservations(...asked: Parameters<Reads['endingPage']>): readonly Reservation[]
  activeReservations(page: PageRequest): readonly Reservation[]
  /** Live claims with former MACs in id order. */
  conflictPage(page: PageRequest): readonly Allocation[]
  /** The network of that pool. */
  pool(name: string): Network | null
  /** null when the network has no pool. O(1). */
  poolFigures(networkId: number): PoolFigures | null
  /** Networks with a pool in order of the pools' ids; the page goes by these. */
  poolPage(page: PageRequest): readonly Network[]
  /** Live blocks of a pool; the page goes by blockId. */
  blockPage(networkId: number, page: PageRequest): readonly Allocation[]
  /** How many live blocks it has. O(1). */
  blockCount(networkId: number): number
  numberPool(name: string): NumberPool | null
  numberFigures(poolId: number): NumberFigures | null
  /** What would be handed out now; null: nothing. */
  nextNumber(poolId: number): number | null
  /** What it could hand out, in order, at most `limit`. */
  freeNumbers(poolId: number, limit: number): readonly number[]
  nextBlock(networkId: number, prefixLength: number): Cidr | null
  numberPoolPage(kinds: readonly NumberKind[], page: PageRequest): readonly NumberPool[]
  /** A live claim, by its id or by its number. */
  number(id: number): NumberClaim | null
  numberAt(poolId: number, value: number): NumberClaim | null
  /** Live claims of a pool in id order. */
  numberPage(poolId: number, page: PageRequest): readonly NumberClaim[]
  /** Whether claims of a deleted pool wait for `sweep`. */
  deletionsWait(): boolean
  /** Changes after a position in order (watch, history). */
  changesAfter(position: ChangePosition, limit: number): readonly ChangeRow[]
  /** Newest first (audit). */
  changesBefore(position: ChangePosition | null, limit: number): readonly ChangeRow[]
  /** When the next lease or hold ends (expiresMs of live claims, heldUntilMs of held ones); null when none will. */
  nextDueMs(): number | null
  /** How many leases, holds and reservations have an end at that time or before. */
  endedCount(timeMs: number): number
  /** What pruning goes by: how much is kept, and since when. */
  kept(): { readonly changes: Kept; readonly idempotency: Kept }
  /** Oldest revision whose Changes are still kept; 0 when nothing was ever pruned. */
  oldestRevision(): number
  /** Looks at so many rows of what is over for some that `prune` may forget. */
  searchPast(range: PastRange, limit: number): PastSearch
  /** Hash of the last Change: equal applied index, equal head. */
  chainHead(): { readonly revision: number; readonly n: number; readonly hash: Uint8Array }
}

/** `total`: how many there are, counted up to a limit of the finder's; exact below it. */
export type Found<Row> = {
  readonly rows: readonly Row[]
  readonly total: number
  readonly totalIsExact: boolean
}

export type SearchField = 'ip_address' | 'hostname' | 'mac_address' | 'description'
/** Fields of an address as the office surface names them. */
export const addressOrders = [
  'ip_address',
  'hostname',
  'mac_address',
  'status',
  'allocated_at',
  'id',
  'subnet_id',
  'device_type',
  'location',
  'assigned_to',
  'description',
  'allocated_by',
  'created_at',
  'updated_at',
] as const
export type AddressOrder = (typeof addressOrders)[number]

/** Of what takes up addresses in the default VRF. Conditions are all to hold; null or empty = none. */
export type AddressQuery = {
  readonly networkId: number | null
  /** Without gateways, of which is said what is said of their networks. */
  readonly isClaimed?: boolean
  /** reserved: reservations and holds; allocated: all else, gateways too. */
  readonly status: 'allocated' | 'reserved' | null
  /** Words, each of which is to be in one of `fields`, whatever the case of its letters; of addresses and MACs: their beginnings. */
  readonly text: string | null
  /** Empty: all. */
  readonly fields: readonly SearchField[]
  /** Any of them; `key` also finds `key=value`. */
  readonly tags: readonly string[]
  readonly order: AddressOrder
  readonly descending: boolean
  readonly skip: number
  readonly limit: number
}

/** In all VRFs but the default one. */
export type ElsewhereQuery = {
  /** Words, each of which is to be in the host name, the description or a tag, or begin the address or the MAC, or end the MAC. */
  readonly text: string
  /** null: in any. */
  readonly networkId: number | null
  readonly limit: number
}

/** Of history. Times: from `fromMs` on, before `beforeMs`; null = no condition. Newest first. */
export type ChangeQuery = {
  readonly userId: number | null
  readonly actions: readonly ChangeAction[] | null
  readonly entities: readonly EntityKind[] | null
  /** Changes of whatever covers this address, an allocation's whole life included. */
  readonly address: Address | null
  /** Changes of addresses and blocks that begin in this network. */
  readonly within?: Cidr
  /** Where `address` and `within` lie; left out: in the default VRF. */
  readonly vrfId?: number
  readonly fromMs: number | null
  readonly beforeMs: number | null
  readonly skip: number
  readonly limit: number
}

/** Claims that began and ended in a network on one UTC day, each counted once, whatever its size. */
export type DayCount = {
  readonly networkId: number
  /** Days since 1970-01-01. */
  readonly day: number
  readonly allocated: number
  readonly released: number
}

/** `relevance`: those called `hostname`, those that begin with it, those that contain it; by address among these. */
export type HostOrder = 'ip_address' | 'hostname' | 'created_at' | 'relevance'

/**
 * Of hosts: live allocations of addresses (runs too) in regions of the default VRF. Conditions are all to hold; null or empty = none.
 */
export type HostQuery = {
  /** In one of these, disjoint and in address order (IPv4). */
  readonly ranges: readonly AddressRange[]
  /** How the address begins as text: `10.5.2` is 10.5.2.x and 10.5.20.x … */
  readonly beginning: string | null
  /** In the host name, whatever the case of its letters. */
  readonly hostname: string | null
  /** Exactly, whatever the case of their letters. */
  readonly deviceType: string | null
  readonly owner: string | null
  readonly tags: readonly string[]
  /** One of `tags` is enough. */
  readonly anyTag: boolean
  /** Allocated from `fromMs` on, before `beforeMs`. */
  readonly fromMs: number | null
  readonly beforeMs: number | null
  /** Only in these regions, each X · 256 + Y; hosts of those of lower rank first, whatever `order` says. Absent: in all, and of one rank. */
  readonly regions?: { readonly keys: Uint16Array; readonly ranks: Uint16Array }
  readonly order: HostOrder
  /** `relevance` has one direction. */
  readonly descending: boolean
  /** How many there are, if that is known; null: they are counted. */
  readonly total: number | null
} & Window

/** Of one region (its network's id), or of all with X from xFirst to xLast; both days included. */
export type RegionDayQuery = {
  readonly regionId: number | null
  readonly xFirst: number
  readonly xLast: number
  readonly fromDay: number
  readonly toDay: number
}

/** What began and ended on one UTC day, in regions and of regions; of claims both how many and of how many addresses. */
export type RegionDay = {
  /** Days since 1970-01-01. */
  readonly day: number
  readonly regionsCreated: number
  readonly regionsRetired: number
  readonly hostsAllocated: number
  readonly hostsReleased: number
  readonly addressesAllocated: number
  readonly addressesReleased: number
}

/**
 * What is found by an index of the node's own: beside the state, made from it, and never replicated. It is brought up to the
 * applied state before it answers. @throws FinderBusyError while it is being rebuilt
 */
export interface Finder {
  addresses(query: AddressQuery, signal: AbortSignal): Promise<Found<Occupant>>
  /** Allocations, holds and reservations; the first that are found, by address. */
  elsewhere(query: ElsewhereQuery, signal: AbortSignal): Promise<readonly Occupant[]>
  changes(query: ChangeQuery, signal: AbortSignal): Promise<Found<ChangeRow>>
  /** @param networkId null: of all networks of the default VRF. @returns in (day, networkId) order, of days with any. */
  days(
    query: { readonly networkId: number | null; readonly fromDay: number; readonly toDay: number },
    signal: AbortSignal,
  ): Promise<readonly DayCount[]>
  hosts(query: HostQuery, signal: AbortSignal): Promise<Found<Allocation>>
  /** Days with anything, in order. */
  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]>
}
