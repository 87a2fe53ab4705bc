// The ledger's storage interface. Synchronous; every read sees every write before it. Implemented by the store on
// SQLite, and by a plain in-memory version in test/support that passes the same contract suite.
// A "claim" is an allocation of addresses or of a number. It is "held" from its release until its hold period ends.

import type { AlertRows } from '../features/alerts/rows.js'
import type { CatalogueRows } from '../features/catalogue/rows.js'
import type { ClusterTime } from '../features/clock/entities.js'
import type { ExpiryRows } from '../features/clock/rows.js'
import type { Invitation } from '../features/cluster/invitations.js'
import type { NameRows, Zone } from '../features/dns/entities.js'
import type { ZoneKey } from '../features/dns/updates/entities.js'
import type { RuleFailure, SetAsideRow } from '../features/failures/entities.js'
import type { ImportRows } from '../features/imports/rows.js'
import type { JobRows } from '../features/jobs/rows.js'
import type { GenericEntityRows, Sequence } from '../features/kinds.js'
import type { PersonalRows } from '../features/personal/rows.js'
import type { Country } from '../features/regions/entities.js'
import type { RegionRows } from '../features/regions/rows.js'
import type { ReservationRows } from '../features/reservations/rows.js'
import type { SightingRows } from '../features/sightings/entities.js'
import type { SourceRows } from '../features/sources/rows.js'
import type { PruneScanRange } from '../features/upkeep/commands.js'
import type { WebhookRows } from '../features/webhooks/rows.js'
import type { EndedClaim } from '../space/free-space/block-choice.js'
import type { ClaimGroup } from './access/holdings.js'
import type { StoredIdentities } from './access/identity.js'
import type { Details } from './catalogue/details.js'
import type { StoredCatalogue } from './catalogue/entities.js'
import type { HolderRows } from './claims/holder.js'
import type { Range } from './claims/range.js'
import type { Reservation } from './claims/reservation.js'
import type { DhcpRows } from './dhcp/leases.js'
import type { UnrecordedAcks } from './dhcp/promises.js'
import type { LostLeases } from './dhcp/unsure.js'
import type {
  Allocation,
  Member,
  Network,
  NumberClaim,
  NumberPool,
  NumberSpan,
  OutsideNetwork,
  PendingPoolDeletion,
  Vrf,
} from './entities.js'
import type { ActionRows } from './history/action-revision.js'
import type { Change } from './history/change.js'
import type { Outcome } from './outcomes.js'
import type { StoredReference } from './references/reference-index.js'

export type ClusterIdentity = {
  readonly clusterId: number
  readonly clusterUuid: string
  /** In the order given when the cluster was created; sorted by id once the membership has changed. */
  readonly members: readonly Member[]
  /** Ids of nodes that were removed, ascending; absent while there are none. */
  readonly removed?: readonly number[]
  /**
   * Set to `off` after a restore: no lease expires, no history is pruned, and no mail or webhook is sent.
   */
  readonly effects?: 'off'
  /** Set by a restore or a recovery: automatic choice waits until an admin has confirmed the data. */
  readonly isUnconfirmed?: true
  /** The highest command version applied; absent = 1. Older releases cannot run on this state. */
  readonly commandVersion?: number
  /** An SMTP password set at or after this revision must only be sent over TLS. If absent, there is no restriction. */
  readonly mailTlsSince?: number
  /**
   * Namespace for UUIDs derived from ids: the original cluster's UUID, so they survive a restore.
   * Defaults to clusterUuid.
   */
  readonly idSpace?: string
  /** Corrections to the cluster's clock; absent if there were none. */
  readonly time?: ClusterTime
  readonly lastFailure?: RuleFailure
  /** Absent while there are none. */
  readonly setAside?: readonly SetAsideRow[]
  readonly unrecordedAcks?: UnrecordedAcks
  /** No DHCP lease was ever given for longer. Absent while that is a week or less. */
  readonly longestLeaseMs?: number
  /** Set by a restore or a recovery. */
  readonly lostLeases?: LostLeases
  /** What new zones get as theirs. Set by a restore or a recovery. */
  readonly serialOffset?: number
  /** Oldest first; absent while there are none. A restore or a recovery drops them. */
  readonly invitations?: readonly Invitation[]
  /** The newest that was sent whole, and that passed a trial restore. A restore or a recovery drops it. */
  readonly lastBackup?: { readonly made: BackupMark; readonly checked: BackupMark | null }
}

/** The last entry that a backup contains, and the node that sent it. */
export type BackupMark = {
  readonly index: number
  readonly timeMs: number
  readonly nodeId: number
}

