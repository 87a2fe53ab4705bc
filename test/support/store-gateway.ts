// A gateway that applies commands straight to the real SQLite store, without Raft or a log. It is for API tests that
// need more queries than FakeGateway supports. The test controls the time.
import type {
  GatewayView,
  LeaderView,
  NodeFacts,
  ReadContext,
  SubmitContext,
} from '../../src/gateway/index.js'
import {
  COMMAND_VERSION,
  type Command,
  commandVersionOf,
  type Outcome,
} from '../../src/ledger/index.js'
import { encodeRequest, Store, type StoreView } from '../../src/store/index.js'

const START_MS = Date.UTC(2025, 10, 12, 10, 0, 0)
const SYSTEM_ORIGIN = { actor: 'system', clientAddress: null, userAgent: null }
const membership = {
  voters: [1, 2, 3],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}
const quiet = () => {}

export class StoreGateway implements GatewayView {
  /** The timestamp that the next command gets. */
  timeMs = START_MS
  /** Thrown by every submit and read while set. */
  failure: Error | null = null
  /** Awaited before each command that a request submits. */
  beforeSubmit: () => Promise<void> = () => Promise.resolve()
  /** What requests submitted, newest last. */
  readonly submitsAsked: { readonly command: Command; readonly context: SubmitContext }[] = []
  #sequence: number
  #lastOutcome: Outcome | null = null

  private constructor(
    readonly store: StoreView & Pick<Store, 'apply' | 'close'>,
    version: number,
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
    this.apply({ type: 'genesis', clusterId: 100, clusterUuid: 'c-1', members }, context)
  }

  /**
   * @param directory empty, or holding the state of an earlier run; default: in memory
   * @param version the command version at which a new cluster starts
   */
  static async open(directory = ':memory:', version = COMMAND_VERSION): Promise<StoreGateway> {
    const options = { directory, cachePagesBytes: 4 << 20 }
    const log = { debug: quiet, info: quiet, warn: quiet, error: quiet }
    return new StoreGateway(
      await Store.open({ ...options, initialMembership: membership }, { log }),
      version,
    )
  }

  async submit(command: Command, context: SubmitContext): Promise<Outcome> {
    this.submitsAsked.push({ command, context })
    if (this.failure !== null) throw this.failure
    await this.beforeSubmit()
    return this.apply(command, context)
  }

  async read(_context: ReadContext): Promise<number> {
    if (this.failure !== null) throw this.failure
    return this.store.appliedIndex()
  }

  async leaderView(): Promise<LeaderView> {
    const progress = [{ nodeId: 1, state: 'replicate', match: 1, active: true }] as const
    const { voters, votersOutgoing, learners } = membership
    const lists = { voters, votersOutgoing, learners }
    return { leaderId: 1, term: 1, lastIndex: 1, ...lists, progress, clocksAheadMs: 0 }
  }

  async memberFacts(): Promise<ReadonlyMap<number, NodeFacts>> {
    return new Map()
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
    })
    const index = this.store.appliedIndex() + 1
    const entry = { index, term: 1, kind: 'command', timeMs: this.timeMs, data } as const
    this.store.apply([{ ...entry, membership: null }])
    if (this.#lastOutcome === null) throw new Error('the store returned no outcome')
    return this.#lastOutcome
  }
}
