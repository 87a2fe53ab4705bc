// A fake gateway for HTTP server tests, without Raft or a log: each command goes straight into a real ledger on
// in-memory rows, at the next revision. It also stands in for the store. The test controls the time.

import { createHash } from 'node:crypto'
import {
  GatewayError,
  type GatewayView,
  type LeaderView,
  type NodeFacts,
  type ReadContext,
  type SubmitContext,
} from '../../src/gateway/index.js'
import {
  type Allocation,
  COMMAND_VERSION,
  type Command,
  commandVersionOf,
  Ledger,
  type NumberClaim,
  type NumberKind,
  type Outcome,
} from '../../src/ledger/index.js'
import type { SnapshotSource } from '../../src/raft/index.js'
import type {
  AllocationFilter,
  AppliedRequest,
  ChangePosition,
  ChangeRow,
  PageRequest,
  Reads,
  Scans,
  StoreView,
} from '../../src/store/index.js'
import { MemoryAddressReads } from './memory-address-reads.js'
import { MemoryFinder } from './memory-finder.js'
import { MemoryRows } from './memory-rows.js'

const START_MS = Date.UTC(2024, 0, 15, 10, 30, 0)
const SCAN_ROWS = 100
const SYSTEM_ORIGIN = { actor: 'system', clientAddress: null, userAgent: null }

export class FakeGateway implements GatewayView {
  readonly rows = new MemoryRows()
  readonly ledger = new Ledger(this.rows)
  readonly addressReads = new MemoryAddressReads(this.rows, this.ledger)
  readonly finder = new MemoryFinder(this.addressReads)
  readonly store: StoreView
  /** The timestamp that the next command gets. */
  timeMs = START_MS
  /** Thrown by every submit and read while set. */
  failure: Error | null = null
  /** What `memberFacts` returns: each member's report about itself. */
  facts: ReadonlyMap<number, NodeFacts> = new Map()
  /** What the leader knows of the members. */
  view: LeaderView = {
    leaderId: 1,
    term: 1,
    lastIndex: 1,
    voters: [1, 2, 3],
    votersOutgoing: [],
    learners: [],
    progress: [1, 2, 3].map(nodeId => ({ nodeId, state: 'replicate', match: 1, active: true })),
    clocksAheadMs: 0,
  }
  /** Commands that are committed but not yet applied here. The next write or consistent read applies them. */
  readonly unapplied: Command[] = []
  /** Milliseconds since this node last heard from a leader. */
  msSinceLeaderContact = 0
  /** The context of every read, newest last. */
  readonly readsAsked: ReadContext[] = []
  /** Every submitted command with its context, newest last. */
  readonly submitsAsked: { readonly command: Command; readonly context: SubmitContext }[] = []
  /** Awaited before each batch of a scan, so that a test can slow it down. */
  beforeSlice: () => Promise<void> = () => Promise.resolve()
  /** Produces a snapshot that covers at least `leastIndex`; empty unless a test replaces this function. */
  takeSnapshot: (leastIndex: number) => SnapshotSource | Promise<SnapshotSource> = index =>
    fakeSnapshot(index, new Uint8Array(0))
  #revision = 0
  #oldestRevision = 0
  readonly #listeners = new Set<(requests: readonly AppliedRequest[]) => void>()

