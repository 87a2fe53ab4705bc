// Injects faults into a simulated cluster, and ends them.

import { encodeForwardFrame } from '../../../src/gateway/forward-frame.js'
import type { Message } from '../../../src/raft/core/index.js'
import type { InstallStep } from '../../support/gateway-cluster.js'
import { type FaultKind, installSteps } from '../plan.js'
import { changeMembership } from './membership.js'
import type { SimulatedNode } from './sim-node.js'
import type { World } from './world.js'

/** A node's fault that lasts until it is explicitly ended. */
type NodeFault = 'dead' | 'paused' | 'stalled'

const SLOW_DISK_MS = 80
const CHANNEL_DELAY_MS_MAX = 100
const CLOCK_SKEW_MS = 10_000
const HOUR_MS = 3_600_000
/** The highest fraction of snapshot frames that is tampered with. */
const TAMPER_RATE_MAX = 0.3
/** The fraction of snapshot offers that announce a wrong index. */
const MISANNOUNCED_RATE = 0.4

export class Faults {
  /** How often each kind of fault was injected. */
  readonly counts = new Map<FaultKind, number>()
  readonly #world: World
  readonly #faulty = new Map<SimulatedNode, NodeFault>()
  /** When set, the next node to send a vote or append message (respectively) crashes. */
  #trap: 'crash-while-voting' | 'crash-while-writing' | null = null
  /** The next node whose snapshot install reaches one of these steps crashes. */
  readonly #installTraps = new Set<InstallStep>()
  readonly #pendingStops = new Set<Promise<void>>()
  /** Nodes whose disk fails on the next write. A restart repairs the disk. */
  readonly #brokenDisks = new Set<SimulatedNode>()

  constructor(world: World) {
    this.#world = world
    const { network } = world
    const { onSend } = network
    network.onSend = (from, to, messages) => {
      onSend(from, to, messages)
      this.#fireTrap(from, messages)
    }
    for (const node of world.nodes) node.onInstallStep = step => this.#atInstallStep(node, step)
  }

