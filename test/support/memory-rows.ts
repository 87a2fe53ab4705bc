// LedgerRows in plain Maps: the store's stand-in where a test needs no disk. Passes the same contract suite as SQLite.

import type {
  Allocation,
  Change,
  ClusterIdentity,
  EndedAllocation,
  EndedClaim,
  HolderRow,
  IdempotencyRecord,
  LedgerImage,
  LedgerRows,
  NumberClaim,
  NumberSpan,
  Outcome,
  PendingPoolDeletion,
  PruneBatch,
  PruneScanRange,
  Reservation,
  Sequence,
  SessionState,
  Sighting,
} from '../../src/ledger/index.js'
import { MemoryActionRows } from './memory-action-rows.js'
import { memoryDhcpRows } from './memory-dhcp-rows.js'
import { MemoryExpiryRows } from './memory-expiry-rows.js'
import { MemoryHolderRows } from './memory-holder-rows.js'
import { MemoryImportRows, MemorySourceRows } from './memory-import-rows.js'
import { MemoryJobRows } from './memory-job-rows.js'
import { memoryNameRows } from './memory-name-rows.js'
import { MemoryPersonalRows } from './memory-personal-rows.js'
import { storedReferences } from './memory-references.js'
import { MemoryRegionRows } from './memory-region-rows.js'
import { MemoryReservationRows } from './memory-reservation-rows.js'
import { memorySightingRows } from './memory-sighting-rows.js'
import { MemoryWebhookRows } from './memory-webhook-rows.js'

/**
 * The stored outcomes of one node's commands, by sequence number. `start` counts the node's process starts, and
 * `awaitedFrom` is the lowest sequence number that it still awaits a response for.
 */
type Session = { start: number; awaitedFrom: number; outcomes: Map<number, Outcome> }

/** The tables that `atomically` copies, and restores on rollback. */
type Tables = {
  sequences: Map<Sequence, number>
  allocations: Map<number, Allocation>
  /** Network id → its live and held claims by id; an index over `allocations`. */
  claims: Map<number, Map<number, Allocation>>
  /** Live and released ones by id. */
  numberClaims: Map<number, NumberClaim>
  /** Pool id → its live claims by value; an index over `numberClaims`. */
  liveNumbers: Map<number, Map<number, NumberClaim>>
  /** Deleted pools whose claims are still being released. */
  deletions: Map<string, PendingPoolDeletion>
  holders: Map<string, HolderRow>
  sightings: Map<string, Sighting>
  changes: Change[]
  sessions: Map<number, Session>
  idempotency: Map<string, IdempotencyRecord>
  cluster: ClusterIdentity | null
}

export class MemoryRows extends MemoryReservationRows implements LedgerRows {
  readonly webhooks = new MemoryWebhookRows(id => this.hasUser(id))
  readonly jobs = new MemoryJobRows(id => this.hasUser(id))
  readonly sources = new MemorySourceRows()
  readonly actions = new MemoryActionRows()
  readonly imports = new MemoryImportRows(this.sources)
  readonly holders = new MemoryHolderRows(() => this.tables.holders)
  readonly dhcp = memoryDhcpRows(
    id => this.claimsOf(id),
    () => this.tables.allocations.values(),
  )
  readonly sightings = memorySightingRows({
    sightings: () => this.tables.sightings,
    scans: () => this.scans.all(),
    reservations: () => this.activeReservations(),
  })
  readonly names = memoryNameRows(
    () => this.allocations(),
    () => this.dnsRecords.all(),
  )
  readonly personal = new MemoryPersonalRows({
    hasUser: id => this.hasUser(id),
    preferences: this.preferences,
    tidyDeliveries: (beforeMs, limit) => this.webhooks.tidyDeliveries(beforeMs, limit),
    tidyJobs: (beforeMs, limit) => this.jobs.tidyJobs(beforeMs, limit),
  })
  readonly regions = new MemoryRegionRows(
    networkId => this.claimsOf(networkId),
    () => this.comments.all(),
  )
  /** The expiry times that a clock correction may shift. */
  readonly ends = new MemoryExpiryRows({
    allocations: () => this.allocations(),
    reservations: () => this.reservations(),
    shares: () => this.personal.shares.all(),
  })
  private tables: Tables = {
    sequences: new Map(),
    allocations: new Map(),
    claims: new Map(),
    numberClaims: new Map(),
    liveNumbers: new Map(),
    deletions: new Map(),
    holders: new Map(),
    sightings: new Map(),
    changes: [],
    sessions: new Map(),
    idempotency: new Map(),
    cluster: null,
  }

