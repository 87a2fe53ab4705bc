// A simulated cluster of nodes that have everything below the HTTP layer: gateway, SQLite store and Raft. Time, the
// network and the log's disks are simulated.

import {
  Gateway,
  GatewayError,
  type GatewayOptions,
  gatewayDefaults,
  type ReadContext,
  type SubmitContext,
  serveCommandVersions,
} from '../../src/gateway/index.js'
import {
  type Allocation,
  COMMAND_VERSION,
  type Command,
  type Outcome,
} from '../../src/ledger/index.js'
import { memberIds, type RaftNodeOptions } from '../../src/raft/core/index.js'
import type { SnapshotMark, SnapshotStore } from '../../src/raft/index.js'
import { Store } from '../../src/store/index.js'
import { withLazyStatements } from './lazy-statements.js'
import { MemoryDisk } from './memory-log-store.js'
import { NodeDiagnostics } from './node-diagnostics.js'
import {
  RaftInstance,
  type RaftInstanceDependencies,
  type RaftInstanceOptions,
} from './raft-instance.js'
import { type ClusterOptions, SimCluster, type SimWorld } from './sim-cluster.js'

export type GatewayClusterOptions = ClusterOptions & { readonly gateway: Partial<GatewayOptions> }

/** The steps of a snapshot install: note it on disk, replace the state, compact the log, clear the note, finish. */
export type InstallStep = 'note' | 'state' | 'log' | 'forget' | 'end'

const TIMEOUT_MS = 10_000
const CACHE_BYTES = 1 << 20
const neverAborted = new AbortController().signal

export class GatewayCluster extends SimCluster<GatewayNode> {
  constructor({ gateway = {}, ...options }: Partial<GatewayClusterOptions> = {}) {
    super(options, (world, nodeId) => new GatewayNode(world, nodeId, gateway))
  }

  /**
   * Starts and initializes the cluster, creates one network, and waits until every node has applied it.
   * @param version the cluster's command version, which selects the rules of that release
   */
  async begin(
    cidr = '10.0.0.0/24',
    version = COMMAND_VERSION,
  ): Promise<{ readonly networkId: number }> {
    await this.start()
    const leader = await this.leader()
    const members = this.nodes.map(({ nodeId }) => ({
      nodeId,
      raftAddress: `${nodeId}`,
      apiAddress: `${nodeId}`,
      dataUuid: `data-${nodeId}`,
    }))
    const clusterUuid = 'b5c0c2f4-0000-4000-8000-000000000001'
    await this.runUntilSettled(
      leader.submit({ type: 'genesis', clusterId: 1, clusterUuid, members }, { version }),
    )
    const outcome = await this.runUntilSettled(leader.submit(createNetwork(cidr)))
    if (!outcome.ok || outcome.result.type !== 'network') throw new Error('no network was made')
    await this.waitUntilCaughtUp()
    return { networkId: outcome.result.network.id }
  }

  /** Waits until every living member has applied the whole log. */
  async waitUntilCaughtUp(): Promise<void> {
    await this.clock.runUntil(() => {
      const living = this.nodes.filter(node => node.alive)
      const newest = living.sort((a, b) => b.store.appliedIndex() - a.store.appliedIndex())[0]
      const ids = newest === undefined ? [] : memberIds(newest.driver.status().membership)
      const members = living.filter(({ nodeId }) => ids.includes(nodeId))
      const last = Math.max(...members.map(node => node.driver.status().lastIndex))
      return members.every(node => node.store.appliedIndex() === last)
    })
  }
}

