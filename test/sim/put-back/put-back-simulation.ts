// A simulation in which some or all disks are restored from older backups ("put back") while clients write. Writes
// that are no longer on any disk are lost for good; judge.ts checks the guarantees that must hold even so.
import {
  allocate,
  GatewayCluster,
  type GatewayNode,
  type Watched,
  watch,
} from '../../support/gateway-cluster.js'
import type { SeedReport } from '../report.js'
import { WorldTrace } from '../watch/trace.js'
import { findRestoreViolations } from './judge.js'

/**
 * Which disks are restored while the clients write: none, fewer than half, or any. 'all-at-once' and 'newest-last'
 * instead restore all disks at the end, from backups taken one after another. With 'newest-last', the node with the
 * newest backup starts only after the others have accepted more writes.
 */
export type Kind = 'nobody' | 'minority' | 'anybody' | 'all-at-once' | 'newest-last'

/** A backup of a node's disk, with what the node had applied and allocated at that time. */
export type DiskBackup = {
  readonly node: GatewayNode
  readonly putBack: () => Promise<void>
  readonly applied: { readonly index: number; readonly term: number }
  readonly hostnames: readonly string[]
}

const kinds: readonly Kind[] = [
  ...(['nobody', 'minority', 'anybody', 'all-at-once'] as const),
  ...(['newest-last', 'minority', 'anybody', 'all-at-once'] as const),
]
const FAULT_PHASE_MS = 6_000
const STEP_MS = 40
const SETTLE_MS = 8_000
/** How many backups are kept. The oldest is dropped first. */
const COPIES_MAX = 4

export class RestoreSimulation {
  readonly kind: Kind
  readonly cluster: GatewayCluster
  readonly trace: WorldTrace
  /** The hostnames of acknowledged allocations. */
  readonly acknowledged: string[] = []
  /** Nodes whose disk was put back at any time. */
  readonly restoredNodes = new Set<GatewayNode>()
  /** The backups from which all nodes were restored together; otherwise empty. */
  fullRestoreBackups: readonly DiskBackup[] = []
  readonly #seed: number
  readonly #faultCounts: Record<string, number> = {}
  readonly #copies: DiskBackup[] = []
  /** How many conflicts a node had at its last restore. A restore also erases the on-disk note that it stopped. */
  readonly #conflictsAtRestore = new Map<GatewayNode, number>()
  #networkId = 0
  #nextHostNumber = 0

  constructor(seed: number) {
    this.#seed = seed
    this.kind = kinds[seed % kinds.length] as Kind
    const compacts = seed % 3 === 0
    this.cluster = new GatewayCluster({
      seed,
      hasExactStatus: false,
      nodeIds: seed % 5 === 0 ? [1, 2, 3, 4, 5] : [1, 2, 3],
      snapshots: compacts,
      driver: compacts ? { compactEntries: 20, tailEntries: 5 } : {},
    })
    this.trace = new WorldTrace(() => this.cluster.clock.nowMs)
  }

  /** Whether the node found a history conflict and noted it on disk, so that a daemon would refuse to start. */
  hasStopped(node: GatewayNode): boolean {
    return node.record.conflicts.length > (this.#conflictsAtRestore.get(node) ?? 0)
  }

  async run(): Promise<SeedReport> {
    const { nodes } = this.cluster
    this.trace.add('world', `seed ${this.#seed}, put back: ${this.kind}, ${nodes.length} nodes`)
    let findings: readonly string[]
    try {
      this.#networkId = (await this.cluster.begin()).networkId
      await this.#writeUnderFaults()
      if (this.kind === 'all-at-once' || this.kind === 'newest-last') await this.#putAllBack()
      await this.#settle()
      findings = findRestoreViolations(this, await this.#takesWrites())
    } catch (error) {
      findings = [error instanceof Error ? (error.stack ?? error.message) : String(error)]
    }
    for (const finding of findings) this.trace.add('FINDING', finding)
    for (const node of nodes) if (node.alive) await node.crash('log')
    return {
      seed: this.#seed,
      findings,
      trace: this.trace.lines,
      events: this.#events(),
      checks: { 'acknowledged under disks put back': this.acknowledged.length },
      faults: this.#faultCounts,
    }
  }

  #events(): Record<string, number> {
    const conflicts = this.cluster.nodes.flatMap(({ record }) => record.conflicts)
    const countOfType = (type: string) =>
      conflicts.filter(conflict => conflict.type === type).length
    return {
      'nodes that forgot': countOfType('forgot'),
      'other histories': countOfType('another-history'),
    }
  }

  async #writeUnderFaults(): Promise<void> {
    const { clock, random } = this.cluster
    for (let passedMs = 0; passedMs < FAULT_PHASE_MS; passedMs += STEP_MS) {
      if (random() < 0.2) await this.#injectFault()
      if (random() < 0.5) this.#write()
      await clock.run(STEP_MS)
    }
  }

