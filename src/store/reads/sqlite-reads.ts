// Reads on the main thread. Each is one indexed statement or a lookup in the memory of the ledger (the state machine).
// reads.ts documents the methods. In the SQL, `claims` holds live (status 0) and held allocations.

import type {
  Address,
  AddressRange,
  Alert,
  Allocation,
  CatalogueView,
  Cidr,
  ClusterIdentity,
  IdentityView,
  Ledger,
  Nesting,
  Network,
  NetworkStatistics,
  NumberClaim,
  NumberFigures,
  NumberKind,
  NumberPool,
  PendingRows,
  PlanView,
  PoolFigures,
  PrunableClaimSearch,
  PruneScanRange,
  Reservation,
  TagUsesView,
  Vrf,
} from '../../ledger/index.js'
import { isKept, KEPT_PER_NETWORK_MAX } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { PlainTables } from '../records/record-table.js'
import { ScanError } from '../scan/scan-slots.js'
import {
  type DeletedPools,
  deletedPoolsReader,
  releasedIfNetworkDeleted,
} from '../tables/deletion-rows.js'
import type { State } from '../tables/state-row.js'
import { ActiveReservations, exactReservation, firstReservation } from './active-reservations.js'
import { AlertPages } from './alert-pages.js'
import { ClaimPages } from './claim-pages.js'
import { DueReads } from './due-reads.js'
import { HistoryReads } from './history-reads.js'
import { SqliteImportReads } from './import-reads.js'
import { SqliteJobReads } from './job-reads.js'
import { networkSetReader } from './network-set-pages.js'
import { PageQueries } from './page-queries.js'
import { SqlitePersonalReads } from './personal-reads.js'
import { publisherReader } from './publisher-reads.js'
import type {
  AllocationFilter,
  ChangePosition,
  ChangeRow,
  NetworkCounts,
  Occupant,
  PageRequest,
  PlainReads,
  Reads,
  RetentionStats,
  Surroundings,
} from './reads.js'
import { SqliteRegionReads } from './region-reads.js'
import { type SourceReads, sqliteSourceReads } from './source-reads.js'
import { SqliteWebhookReads } from './webhook-reads.js'

export class SqliteReads extends AlertPages implements Reads {
  readonly rows: PlainReads
  readonly plan: PlanView
  readonly personal: SqlitePersonalReads
  readonly webhooks: SqliteWebhookReads
  readonly jobs: SqliteJobReads
  readonly imports: SqliteImportReads
  readonly sources: SourceReads
  readonly actions: Reads['actions']
  readonly regions: SqliteRegionReads
  readonly inNetworks: Reads['inNetworks']
  readonly holderPage: Reads['holderPage']
  readonly holderRows: Reads['holderRows']
  readonly zones: Reads['zones']
  readonly names: Reads['names']
  readonly publishersNamed: Reads['publishersNamed']
  readonly macPage: Reads['macPage']
  readonly allocationsWithMac: Reads['allocationsWithMac']
  readonly together: Reads['together']
  readonly changeInScope: Reads['changeInScope']
  readonly #ledger: Ledger
  readonly #state: State
  readonly #pages: PageQueries
  readonly #claimPages: ClaimPages
  readonly #activeReservations: ActiveReservations
  readonly #deleted: () => DeletedPools
  readonly #history: HistoryReads
  readonly #due: DueReads
  readonly #oldestIdempotencyKeyMs: Statement<[], number | null>
  #reloadEpoch = 0