export class GatewayNode {
  readonly disk = new MemoryDisk()
  /** The node's log lines, errors and metrics, across restarts. */
  readonly record = new NodeDiagnostics()
  readonly #gatewayOptions: Partial<GatewayOptions>
  wallOffsetMs = 0
  /** Raft core options for this node's next start. They override the cluster's. */
  core: Partial<RaftNodeOptions> = {}
  /** How long one fsync of the log takes. If null, every write takes as long as the cluster's options say. */
  fsyncMs: number | null = null
  alive = false
  /** Called before each step of an install; never resolves when the node dies there. */
  onInstallStep: (step: InstallStep) => Promise<void> = () => Promise.resolve()
  /** The highest command version that this node believes every member supports. */
  versionLimit = COMMAND_VERSION
  /** While set, receiving a snapshot fails with this error, as on a full disk. */
  diskFullError: Error | null = null
  /** How many times the node has started. Identifies its current session. */
  startCount = 0
  store!: Store
  gateway!: Gateway
  /** The Raft parts of the current run, from start to crash. */
  #life!: RaftInstance
  /** The state file as a crash left it. */
  #savedState: Uint8Array | undefined

  constructor(
    readonly world: SimWorld,
    readonly nodeId: number,
    gatewayOptions: Partial<GatewayOptions>,
  ) {
    this.#gatewayOptions = gatewayOptions
  }

  get process() {
    return this.#life.process
  }

  get mainThread() {
    return this.#life.mainThread
  }

  get channel() {
    return this.#life.channel
  }

  get replicator() {
    return this.#life.replicator
  }

  get transport() {
    return this.#life.transport
  }

  get driver() {
    return this.#life.driver
  }

  /** The streams that carry snapshots; null if snapshot transfer is off. */
  get streams() {
    return this.#life.streams
  }

  async start(): Promise<void> {
    const { nodeId, wallOffsetMs, core, world, disk, record } = this
    this.startCount += 1
    this.store = await this.#openStore()
    const diskMs = (fsyncCount: number): number =>
      this.fsyncMs === null ? world.options.diskMs : fsyncCount * this.fsyncMs
    this.#life = this.newRaftInstance(
      { nodeId, wallOffsetMs, core, diskMs },
      {
        world,
        disk,
        stateMachine: this.store,
        record,
        ...(this.world.options.snapshots ? { snapshots: this.snapshots() } : {}),
        hasCommandGate: true,
        onApplication: (from, frame) => this.gateway.onFrame(from, frame),
      },
    )
    const versionLimit = (): number => this.versionLimit
    serveCommandVersions(this.channel.main, { store: this.store, versionLimit })
    this.gateway = new Gateway(
      { ...gatewayDefaults, ...this.#gatewayOptions, nodeId, sessionStart: this.startCount },
      {
        raft: this.driver,
        store: this.store,
        clock: this.mainThread,
        log: record.log,
        onForgottenStart: this.driver.onForgottenStart,
      },
    )
    this.alive = true
    await this.#life.start()
  }

  /** Creates the Raft parts for one run of the node. Subclasses override it to observe or alter them. */
  protected newRaftInstance(
    options: RaftInstanceOptions,
    dependencies: RaftInstanceDependencies,
  ): RaftInstance {
    return new RaftInstance(options, dependencies)
  }

  /**
   * Like kill -9: pending requests to this node are never answered.
   * @param surviving what is left of the state file. 'state': all of it. 'log': nothing, so only the log survives, as
   * after a power cut. Bytes: an older copy.
   * @param keep given the number of unsynced log batches, returns how many survive
   */
  async crash(
    surviving: 'state' | 'log' | Uint8Array = 'state',
    keep?: (count: number) => number,
  ): Promise<void> {
    this.alive = false
    this.#life.end(keep)
    if (surviving === 'state') this.#savedState = this.store.serialize()
    else this.#savedState = surviving === 'log' ? undefined : surviving
    await this.store.close()
  }

  /**
   * Backs up log, state and identity while the node is running.
   * @returns a function that restores the backup, leaving the node stopped and ready to start
   */
  backUp(): () => Promise<void> {
    const [state, starts, restoreDisk] = [
      this.store.serialize(),
      this.startCount,
      this.disk.backUp(),
    ]
    return async () => {
      if (this.alive) await this.crash()
      restoreDisk()
      this.#savedState = state
      this.startCount = starts
    }
  }