  async #injectFault(): Promise<void> {
    const { network, nodes, random } = this.cluster
    const node = this.#pick(nodes)
    const dice = random()
    if (!node.alive) {
      if (dice < 0.5) await this.#start(node)
    } else if (dice < 0.2) {
      this.#countFault('crash', node)
      await node.crash()
    } else if (dice < 0.3) {
      this.#countFault('isolate', node)
      network.isolate(node.nodeId)
    } else if (dice < 0.5) network.heal()
    else if (dice < 0.8) this.#copy(node)
    else await this.#putOneBack()
  }

  #copy(node: GatewayNode): DiskBackup {
    const { index, term } = node.store.applied
    const hostnames = node.allocations().map(({ hostname }) => hostname ?? '')
    const copy = { node, putBack: node.backUp(), applied: { index, term }, hostnames }
    this.#copies.push(copy)
    if (this.#copies.length > COPIES_MAX) this.#copies.shift()
    this.trace.add(node.nodeId, `is copied at ${index}`)
    return copy
  }

  async #putOneBack(): Promise<void> {
    const copy = this.#pick(this.#copies)
    if (copy === undefined || !this.#mayPutBack(copy.node)) return
    await this.#restore(copy)
    await this.#start(copy.node)
  }

  async #restore({ node, putBack }: DiskBackup): Promise<void> {
    this.#countFault('disk put back', node)
    this.restoredNodes.add(node)
    await putBack()
    this.#conflictsAtRestore.set(node, node.record.conflicts.length)
  }

  #mayPutBack(node: GatewayNode): boolean {
    if (this.kind === 'anybody' || this.restoredNodes.has(node)) return true
    const minorityMax = (this.cluster.nodes.length - 1) / 2
    return this.kind === 'minority' && this.restoredNodes.size < minorityMax
  }

  /** Backs up the nodes one after another, as nightly backups do, then restores and starts them all. */
  async #putAllBack(): Promise<void> {
    const { clock, network, nodes } = this.cluster
    network.heal()
    for (const node of nodes) if (!node.alive) await this.#start(node)
    await this.cluster.waitUntilCaughtUp()
    const copies: DiskBackup[] = []
    for (const node of nodes) {
      // The last backup gets a newer term, whose number the other nodes will reuse after the restore.
      if (node === nodes.at(-1)) await this.#changeLeader()
      for (let count = 0; count < 3; count++) this.#write()
      await clock.run(100)
      copies.push(this.#copy(node))
    }
    await clock.run(1_000)
    this.fullRestoreBackups = copies
    for (const copy of copies) await this.#restore(copy)
    for (const node of nodes) {
      if (node === nodes.at(-1) && this.kind === 'newest-last') await this.#writeMore()
      await this.#start(node)
    }
  }

  async #changeLeader(): Promise<void> {
    const leader = await this.cluster.leader()
    const [successor] = this.cluster.followersOf(leader)
    leader.driver.transferLeadership(successor?.nodeId ?? 0)
    await this.cluster.leader(leader.driver.status().term)
  }

  async #writeMore(): Promise<void> {
    await this.cluster.leader()
    for (let count = 0; count < 20; count++) {
      this.#write()
      await this.cluster.clock.run(STEP_MS)
    }
  }

  async #settle(): Promise<void> {
    const { clock, network, nodes } = this.cluster
    this.trace.add('world', 'heals')
    network.heal()
    for (const node of nodes) if (!node.alive) await this.#start(node)
    await clock.run(SETTLE_MS)
  }

  /** Tries a write through a node that believes it is the leader. */
  async #takesWrites(): Promise<boolean> {
    const { clock, nodes } = this.cluster
    const leader = nodes.find(({ driver }) => driver.roleStatus().role === 'leader')
    if (leader === undefined) return false
    const finalWrite = watch(
      leader.submit(allocate(this.#networkId, 'the-last'), { timeoutMs: 2_000 }),
    )
    await clock.run(3_000)
    return finalWrite.ending !== null && 'value' in finalWrite.ending
  }

  #write(): void {
    const node = this.#pick(this.cluster.nodes.filter(({ alive }) => alive))
    if (node === undefined) return
    const hostname = `host-${this.#nextHostNumber++}`
    const command = allocate(this.#networkId, hostname)
    // `watch` swallows the gateway errors that faults cause.
    const answer: Watched<void> = watch(
      node.submit(command, { timeoutMs: 2_000 }).then(outcome => {
        if (outcome.ok) this.acknowledged.push(hostname)
      }),
    )
    void answer
  }

  async #start(node: GatewayNode): Promise<void> {
    if (this.hasStopped(node)) return
    this.trace.add(node.nodeId, 'starts')
    await node.start()
  }

  #countFault(what: string, node: GatewayNode): void {
    this.#faultCounts[what] = (this.#faultCounts[what] ?? 0) + 1
    this.trace.add(node.nodeId, `fault: ${what}`)
  }

  #pick<T>(list: readonly T[]): T {
    return list[Math.floor(this.cluster.random() * list.length)] as T
  }
}
