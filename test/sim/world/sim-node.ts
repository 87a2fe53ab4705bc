// A simulated node whose Raft core, applied entries and client responses are all checked by the observer. Its state
// file has checkpoints, and its disk can be slow or fail.

import { GatewayError, type ReadContext, type SubmitContext } from '../../../src/gateway/index.js'
import type { Allocation, Command, Outcome } from '../../../src/ledger/index.js'
import type {
  ApplyEntry,
  SnapshotMark,
  SnapshotStore,
  StateMachine,
} from '../../../src/raft/index.js'
import type { AppliedRequest } from '../../../src/store/index.js'
import { GatewayNode } from '../../support/gateway-cluster.js'
import {
  RaftInstance,
  type RaftInstanceDependencies,
  type RaftInstanceOptions,
} from '../../support/raft-instance.js'
import type { SimWorld } from '../../support/sim-cluster.js'
import type { Findings } from '../watch/findings.js'
import { COMPARE_EVERY_ENTRIES } from '../watch/ledger-watch.js'
import { NodeView, ObservedCore } from '../watch/node-view.js'
import type { Observer } from '../watch/observer.js'
import type { Trace } from '../watch/trace.js'
import { type ClusterContext, startJobs } from './jobs.js'
import { type StreamFaultKind, StreamFaults } from './stream-faults.js'

export type SimNodeDependencies = {
  readonly observer: Observer
  readonly findings: Findings
  readonly trace: Trace
  /** Called for each fault injected into a snapshot stream. */
  readonly onMeddle: (what: StreamFaultKind) => void
  /** What the node's background jobs need to know about the rest of the cluster. */
  readonly jobContext: ClusterContext
}

/** A snapshot is only about 80 KiB. Small chunks let a stream break partway through it. */
const CHUNK_BYTES = 8 * 1024
const neverAborted = new AbortController().signal

