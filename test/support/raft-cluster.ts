// A simulated cluster for Raft tests: real drivers and cores in one process, with simulated time, network and disks.
import { MemoryDisk } from './memory-log-store.js'
import { MemoryStateMachine } from './memory-state-machine.js'
import { NodeDiagnostics } from './node-diagnostics.js'
import { RaftInstance } from './raft-instance.js'
import { type ClusterOptions, SimCluster, type SimWorld } from './sim-cluster.js'

export class RaftCluster extends SimCluster<ClusterNode> {
  constructor(options: Partial<ClusterOptions> = {}) {
    super(options, (world, nodeId) => new ClusterNode(world, nodeId))
  }

  /** Waits until the command is applied on all the nodes. */
  async waitUntilApplied(text: string, nodes: readonly ClusterNode[] = this.nodes): Promise<void> {
    await this.clock.runUntil(() => nodes.every(node => node.state.texts.includes(text)))
  }
}

export class ClusterNode {
  readonly disk: MemoryDisk
  readonly state: MemoryStateMachine
  /** The node's log lines, errors and metrics, across restarts. */
  readonly record = new NodeDiagnostics()
  /** How far the node's wall clock is off. */
  wallOffsetMs = 0
  /** How long a write to this node's log takes; null = as long as the cluster's options say. */
  diskMs: number | null = null
  alive = false
  /** The current run of the node, from start to crash. */
  #life!: RaftInstance

  constructor(
    readonly world: SimWorld,
    readonly nodeId: number,
  ) {
    const restOfMembership = {
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    }
    this.disk = new MemoryDisk()
    this.state = new MemoryStateMachine({ voters: world.options.nodeIds, ...restOfMembership })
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

  get core() {
    return this.#life.core
  }

  get driver() {
    return this.#life.driver
  }

  /** The fatal errors that the driver has reported. */
  get fatal() {
    return this.record.fatal
  }

  get lines() {
    return this.record.lines
  }

  get counts() {
    return this.record.counts
  }

  async start(): Promise<void> {
    const { nodeId, wallOffsetMs, world, disk, state, record } = this
    this.#life = new RaftInstance(
      { nodeId, wallOffsetMs, core: {}, diskMs: () => this.diskMs ?? world.options.diskMs },
      { world, disk, stateMachine: state, record },
    )
    this.alive = true
    await this.#life.start()
  }

  /** Like a power cut: whatever was not synced is lost. */
  crash(): void {
    this.alive = false
    this.#life.end()
    // Drops the state that was not yet durable.
    this.state.dropUndurableState()
  }

  /** Backs up the running node. @returns a function that restores the backup, leaving the node stopped */
  backUp(): () => void {
    const restorers = [this.disk.backUp(), this.state.backUp()]
    return () => {
      if (this.alive) this.crash()
      for (const restore of restorers) restore()
    }
  }

  /**
   * Like a VM snapshot that includes memory: this process is frozen while a twin runs on with a copy of its disk.
   * @returns a function that kills the twin and resumes this process, unaware of what happened meanwhile
   */
  async snapshot(): Promise<() => Promise<void>> {
    const { world, process, transport } = this
    const twin = new ClusterNode(world, this.nodeId)
    twin.disk.write({ ...this.disk.synced, sync: true })
    process.suspend()
    this.alive = false
    world.network.closeSocketsOf(this.nodeId)
    await twin.start()
    return async () => {
      twin.crash()
      world.network.reinstate(transport)
      process.resume()
      this.alive = true
      await world.clock.run(1)
      world.network.refresh()
    }
  }

  propose(text: string): 'accepted' | 'not-leader' | 'overloaded' {
    return this.#life.replicator.propose(Buffer.from(text))
  }

  /** Index that a read at this node must wait for. */
  readIndex(timeoutMs: number, quorum = true): Promise<number> {
    return this.driver.readIndex(quorum, this.process.monotonicMs() + timeoutMs)
  }

  logged(message: string): boolean {
    return this.record.logged(message)
  }
}
