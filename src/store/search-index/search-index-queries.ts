// The interface of a node's search index: its queries and their results. A region is a 10.X.Y.0/24 network, where X
// identifies the country; its allocations are called hosts. A run is an allocated range of addresses.
import type {
  Address,
  AddressRange,
  Allocation,
  ChangeAction,
  Cidr,
  EntityKind,
  Image,
  NumberKind,
  Visible,
} from '../../ledger/index.js'
import type { ReferenceKey } from '../../lib/index.js'
import type { ChangeRow, Occupant, OffsetPage } from '../reads/reads.js'
import type { CandidateQuery, Candidates, ListingPage, ListingQuery } from './listing-queries.js'

/** `total` is the number of matches. It is a lower bound if the search hit its counting limit. */
export type SearchIndexResult<Row> = {
  readonly rows: readonly Row[]
  readonly total: number
  readonly totalIsExact: boolean
}

/** What a confined caller sees. `parentIds` are the networks around its CIDRs, whose own contents are hidden. */
export type SearchIndexScope = Visible & { readonly parentIds: readonly number[] }

export type SearchField = 'ip_address' | 'hostname' | 'mac_address' | 'description'
/** Sort keys for addresses, named as in the HTTP API. */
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

/** Searches the default VRF's occupants. All conditions must match; null or empty ones are ignored. */
export type AddressQuery = {
  /** Leaves out gateways too. */
  readonly scope?: SearchIndexScope
  readonly networkId: number | null
  /** If true, gateways are left out. They would match whenever their network's text does. */
  readonly isClaimed?: boolean
  /** `reserved` matches reservations and holds; `allocated` matches everything else, including gateways. */
  readonly status: 'allocated' | 'reserved' | null
  /** Each word must occur in one of `fields`, ignoring case. Addresses and MACs match by prefix. */
  readonly text: string | null
  /** The hostname or description must mention this VLAN. */
  readonly vlanId?: number | null
  /** An occupant with any of these tags matches, whatever `text` and `vlanId` say. */
  readonly orTags?: readonly string[]
  /** Empty means all fields. */
  readonly fields: readonly SearchField[]
  /** Matches any of these tag patterns. */
  readonly tags: readonly string[]
  readonly order: AddressOrder
  readonly descending: boolean
  readonly skip: number
  readonly limit: number
}

/** Searches all VRFs except the default one. */
export type OtherVrfQuery = {
  readonly scope?: SearchIndexScope
  /** Each word must occur in the hostname, description, address or a tag, or be a prefix or suffix of the MAC. */
  readonly text: string
  /** As in `AddressQuery`. */
  readonly vlanId?: number | null
  /** null searches all networks. */
  readonly networkId: number | null
  readonly limit: number
}

/** The type of an object of the address plan. `range` includes runs, and a bare `NumberKind` is one number. */
export type ChangeSubjectName =
  | ('address' | 'range' | 'network' | 'aggregate' | 'vrf' | 'tag')
  | ReferenceKey
  | NumberKind
  | `${NumberKind}-pool`

/** Searches history, newest first. The time range is [fromMs, beforeMs); null conditions are ignored. */
export type ChangeQuery = {
  /** Only what was in it then; an image outside it is null. */
  readonly scope?: Visible
  readonly userId: number | null
  readonly actions: readonly ChangeAction[] | null
  readonly entities: readonly EntityKind[] | null
  /** Changes to objects of these types. Each result then has its `subject`. */
  readonly subjects?: readonly ChangeSubjectName[]
  /** Changes to the objects that have a subject and one of these ids. */
  readonly subjectIds?: readonly number[]
  /** How long counting may go on once the page is full; 10 ms if omitted. */
  readonly countMs?: number
  /** Changes to anything that covers this address, including an allocation's entire history. */
  readonly address: Address | null
  /** Changes to addresses and blocks that start in this network. */
  readonly within?: Cidr
  /** Changes in which something lost this `lostTagKey`, `lostLabelKey`, `lostOwnerKey` or `lostFieldKey`. */
  readonly lost?: string
  /** The VRF for `address` and `within`; the default VRF if omitted. */
  readonly vrfId?: number
  /** Continues after the last change of a page, which costs less than `skip`. */
  readonly olderThan?: Pick<ChangeRow, 'revision' | 'n'>
  /** Leaves out the changes of earlier revisions. */
  readonly fromRevision?: number
  /**
   * Returns whole revisions, each as a sample of its matches that has every action. `limit` and `total` then count
   * revisions, and `skip` is ignored. The total is inexact if more revisions follow.
   */
  readonly byRevision?: boolean
  /** Only the changes of the action to which this revision belongs. It cannot be combined with `byRevision`. */
  readonly actionOf?: number
  readonly fromMs: number | null
  readonly beforeMs: number | null
  readonly skip: number
  readonly limit: number
}

/** `omitted` counts the changes of the same revision and action that a sample leaves out after this one. */
export type SampledChange = ChangeRow & {
  readonly omitted?: number
  readonly subject?: ChangeSubjectName
}

/**
 * Searches the history for actions. The conditions select actions, and `limit` counts them. An action is listed at its
 * oldest matching revision, so it keeps its place while it grows.
 */
export type ActionQuery = Omit<ChangeQuery, 'skip' | 'byRevision' | 'actionOf'> & {
  /** The kinds of change that the caller may see; null for all. `actions` must not contain any other. */
  readonly shown: readonly ChangeAction[] | null
}