export class SimulatedNode extends GatewayNode {
  /** The latency of its disk. */
  diskMs = 1
  /** The most that its wall clock was ever ahead. */
  wallOffsetMaxMs = 0
  /** The number of snapshots that have replaced this node's state. */
  installs = 0
  /** Faults injected into the snapshot streams that this node receives. */
  readonly streamFaults: StreamFaults
  /** What a power cut leaves of the state file. `'log'`: nothing, so the state is rebuilt from the log. */
  #durable: { readonly index: number; readonly image: Uint8Array | 'log' } = {
    index: 0,
    image: 'log',
  }
  readonly #dependencies: SimNodeDependencies

  constructor(world: SimWorld, nodeId: number, dependencies: SimNodeDependencies) {
    super(world, nodeId, {})
    this.#dependencies = dependencies
    this.streamFaults = new StreamFaults(world.random, {
      onMeddle: what => {
        dependencies.onMeddle(what)
        dependencies.trace.add(nodeId, `fault: ${what} on a snapshot's stream`)
      },
      breakStreams: () => this.streams?.breakAll(),
    })
  }

  /** Whether a disk error or a failed assertion has been fatal since the last start. */
  get failed(): boolean {
    return this.alive && this.record.fatal.length > this.#fatalCountAtStart
  }
  #fatalCountAtStart = 0

  override async start(): Promise<void> {
    this.#fatalCountAtStart = this.record.fatal.length
    await super.start()
    if (this.streams !== null) this.streams.tamperWithFrame = this.streamFaults.meddle
    startJobs(this, this.#dependencies.jobContext)
  }

  /** Like a real checkpoint: the state so far now survives a power cut, and the log may be compacted up to it. */
  checkpoint(): void {
    this.#durable = { index: this.store.appliedIndex(), image: this.store.serialize() }
  }

  /**
   * A power cut reverts the state file to its last checkpoint; a kill leaves it intact.
   * @param keep given the number of unsynced log batches, returns how many survive
   */
  async stop(how: 'kill' | 'power-cut', keep: (count: number) => number): Promise<void> {
    await this.crash(how === 'kill' ? 'state' : this.#durable.image, keep)
  }

  override async submit(
    command: Command,
    overrides: Partial<SubmitContext> = {},
  ): Promise<Outcome> {
    const { observer, findings, trace } = this.#dependencies
    const highestRevisionBefore = observer.history.highestSeen
    const name = describeCommand(command)
    trace.add(this.nodeId, `is asked: ${name}`)
    try {
      if (command.type !== 'genesis') this.#assertFounded()
      const outcome = await super.submit(command, overrides)
      trace.add(this.nodeId, `answers: ${name} at ${outcome.revision}`)
      findings.guard(() => {
        observer.history.checkWrite(highestRevisionBefore, outcome.revision)
        observer.ledger.checkOutcome(outcome)
      })
      return outcome
    } catch (error) {
      trace.add(this.nodeId, `fails: ${name}, ${String(error)}`)
      observer.history.failed()
      throw error
    }
  }

  /** Sets how far this node's wall clock is ahead of the true time. */
  setClockOffset(offsetMs: number): void {
    this.wallOffsetMs = offsetMs
    this.process.wallOffsetMs = offsetMs
    this.wallOffsetMaxMs = Math.max(this.wallOffsetMaxMs, offsetMs)
  }

  /** Reads at the given consistency level and checks the result. @returns the revision and the live allocations */
  async readAndCheck(
    level: ReadContext['level'],
    minRevision: number,
  ): Promise<{ readonly revision: number; readonly claims: readonly Allocation[] }> {
    const { observer, findings } = this.#dependencies
    this.#assertFounded()
    const highestRevisionBefore = observer.history.highestSeen
    const revision = await super.read({ level, minRevision, timeoutMs: 1_000 })
    // The process died at that very moment, so no client gets the response.
    if (!this.alive) throw new GatewayError('stopping', 'known', 'this node has stopped')
    const claims = this.#claims()
    findings.guard(() => {
      observer.history.checkRead(
        level,
        { began: highestRevisionBefore, least: minRevision },
        revision,
      )
      observer.ledger.checkAllocations(this.nodeId, this.store.appliedIndex(), claims)
    })
    return { revision, claims }
  }

  /**
   * Like the daemon, a node without a cluster refuses at once. Otherwise every request would wait until its deadline,
   * since the node may never be added.
   */
  #assertFounded(): void {
    if (this.store.reads.cluster() !== null) return
    throw new GatewayError('waiting', 'known', 'this node is waiting to be added to a cluster')
  }

  /** @throws if the allocations or the address usage differ from the model's at this node's index */
  checkAgainstModel(): void {
    const { ledger } = this.#dependencies.observer
    ledger.checkAllocations(this.nodeId, this.store.appliedIndex(), this.#claims())
    this.#checkAddressUsage()
  }

  #checkAddressUsage(): void {
    const { ledger } = this.#dependencies.observer
    ledger.checkAddressUsage(this.nodeId, this.store.appliedIndex(), this.store.reads)
  }

  #claims(): readonly Allocation[] {
    const page = { afterId: 0, limit: Number.MAX_SAFE_INTEGER }
    return this.store.reads.allocationPage({ networkId: null, ended: false }, page)
  }

  /** A "life" is one run of the node's Raft driver and core, from start to crash. */
  protected override newRaftInstance(
    options: RaftInstanceOptions,
    dependencies: RaftInstanceDependencies,
  ): RaftInstance {
    const { observer } = this.#dependencies
    if (this.store.appliedIndex() > 0) this.checkpoint()
    const durableIndex = () => this.#durable.index
    return new RaftInstance(
      { ...options, diskMs: () => this.diskMs },
      {
        ...dependencies,
        stateMachine: this.#watchedState(),
        newCore: (...parts) => {
          const core = new ObservedCore(...parts)
          const onReady: Observer['took'] = (view, ready) => observer.took(view, ready)
          observer.started(
            new NodeView(this.nodeId, core, { log: this.disk, durableIndex, onReady }),
          )
          return core
        },
      },
    )
  }

  /** Snapshots are read in small chunks, each with the disk's latency. */
  protected override snapshots(): SnapshotStore {
    const store = super.snapshots()
    return {
      ...store,
      take: async leastIndex => {
        const source = await store.take(leastIndex)
        const read = async (offset: number, bytes: number) => {
          await new Promise<void>(resolve => this.process.scheduleIo(this.diskMs, resolve))
          return source.read(offset, Math.min(bytes, CHUNK_BYTES))
        }
        return { ...source, read }
      },
    }
  }

  /** An installed snapshot is durable, so it counts as a checkpoint. */
  protected override stateInstalled({ index }: SnapshotMark): void {
    const { findings, observer, trace } = this.#dependencies
    if (!this.alive) return
    this.installs += 1
    trace.add(this.nodeId, `has installed a snapshot of ${index}`)
    this.checkpoint()
    this.hashState()
    findings.guard(() => {
      observer.ledger.checkInstalledSnapshot(this.nodeId, index)
      this.checkAgainstModel()
    })
  }

  /** The store as a state machine that stops at every COMPARE_EVERY_ENTRIES-th index to have its state checked. */
  #watchedState(): StateMachine {
    const { store } = this
    let appliedRequests: readonly AppliedRequest[] = []
    store.onApplied(requests => {
      appliedRequests = requests
    })
    const applySlice = (slice: readonly ApplyEntry[]) => {
      const unapplied = slice.filter(({ index }) => index > store.appliedIndex())
      if (unapplied.length === 0) return
      appliedRequests = []
      store.apply(unapplied)
      const { observer } = this.#dependencies
      observer.applied(this.nodeId, unapplied, appliedRequests)
      observer.webhooks.applied(store.appliedIndex(), store.reads)
      if (store.appliedIndex() % COMPARE_EVERY_ENTRIES !== 0) return
      this.hashState()
      this.#dependencies.findings.guard(() => this.#checkAddressUsage())
    }
    return {
      get applied() {
        return store.applied
      },
      apply: entries => {
        for (const slice of slicesOf(entries)) applySlice(slice)
      },
      historyAt: index => store.historyAt(index),
      durableIndex: () => this.#durable.index,
    }
  }

  /** The hash is taken at once; a mismatch with another node is reported asynchronously. */
  hashState(): void {
    const { observer, findings } = this.#dependencies
    void this.store.scans
      .stateHash(neverAborted)
      .then(({ appliedIndex, hash }) =>
        findings.guard(() => observer.ledger.checkStateHash(this.nodeId, appliedIndex, hash)),
      )
  }
}

function describeCommand(command: Command): string {
  if (command.type === 'allocation.create') return `an address for ${command.hostname}`
  if (command.type === 'allocation.release') return `release of ${command.id}`
  return command.type
}

/** Splits the entries after each index that is a multiple of COMPARE_EVERY_ENTRIES. */
function slicesOf(entries: readonly ApplyEntry[]): readonly ApplyEntry[][] {
  const slices: ApplyEntry[][] = [[]]
  for (const entry of entries) {
    slices.at(-1)?.push(entry)
    if (entry.index % COMPARE_EVERY_ENTRIES === 0) slices.push([])
  }
  return slices
}
