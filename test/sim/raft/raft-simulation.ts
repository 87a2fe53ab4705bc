// Raft and its driver with a trivial state machine, under crashes, pauses, suspends, partitions, leadership transfers,
// stalled main threads, delayed channels, slow applying and late ReadIndex replies. No acknowledged write may be lost,
// and no read may be older than it claims. Without the ledger, a seed takes a fraction of a second.

import type { AppliedCommand } from '../../support/memory-state-machine.js'
import { type ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import type { SeedReport } from '../report.js'
import { Findings } from '../watch/findings.js'
import { delayApplying } from '../world/slow-apply.js'
import { FreshReads } from './fresh-reads.js'
import { NonVoters } from './non-voters.js'

const FAULT_PHASE_MS = 8_000
const STEP_MS = 40
const READ_TIMEOUT_MS = 3_000
/** Longer than the batcher waits before a retry, and than the core waits before it gives a read up. */
const REPLY_DELAY_MS_MAX = 1_500
const APPLY_DELAY_MS_MAX = 300
const CHANNEL_DELAY_MS_MAX = 200

export class RaftSimulation {
  readonly cluster: RaftCluster
  readonly #findings: string[] = []
  readonly #trace: string[] = []
  readonly #faults: Record<string, number> = {}
  #readCount = 0
  #proposed = 0
  /** Every command that any node has applied, in log order. A client may have been told of each. */
  readonly #acknowledged: AppliedCommand[] = []
  readonly #faulty = new Map<ClusterNode, 'dead' | 'paused' | 'stalled'>()
  /** Half of the runs with five nodes promote and demote them. */
  readonly #nonVoters: NonVoters | null
  readonly #freshReads: FreshReads
  /** Ends the fault of the node that applies slowly; null if none does. */
  #endSlowApplying: (() => void) | null = null

  constructor(readonly seed: number) {
    this.cluster = new RaftCluster({
      seed,
      hasExactStatus: false,
      nodeIds: seed % 3 === 0 ? [1, 2, 3, 4, 5] : [1, 2, 3],
      diskMs: 1 + (seed % 4) * 3,
      driver: {
        compactEntries: 30,
        tailEntries: 5,
        applyEntriesMax: 8,
        mainStallMs: 450,
        ...(seed % 5 === 0 && { unappliedBytesMax: 400 }),
      },
      network: { delayMaxMs: 8, dropRate: 0.03, duplicateRate: 0.03, ordered: seed % 2 === 0 },
    })
    const findings = new Findings(finding => this.#findings.push(finding))
    this.#nonVoters = [3, 6].includes(seed % 12) ? new NonVoters(this.cluster, findings) : null
    this.#freshReads = new FreshReads(this.cluster, findings)
  }

  async run(): Promise<SeedReport> {
    try {
      await this.#start()
      await this.#runWithFaults()
      if (this.#findings.length === 0) await this.#heal()
      if (this.#findings.length === 0) await this.#nonVoters?.checkPartition()
      if (this.#findings.length === 0) await this.#readWithLateReplies()
    } catch (error) {
      this.#findings.push(String(error))
    }
    return {
      seed: this.seed,
      findings: this.#findings,
      trace: this.#trace,
      events: { 'Raft promotions and demotions': this.#nonVoters?.changes ?? 0 },
      checks: {
        'Raft commands': this.#acknowledged.length,
        'Raft reads': this.#readCount,
        'Raft reads with freshness': this.#freshReads.count,
      },
      faults: this.#faults,
    }
  }

  async #start(): Promise<void> {
    const { nodes, network, random } = this.cluster
    for (const node of nodes) {
      node.wallOffsetMs = random() * 10_000
      node.state.durable = 0
    }
    const lateShare = random()
    network.holdMs = ({ type }) => {
      if (type !== 'read-index-response' || random() >= lateShare) return 0
      this.#count('late ReadIndex reply')
      return random() * REPLY_DELAY_MS_MAX
    }
    await this.cluster.start()
  }

  async #runWithFaults(): Promise<void> {
    const { clock, random } = this.cluster
    while (clock.nowMs < FAULT_PHASE_MS && this.#findings.length === 0) {
      if (random() < 0.15) await this.#fault()
      for (let client = 0; client < 3; client++) this.#propose()
      const reader = this.#pick()
      if (!this.#faulty.has(reader)) void this.#read(reader)
      const freshReader = this.#pick()
      if (!this.#faulty.has(freshReader) && random() < 0.3) void this.#freshReads.read(freshReader)
      await clock.run(STEP_MS)
      this.#observe()
    }
  }

  #count(fault: string): void {
    this.#faults[fault] = (this.#faults[fault] ?? 0) + 1
  }

  #pick(): ClusterNode {
    const { nodes, random } = this.cluster
    return nodes[Math.floor(random() * nodes.length)] as ClusterNode
  }

  async #fault(): Promise<void> {
    const node = this.#pick()
    const fault = await this.#inject(node)
    this.#count(`Raft ${fault}`)
    this.#trace.push(`${Math.round(this.cluster.clock.nowMs)} ms, node ${node.nodeId}: ${fault}`)
  }

  /** At most a minority is dead or paused at a time, so that the cluster can still commit. @returns what happened */
  async #inject(node: ClusterNode): Promise<string> {
    const { nodes, network, random } = this.cluster
    if (this.#faulty.has(node)) {
      await this.#revive(node)
      return 'revival'
    }
    if (this.#nonVoters !== null && random() < 0.4) return this.#nonVoters.toggle(node)
    if (random() < 0.15) {
      node.mainThread.stall()
      this.#faulty.set(node, 'stalled')
      return 'stall'
    }
    if (random() < 0.1) {
      const delayMsMax = random() * CHANNEL_DELAY_MS_MAX
      node.channel.delayMs = () => random() * delayMsMax
      return 'slow channel'
    }
    const mayFailAnother = this.#faulty.size < (nodes.length - 1) / 2
    const dice = random()
    if (dice < 0.25 && mayFailAnother) {
      node.crash()
      this.#faulty.set(node, 'dead')
      return 'crash'
    }
    if (dice < 0.5 && mayFailAnother) {
      this.#faulty.set(node, 'paused')
      const isSuspend = random() < 0.5
      if (isSuspend) node.process.suspend()
      else node.process.pause()
      return isSuspend ? 'suspend' : 'pause'
    }
    if (dice < 0.6) {
      network.isolate(node.nodeId)
      return 'isolation'
    }
    if (dice < 0.7) {
      network.cut(node.nodeId, this.#pick().nodeId)
      return 'one-way cut'
    }
    if (dice < 0.85) {
      network.heal()
      return 'network repair'
    }
    if (dice < 0.9) {
      node.driver.transferLeadership(this.#pick().nodeId)
      return 'leadership transfer'
    }
    if (dice < 0.94) {
      this.#endSlowApplying?.()
      this.#endSlowApplying = delayApplying(node, node.state, random() * APPLY_DELAY_MS_MAX)
      return 'slow applying'
    }
    // What the node has applied so far now survives a crash.
    node.state.durable = node.state.applied.index
    return 'checkpoint'
  }

  /** A leader that was paused may have been replaced without knowing it, so it gets a read as soon as it resumes. */
  async #revive(node: ClusterNode): Promise<void> {
    if (this.#faulty.get(node) === 'dead') await node.start()
    node.process.resume()
    node.mainThread.resume()
    this.#faulty.delete(node)
    void this.#freshReads.read(node)
    void this.#read(node)
  }

  #propose(): void {
    const node = this.#pick()
    // The Raft thread of a stalled node still accepts the commands that other nodes forward.
    const isRunning = (this.#faulty.get(node) ?? 'stalled') === 'stalled'
    if (isRunning) node.propose(`command ${++this.#proposed}`)
  }

  /**
   * A read is linearizable if it includes every command that was acknowledged before it began. The index is checked as
   * well as the state, because a node has often applied more than a stale index makes it wait for.
   */
  async #read(node: ClusterNode): Promise<void> {
    const indexMin = this.#acknowledged.at(-1)?.index ?? 0
    const { driver, state, nodeId } = node
    const deadlineMs = node.process.monotonicMs() + READ_TIMEOUT_MS
    let index: number
    try {
      index = await driver.readIndex(true, deadlineMs)
      await driver.waitApplied(index, deadlineMs)
    } catch {
      return // A read that times out is not a violation.
    }
    // A process that was killed meanwhile returns no response.
    if (!node.alive || node.driver !== driver) return
    this.#readCount += 1
    const readAt = Math.min(index, state.applied.index)
    if (readAt < indexMin)
      this.#findings.push(`node ${nodeId} read at ${readAt} after ${indexMin} was acknowledged`)
  }

  /** Checks that the nodes applied the same commands, and counts what any node has applied as acknowledged. */
  #observe(): void {
    this.#nonVoters?.checkRoles()
    for (const { nodeId, fatal, state } of this.cluster.nodes) {
      for (const error of fatal) this.#findings.push(`node ${nodeId}: ${error.message}`)
      this.#acknowledged.push(...state.commands.slice(this.#acknowledged.length))
      const different = state.commands.find(({ text, index, term }, position) => {
        const known = this.#acknowledged[position]
        return known?.text !== text || known.index !== index || known.term !== term
      })
      if (different) this.#findings.push(`node ${nodeId} differs at ${different.index}`)
    }
    this.#freshReads.noteAcknowledged(this.#acknowledged.at(-1)?.index ?? 0)
  }

  /** Ends all faults. Every acknowledged command must then be on every node exactly once, and new ones must commit. */
  async #heal(): Promise<void> {
    const { cluster } = this
    this.#endSlowApplying?.()
    cluster.network.heal()
    cluster.network.options = { ...cluster.network.options, dropRate: 0 }
    for (const node of this.#faulty.keys()) await this.#revive(node)
    for (const { channel } of cluster.nodes) channel.delayMs = () => 0
    await cluster.clock.run(READ_TIMEOUT_MS + STEP_MS)
    const leader = await cluster.leader()
    leader.propose('the last')
    await cluster.waitUntilApplied('the last')
    this.#observe()
    for (const { nodeId, state } of cluster.nodes)
      if (new Set(state.texts).size !== this.#acknowledged.length)
        this.#findings.push(`node ${nodeId} lost a command, or applied one twice`)
  }

  /** Every node must serve reads even if every reply is late, as it is on a slow link. */
  async #readWithLateReplies(): Promise<void> {
    const { nodes, network, clock } = this.cluster
    network.holdMs = ({ type }) => (type === 'read-index-response' ? REPLY_DELAY_MS_MAX : 0)
    const expectedCount = this.#readCount + nodes.length
    for (const node of nodes) void this.#read(node)
    await clock.run(REPLY_DELAY_MS_MAX + 5 * STEP_MS)
    if (this.#readCount < expectedCount)
      this.#findings.push('a node serves no reads while ReadIndex replies are late')
  }
}
