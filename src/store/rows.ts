// The storage interface of the ledger (the state machine's rules), implemented on SQLite. A claim is a live or held
// allocation; a session is one run of a node, and stores its requests' outcomes for retries. Writes go straight into
// the open transaction, except for id sequences, the applied index, sessions, zone serials and the newest changes,
// which `flush` writes before the commit.

import type {
  Alert,
  Allocation,
  Change,
  ClusterIdentity,
  EndedAllocation,
  EndedClaim,
  IdempotencyRecord,
  LedgerRows,
  NumberClaim,
  NumberSpan,
  Outcome,
  PendingPoolDeletion,
  PruneBatch,
  PruneScanRange,
  Reservation,
  Sequence,
  Settings,
} from '../ledger/index.js'
import { prepareStretches } from './load-claims.js'
import type { Database } from './open.js'
import { PlainTables } from './records/record-table.js'
import { Savepoint, sqlSavepoint, type UndoScope } from './savepoint.js'
import { ActionTable } from './tables/action-rows.js'
import { SqliteAlertRows } from './tables/alert-rows.js'
import { SqliteCatalogueRows } from './tables/catalogue-rows.js'
import { revisionOf } from './tables/change-encoding.js'
import { ChangeRows } from './tables/change-rows.js'
import { ClaimRows } from './tables/claim-rows.js'
import { DeletionRows } from './tables/deletion-rows.js'
import { SqliteDhcpRows } from './tables/dhcp-rows.js'
import { SqliteExpiryRows } from './tables/expiry-rows.js'
import { SqliteHolderRows } from './tables/holder-rows.js'
import { IdempotencyRows } from './tables/idempotency-rows.js'
import { SourceTable, SqliteImportRows } from './tables/import-rows.js'
import { SqliteJobRows } from './tables/job-rows.js'
import { SqliteNameRows } from './tables/name-rows.js'
import { NumberRows } from './tables/number-rows.js'
import { PastRows } from './tables/past-rows.js'
import { SqlitePersonalRows } from './tables/personal-rows.js'
import { SqliteRegionRows } from './tables/region-rows.js'
import { SqliteReservationRows } from './tables/reservation-rows.js'
import { SessionRows } from './tables/session-rows.js'
import { SqliteSightingRows } from './tables/sighting-rows.js'
import { clusterTimeMsOf, readState, type State, StateWriter } from './tables/state-row.js'
import { SqliteWebhookRows } from './tables/webhook-rows.js'
import { ZoneRows } from './tables/zone-rows.js'

export class SqliteRows extends PlainTables implements LedgerRows {
  /** The values of the one-row state table: applied index, id sequences, counts and the cluster's identity. */
  readonly state: State
  override readonly zones: ZoneRows
  readonly personal: SqlitePersonalRows
  readonly webhooks: SqliteWebhookRows
  readonly jobs: SqliteJobRows
  readonly imports: SqliteImportRows
  readonly sources: SourceTable
  readonly actions: ActionTable
  readonly holders: SqliteHolderRows
  readonly names: SqliteNameRows
  readonly dhcp: SqliteDhcpRows
  readonly sightings: SqliteSightingRows
  readonly regions: SqliteRegionRows
  /** Expiry times to shift after a clock correction. */
  readonly ends: SqliteExpiryRows
  /** Rolls back a whole command. Sessions are not covered, because the ledger writes them only after the rule ran. */
  readonly commandSavepoint: Savepoint
  readonly claimStretches: LedgerRows['claimStretches']
  readonly #claims: ClaimRows
  readonly #numbers: NumberRows
  /** Deleted pools whose claims have not all been released yet. */
  readonly #deletions: DeletionRows
  /** The system settings. */
  readonly #catalogue: SqliteCatalogueRows
  readonly #reservations: SqliteReservationRows
  readonly #alerts: SqliteAlertRows
  readonly #changes: ChangeRows
  /** Ended claims and reservations, which are deleted once history no longer mentions them. */
  readonly #past: PastRows
  readonly #sessions: SessionRows
  readonly #idempotency: IdempotencyRows
  readonly #stateWriter: StateWriter
  /** Calls of `atomically` nest, so each makes its own savepoint. */
  readonly #newSavepoint: () => Savepoint