  /** @param version the command version that the cluster was founded with */
  constructor(version = COMMAND_VERSION) {
    this.store = {
      reads: this.#reads(),
      scans: this.#scans(),
      finder: this.finder,
      finderFailure: () => null,
      hasFailed: () => false,
      isLoading: false,
      appliedIndex: () => this.#revision,
      appliedTimeMs: () => this.timeMs,
      session: () => null,
      onApplied: listener => {
        this.#listeners.add(listener)
        return () => this.#listeners.delete(listener)
      },
      take: async leastIndex => this.takeSnapshot(leastIndex),
    }
    const members = [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2', dataUuid: 'd-1' }]
    const context = {
      origin: SYSTEM_ORIGIN,
      idempotency: null,
      timeoutMs: 0,
      version,
    }
    this.apply({ type: 'genesis', clusterId: 100, clusterUuid: 'c-1', members }, context)
  }

  async submit(command: Command, context: SubmitContext): Promise<Outcome> {
    this.submitsAsked.push({ command, context })
    if (this.failure !== null) throw this.failure
    this.#catchUp()
    return this.apply(command, context)
  }

  async read(context: ReadContext): Promise<number> {
    this.readsAsked.push(context)
    if (this.failure !== null) throw this.failure
    if (context.level !== 'none') this.#catchUp()
    else if (this.msSinceLeaderContact > (context.freshnessMs ?? Number.POSITIVE_INFINITY))
      throw new GatewayError('too-stale', 'known', 'this node last heard from a leader long ago')
    return this.#revision
  }

  async leaderView(): Promise<LeaderView> {
    if (this.failure !== null) throw this.failure
    return this.view
  }

  async memberFacts(): Promise<ReadonlyMap<number, NodeFacts>> {
    return this.facts
  }

  #catchUp(): void {
    for (const command of this.unapplied.splice(0)) this.apply(command)
  }