  /** These rows know of no entries. `World` supplies the time where a test needs it. */
  lastTimeMs(): number {
    return 0
  }

  lastId(sequence: Sequence): number {
    return this.tables.sequences.get(sequence) ?? 0
  }

  nextId(sequence: Sequence): number {
    const id = (this.tables.sequences.get(sequence) ?? 0) + 1
    this.tables.sequences.set(sequence, id)
    return id
  }

  allocation(id: number): Allocation | null {
    return this.tables.allocations.get(id) ?? null
  }

  insertAllocation(allocation: Allocation): void {
    if (this.tables.allocations.has(allocation.id)) {
      throw new Error(`allocation ${allocation.id} is inserted twice`)
    }
    this.putAllocation(allocation)
  }

  updateAllocation(allocation: Allocation): void {
    const old = this.tables.allocations.get(allocation.id)
    if (old === undefined) throw new Error(`allocation ${allocation.id} has no row to replace`)
    this.tables.claims.get(old.networkId)?.delete(old.id)
    this.putAllocation(allocation)
  }

  claimsIn(networkId: number, first: bigint, last: bigint, limit: number): Allocation[] {
    const overlapping = this.claimsOf(networkId).filter(
      claim => claim.first <= last && first <= claim.last,
    )
    return overlapping.slice(0, limit)
  }

  claimStretches(networkId: number) {
    return this.claimsOf(networkId).map(({ first, last, kind, status }) => {
      return { networkId, first, last, kind, status, count: 1 }
    })
  }

  claimGroups(networkId: number, from: bigint, to: bigint, limit?: number) {
    return this.claimsOf(networkId)
      .filter(claim => from <= claim.first && claim.last <= to)
      .slice(0, limit)
      .map(({ first, last, creatorId = null }) => ({ first, last, creatorId, count: 1 }))
  }

  liveBlocks(networkId: number, limit: number): Allocation[] {
    return this.claimsOf(networkId)
      .filter(claim => claim.kind === 'block' && claim.status === 'allocated')
      .sort((a, b) => (a.blockId ?? 0) - (b.blockId ?? 0) || a.id - b.id)
      .slice(0, limit)
  }

  highestClaim(networkId: number): Allocation | null {
    return this.claimsOf(networkId).findLast(claim => claim.status === 'allocated') ?? null
  }

  natOutside(insideId: number, limit: number): Allocation[] {
    return this.claimsDueBy(0, limit, ({ status, details }) =>
      status === 'allocated' && details?.customFields.nat_inside === insideId ? 0 : null,
    )
  }

  expiredClaims(timeMs: number, limit: number): Allocation[] {
    return this.claimsDueBy(timeMs, limit, row =>
      row.status === 'allocated' ? row.expiresMs : null,
    )
  }

  endedHolds(timeMs: number, limit: number): Allocation[] {
    return this.claimsDueBy(timeMs, limit, row => row.heldUntilMs)
  }

  numberClaim(poolId: number, value: number): NumberClaim | null {
    return this.tables.liveNumbers.get(poolId)?.get(value) ?? null
  }

  numberClaimWithId(id: number): NumberClaim | null {
    const claim = this.tables.numberClaims.get(id)
    return claim?.status === 'allocated' ? claim : null
  }

  releasedNumberClaim(id: number): NumberClaim | null {
    const claim = this.tables.numberClaims.get(id)
    return claim?.status === 'released' ? claim : null
  }

  insertNumberClaim(claim: NumberClaim): void {
    if (this.tables.numberClaims.has(claim.id)) {
      throw new Error(`number claim ${claim.id} is inserted twice`)
    }
    this.putNumber(claim)
  }

