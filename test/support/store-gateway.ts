// A gateway that applies commands straight to the real SQLite store, without Raft or a log. The test controls the time.
import type { Test } from 'tap'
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
  COMMAND_ROWS_MAX,
  COMMAND_VERSION,
  type Command,
  commandVersionOf,
  type Outcome,
} from '../../src/ledger/index.js'
import { type ChangeRow, encodeRequest, Store, type StoreView } from '../../src/store/index.js'
import { copyEmptyStateTo } from './empty-state.js'
import { withLazyStatements } from './lazy-statements.js'

const START_MS = Date.UTC(2025, 10, 12, 10, 0, 0)
const SYSTEM_ORIGIN = { actor: 'system', clientAddress: null, userAgent: null }
const membership = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}
const ALL = Number.MAX_SAFE_INTEGER
const quiet = () => {}

export class StoreGateway implements GatewayView {
  /** Thrown by every submit and read while set. */
  failure: Error | null = null
  /** Awaited before each command that a request submits. */
  beforeSubmit: () => Promise<void> = () => Promise.resolve()
  /** What requests submitted, newest last. */
  readonly submitsAsked: { readonly command: Command; readonly context: SubmitContext }[] = []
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
  #sequence: number
  #lastOutcome: Outcome | null = null

  private constructor(
    readonly store: StoreView & Pick<Store, 'apply' | 'close' | 'serialize'>,
    version: number,
    /** The timestamp that the next command gets. */
    public timeMs: number,
    private readonly clusterUuid: string,
  ) {
    // Sequence numbers must not repeat when an existing state is reopened.
    this.#sequence = store.appliedIndex()
    store.onApplied(requests => {
      this.#lastOutcome = requests.at(-1)?.outcome ?? null
    })
    const members = [{ nodeId: 1, raftAddress: 'a:1', apiAddress: 'a:2', dataUuid: 'd-1' }]
    const context = {
      origin: SYSTEM_ORIGIN,
      idempotency: null,
      timeoutMs: 0,
      version,
    }
    if (this.#sequence > 0) return
    this.apply({ type: 'genesis', clusterId: 100, clusterUuid, members }, context)
  }

  /**
   * @param directory empty, or holding the state of an earlier run; default: in memory
   * @param version the command version at which a new cluster starts
   * @param timeMs when it starts
   */
  static async open(
    directory = ':memory:',
    version = COMMAND_VERSION,
    timeMs = START_MS,
    clusterUuid = 'c-1',
  ): Promise<StoreGateway> {
    copyEmptyStateTo(directory)
    const options = { directory, cachePagesBytes: 4 << 20 }
    const log = { debug: quiet, info: quiet, warn: quiet, error: quiet }
    return new StoreGateway(
      await withLazyStatements(() =>
        Store.open({ ...options, initialMembership: membership }, { log }),
      ),
      version,
      timeMs,
      clusterUuid,
    )
  }

  /** Opens a store in memory that closes with the test. The index timer of an open store keeps the process alive. */
  static async openFor(
    t: Test,
    version?: number,
    timeMs?: number,
    clusterUuid?: string,
  ): Promise<StoreGateway> {
    const gateway = await StoreGateway.open(':memory:', version, timeMs, clusterUuid)
    t.teardown(() => gateway.store.close())
    return gateway
  }

  async submit(command: Command, context: SubmitContext): Promise<Outcome> {
    this.submitsAsked.push({ command, context })
    if (this.failure !== null) throw this.failure
    await this.beforeSubmit()
    this.#catchUp()
    return this.apply(command, context)
  }

  async read(context: ReadContext): Promise<number> {
    this.readsAsked.push(context)
    if (this.failure !== null) throw this.failure
    if (context.level !== 'none') this.#catchUp()
    else if (this.msSinceLeaderContact > (context.freshnessMs ?? Number.POSITIVE_INFINITY))
      throw new GatewayError('too-stale', 'known', 'this node last heard from a leader long ago')
    return this.store.appliedIndex()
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

  /** Applies the command as the next log entry. */
  apply(command: Command, context?: SubmitContext): Outcome {
    const sequence = ++this.#sequence
    const data = encodeRequest({
      version: Math.max(commandVersionOf(command), context?.version ?? 1),
      // The first run of node 1's process.
      session: { nodeId: 1, start: 1 },
      sequence,
      // No earlier request still awaits a response.
      awaitedFrom: sequence,
      origin: context?.origin ?? SYSTEM_ORIGIN,
      principal: context?.principal ?? null,
      idempotency: context?.idempotency ?? null,
      command,
      ...(context?.action && { action: context.action }),
    })
    const index = this.store.appliedIndex() + 1
    const entry = { index, term: 1, kind: 'command', timeMs: this.timeMs, data } as const
    this.store.apply([{ ...entry, membership: null }])
    if (this.#lastOutcome === null) throw new Error('the store returned no outcome')
    return this.#lastOutcome
  }

  /** Raises the command version, as a node does before it serves the data of an earlier release. */
  raiseVersion(version = COMMAND_VERSION): void {
    const context = { origin: SYSTEM_ORIGIN, idempotency: null, timeoutMs: 0, version }
    this.apply(
      { type: 'genesis', clusterId: 100, clusterUuid: this.clusterUuid, members: [] },
      context,
    )
  }

  /** Drops all history so far, as the retention job eventually would. Only the entry about the pruning is left. */
  pruneAll(): void {
    do {
      const outcome = this.apply({
        type: 'prune',
        changesBeforeMs: ALL,
        changesMax: null,
        idempotencyBeforeMs: 0,
        idempotencyMax: null,
        rowsMax: COMMAND_ROWS_MAX,
      })
      if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    } while (this.store.reads.retentionStats().changes.count > 1)
  }

  /** All allocations, ended ones too. */
  allocations(): readonly Allocation[] {
    return this.store.reads.allocationPage(
      { networkId: null, ended: true },
      { afterId: 0, limit: ALL },
    )
  }

  /** The whole history, oldest first. */
  changes(): readonly ChangeRow[] {
    return this.store.reads.changesAfter({ revision: 0, n: 0 }, ALL)
  }
}

/** A cluster in memory, founded on 15 January 2024 at 10:30 UTC. Its store is closed when the test ends. */
export function openGateway(t: Test, version = COMMAND_VERSION): Promise<StoreGateway> {
  return StoreGateway.openFor(t, version, Date.UTC(2024, 0, 15, 10, 30, 0))
}