  submit(command: Command, overrides: Partial<SubmitContext> = {}): Promise<Outcome> {
    const origin = { actor: 'alice', clientAddress: null, userAgent: null }
    const context = { origin, idempotency: null, timeoutMs: TIMEOUT_MS, ...overrides }
    return this.gateway.submit(command, context)
  }

  read(overrides: Partial<ReadContext> = {}): Promise<number> {
    const context = { freshnessMs: null, minRevision: 0, timeoutMs: TIMEOUT_MS, ...overrides }
    return this.gateway.read({ level: 'linearizable', ...context })
  }

  /** This node's allocations with the given hostname, including ended ones. */
  allocationsNamed(hostname: string): readonly Allocation[] {
    return this.allocations().filter(allocation => allocation.hostname === hostname)
  }

  /** All of this node's allocations, including ended ones. */
  allocations(): readonly Allocation[] {
    const page = { afterId: 0, limit: Number.MAX_SAFE_INTEGER }
    return this.store.reads.allocationPage({ networkId: null, ended: true }, page)
  }

  async stateHash(): Promise<string> {
    return (await this.store.scans.stateHash(neverAborted)).hash
  }

  /** Hook for subclasses: a snapshot has replaced the state, and the log is not compacted yet. */
  protected stateInstalled(_mark: SnapshotMark): void {}

  /** Installs snapshots as the daemon does: notes the install on disk, and clears the note after log compaction. */
  protected snapshots(): SnapshotStore {
    const { store, disk } = this
    const beforeStep = (step: InstallStep) => this.onInstallStep(step)
    return {
      take: leastIndex => store.take(leastIndex),
      receive: async header => {
        if (this.diskFullError !== null) throw this.diskFullError
        return store.receive(header)
      },
      install: async mark => {
        await beforeStep('note')
        disk.installing = mark
        await beforeStep('state')
        await store.install(mark)
        this.stateInstalled(mark)
        await beforeStep('log')
      },
      installed: async () => {
        await beforeStep('forget')
        disk.installing = null
        await beforeStep('end')
      },
    }
  }

  #openStore(): Promise<Store> {
    const lists = { votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false }
    const options = {
      directory: ':memory:',
      cachePagesBytes: CACHE_BYTES,
      initialMembership: { voters: this.world.options.nodeIds, ...lists },
      ...(this.#savedState === undefined ? {} : { image: this.#savedState }),
    }
    return withLazyStatements(() => Store.open(options, { log: this.record.log }))
  }
}

/** The result of a submit or read, for polling. `ending` is null while it is pending. */
export type Watched<T> = { ending: null | { readonly value: T } | { readonly error: GatewayError } }

export function watch<T>(promise: Promise<T>): Watched<T> {
  const watched: Watched<T> = { ending: null }
  promise.then(
    value => {
      watched.ending = { value }
    },
    error => {
      if (!(error instanceof GatewayError)) throw error
      watched.ending = { error }
    },
  )
  return watched
}

export function createNetwork(cidr: string): Command {
  return {
    type: 'network.create',
    vrf: 'default',
    place: { cidr },
    description: null,
    tags: [],
    holdHours: 0,
  }
}

/** A command that allocates the lowest free address to the hostname. */
export function allocate(networkId: number, hostname: string, description?: string): Command {
  return {
    type: 'allocation.create',
    networkId,
    place: { count: 1 },
    hostname,
    description: description ?? null,
    tags: [],
    ttlMs: null,
  }
}

export function release(id: number): Command {
  return { type: 'allocation.release', id, ifRevision: null }
}

/** @throws unless the outcome is an allocation. */
export function allocationOf(outcome: Outcome): Allocation {
  if (outcome.ok && outcome.result.type === 'allocation') return outcome.result.allocation
  throw new Error(
    `this is not an allocation: ${JSON.stringify(outcome.ok ? outcome.result.type : outcome.refusal)}`,
  )
}