  updateNumberClaim(claim: NumberClaim): void {
    const old = this.tables.numberClaims.get(claim.id)
    if (old === undefined) throw new Error(`number claim ${claim.id} has no row to replace`)
    if (old.status === 'allocated') this.tables.liveNumbers.get(old.poolId)?.delete(old.value)
    this.putNumber(claim)
  }

  numberClaims(poolId: number, limit: number): NumberClaim[] {
    const live = [...(this.tables.liveNumbers.get(poolId)?.values() ?? [])]
    return live.sort((a, b) => a.id - b.id).slice(0, limit)
  }

  allocatedSpan(poolId: number): NumberSpan | null {
    const values = [...(this.tables.liveNumbers.get(poolId)?.keys() ?? [])]
    return values.length === 0
      ? null
      : { lowest: Math.min(...values), highest: Math.max(...values) }
  }

  saveDeletion(deletion: PendingPoolDeletion): void {
    this.tables.deletions.set(deletionKey(deletion), deletion)
  }

  endDeletion(deletion: PendingPoolDeletion): void {
    this.tables.deletions.delete(deletionKey(deletion))
  }

  deletions(limit: number): PendingPoolDeletion[] {
    return [...this.tables.deletions.values()].sort(inDeletionOrder).slice(0, limit)
  }

  addChange(change: Change): void {
    this.tables.changes.push(change)
  }

  changesOf(revision: number): Change[] {
    return this.tables.changes.filter(change => change.revision === revision)
  }

  recentChanges(action: Change['action'], searched: number): Change[] {
    return this.tables.changes.slice(-searched).filter(change => change.action === action)
  }

  saveOutcome(nodeId: number, start: number, sequence: number, outcome: Outcome): void {
    const session = this.tables.sessions.get(nodeId)
    if (session?.start !== start) throw new Error(`node ${nodeId} has no session ${start}`)
    session.outcomes.set(sequence, outcome)
  }

  saveSession(nodeId: number, start: number, awaitedFrom: number): void {
    const old = this.tables.sessions.get(nodeId)
    const kept = old?.start === start ? [...old.outcomes] : []
    const outcomes = new Map(kept.filter(([sequence]) => sequence >= awaitedFrom))
    this.tables.sessions.set(nodeId, { start, awaitedFrom, outcomes })
  }

  idempotencyRecord(scopeHash: string): IdempotencyRecord | null {
    return this.tables.idempotency.get(scopeHash) ?? null
  }

  saveIdempotencyRecord(record: IdempotencyRecord): void {
    this.tables.idempotency.set(record.scopeHash, record)
  }

  changeCount(): number {
    return this.tables.changes.length
  }

  idempotencyCount(): number {
    return this.tables.idempotency.size
  }

  pruneChanges(slice: PruneBatch): number {
    const pruned = this.tables.changes.splice(0, countToPrune(this.tables.changes, slice))
    this.actions.deleteBefore(pruned.at(-1)?.revision ?? 0)
    return pruned.length
  }

  pruneIdempotency(slice: PruneBatch): number {
    const records = [...this.tables.idempotency.values()].sort(
      (a, b) => a.timeMs - b.timeMs || (a.scopeHash < b.scopeHash ? -1 : 1),
    )
    const old = records.slice(0, countToPrune(records, slice))
    for (const record of old) this.tables.idempotency.delete(record.scopeHash)
    return old.length
  }

  capIdempotencyTimes(latestMs: number): void {
    const { idempotency } = this.tables
    for (const [key, record] of idempotency)
      if (record.timeMs > latestMs) idempotency.set(key, { ...record, timeMs: latestMs })
  }

  pastAllocations(range: PruneScanRange, limit: number): EndedAllocation[] {
    const { fromRevision, fromId, beforeRevision } = range
    return [...this.tables.allocations.values()]
      .filter(row => row.status !== 'allocated' && row.heldUntilMs === null)
      .filter(({ revision }) => revision >= fromRevision && revision < beforeRevision)
      .filter(({ id, revision }) => revision > fromRevision || id >= fromId)
      .sort((a, b) => a.revision - b.revision || a.id - b.id)
      .slice(0, limit)
      .map(({ id, revision, networkId, first, last }) => {
        return { id, revision, networkId, first, last }
      })
  }

