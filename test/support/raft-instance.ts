// One run ("life") of a simulated node, from start to crash, with both halves of the real Raft driver and its core.
import { CommandGate } from '../../src/gateway/index.js'
import { RaftNode, type RaftNodeOptions } from '../../src/raft/core/index.js'
import {
  type Clock,
  type NodeId,
  RaftDriver,
  type RaftDriverOptions,
  Replicator,
  remoteSnapshots,
  type SnapshotStore,
  type StateMachine,
  serveSnapshots,
  stateCopyOf,
} from '../../src/raft/index.js'
import type { MemoryDisk } from './memory-log-store.js'
import { MemoryStreams } from './memory-streams.js'
import type { MemoryTransport } from './memory-transport.js'
import type { NodeDiagnostics } from './node-diagnostics.js'
import type { SimProcess } from './sim-clock.js'
import type { SimWorld } from './sim-cluster.js'
import { SimChannel, SimThread } from './sim-threads.js'

export type RaftInstanceOptions = {
  readonly nodeId: NodeId
  readonly wallOffsetMs: number
  /** Overrides the cluster's core options. */
  readonly core: Partial<RaftNodeOptions>
  readonly driver?: Partial<RaftDriverOptions>
  /** The latency of one log disk operation; default: the cluster's. */
  readonly diskMs?: (fsyncCount: number) => number
}

export type RaftInstanceDependencies = {
  readonly world: SimWorld
  readonly disk: MemoryDisk
  readonly stateMachine: StateMachine
  /** Collects the node's log lines, metrics and fatal errors across restarts. */
  readonly record: NodeDiagnostics
  /** If absent, the node neither sends nor receives snapshots. */
  readonly snapshots?: SnapshotStore
  readonly onApplication?: (from: NodeId, frame: Uint8Array) => void
  /** Whether forwarded commands are accepted. The main thread must then call `serveCommandVersions`. */
  readonly hasCommandGate?: boolean
  /** Lets a test substitute a core that records its inputs and outputs. */
  readonly newCore?: (...parts: ConstructorParameters<typeof RaftNode>) => RaftNode
}

export class RaftInstance {
  readonly process: SimProcess
  readonly mainThread: SimThread
  readonly channel: SimChannel
  readonly transport: MemoryTransport
  readonly core: RaftNode
  readonly replicator: Replicator
  readonly driver: RaftDriver
  /** The streams that carry snapshots; null if snapshot transfer is off. */
  readonly streams: MemoryStreams | null
  readonly #nodeId: NodeId
  readonly #dependencies: RaftInstanceDependencies

  constructor(options: RaftInstanceOptions, dependencies: RaftInstanceDependencies) {
    const { world, disk, stateMachine, record, snapshots, onApplication } = dependencies
    const newCore = dependencies.newCore ?? ((...parts) => new RaftNode(...parts))
    const { clock, network, random } = world
    const { nodeId } = options
    this.#nodeId = nodeId
    this.#dependencies = dependencies
    this.process = clock.node(options.wallOffsetMs)
    this.mainThread = new SimThread(this.process)
    this.channel = new SimChannel(this.process, this.mainThread)
    finishInstall(disk, stateMachine)
    const diskMs = options.diskMs ?? (() => world.options.diskMs)
    const { store, loaded } = disk.open((done, fsyncCount) =>
      this.process.scheduleIo(diskMs(fsyncCount), done),
    )
    const coreOptions = { ...coreDefaults, ...world.options.core, ...options.core, nodeId }
    this.core = newCore(coreOptions, { ...loaded, applied: stateMachine.applied }, random)
    this.transport = network.transport(nodeId, this.process)
    this.streams = snapshots === undefined ? null : new MemoryStreams(network, nodeId, this.process)
    const driverOptions = { ...driverDefaults, ...world.options.driver, ...options.driver, nodeId }
    const heartbeatMs = coreOptions.heartbeatTicks * driverOptions.tickMs
    const { log, metrics } = record
    const { main, raft } = this.channel
    const { streams } = this
    this.replicator = new Replicator(
      { ...driverOptions, heartbeatMs },
      {
        core: this.core,
        logStore: store,
        transport: this.transport,
        channel: raft,
        state: stateCopyOf(stateMachine),
        clock: this.#raftThreadClock(),
        random,
        log,
        metrics,
        sharesMainThread: false,
        ...(streams && { snapshots: { ...remoteSnapshots(raft), streams } }),
        onFrame: (from, frame) => gate?.onFrame(from, frame) ?? false,
      },
    )
    const gate: CommandGate | null = dependencies.hasCommandGate
      ? new CommandGate(nodeId, { raft: this.replicator, channel: raft, log })
      : null
    if (snapshots !== undefined) serveSnapshots(main, { store: snapshots })
    this.driver = new RaftDriver(
      { ...driverOptions, heartbeatMs },
      {
        channel: main,
        status: this.replicator.statusCopy(),
        stateMachine,
        clock: this.mainThread,
        random,
        log,
        metrics,
        nonVoterIds: () => world.options.nonVoterIds ?? [],
        ...(onApplication === undefined ? {} : { onApplication }),
        onConflict: conflict => void record.conflicts.push(conflict),
        onFatal: error => record.fatal.push(error),
      },
    )
  }

  #raftThreadClock(): Clock {
    const { process } = this
    if (!this.#dependencies.world.options.hasExactStatus) return process
    return {
      monotonicMs: () => process.monotonicMs(),
      uptimeMs: process.uptimeMs,
      wallMs: () => process.wallMs(),
      after: (delayMs, callback) => process.after(delayMs, callback),
      soon: callback =>
        process.soon(() => {
          callback()
          this.replicator.publishStatus()
        }),
    }
  }

  async start(): Promise<void> {
    // Spare nodes exist, but are not initial members.
    const { nodeIds, spareIds } = this.#dependencies.world.options
    this.driver.start()
    await this.transport.start()
    const others = [...nodeIds, ...spareIds].filter(nodeId => nodeId !== this.#nodeId)
    this.transport.setPeers(others.map(nodeId => ({ nodeId, raftAddress: `${nodeId}` })))
  }

  /** Like a power cut. @param keep given the number of unsynced log batches, returns how many survive */
  end(keep?: (count: number) => number): void {
    const { world, disk } = this.#dependencies
    this.process.kill()
    world.network.closeSocketsOf(this.#nodeId)
    disk.crash(keep)
  }
}

/** Like real startup, completes a snapshot install that crashed between replacing the state and compacting the log. */
function finishInstall(disk: MemoryDisk, { applied }: StateMachine): void {
  const { index, term, timeMs } = applied
  const isStateReplaced = disk.installing?.index === index && disk.installing.term === term
  if (isStateReplaced) disk.compact({ index, term, timeMs })
  disk.installing = null
}

const driverDefaults = {
  tickMs: 10,
  stallTicksMax: 20,
  applyEntriesMax: 64,
  unappliedBytesMax: 64 * 1024 * 1024,
  compactEntries: 1_000_000,
  tailEntries: 10,
  logBytesMax: 64 * 1024 * 1024,
  diskStallMs: 1_000,
  mainStallMs: 3_000,
}

const coreDefaults = {
  heartbeatTicks: 5,
  electionTicks: 40,
  responseTimeouts: 5,
  appendBytesMax: 64 * 1024,
  inflightMessagesMax: 64,
  inflightBytesMax: 1024 * 1024,
  uncommittedBytesMax: 1024 * 1024,
  applyBytesMax: 1024 * 1024,
  pendingReadsMax: 100,
  mayVote: true,
}