/** One run of a node's process, with the outcomes of its commands by sequence number, so that none is applied twice. */
export type SessionState = {
  readonly nodeId: number
  /** How many times the node's process has started. */
  readonly start: number
  /** The lowest sequence number that the node still waits for. Outcomes below it are discarded. */
  readonly awaitedFrom: number
  readonly outcomes: ReadonlyMap<number, Outcome>
}

export type IdempotencyRecord = {
  /** Hash of the caller, method, path and Idempotency-Key. */
  readonly scopeHash: string
  readonly requestHash: string
  readonly timeMs: number
  /** The original outcome. */
  readonly outcome: Outcome
}

/** One batch to prune, oldest first: up to `limit` rows that are older than `beforeMs` or among the `excess` oldest. */
export type PruneBatch = {
  readonly beforeMs: number
  readonly excess: number
  readonly limit: number
}

export type EndedAllocation = EndedClaim & { readonly networkId: number }

/**
 * All the tables that the ledger reads and writes. `GenericEntityRows` covers the entities that need no queries of
 * their own (kinds.ts); `CatalogueRows` the tag definitions, custom fields and settings.
 */
export interface LedgerRows extends GenericEntityRows, CatalogueRows, ReservationRows, AlertRows {
  readonly regions: RegionRows
  /** What users keep for themselves, such as shares, notifications and preferences. */
  readonly personal: PersonalRows
  readonly webhooks: WebhookRows
  readonly jobs: JobRows
  readonly imports: ImportRows
  readonly sources: SourceRows
  readonly actions: ActionRows
  readonly holders: HolderRows
  readonly names: NameRows
  readonly dhcp: DhcpRows
  readonly sightings: SightingRows
  /** Lists of expiry times that a clock correction may shift. */
  readonly ends: ExpiryRows

  /** Ids start at 1 and are never reused. */
  nextId(sequence: Sequence): number
  /** 0 before the first. */
  lastId(sequence: Sequence): number
  /** Cluster time at the last entry, for reads. Rules have their own. */
  lastTimeMs(): number

  allocation(id: number): Allocation | null
  insertAllocation(allocation: Allocation): void
  /** Replaces the row of that id. @param before only helps to find that row sooner */
  updateAllocation(allocation: Allocation, before?: Allocation): void
  /** Up to `limit` live or held claims directly in the network that overlap first..last. Disjoint and sorted. */
  claimsIn(networkId: number, first: bigint, last: bigint, limit: number): Allocation[]
  /** The live and held claims directly in the network, in address order, read as they are asked for. */
  claimStretches(networkId: number): Iterable<ClaimStretch>
  /** Live and held claims directly in the network that lie wholly in first..last, in no order. */
  claimGroups(networkId: number, first: bigint, last: bigint, limit?: number): ClaimGroup[]
  /**
   * Up to `limit` live blocks of a network, even a deleted one, in (blockId, id) order. Only a pool's blocks have a
   * `blockId`; the others come first.
   */
  liveBlocks(networkId: number, limit: number): Allocation[]
  /** The live claim (not a hold) directly in the network with the highest addresses; null when there is none. */
  highestClaim(networkId: number): Allocation | null
  /** Live claims whose custom field `nat_inside` is this id, in id order. */
  natOutside(insideId: number, limit: number): Allocation[]
  /** Live claims with expiresMs <= timeMs in (expiresMs, id) order. */
  expiredClaims(timeMs: number, limit: number): Allocation[]
  /** Held claims, those of deleted networks too, with heldUntilMs <= timeMs in (heldUntilMs, id) order. */
  endedHolds(timeMs: number, limit: number): Allocation[]

  /** The live claim on that number of that pool. */
  numberClaim(poolId: number, value: number): NumberClaim | null
  /** The live claim of that id, even of a deleted pool. */
  numberClaimWithId(id: number): NumberClaim | null
  /** The released claim of that id; null once it is pruned. */
  releasedNumberClaim(id: number): NumberClaim | null
  insertNumberClaim(claim: NumberClaim): void
  /** Replaces the row of that id. A released claim is kept, but no longer counts as live. */
  updateNumberClaim(claim: NumberClaim): void
  /** Live claims of a pool, even a deleted one, in id order, at most `limit`. */
  numberClaims(poolId: number, limit: number): NumberClaim[]
  /** The lowest and highest number that a pool has allocated; null if it has none. */
  allocatedSpan(poolId: number): NumberSpan | null