/** All that the caller may see of an action, whatever the query's conditions. */
export type ActionSample<Row = SampledChange> = {
  /** Newest first. It has the oldest change, and every kind of change that was counted. */
  readonly changes: readonly Row[]
  /** Whether the action has later revisions, which were not counted. */
  readonly isCut: boolean
  /** The action that all counted revisions undo, if there is one and the caller may see it. */
  readonly undone?: ActionSample<Row>
}

export type ActionSamples<Row = SampledChange> = {
  readonly actions: readonly ActionSample<Row>[]
  /** The next page has the matches below this revision; null on the last page. */
  readonly nextBefore: number | null
}

/** Claims that began and ended in a network on one UTC day, each counted once, whatever its size. */
export type DayCount = {
  readonly networkId: number
  /** Days since 1970-01-01. */
  readonly day: number
  readonly allocated: number
  readonly released: number
  readonly addressesAllocated: number
  readonly addressesReleased: number
}

/** `relevance` ranks exact `hostname` matches, then prefix matches, then substrings; ties go by address. */
export type HostOrder = 'ip_address' | 'hostname' | 'created_at' | 'relevance'

/**
 * Searches hosts: live addresses and runs in the default VRF's regions. All conditions must match; null or empty ones
 * are ignored.
 */
export type HostQuery = {
  /** The host must be in one of these IPv4 ranges, which are disjoint and sorted. */
  readonly ranges: readonly AddressRange[]
  /** A text prefix of the address: `10.5.2` matches 10.5.2.x, 10.5.20.x and so on. */
  readonly beginning: string | null
  /** Case-insensitive substring. */
  readonly hostname: string | null
  /** `deviceType` and `owner` match exactly, ignoring case. */
  readonly deviceType: string | null
  readonly owner: string | null
  readonly tags: readonly string[]
  /** Match any of `tags` rather than all. */
  readonly anyTag: boolean
  /** Allocation time, in [fromMs, beforeMs). */
  readonly fromMs: number | null
  readonly beforeMs: number | null
  /**
   * Limits the search to these regions (key: X · 256 + Y). Lower ranks come first, ahead of `order`. Defaults to all
   * regions, with equal rank.
   */
  readonly regions?: { readonly keys: Uint16Array; readonly ranks: Uint16Array }
  readonly order: HostOrder
  /** Ignored for `relevance`. */
  readonly descending: boolean
  /** The total if already known; null to count the matches. */
  readonly total: number | null
} & OffsetPage

/** Selects one region by network id, or all regions with X in xFirst..xLast. The day range is inclusive. */
export type RegionDayQuery = {
  readonly regionId: number | null
  readonly xFirst: number
  readonly xLast: number
  readonly fromDay: number
  readonly toDay: number
}

/** Region and host activity on one UTC day. Claims are counted both as hosts and as addresses. */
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

/** Asks which addresses had the name, in any case, or the MAC. */
export type PeriodQuery = {
  /** As in `ChangeQuery`. */
  readonly scope?: Visible
  readonly name: string
  /** In canonical spelling. */
  readonly mac: string | null
  /** null for all. */
  readonly vrfId: number | null
  /** Only periods that have ended, from as much of history as is indexed: a search does not wait for the rest. */
  readonly isForSearch: boolean
  /** Continues after the period with this key. */
  readonly after?: HostPeriod['key'] | undefined
  readonly limit: number
}

export const periodEnds = ['released', 'expired', 'moved', 'renamed', 'mac-changed'] as const
export type PeriodEnd = (typeof periodEnds)[number]

/** A time in which an allocation had a host name or MAC. */
export type HostPeriod = {
  /** Its place in the list, on every node: 0 and the allocation's id while it lasts, then 1 and the position of its end. */
  readonly key: readonly [hasEnded: number, idOrPosition: number]
  /** The allocation as it last was in that time. */
  readonly image: Image
  /** null if the history that the caller sees does not show it. */
  readonly sinceMs: number | null
  /** null while it lasts. */
  readonly end: { readonly timeMs: number; readonly reason: PeriodEnd } | null
}

/** With `among`, only those VRFs are looked at. */
export type VrfsQuery = Address & { readonly among?: readonly number[] }

/**
 * Searches a node-local index that is derived from the state and never replicated. The index catches up with the
 * applied state before answering.
 * @throws SearchIndexBusyError while it is being rebuilt
 */
export interface SearchIndex {
  addresses(query: AddressQuery, signal: AbortSignal): Promise<SearchIndexResult<Occupant>>
  /** The first matching allocations, holds and reservations outside the default VRF, sorted by address. */
  searchOtherVrfs(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]>
  changes(query: ChangeQuery, signal: AbortSignal): Promise<SearchIndexResult<SampledChange>>
  actions(query: ActionQuery, signal: AbortSignal): Promise<ActionSamples>
  /** Those that last, then the latest to end. */
  periods(query: PeriodQuery, signal: AbortSignal): Promise<readonly HostPeriod[]>
  /** The VRFs in which `changes` may find something for the address. */
  vrfsWithChanges(address: VrfsQuery, signal: AbortSignal): Promise<readonly number[]>
  /** Days with activity, in (day, networkId) order. A null `networkId` covers the whole default VRF. */
  days(
    query: { readonly networkId: number | null; readonly fromDay: number; readonly toDay: number },
    signal: AbortSignal,
  ): Promise<readonly DayCount[]>
  hosts(query: HostQuery, signal: AbortSignal): Promise<SearchIndexResult<Allocation>>
  listing(query: ListingQuery, signal: AbortSignal): Promise<ListingPage>
  /** For callers that can scan instead: it waits only briefly before it throws SearchIndexBusyError. */
  candidates(query: CandidateQuery, signal: AbortSignal): Promise<Candidates>
  /** Days with activity, in order. */
  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]>
}