  constructor(db: Database, dependencies: { readonly ledger: Ledger; readonly state: State }) {
    super(db)
    this.#ledger = dependencies.ledger
    this.plan = dependencies.ledger.plan
    this.rows = new PlainTables(db)
    this.webhooks = new SqliteWebhookReads(db, () => this.#ledger.identities())
    this.jobs = new SqliteJobReads(db)
    this.imports = new SqliteImportReads(db)
    this.sources = sqliteSourceReads(db)
    this.actions = dependencies.ledger.rows.actions
    this.#state = dependencies.state
    this.personal = new SqlitePersonalReads(db)
    this.regions = new SqliteRegionReads(db, dependencies.ledger)
    this.inNetworks = networkSetReader(db)
    this.holderPage = (filter, page) => this.#ledger.holderPage(filter, page)
    this.holderRows = dependencies.ledger.rows.holders
    this.zones = () => this.#ledger.zones()
    this.publishersNamed = publisherReader(db)
    const inTransaction = db.transaction((work: () => void) => work())
    this.together = work => (db.inTransaction ? work() : inTransaction(work))
    this.names = dependencies.ledger.rows.names
    this.#pages = new PageQueries(db)
    this.#claimPages = new ClaimPages(db, () => this.#ledger.hasPendingDeletions())
    this.macPage = (mac, after, limit) => this.#claimPages.macPage(mac, after, limit)
    this.allocationsWithMac = (id, mac, limit) => this.#claimPages.withMac(id, mac, limit)
    this.#activeReservations = new ActiveReservations(db)
    this.#deleted = deletedPoolsReader(db)
    this.#history = new HistoryReads(db, dependencies.state)
    this.changeInScope = (visible, change) => this.#history.scope.seenIn(visible, change)
    this.#due = new DueReads(db)
    this.#oldestIdempotencyKeyMs = db
      .prepare<[], number | null>('SELECT min(time_ms) FROM idempotency')
      .pluck() as Statement<[], number | null>
  }

  cluster(): ClusterIdentity | null {
    // Not the ledger's copy, which a rule that threw may have changed.
    return this.#state.cluster
  }

  identities(): IdentityView {
    return this.#ledger.identities()
  }

  tagUses(): TagUsesView {
    return this.#ledger.tagUses()
  }

  catalogue(): CatalogueView {
    return this.#ledger.catalogue()
  }

  vrf(id: number): Vrf | null {
    return this.#ledger.vrf(id)
  }

  vrfNamed(name: string): Vrf | null {
    return this.#ledger.vrfNamed(name)
  }

  vrfs(): readonly Vrf[] {
    return this.#ledger.vrfs()
  }

  network(id: number): Network | null {
    return this.#ledger.network(id)
  }

  networkPage(vrfId: number, page: PageRequest): readonly Network[] {
    return this.#pages.networks(vrfId, page)
  }

  statistics(networkId: number): NetworkStatistics | null {
    return this.#ledger.statistics(networkId)
  }

  allocation(id: number): Allocation | null {
    const row = this.#ledger.rows.allocation(id)
    if (row === null || !this.#ledger.hasPendingDeletions()) return row
    return releasedIfNetworkDeleted(row, this.#deleted().networks)
  }

  allocationPage(filter: AllocationFilter, page: PageRequest): readonly Allocation[] {
    return this.#pages.allocations(filter, page)
  }

  networkAt(vrfId: number, address: Address): Network | null {
    return this.#ledger.networkAt(vrfId, address)
  }

  surroundings(vrfId: number, cidr: Cidr, insideMax: number): Surroundings {
    return this.#ledger.surroundings(vrfId, cidr, insideMax)
  }

  claimCount(networkId: number, kind: Allocation['kind']): number {
    return this.#ledger.claimCount(networkId, kind)
  }

  nesting(networkId: number): Nesting | null {
    return this.#ledger.nesting(networkId)
  }

  figures(networkId: number): NetworkCounts | null {
    return this.#ledger.figures(networkId)
  }

  *networksInTreeOrder(vrfId: number): Iterable<Network> {
    const epoch = this.#reloadEpoch
    for (const network of this.#ledger.networksInTreeOrder(vrfId)) {
      yield network
      if (this.#reloadEpoch !== epoch)
        throw new ScanError('state-reloaded', 'the networks were loaded again meanwhile')
    }
  }

  /** Makes running `networksInTreeOrder` iterations throw, since a failed rule may have left the tree inconsistent. */
  invalidateNetworkLists(): void {
    this.#reloadEpoch += 1
  }

  utilization(networkId: number): number {
    return this.#ledger.utilization(networkId)
  }

  ownAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    return this.#ledger.ownAddresses(networkId, skip, limit)
  }

  freeRanges(networkId: number, from: bigint, limit: number): readonly AddressRange[] {
    return this.#ledger.freeRanges(networkId, from, limit)
  }

  freeAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    return this.#ledger.freeAddresses(networkId, skip, limit)
  }

  occupants(networkId: number, first: bigint, last: bigint, limit: number): readonly Occupant[] {
    return this.plan.occupants(networkId, { first, last, limit })
  }

  keptIn(networkId: number, { first, last }: AddressRange): readonly Reservation[] {
    const { rows } = this.#ledger
    return rows.reservationsIn(networkId, first, last, KEPT_PER_NETWORK_MAX).filter(isKept)
  }

  exactReservation(vrfId: number, cidr: Cidr): Reservation | null {
    const network = this.networkAt(vrfId, { family: cidr.family, value: cidr.first })
    return exactReservation(this.#ledger.rows, { vrfId, cidr, network })
  }

  firstReservation(vrfId: number, cidr: Cidr): Reservation | null {
    const network = this.networkAt(vrfId, { family: cidr.family, value: cidr.first })
    return firstReservation(this.#ledger.rows, { vrfId, cidr, network })
  }

  reservation(id: number): Reservation | null {
    return this.#ledger.rows.reservation(id)
  }

  alert(id: number): Alert | null {
    return this.#ledger.rows.alerts.byKey(id)
  }

  expiringLeasePage(...page: Parameters<Reads['expiringLeasePage']>): readonly Allocation[] {
    return this.#claimPages.expiringPage(...page)
  }

  expiringReservations(...page: Parameters<Reads['expiringLeasePage']>): readonly Reservation[] {
    return this.#activeReservations.expiringPage(...page)
  }

  activeReservations(page: PageRequest): readonly Reservation[] {
    return this.#activeReservations.page(page)
  }

  conflictPage(page: PageRequest): readonly Allocation[] {
    return this.#claimPages.inConflict(page)
  }

  lastEndedAt(networkId: number, address: bigint): Allocation | null {
    return this.#claimPages.lastEndedAt(networkId, address)
  }

  natOutside(insideId: number, limit: number): readonly Allocation[] {
    return this.#claimPages.natOutside(insideId, limit)
  }

  pool(name: string): Network | null {
    return this.#ledger.pool(name)
  }

  poolFigures(networkId: number): PoolFigures | null {
    return this.#ledger.poolFigures(networkId)
  }

  poolPage(page: PageRequest): readonly Network[] {
    return this.#pages.pools(page)
  }

  blockPage(networkId: number, page: PageRequest): readonly Allocation[] {
    return this.#pages.blocks(networkId, page)
  }

  blockCount(networkId: number): number {
    return this.#ledger.blockCount(networkId)
  }

  numberPool(name: string): NumberPool | null {
    return this.#ledger.numberPool(name)
  }

  numberFigures(poolId: number): NumberFigures | null {
    return this.#ledger.numberFigures(poolId)
  }

  nextNumber(poolId: number): number | null {
    return this.#ledger.nextNumber(poolId)
  }

  freeNumbers(poolId: number, limit: number): readonly number[] {
    return this.#ledger.freeNumbers(poolId, limit)
  }

  nextBlock(networkId: number, prefixLength: number): Cidr | null {
    return this.#ledger.nextBlock(networkId, prefixLength)
  }

  numberPoolPage(kinds: readonly NumberKind[], page: PageRequest): readonly NumberPool[] {
    return this.#pages.numberPools(kinds, page)
  }

  number(id: number): NumberClaim | null {
    return this.#pages.number(id)
  }

  numbersNamed(poolId: number, name: string): readonly NumberClaim[] {
    return this.#pages.numbersNamed(poolId, name)
  }

  numberAt(poolId: number, value: number): NumberClaim | null {
    return this.#pages.numberAt(poolId, value)
  }

  numberPage(poolId: number, page: PageRequest): readonly NumberClaim[] {
    return this.#pages.numbers(poolId, page)
  }

  hasPendingDeletions(): boolean {
    return this.#ledger.hasPendingDeletions()
  }

  pendingRows(): PendingRows {
    return this.#ledger.pendingRows()
  }

  nextDueMs(): number | null {
    // The SQL query is faster, but does not account for the rows that were set aside (`setAside`).
    if (this.cluster()?.setAside !== undefined) return this.pendingRows().nextDueMs()
    return this.#due.nextMs()
  }

  expiredCountAt(timeMs: number): number {
    return this.#due.countAt(timeMs) - this.pendingRows().setAsideCountAt(timeMs)
  }

  hasHadOtherVrfs(): boolean {
    return this.#state.sequences.vrf > 1
  }

  retentionStats(): { readonly changes: RetentionStats; readonly idempotency: RetentionStats } {
    const { changeCount, idempotencyCount } = this.#state
    const oldestKeyMs = this.#oldestIdempotencyKeyMs.get() ?? null
    return {
      changes: { count: changeCount, oldestMs: this.#history.oldestChangeMs() },
      idempotency: { count: idempotencyCount, oldestMs: oldestKeyMs },
    }
  }

  searchPast(range: PruneScanRange, limit: number): PrunableClaimSearch {
    return this.#ledger.searchPast(range, limit)
  }

  revisionTimeMs(revision: number): number | null {
    return this.#history.revisionTimeMs(revision)
  }

  changesAfter(position: ChangePosition, limit: number): readonly ChangeRow[] {
    return this.#history.changesAfter(position, limit)
  }

  changesBefore(position: ChangePosition | null, limit: number): readonly ChangeRow[] {
    return this.#history.changesBefore(position, limit)
  }

  oldestRevision(): number {
    return this.#history.oldestRevision()
  }

  chainHead(): ReturnType<Reads['chainHead']> {
    return this.#history.chainHead()
  }
}