  saveDeletion(deletion: PendingPoolDeletion): void
  /** Removes a finished deletion. */
  endDeletion(deletion: PendingPoolDeletion): void
  /** Up to `limit` unfinished deletions in (revision, kind, id) order. */
  deletions(limit: number): PendingPoolDeletion[]

  addChange(change: Change): void
  /** The retained changes of one log entry, in order. */
  changesOf(revision: number): Change[]
  /** Those of the newest `searched` changes that have this action, in any order. */
  recentChanges(action: Change['action'], searched: number): Change[]

  saveOutcome(nodeId: number, start: number, sequence: number, outcome: Outcome): void
  /** Replaces the node's older sessions and deletes outcomes below `awaitedFrom`. */
  saveSession(nodeId: number, start: number, awaitedFrom: number): void

  idempotencyRecord(scopeHash: string): IdempotencyRecord | null
  saveIdempotencyRecord(record: IdempotencyRecord): void

  /** How many Changes are kept. O(1). */
  changeCount(): number
  /** How many idempotency records are kept. O(1). */
  idempotencyCount(): number
  /**
   * Deletes the oldest changes, keeping the last deleted hash so that the hash chain can still be verified. Returns the
   * count.
   */
  pruneChanges(slice: PruneBatch): number
  /** Deletes idempotency records in (timeMs, scopeHash) order; returns how many. */
  pruneIdempotency(slice: PruneBatch): number
  /** Caps the timestamps of idempotency records at `latestMs`. */
  capIdempotencyTimes(latestMs: number): void

  /** Up to `limit` ended allocations in (revision, id) order. */
  pastAllocations(range: PruneScanRange, limit: number): EndedAllocation[]
  /** Up to `limit` of the network's allocations that ended in this revision or later, in (revision, id) order. */
  endedClaims(networkId: number, sinceRevision: number, limit: number): EndedClaim[]
  /** Deletes the row of an ended allocation. */
  forgetAllocation(id: number): void
  /** Deletes ended number claims and reservations, lowest revision first. Returns the count. */
  forgetEndedNumbersAndReservations(beforeRevision: number, limit: number): number

  /** Sets only `changed` of a zone that exists, for much less than saving it costs. */
  saveZoneChanged(id: number, revision: number): void

  saveCluster(identity: ClusterIdentity): void

  /** Runs in a savepoint. If `run` returns false, its writes are rolled back, including id sequences. Calls may nest. */
  atomically(run: () => boolean): void
}

/** One claim, or `count` claims of consecutive single addresses that differ in none of these fields. */
export type ClaimStretch = Pick<Allocation, 'networkId' | 'first' | 'last' | 'kind' | 'status'> & {
  readonly count: number
}

/** Its claims have the same tags too. */
export type LoadedClaims = ClaimStretch & Pick<Allocation, 'tags'>

/** Everything the ledger keeps in memory, read once at startup. */
export interface LedgerImage {
  readonly cluster: ClusterIdentity | null
  readonly vrfs: readonly Vrf[]
  readonly networks: readonly Network[]
  readonly outsideNetworks: readonly OutsideNetwork[]
  readonly ranges: readonly Range[]
  readonly zones: readonly Zone[]
  readonly zoneKeys: readonly ZoneKey[]
  /** One item for each A or AAAA record, and for each address in the DHCP settings of a live host. */
  references(): Iterable<StoredReference>
  readonly sessions: readonly SessionState[]
  /** Users, tokens and signing keys. */
  readonly identity: StoredIdentities
  readonly catalogue: StoredCatalogue
  /** In id order. */
  readonly numberPools: readonly NumberPool[]
  /** Pools that were deleted and whose claims are still being ended. */
  readonly deletions: readonly PendingPoolDeletion[]
  /** Live claims, those of deleted pools too, in (poolId, value) order. */
  numberClaims(): Iterable<
    Pick<NumberClaim, 'id' | 'poolId' | 'value'> & {
      readonly details: Pick<Details, 'tags'> | null
    }
  >
  /** Past claims of a network whose last revision is `sinceRevision` or later, in (revision, id) order. */
  endedClaims(networkId: number, sinceRevision: number): Iterable<EndedClaim>
  /** All active reservations that lie in some network, in id order. */
  reservations(): Iterable<
    Pick<Reservation, 'id' | 'family' | 'first' | 'prefixLength'> & { readonly networkId: number }
  >
  /** In id order; null if the default table was never edited. */
  readonly countries: readonly Country[] | null
  /** Live and held claims in (networkId, first) order, including holds in deleted networks. */
  claims(): Iterable<LoadedClaims>
}