  /** Applies the command as the next log entry. `session`, `sequence` and `awaitedFrom` detect retries. */
  apply(command: Command, context?: SubmitContext): Outcome {
    const revision = ++this.#revision
    const session = { nodeId: 1, start: 1 }
    const outcome = this.ledger.execute(
      {
        version: Math.max(commandVersionOf(command), context?.version ?? 1),
        session,
        sequence: revision,
        awaitedFrom: revision,
        origin: context?.origin ?? SYSTEM_ORIGIN,
        principal: context?.principal ?? null,
        idempotency: context?.idempotency ?? null,
        command,
      },
      { revision, timeMs: this.timeMs },
    )
    for (const listener of this.#listeners) listener([{ session, sequence: revision, outcome }])
    return outcome
  }

  /** Drops all history so far, as the retention job eventually would. */
  pruneAll(): void {
    const everything = Number.MAX_SAFE_INTEGER
    this.rows.pruneChanges({ beforeMs: everything, excess: 0, limit: everything })
    this.#oldestRevision = this.#revision + 1
  }

  #reads(): Reads {
    const { rows, ledger, addressReads } = this
    return {
      rows,
      regions: notFaked(),
      personal: notFaked(),
      webhooks: notFaked(),
      jobs: notFaked(),
      imports: notFaked(),
      cluster: () => ledger.cluster(),
      identities: () => ledger.identities(),
      catalogue: () => ledger.catalogue(),
      tagUses: () => ledger.tagUses(),
      plan: ledger.plan,
      inNetworks: ids => addressReads.inNetworks(ids),
      holderRows: ledger.rows.holders,
      holderPage: (filter, page) => ledger.holderPage(filter, page),
      zones: () => ledger.zones(),
      publishersNamed: notFaked(),
      together: work => work(),
      names: rows.names,
      vrf: id => ledger.vrf(id),
      vrfNamed: name => ledger.vrfNamed(name),
      vrfs: () => ledger.vrfs(),
      network: id => ledger.network(id),
      networkPage: (vrfId, page) =>
        pageOf(
          rows.image().networks.filter(network => network.vrfId === vrfId),
          page,
        ),
      statistics: id => ledger.statistics(id),
      figures: id => ledger.figures(id),
      allocation: id => rows.allocation(id),
      allocationPage: (filter, page) => pageOf(this.#allocations(filter), page),
      networkAt: (vrfId, address) => addressReads.networkAt(vrfId, address),
      surroundings: (vrfId, cidr, max) => addressReads.surroundings(vrfId, cidr, max),
      claimCount: (networkId, kind) => this.ledger.claimCount(networkId, kind),
      nesting: networkId => this.ledger.nesting(networkId),
      networksInTreeOrder: vrfId => addressReads.networksInTreeOrder(vrfId),
      utilization: id => addressReads.utilization(id),
      ownAddresses: (id, skip, limit) => addressReads.ownAddresses(id, skip, limit),
      freeAddresses: (id, skip, limit) => addressReads.freeAddresses(id, skip, limit),
      freeRanges: (id, from, limit) => ledger.freeRanges(id, from, limit),
      occupants: (id, first, last, limit) => addressReads.occupants(id, first, last, limit),
      hasExactReservation: (vrfId, { first, prefixLength }) =>
        addressReads
          .activeReservations()
          .some(
            reservation =>
              reservation.vrfId === vrfId &&
              reservation.first === first &&
              reservation.prefixLength === prefixLength,
          ),
      reservation: id => addressReads.reservation(id),
      revisionTimeMs: revision => addressReads.revisionTimeMs(revision),
      alert: id => addressReads.alert(id),
      alerts: filter => addressReads.alertPage(filter, { afterId: 0, limit: Infinity }),
      alertPage: (filter, page) => addressReads.alertPage(filter, page),
      alertCount: filter => addressReads.alertCount(filter),
      openAlertPage: page => addressReads.openAlertPage(page),
      alertsToMail: limit => addressReads.alertsToMail(limit),
      expiringLeasePage: (untilMs, after, limit) =>
        addressReads.expiringLeasePage(untilMs, after, limit),
      expiringReservations: (untilMs, after, limit) =>
        addressReads.expiringReservations(untilMs, after, limit),
      activeReservations: page => pageOf(addressReads.activeReservations(), page),
      conflictPage: page => addressReads.conflictPage(page),
      allocationsWithMac: (id, mac, limit) => addressReads.allocationsWithMac(id, mac, limit),
      lastEndedAt: (id, address) => addressReads.lastEndedAt(id, address),
      natOutside: (id, limit) => addressReads.natOutside(id, limit),
      pool: name => ledger.pool(name),
      poolFigures: id => ledger.poolFigures(id),
      poolPage: page => pageBy(ledger.poolNetworks(), network => network.pool?.id ?? 0, page),
      blockPage: (networkId, page) => pageBy(this.#blocks(networkId), blockIdOf, page),
      blockCount: id => ledger.blockCount(id),
      numberPool: name => ledger.numberPool(name),
      numberFigures: id => ledger.numberFigures(id),
      nextNumber: id => ledger.nextNumber(id),
      freeNumbers: (id, limit) => ledger.freeNumbers(id, limit),
      number: id => rows.numbers().find(claim => claim.id === id && isLive(claim)) ?? null,
      numberAt: (poolId, value) => rows.numberClaim(poolId, value),
      nextBlock: (id, prefixLength) => ledger.nextBlock(id, prefixLength),
      numberPoolPage: (kinds, page) => pageOf(this.#numberPools(kinds), page),
      numberPage: (poolId, page) => pageOf(this.#numbers(poolId), page),
      hasPendingDeletions: () => ledger.hasPendingDeletions(),
      pendingRows: () => ledger.pendingRows(),
      changesAfter: (position, limit) =>
        this.#changes()
          .filter(change => compare(change, position) > 0)
          .slice(0, limit),
      changesBefore: (position, limit) =>
        this.#changes()
          .filter(change => position === null || compare(change, position) < 0)
          .reverse()
          .slice(0, limit),
      nextDueMs: () => null,
      expiredCountAt: () => 0,
      hasHadOtherVrfs: () => this.ledger.vrfs().length > 1,
      retentionStats: () => ({
        changes: { count: rows.changeCount(), oldestMs: this.#changes()[0]?.timeMs ?? null },
        idempotency: { count: rows.idempotencyCount(), oldestMs: rows.oldestKeyMs() },
      }),
      changeInScope: () => {
        throw new Error('Scoped history needs the real store: use StoreGateway.')
      },
      oldestRevision: () => this.#oldestRevision,
      searchPast: (range, limit) => ledger.searchPast(range, limit),
      chainHead: () => {
        const { revision, n, hash } = this.#changes().at(-1) ?? noChange
        return { revision, n, hash }
      },
    }
  }

  #scans(): Scans {
    const beforeSlice = () => this.beforeSlice()
    return {
      networks: (vrfId, signal) =>
        slices(
          this.rows.image().networks.filter(network => network.vrfId === vrfId),
          signal,
          beforeSlice,
        ),
      allocations: (filter, signal) => slices(this.#allocations(filter), signal, beforeSlice),
      misplacedClaims: () => {
        throw new Error('the search for misplaced claims is tested on a real store')
      },
      zone: () => {
        throw new Error('zone transfers are tested on a real store')
      },
      blocks: (networkId, signal) => slicesWithTotal(this.#blocks(networkId), signal, beforeSlice),
      numbers: (poolId, signal) => slicesWithTotal(this.#numbers(poolId), signal, beforeSlice),
      pools: signal => slices(this.ledger.poolNetworks(), signal, beforeSlice),
      numberPools: (kinds, signal) => slices(this.#numberPools(kinds), signal, beforeSlice),
      stateHash: async signal => {
        await beforeSlice()
        signal.throwIfAborted()
        const text = JSON.stringify(
          this.#allocations({ networkId: null, ended: true }),
          (_, value) => (typeof value === 'bigint' ? String(value) : value),
        )
        const hash = createHash('sha256').update(text).digest('hex')
        return { appliedIndex: this.#revision, hash }
      },
    }
  }

  #allocations({ networkId, ended }: AllocationFilter) {
    return this.rows
      .allocations()
      .filter(row => networkId === null || row.networkId === networkId)
      .filter(row => ended || row.status === 'allocated')
  }

  #blocks(networkId: number) {
    return this.#allocations({ networkId, ended: false })
      .filter(row => row.blockId !== null)
      .sort((left, right) => blockIdOf(left) - blockIdOf(right))
  }

  #numberPools(kinds: readonly NumberKind[]) {
    return this.ledger.numberPools().filter(pool => kinds.includes(pool.kind))
  }

  #numbers(poolId: number) {
    return this.rows.numbers().filter(claim => claim.poolId === poolId && isLive(claim))
  }

  #changes(): ChangeRow[] {
    return this.rows.changes().map(change => ({ ...change, hash: new Uint8Array(32) }))
  }
}

function isLive({ status }: NumberClaim): boolean {
  return status === 'allocated'
}

/** A fake snapshot at `index` whose content is `bytes`. */
export function fakeSnapshot(index: number, bytes: Uint8Array): SnapshotSource {
  const membership = { voters: [1], votersOutgoing: [], learners: [], learnersNext: [] }
  const mark = { index, term: 3, timeMs: START_MS, membership: { ...membership, autoLeave: false } }
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  return {
    header: { mark, bytes: bytes.length, sha256 },
    read: async (offset, count) => bytes.slice(offset, offset + count),
    release: () => {},
  }
}

/** The end of the history's hash chain while it is empty. `n` numbers the changes within one revision. */
const noChange = { revision: 0, n: 0, hash: new Uint8Array(32) }

function compare(left: ChangePosition, right: ChangePosition): number {
  return left.revision - right.revision || left.n - right.n
}

function pageOf<T extends { readonly id: number }>(items: readonly T[], page: PageRequest): T[] {
  return pageBy(items, ({ id }) => id, page)
}

function pageBy<T>(items: readonly T[], idOf: (item: T) => number, page: PageRequest): T[] {
  return items
    .filter(item => idOf(item) > page.afterId)
    .sort((left, right) => idOf(left) - idOf(right))
    .slice(0, page.limit)
}

const blockIdOf = (block: Allocation) => block.blockId ?? 0

async function* slicesWithTotal<T>(
  items: readonly T[],
  signal: AbortSignal,
  before: () => Promise<void>,
) {
  for await (const rows of slices(items, signal, before)) yield { total: items.length, rows }
}

async function* slices<T>(items: readonly T[], signal: AbortSignal, before: () => Promise<void>) {
  for (let at = 0; at < items.length; at += SCAN_ROWS) {
    await before()
    signal.throwIfAborted()
    yield items.slice(at, at + SCAN_ROWS)
  }
}

/** A stub that throws on any use: these reads need the real store (store-gateway.ts). */
function notFaked<Stubbed extends object>(): Stubbed {
  return new Proxy({} as Stubbed, {
    get: (_, name) => {
      throw new Error(`nothing fakes ${String(name)}: store-gateway.ts has the real store`)
    },
  })
}