  forgetAllocation(id: number): void {
    this.tables.allocations.delete(id)
  }

  forgetEndedNumbersAndReservations(beforeRevision: number, limit: number): number {
    const { numberClaims } = this.tables
    const numbers = [...numberClaims.values()]
      .filter(row => row.status === 'released' && row.revision < beforeRevision)
      .sort((a, b) => a.revision - b.revision || a.id - b.id)
      .slice(0, limit)
    for (const { id } of numbers) numberClaims.delete(id)
    return numbers.length + this.forgetReservations(beforeRevision, limit - numbers.length)
  }

  saveZoneChanged(id: number, changed: number): void {
    const zone = this.zones.byKey(id)
    if (zone !== null) this.zones.save({ ...zone, changed })
  }

  saveCluster(identity: ClusterIdentity): void {
    this.tables.cluster = identity
  }

  atomically(run: () => boolean): void {
    const before = copyTables(this.tables)
    // The "plain" tables are the inherited ones that only store records by key, such as tags.
    const restorePlain = this.savePlain()
    const restoreReservations = this.saveReservations()
    const restoreEnds = this.ends.save()
    const actions = new Map(this.actions.map)
    if (run()) return
    this.tables = before
    this.actions.map = actions
    restorePlain()
    restoreReservations()
    restoreEnds()
  }

  /** The data that a ledger would load if it started now. */
  image(): LedgerImage {
    const { cluster, sessions, claims, liveNumbers } = this.tables
    const networkIds = [...claims.keys()].sort((a, b) => a - b)
    const poolIds = [...liveNumbers.keys()].sort((a, b) => a - b)
    return {
      cluster,
      vrfs: this.vrfs.all(),
      networks: this.networks.all(),
      outsideNetworks: this.outsideNetworks.all(),
      ranges: this.ranges.all(),
      zones: this.zones.all(),
      zoneKeys: this.zoneKeys.all(),
      references: () =>
        storedReferences(this.zones.all(), this.dnsRecords.all(), this.allocations()),
      sessions: [...sessions].map(sessionState),
      identity: this.identity(),
      catalogue: this.catalogue(),
      countries: this.tables.sequences.has('country') ? this.countries.all() : null,
      numberPools: this.numberPools.all(),
      deletions: this.deletions(Number.POSITIVE_INFINITY),
      numberClaims: () => poolIds.flatMap(id => this.numbersOf(id)),
      endedClaims: (networkId, sinceRevision) => this.endedClaims(networkId, sinceRevision),
      reservations: () => this.activeReservations().flatMap(keyOfReservation),
      claims: () =>
        networkIds.flatMap(id => this.claimsOf(id)).map(claim => ({ ...claim, count: 1 })),
    }
  }

  /** The history that is kept, oldest first. */
  changes(): readonly Change[] {
    return this.tables.changes
  }

  /** All stored allocations, including ended ones, in id order. */
  allocations(): readonly Allocation[] {
    return [...this.tables.allocations.values()].sort((a, b) => a.id - b.id)
  }

  /** All stored number claims, including released ones, in id order. */
  numbers(): readonly NumberClaim[] {
    return [...this.tables.numberClaims.values()].sort((a, b) => a.id - b.id)
  }

  endedClaims(networkId: number, sinceRevision: number, limit?: number): EndedClaim[] {
    return [...this.tables.allocations.values()]
      .filter(row => row.networkId === networkId && row.revision >= sinceRevision)
      .filter(row => row.status !== 'allocated' && row.heldUntilMs === null)
      .sort((a, b) => a.revision - b.revision || a.id - b.id)
      .slice(0, limit)
      .map(({ id, revision, first, last }) => ({ id, revision, first, last }))
  }

  private putNumber(claim: NumberClaim): void {
    this.tables.numberClaims.set(claim.id, claim)
    if (claim.status !== 'allocated') return
    const index = this.tables.liveNumbers.get(claim.poolId) ?? new Map()
    this.tables.liveNumbers.set(claim.poolId, index.set(claim.value, claim))
  }