  /** Usually starts a fault, and sometimes ends one. */
  async injectOrRepair(): Promise<void> {
    const world = this.#world
    this.#stopFailedNodes()
    const node = world.pick(world.nodes.filter(each => each.startCount > 0))
    if (node === undefined) return
    if (this.#faulty.has(node)) {
      await this.#recover(node)
      return
    }
    if (world.random() < 0.2) this.#healNetwork()
    const kind = world.pick(world.plan.faults)
    if (kind !== undefined && (await this.#begin(kind, node))) this.#record(kind, node)
  }

  /** Ends all faults: the network loses nothing, every node runs, and disks are fast. Clocks stay skewed. */
  async heal(): Promise<void> {
    const { network, nodes, trace, random } = this.#world
    trace.add('world', 'heals')
    this.#trap = null
    this.#installTraps.clear()
    network.heal()
    network.options = { ...network.options, dropRate: 0, duplicateRate: 0, delayMaxMs: 2 }
    for (const node of nodes) {
      if (node.alive && this.#brokenDisks.has(node)) this.#stop(node, 'crash')
      node.diskMs = 1
      if (node.alive) node.channel.delayMs = () => 0
      node.streamFaults.rate = 0
      node.streamFaults.offerRate = 0
      // Usually break open snapshot streams, so that one that lost a frame need not wait for its 30 s timeout. The
      // remaining cases exercise that timeout.
      if (node.alive && random() < 0.8) node.streams?.breakAll()
    }
    for (const node of [...this.#faulty.keys()]) await this.#recover(node)
  }

  #healNetwork(): void {
    this.#world.network.heal()
    this.#world.trace.add('network', 'heals')
  }

  #countOf(kind: FaultKind): number {
    return this.counts.get(kind) ?? 0
  }

  #record(kind: FaultKind, node: SimulatedNode): void {
    this.counts.set(kind, this.#countOf(kind) + 1)
    this.#world.trace.add(node.nodeId, `fault: ${kind}`)
  }

  /** @returns whether the fault took effect now; false if it was skipped, only armed as a trap, or recorded already */
  async #begin(kind: FaultKind, node: SimulatedNode): Promise<boolean> {
    const { network, nodes, random } = this.#world
    const leader = this.#world.leaderNow()
    switch (kind) {
      case 'crash':
      case 'power-cut':
        this.#stop(node, kind)
        return true
      case 'blackout':
        if (random() < 0.7) return false
        for (const each of nodes) if (each.alive) this.#stop(each, 'power-cut')
        return true
      case 'crash-while-voting':
      case 'crash-while-writing':
        this.#trap = kind
        return false
      case 'pause':
        // Alternates between pausing the process and suspending its whole machine.
        if (this.#countOf(kind) % 2 === 0) node.process.pause()
        else node.process.suspend()
        this.#faulty.set(node, 'paused')
        return true
      case 'stall': {
        // Every other stall hits the leader, if that has no other fault.
        const isLeadersTurn = this.#countOf(kind) % 2 === 0 && leader !== undefined
        const stalled = isLeadersTurn && !this.#faulty.has(leader) ? leader : node
        stalled.mainThread.stall()
        this.#faulty.set(stalled, 'stalled')
        this.#record(kind, stalled)
        return false
      }
      case 'slow-channel': {
        const delayMsMax = random() * CHANNEL_DELAY_MS_MAX
        node.channel.delayMs = () => random() * delayMsMax
        return true
      }
      case 'isolate':
        network.isolate(node.nodeId)
        return true
      case 'isolate-leader':
        if (leader === undefined) return false
        network.isolate(leader.nodeId)
        return true
      case 'cut-one-way': {
        const other = this.#world.pick(nodes)
        network.cut(node.nodeId, other?.nodeId ?? 0)
        return true
      }
      case 'transfer':
        if (leader === undefined) return false
        leader.driver.transferLeadership(node.nodeId)
        return true
      case 'clock':
        this.#skewClocks(node)
        return true
      case 'slow-disk':
        node.diskMs = 1 + Math.floor(random() * SLOW_DISK_MS)
        return true
      case 'disk-error':
        node.disk.failWith(new Error('EIO: the simulated disk failed'))
        this.#brokenDisks.add(node)
        return true
      case 'newer-peer':
        return sendUnknownCommand(node, leader)
      case 'meddle-with-streams':
        node.streamFaults.rate = random() * TAMPER_RATE_MAX
        for (const each of this.#world.nodes) each.streamFaults.offerRate = MISANNOUNCED_RATE
        return true
      case 'install-crash-note':
      case 'install-crash-state':
      case 'install-crash-log':
      case 'install-crash-forget':
      case 'install-crash-end':
        for (const step of installSteps) if (kind.endsWith(step)) this.#installTraps.add(step)
        return false
      case 'membership':
        return changeMembership(this.#world)
      default:
        return kind satisfies never
    }
  }

  /** Successive calls skew one, two, then all nodes by the same offset, as if they shared a wrong time server. */
  #skewClocks(node: SimulatedNode): void {
    const { random, nodes } = this.#world
    const spanMs = random() < 0.2 ? HOUR_MS : CLOCK_SKEW_MS
    const offsetMs = Math.floor((random() - 0.5) * 2 * spanMs)
    const others = nodes.filter(other => other !== node && other.alive)
    const count = [0, 1, others.length][this.#countOf('clock') % 3]
    for (const each of [node, ...others.slice(0, count)]) each.setClockOffset(offsetMs)
  }

  /** Stops the node. A random number of its unsynced writes survives. */
  #stop(node: SimulatedNode, how: 'crash' | 'power-cut'): void {
    const { random } = this.#world
    this.#brokenDisks.delete(node)
    const keep = (count: number) => Math.floor(random() * (count + 1))
    this.#faulty.set(node, 'dead')
    const stopped = node.stop(how === 'crash' ? 'kill' : 'power-cut', keep)
    this.#pendingStops.add(stopped)
  }

  /** Fires an armed trap. The sender is in the middle of its work, so the crash is scheduled as the next event. */
  #fireTrap(from: number, messages: readonly Message[]): void {
    const trap = this.#trap
    if (trap === null) return
    const types =
      trap === 'crash-while-voting' ? ['vote', 'vote-response'] : ['append', 'append-response']
    if (!messages.some(({ type }) => types.includes(type))) return
    this.#trap = null
    const node = this.#world.node(from)
    this.#world.clock.at(0, () => {
      if (!node.alive) return
      this.#stop(node, this.#world.random() < 0.5 ? 'crash' : 'power-cut')
      this.#record(trap, node)
    })
  }

  /** Crashes the node if a trap is armed for this step, and then never resolves. */
  async #atInstallStep(node: SimulatedNode, step: InstallStep): Promise<void> {
    if (!this.#installTraps.delete(step)) return
    this.#stop(node, this.#world.random() < 0.5 ? 'crash' : 'power-cut')
    this.#record(`install-crash-${step}`, node)
    await new Promise(() => {})
  }

  /** Stops the nodes that hit a fatal disk error. They are restarted later. */
  #stopFailedNodes(): void {
    for (const node of this.#world.runningNodes) if (node.failed) this.#stop(node, 'crash')
  }

  async #recover(node: SimulatedNode): Promise<void> {
    const { trace, findings } = this.#world
    const fault = this.#faulty.get(node)
    this.#faulty.delete(node)
    if (fault !== 'dead' && node.alive) {
      trace.add(node.nodeId, 'goes on')
      node.process.resume()
      node.mainThread.resume()
    } else if (!node.alive) {
      await Promise.all(this.#pendingStops)
      this.#pendingStops.clear()
      trace.add(node.nodeId, 'starts')
      try {
        await node.start()
      } catch (error) {
        findings.report(`node ${node.nodeId} does not start: ${String(error)}`)
      }
    }
  }
}

/** Forwards a command in an unknown format to the leader, as a newer program version might. */
function sendUnknownCommand(node: SimulatedNode, leader: SimulatedNode | undefined): boolean {
  if (leader === undefined || leader === node || !node.alive) return false
  const commands = [{ sequence: 0, bytes: Uint8Array.of(99, 1, 2, 3) }]
  const frame = encodeForwardFrame({ type: 'forward', start: node.startCount, commands })
  node.driver.sendApplication(leader.nodeId, frame)
  return true
}
