// Checks leases against the simulation's true time, whatever the nodes' clocks say: none may end early or too late.
import { graceAfter } from '../../../src/ledger/index.js'
import { type ClockWorld, MINUTE_MS } from '../../effects/cluster/clock-world.js'
import type { GatewayNode } from '../../support/gateway-cluster.js'

type Lease = { readonly id: number; readonly fromMs: number; readonly forMs: number }

const STEP_MS = 20_000
/**
 * How far the cluster's time may be off. It is corrected by at most 1 % of the time that passes, and a node that was
 * paused may be a minute behind.
 */
export const CLOCK_TOLERANCE_MS = 2 * MINUTE_MS
/** How late a lease may end: the time for an election and the leader's next expiry scan. */
const LATE_MS = 2 * MINUTE_MS

export class LeaseWatch {
  readonly findings: string[] = []
  /** How many leases were created. */
  count = 0
  readonly #world: ClockWorld
  #liveLeases: Lease[] = []
  /** When the last grace period ends that a frozen majority has earned. */
  #graceEndMs = 0

  constructor(world: ClockWorld) {
    this.#world = world
  }

  /** Creates a lease of that duration and watches it. */
  async createLease(forMs: number): Promise<void> {
    const fromMs = this.#world.trueMs
    const { id } = await this.#world.createLease(forMs, `host-${this.count}`)
    this.#liveLeases.push({ id, fromMs, forMs })
    this.count += 1
  }

  /** Lets time pass while all nodes are awake. */
  async run(durationMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
      await this.#world.run(STEP_MS)
      this.#checkLeases()
    }
  }

  /** Pauses or suspends the nodes. If all are frozen together, none misses the leader, so there must be no election. */
  async freezeAndWatch(
    nodes: readonly GatewayNode[],
    forMs: number,
    isSuspended: boolean,
  ): Promise<void> {
    const { cluster } = this.#world
    const { term } = (await cluster.leader()).driver.status()
    for (const { process } of nodes) isSuspended ? process.suspend() : process.pause()
    await this.#world.run(forMs)
    for (const { process } of nodes) process.resume()
    // An election may prolong the outage, and an earlier grace period does not run during it.
    const outageMs = forMs + MINUTE_MS
    if (nodes.length > cluster.nodes.length / 2)
      this.#graceEndMs = Math.max(
        this.#graceEndMs + outageMs,
        this.#world.trueMs + graceAfter(outageMs),
      )
    await this.#world.run(MINUTE_MS)
    const termAfter = (await cluster.leader()).driver.status().term
    if (nodes.length === cluster.nodes.length && termAfter !== term)
      this.findings.push(
        `all nodes were paused for ${forMs / MINUTE_MS} min, and elected a leader again`,
      )
    this.#checkLeases()
  }

  /** Runs until every lease should have ended. */
  async settle(): Promise<void> {
    const lastMs = Math.max(
      this.#graceEndMs,
      ...this.#liveLeases.map(({ fromMs, forMs }) => fromMs + forMs),
    )
    await this.run(lastMs + CLOCK_TOLERANCE_MS + LATE_MS + STEP_MS - this.#world.trueMs)
  }

  #checkLeases(): void {
    const { cluster, trueMs } = this.#world
    const leader = cluster.nodes.find(({ driver }) => driver.roleStatus().role === 'leader')
    if (leader === undefined) return
    this.#liveLeases = this.#liveLeases.filter(({ id, fromMs, forMs }) => {
      const isLive = leader.store.reads.allocation(id)?.status === 'allocated'
      const endMs = fromMs + forMs
      const earlyMs = endMs - trueMs
      if (!isLive && earlyMs > CLOCK_TOLERANCE_MS)
        this.findings.push(
          `lease ${id} of ${forMs / MINUTE_MS} min ended ${minutes(earlyMs)} early`,
        )
      const lateMs = trueMs - Math.max(endMs, this.#graceEndMs)
      if (isLive && lateMs > CLOCK_TOLERANCE_MS + LATE_MS)
        this.findings.push(`lease ${id} of ${forMs / MINUTE_MS} min is ${minutes(lateMs)} overdue`)
      return isLive && lateMs <= CLOCK_TOLERANCE_MS + LATE_MS
    })
  }
}

function minutes(ms: number): string {
  return `${(ms / MINUTE_MS).toFixed(1)} min`
}