  constructor(db: Database, commandScope: UndoScope = sqlSavepoint(db, 'command')) {
    super(db)
    this.state = readState(db)
    this.zones = new ZoneRows(db)
    this.webhooks = new SqliteWebhookRows(db)
    this.jobs = new SqliteJobRows(db)
    this.imports = new SqliteImportRows(db)
    this.sources = new SourceTable(db)
    this.actions = new ActionTable(db)
    this.personal = new SqlitePersonalRows(db, { webhooks: this.webhooks, jobs: this.jobs })
    this.holders = new SqliteHolderRows(db)
    this.names = new SqliteNameRows(db)
    this.dhcp = new SqliteDhcpRows(db)
    this.sightings = new SqliteSightingRows(db)
    this.regions = new SqliteRegionRows(db)
    this.claimStretches = prepareStretches(db, 'no tags')
    this.#claims = new ClaimRows(db)
    this.#numbers = new NumberRows(db)
    this.#deletions = new DeletionRows(db)
    this.#catalogue = new SqliteCatalogueRows(db)
    this.#reservations = new SqliteReservationRows(db)
    this.#alerts = new SqliteAlertRows(db)
    this.ends = new SqliteExpiryRows(db)
    this.#changes = new ChangeRows(db, this.state)
    this.#past = new PastRows(db)
    this.#sessions = new SessionRows(db)
    this.#idempotency = new IdempotencyRows(db, this.state)
    this.#stateWriter = new StateWriter(db)
    const buffers = { state: this.state, changes: this.#changes, zones: this.zones }
    this.commandSavepoint = new Savepoint(commandScope, buffers)
    const stepsScope = sqlSavepoint(db, 'steps')
    this.#newSavepoint = () => new Savepoint(stepsScope, buffers)
  }

  /** Writes the buffered state into the open transaction. Call before each commit. */
  flush(): void {
    this.#changes.flush()
    this.zones.flush()
    this.#idempotency.flush()
    this.#sessions.flush(this.state.appliedIndex)
    this.#stateWriter.write(this.state)
  }

  /** Loads a slice of the index of idempotency keys. @returns whether more remains */
  loadKeys(): boolean {
    return this.#idempotency.index.loadSlice()
  }

  lastTimeMs(): number {
    return clusterTimeMsOf(this.state)
  }

  lastId(sequence: Sequence): number {
    return this.state.sequences[sequence]
  }

  nextId(sequence: Sequence): number {
    return ++this.state.sequences[sequence]
  }

  allocation(id: number): Allocation | null {
    return this.#claims.allocation(id)
  }

  insertAllocation(allocation: Allocation): void {
    this.#claims.insert(allocation)
  }

  updateAllocation(allocation: Allocation, before?: Allocation): void {
    this.#claims.update(allocation, before)
  }

  claimsIn(networkId: number, first: bigint, last: bigint, limit: number): Allocation[] {
    return this.#claims.claimsIn(networkId, first, last, limit)
  }

  claimGroups(networkId: number, first: bigint, last: bigint, limit?: number) {
    return this.#claims.claimGroups(networkId, first, last, limit)
  }

  liveBlocks(networkId: number, limit: number): Allocation[] {
    return this.#claims.liveBlocks(networkId, limit)
  }

  highestClaim(networkId: number): Allocation | null {
    return this.#claims.highestClaim(networkId)
  }

  natOutside(insideId: number, limit: number): Allocation[] {
    return this.#claims.natOutside(insideId, limit)
  }

  expiredClaims(timeMs: number, limit: number): Allocation[] {
    return this.#claims.expiredClaims(timeMs, limit)
  }

  endedHolds(timeMs: number, limit: number): Allocation[] {
    return this.#claims.endedHolds(timeMs, limit)
  }

  numberClaim(poolId: number, value: number): NumberClaim | null {
    return this.#numbers.claim(poolId, value)
  }

  numberClaimWithId(id: number): NumberClaim | null {
    return this.#numbers.claimWithId(id)
  }

  releasedNumberClaim(id: number): NumberClaim | null {
    return this.#numbers.releasedWithId(id)
  }

  insertNumberClaim(claim: NumberClaim): void {
    this.#numbers.insert(claim)
  }

  updateNumberClaim(claim: NumberClaim): void {
    this.#numbers.update(claim)
  }

  numberClaims(poolId: number, limit: number): NumberClaim[] {
    return this.#numbers.claims(poolId, limit)
  }

  allocatedSpan(poolId: number): NumberSpan | null {
    return this.#numbers.span(poolId)
  }

  saveDeletion(deletion: PendingPoolDeletion): void {
    this.#deletions.save(deletion)
  }

  endDeletion(deletion: PendingPoolDeletion): void {
    this.#deletions.end(deletion)
  }

  deletions(limit: number): PendingPoolDeletion[] {
    return this.#deletions.deletions(limit)
  }

  saveSettings(settings: Settings): void {
    this.#catalogue.saveSettings(settings)
  }

  reservation(id: number): Reservation | null {
    return this.#reservations.reservation(id)
  }

  insertReservation(reservation: Reservation): void {
    this.#reservations.insertReservation(reservation)
  }

  updateReservation(reservation: Reservation): void {
    this.#reservations.updateReservation(reservation)
  }

  reservationsIn(networkId: number, first: bigint, last: bigint, limit: number): Reservation[] {
    return this.#reservations.reservationsIn(networkId, first, last, limit)
  }

  /** Reservations in the range that lie outside every network. */
  reservationsOutside(
    range: Parameters<LedgerRows['reservationsOutside']>[0],
    limit: number,
  ): Reservation[] {
    return this.#reservations.reservationsOutside(range, limit)
  }

  dueReservations(timeMs: number, limit: number): Reservation[] {
    return this.#reservations.dueReservations(timeMs, limit)
  }

  openAlertsAbout(
    subject: { readonly networkId: number } | { readonly allocationId: number },
  ): Alert[] {
    return this.#alerts.openAlertsAbout(subject)
  }

  forgetAlerts(beforeMs: number, limit: number): number {
    return this.#alerts.forgetAlerts(beforeMs, limit)
  }

  /** `start` counts the node's runs. `awaitedFrom` is the lowest request number for which it awaits a response. */
  session(nodeId: number): { readonly start: number; readonly awaitedFrom: number } | null {
    return this.#sessions.session(nodeId)
  }

  /** The history hash at that revision; null if it was pruned. */
  hashAt(revision: number): Uint8Array | null {
    return this.#changes.hashAt(revision)
  }

  changesOf(revision: number): Change[] {
    return this.#changes.ofRevision(revision)
  }

  recentChanges(action: Change['action'], searched: number): Change[] {
    return this.#changes.recent(action, searched)
  }

  addChange(change: Change): void {
    this.#changes.add(change)
  }

  saveOutcome(nodeId: number, start: number, sequence: number, outcome: Outcome): void {
    this.#sessions.saveOutcome(nodeId, start, sequence, outcome)
  }

  saveSession(nodeId: number, start: number, awaitedFrom: number): void {
    this.#sessions.saveSession(nodeId, start, awaitedFrom)
  }

  idempotencyRecord(scopeHash: string): IdempotencyRecord | null {
    return this.#idempotency.record(scopeHash)
  }

  saveIdempotencyRecord(record: IdempotencyRecord): void {
    this.#idempotency.save(record)
  }

  changeCount(): number {
    return this.state.changeCount
  }

  idempotencyCount(): number {
    return this.state.idempotencyCount
  }

  pruneChanges(slice: PruneBatch): number {
    const count = this.#changes.prune(slice)
    // The revision of the last deleted change may have further changes, so it keeps its row.
    if (count > 0) this.actions.deleteBefore(revisionOf(this.state.anchorPosition))
    return count
  }

  pruneIdempotency(slice: PruneBatch): number {
    return this.#idempotency.prune(slice)
  }

  /** Caps the timestamps of idempotency records at `latestMs`. */
  capIdempotencyTimes(latestMs: number): void {
    this.#idempotency.capTimes(latestMs)
  }

  endedClaims(networkId: number, sinceRevision: number, limit: number): EndedClaim[] {
    return this.#past.endedClaims(networkId, sinceRevision, limit)
  }

  pastAllocations(range: PruneScanRange, limit: number): EndedAllocation[] {
    return this.#past.allocations(range, limit)
  }

  forgetAllocation(id: number): void {
    this.#past.forgetAllocation(id)
  }

  /** Deletes ended numbers and reservations. @returns how many were deleted */
  forgetEndedNumbersAndReservations(beforeRevision: number, limit: number): number {
    return this.#past.forgetEndedNumbersAndReservations(beforeRevision, limit)
  }

  saveZoneChanged(id: number, revision: number): void {
    this.zones.setWaiting(id, revision)
  }

  saveCluster(identity: ClusterIdentity): void {
    this.state.cluster = identity
  }

  /** Runs in a savepoint. If `run` returns false, its writes are rolled back, including those buffered in memory. */
  atomically(run: () => boolean): void {
    const undoSessions = this.#sessions.mark()
    const savepoint = this.#newSavepoint()
    savepoint.begin()
    if (run()) savepoint.keep()
    else {
      savepoint.undo()
      undoSessions()
    }
  }
}