  /** Live claims of the pool in the order of their values. */
  private numbersOf(poolId: number): NumberClaim[] {
    const index = this.tables.liveNumbers.get(poolId)
    return index === undefined ? [] : [...index.values()].sort((a, b) => a.value - b.value)
  }

  private putAllocation(allocation: Allocation): void {
    this.tables.allocations.set(allocation.id, allocation)
    if (allocation.status !== 'allocated' && allocation.heldUntilMs === null) return
    const index = this.tables.claims.get(allocation.networkId) ?? new Map()
    this.tables.claims.set(allocation.networkId, index.set(allocation.id, allocation))
  }

  /** Live and held claims of the network in address order. */
  private claimsOf(networkId: number): Allocation[] {
    const index = this.tables.claims.get(networkId)
    if (index === undefined) return []
    return [...index.values()].sort((a, b) => (a.first < b.first ? -1 : 1))
  }

  /** Claims whose `dueMs` is at or before `timeMs`, earliest first. */
  private claimsDueBy(
    timeMs: number,
    limit: number,
    dueMs: (row: Allocation) => number | null,
  ): Allocation[] {
    const due: { row: Allocation; atMs: number }[] = []
    for (const index of this.tables.claims.values()) {
      for (const row of index.values()) {
        const atMs = dueMs(row)
        if (atMs !== null && atMs <= timeMs) due.push({ row, atMs })
      }
    }
    due.sort((a, b) => a.atMs - b.atMs || a.row.id - b.row.id)
    return due.slice(0, limit).map(entry => entry.row)
  }
}

function copyTables(tables: Tables): Tables {
  return {
    sequences: new Map(tables.sequences),
    allocations: new Map(tables.allocations),
    claims: copyIndex(tables.claims),
    numberClaims: new Map(tables.numberClaims),
    liveNumbers: copyIndex(tables.liveNumbers),
    deletions: new Map(tables.deletions),
    holders: new Map(tables.holders),
    sightings: new Map(tables.sightings),
    changes: [...tables.changes],
    sessions: new Map(
      [...tables.sessions].map(([id, session]) => [
        id,
        { ...session, outcomes: new Map(session.outcomes) },
      ]),
    ),
    idempotency: new Map(tables.idempotency),
    cluster: tables.cluster,
  }
}

function copyIndex<Row>(index: Map<number, Map<number, Row>>): Map<number, Map<number, Row>> {
  return new Map([...index].map(([id, rows]) => [id, new Map(rows)]))
}

/** The reservation's key as a one-element list, or an empty list if it is in no network. */
function keyOfReservation({ id, networkId, family, first, prefixLength }: Reservation) {
  return networkId === null ? [] : [{ id, networkId, family, first, prefixLength }]
}

function deletionKey(deletion: PendingPoolDeletion): string {
  return `${deletion.kind} ${deletedId(deletion)}`
}

function deletedId(deletion: PendingPoolDeletion): number {
  return deletion.kind === 'network' ? deletion.networkId : deletion.pool.id
}

function inDeletionOrder(a: PendingPoolDeletion, b: PendingPoolDeletion): number {
  if (a.revision !== b.revision) return a.revision - b.revision
  if (a.kind !== b.kind) return a.kind < b.kind ? -1 : 1
  return deletedId(a) - deletedId(b)
}

function sessionState([nodeId, session]: [number, Session]): SessionState {
  const { start, awaitedFrom } = session
  return { nodeId, start, awaitedFrom, outcomes: new Map(session.outcomes) }
}

/** How many rows to prune: those older than `beforeMs`, or the oldest `excess` if that is more, up to `limit`. */
function countToPrune(
  oldestFirst: readonly { readonly timeMs: number }[],
  slice: PruneBatch,
): number {
  const { beforeMs, excess, limit } = slice
  const older = oldestFirst.filter(({ timeMs }) => timeMs < beforeMs).length
  return Math.min(limit, Math.max(older, Math.min(excess, oldestFirst.length)))
}
