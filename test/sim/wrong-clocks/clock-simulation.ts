// A simulation of wrong clocks: they jump forward and back on one, two or all nodes, and processes are paused or
// machines suspended for minutes. Leases must last as long as requested regardless.
import { ClockWorld, DAY_MS, HOUR_MS, MINUTE_MS } from '../../effects/cluster/clock-world.js'
import type { GatewayNode } from '../../support/gateway-cluster.js'
import { seededRandom } from '../../support/sim-clock.js'
import type { SeedReport } from '../report.js'
import { WorldTrace } from '../watch/trace.js'
import { CLOCK_TOLERANCE_MS, LeaseWatch } from './lease-watch.js'

const ROUNDS = 8
/** Long enough for a new leader to be elected and for the cluster's time to follow clocks that stay wrong. */
const SETTLED_MS = 3 * MINUTE_MS
const LEASE_MIN_MS = 10 * MINUTE_MS
const JUMP_SIZES_MS = [MINUTE_MS, 9 * MINUTE_MS, 3 * HOUR_MS, 30 * DAY_MS] as const

export class ClockSimulation {
  readonly #seed: number
  readonly #random: () => number
  readonly #faultCounts: Record<string, number> = {}
  readonly #trace: WorldTrace
  #atMostOneClockWasWrong = true
  #world!: ClockWorld
  #leases!: LeaseWatch

  constructor(seed: number) {
    this.#seed = seed
    this.#random = seededRandom(seed)
    this.#trace = new WorldTrace(() => this.#world?.cluster.clock.nowMs ?? 0)
  }

  async run(): Promise<SeedReport> {
    let findings: string[] = []
    try {
      this.#world = await ClockWorld.begin(3)
      this.#leases = new LeaseWatch(this.#world)
      for (let round = 0; round < ROUNDS; round++) await this.#round()
      this.#world.setClockError(0)
      await this.#leases.settle()
      findings = [...this.#leases.findings]
    } catch (error) {
      findings.push(error instanceof Error ? (error.stack ?? error.message) : String(error))
    }
    for (const finding of findings) this.#trace.add('FINDING', finding)
    // There is no world if the cluster failed to start.
    for (const node of this.#world?.cluster.nodes ?? []) await node.crash('log')
    return {
      seed: this.#seed,
      findings,
      trace: this.#trace.lines,
      events: {},
      checks: { 'leases timed': this.#leases?.count ?? 0 },
      faults: this.#faultCounts,
    }
  }

  async #round(): Promise<void> {
    const leaseMs = LEASE_MIN_MS * (1 + Math.floor(this.#random() * 3))
    // Create a lease and watch when it ends.
    await this.#leases.createLease(leaseMs)
    if (this.#random() < 0.5) this.#jumpClocks()
    else await this.#freezeNodes()
    await this.#leases.run(SETTLED_MS)
    await this.#checkClusterTime()
  }

  /** As long as no two clocks have been wrong at once, the cluster's time must be within `CLOCK_TOLERANCE_MS` of true time. */
  async #checkClusterTime(): Promise<void> {
    const { nodes } = this.#world.cluster
    this.#atMostOneClockWasWrong &&=
      nodes.filter(({ wallOffsetMs }) => wallOffsetMs !== 0).length <= 1
    const errorMs = await this.#world.clusterTimeErrorMs()
    if (this.#atMostOneClockWasWrong && Math.abs(errorMs) > CLOCK_TOLERANCE_MS)
      this.#leases.findings.push(
        `time is ${errorMs / MINUTE_MS} min off, although only one clock was wrong`,
      )
  }

  #jumpClocks(): void {
    const nodes = this.#pickNodes()
    const size = JUMP_SIZES_MS[Math.floor(this.#random() * JUMP_SIZES_MS.length)] ?? 0
    const jumpMs = this.#random() < 0.5 ? size : -size
    const ids = nodes.map(({ nodeId }) => nodeId)
    this.#world.setClockError(jumpMs, ids)
    this.#recordFault(`clocks off on ${ids.length} nodes`, `${ids}: ${jumpMs / MINUTE_MS} min`)
  }

  async #freezeNodes(): Promise<void> {
    const nodes = this.#pickNodes()
    const isSuspended = this.#random() < 0.5
    const ids = nodes.map(({ nodeId }) => nodeId)
    const forMs = Math.ceil(this.#random() * 20) * MINUTE_MS
    const what = isSuspended ? 'machines suspended' : 'processes stopped'
    this.#recordFault(`${what}: ${ids.length}`, `${ids} for ${forMs / MINUTE_MS} min`)
    await this.#leases.freezeAndWatch(nodes, forMs, isSuspended)
  }

  /** Picks one, two or all nodes at random. */
  #pickNodes(): readonly GatewayNode[] {
    const { nodes } = this.#world.cluster
    const first = Math.floor(this.#random() * nodes.length)
    const count = 1 + Math.floor(this.#random() * nodes.length)
    return nodes.filter((_, at) => (at - first + nodes.length) % nodes.length < count)
  }

  #recordFault(what: string, detail: string): void {
    this.#faultCounts[what] = (this.#faultCounts[what] ?? 0) + 1
    this.#trace.add('world', `${what}: ${detail}`)
  }
}
