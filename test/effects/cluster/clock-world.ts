// Test harness: a simulated cluster that runs the leader's clock job and expiry job. Tests can set its wall clocks
// wrong and switch all its nodes off. Raft ticks are seconds long, so that simulating days is cheap.
import {
  ClockJob,
  clockJobDefaults,
  jobWakeups,
  LeaderJobs,
  leaderJobsDefaults,
} from '../../../src/effects/index.js'
import {
  type Allocation,
  COMMAND_VERSION,
  type Command,
  pausedEndMs,
  UNCORRECTED_TIME,
} from '../../../src/ledger/index.js'
import { CLOCK_STEP_MS } from '../../../src/raft/index.js'
import { allocationOf, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import { SIM_EPOCH_MS } from '../../support/sim-clock.js'
import { slowMainTimers } from './long-ticks.js'

export const MINUTE_MS = 60_000
export const HOUR_MS = 60 * MINUTE_MS
export const DAY_MS = 24 * HOUR_MS
export const YEAR_MS = 365 * DAY_MS

/** Only lease expiry matters here, so the other jobs run rarely. */
const jobIntervals = {
  expiryEveryMs: 20_000,
  sweepEveryMs: DAY_MS,
  tagEveryMs: DAY_MS,
  pruneEveryMs: DAY_MS,
}
const keepForever = { keptMs: 1000 * YEAR_MS, rowsMax: 1_000_000 }

export class ClockWorld {
  readonly cluster: GatewayCluster
  networkId = 0

  private constructor(nodeCount: number) {
    this.cluster = new GatewayCluster({
      nodeIds: Array.from({ length: nodeCount }, (_, at) => at + 1),
      // With the default `mainStallMs`, the leader would take every tick for a stall, and append an entry.
      driver: { tickMs: 2_000, stallTicksMax: 5, mainStallMs: MINUTE_MS },
      core: { heartbeatTicks: 1, electionTicks: 8 },
      gateway: { sweepMs: 10_000, resendMs: 2_000 },
    })
  }

  /** @param errorMs by how much all clocks are wrong at the first start */
  static async begin(nodeCount = 1, errorMs = 0): Promise<ClockWorld> {
    const world = new ClockWorld(nodeCount)
    world.setClockError(errorMs)
    const { cluster } = world
    await cluster.start()
    for (const node of cluster.nodes) world.#startJobs(node)
    const members = cluster.nodes.map(({ nodeId }) => {
      return { nodeId, raftAddress: `${nodeId}`, apiAddress: '', dataUuid: `data-${nodeId}` }
    })
    const genesis = { type: 'genesis', clusterId: 1, clusterUuid: 'c-1', members } as const
    await world.submitToLeader(genesis, { version: COMMAND_VERSION })
    const created = await world.submitToLeader({
      ...{ type: 'network.create', vrf: 'default', place: { cidr: '10.0.0.0/16' } },
      ...{ description: null, tags: [], holdHours: 0 },
    })
    if (created.ok && created.result.type === 'network') world.networkId = created.result.network.id
    return world
  }

  /** The true time, in ms since 1970. */
  get trueMs(): number {
    return SIM_EPOCH_MS + this.cluster.clock.nowMs
  }

  /** Makes the wall clocks of the given nodes (by default, all) wrong by `errorMs`. */
  setClockError(errorMs: number, nodeIds: readonly number[] = []): void {
    for (const node of this.cluster.nodes) {
      if (nodeIds.length > 0 && !nodeIds.includes(node.nodeId)) continue
      node.wallOffsetMs = errorMs
      if (node.alive) node.process.wallOffsetMs = errorMs
    }
  }

  async run(durationMs: number): Promise<void> {
    await this.cluster.clock.run(durationMs)
  }

  /**
   * Switches all nodes off for `durationMs`, then restarts them.
   * @param errorMs by how much their clocks are wrong when they start again
   */
  async shutDownFor(durationMs: number, errorMs = 0): Promise<void> {
    for (const node of this.cluster.nodes) await node.crash()
    await this.run(durationMs)
    this.setClockError(errorMs)
    for (const node of this.cluster.nodes) {
      await node.start()
      this.#startJobs(node)
    }
    await this.cluster.leader()
    // Give the new leader time to check the clocks; requests wait for that.
    await this.run(3_000)
  }

  /** Kills the nodes, and starts them again after `durationMs`. */
  async restart(nodes: readonly GatewayNode[], durationMs: number): Promise<void> {
    for (const node of nodes) await node.crash()
    await this.run(durationMs)
    for (const node of nodes) {
      await node.start()
      this.#startJobs(node)
    }
  }

  /** Submits a command to the leader and returns its outcome. */
  async submitToLeader(command: Command, context: { readonly version?: number } = {}) {
    const leader = await this.cluster.leader()
    return this.cluster.runUntilSettled(leader.submit(command, context))
  }

  async createLease(ttlMs: number | null, hostname = 'host'): Promise<Allocation> {
    return allocationOf(
      await this.submitToLeader({
        ...{ type: 'allocation.create', networkId: this.networkId, place: { count: 1 } },
        ...{ hostname, description: null, tags: [], ttlMs },
      }),
    )
  }

  /** Reads the allocation's current state from the leader. */
  async reload({ id }: Allocation): Promise<Allocation> {
    const leader = await this.cluster.leader()
    const found = leader.store.reads.allocation(id)
    if (found === null) throw new Error(`allocation ${id} is gone`)
    return found
  }

  async isLive(lease: Allocation): Promise<boolean> {
    return (await this.reload(lease)).status === 'allocated'
  }

  /** Runs until the lease is released, polling every `stepMs`, and returns how much true time that took. */
  async msUntilReleased(
    lease: Allocation,
    stepMs = MINUTE_MS,
    maxMs = 3 * YEAR_MS,
  ): Promise<number> {
    const fromMs = this.trueMs
    while ((await this.isLive(lease)) && this.trueMs - fromMs < maxMs) await this.run(stepMs)
    return this.trueMs - fromMs
  }

  /** Cluster time minus true time. */
  async clusterTimeErrorMs(): Promise<number> {
    return (await this.cluster.leader()).driver.entryTimeMs() - this.trueMs
  }

  get warnings(): readonly string[] {
    return this.cluster.nodes.flatMap(({ record }) => record.lines.map(({ message }) => message))
  }

  /** Starts the leader's jobs on a node. Call it after each start of the node. */
  #startJobs(node: GatewayNode): void {
    const { gateway, driver, store, process: clock, record } = node
    // Each report renews the copy of the Raft status, and expiry is suspended once that is a second old.
    slowMainTimers(node.mainThread, 900)
    // The cluster's record of clock corrections and downtime.
    const time = () => {
      const cluster = store.reads.cluster()
      return cluster === null ? null : (cluster.time ?? UNCORRECTED_TIME)
    }
    const effectsOff = () => store.reads.cluster()?.effects === 'off'
    const clockJob = new ClockJob(
      { ...clockJobDefaults, stepMs: CLOCK_STEP_MS, everyMs: 5_000 },
      {
        ...{ gateway, time, effectsOff, clock, log: record.log },
        leadingTerm: () =>
          driver.roleStatus().role === 'leader' ? driver.roleStatus().term : null,
        onStatus: listener => driver.onStatus(listener),
        reading: () => driver.clockReading(),
        timeMs: () => driver.entryTimeMs(),
        keepsDhcpLeases: () => store.reads.plan.scopes().length > 0,
        nextDueMs: () => store.reads.nextDueMs(),
        expiredCountAt: timeMs => store.reads.expiredCountAt(timeMs),
      },
    )
    new LeaderJobs(
      { ...leaderJobsDefaults, ...jobIntervals, history: keepForever, idempotency: keepForever },
      {
        ...{ gateway, effectsOff, clock, log: record.log },
        isLeader: () => driver.roleStatus().role === 'leader',
        onWake: jobWakeups(store, driver),
        nextDueMs: () => store.reads.nextDueMs(),
        pausedForMs: dueMs => pausedEndMs(time(), dueMs) - driver.entryTimeMs(),
        isExpirySuspended: () => clockJob.isExpirySuspended,
        firstRow: () => null,
        ...{ hasPendingDeletions: () => false, openJobs: () => [], hasDataToTidy: () => false },
        storedRows: () => store.reads.retentionStats(),
        // The pruning of ended allocations, which is turned off here.
        pastAllocations: {
          ...{ oldestRevision: () => 0, pause: () => Promise.resolve() },
          search: (range, limit) => store.reads.searchPast(range, limit),
        },
        // `waitingMs` is how long the whole cluster was down; leases get that much extra time.
        entryTimeMs: () => driver.entryTimeMs() - (time()?.waitingMs ?? 0),
      },
    )
  }
}
