// Test harness for alerts: a real store, one node that can be leader or follower, and virtual time.
import type { Test } from 'tap'
import { AlertJob, alertJobDefaults } from '../../../src/effects/index.js'
import type { Alert, Command } from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { allocate, network } from '../../ledger/world.js'
import { SimClock } from '../../support/sim-clock.js'
import type { StoreGateway } from '../../support/store-gateway.js'

export const SECOND_MS = 1000
export const HOUR_MS = 3_600_000
export const DAY_MS = 24 * HOUR_MS
/** How often the alert job runs. */
export const ALERT_JOB_INTERVAL_MS = 60 * SECOND_MS

export type Logged = { readonly level: string; readonly fields: object; readonly message: string }

export class AlertingWorld {
  readonly clock = new SimClock()
  readonly logged: Logged[] = []
  isLeader = true
  /** True while the cluster's background jobs ("effects") are switched off. */
  effectsOff = false
  /** How many rows of expiring leases have been read. */
  leaseRowsRead = 0
  #startMs: number
  readonly #listeners = new Set<() => void>()

  constructor(readonly gateway: StoreGateway) {
    this.#startMs = gateway.timeMs
    const readPage = this.reads.expiringLeasePage.bind(this.reads)
    this.reads.expiringLeasePage = (untilMs, after, limit) => {
      const page = readPage(untilMs, after, limit)
      this.leaseRowsRead += page.length
      return page
    }
  }

  get reads(): Reads {
    return this.gateway.store.reads
  }

  /** Starts the alert job, which runs until the test ends. */
  startAlertJob(t: Test): AlertJob {
    const job = new AlertJob(
      { ...alertJobDefaults, everyMs: ALERT_JOB_INTERVAL_MS },
      {
        gateway: this.gateway,
        isLeader: () => this.isLeader,
        effectsOff: () => this.effectsOff,
        reads: this.reads,
        entryTimeMs: () => this.timeMs(),
        onWake: this.onWake,
        clock: this.clock.node(),
        log: { warn: this.log('warn') },
      },
    )
    t.teardown(() => job.close())
    return job
  }

  readonly onWake = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    const unsubscribe = this.gateway.store.onApplied(listener)
    return () => {
      this.#listeners.delete(listener)
      unsubscribe()
    }
  }

  log(level: string) {
    return (fields: object, message: string) => void this.logged.push({ level, fields, message })
  }

  timeMs(): number {
    return this.#startMs + this.clock.nowMs
  }

  /** Advances time and runs the jobs. Commands proposed meanwhile are stamped with the current virtual time. */
  async run(durationMs: number): Promise<void> {
    // Tests set the role and other state between runs, where a node would announce the change.
    for (const listener of this.#listeners) listener()
    const endMs = this.clock.nowMs + durationMs
    const stepMs = Math.max(SECOND_MS, durationMs / 1000)
    while (this.clock.nowMs < endMs) {
      this.gateway.timeMs = this.timeMs()
      await this.clock.run(Math.min(endMs - this.clock.nowMs, stepMs))
    }
  }

  /** Jumps the timestamp of log entries forward without running the jobs. */
  skipTime(durationMs: number): void {
    this.#startMs += durationMs
    this.gateway.timeMs = this.timeMs()
  }

  /**
   * @returns the id of the resulting network or allocation, otherwise 0
   * @throws if the command is refused
   */
  apply(command: Command): number {
    const outcome = this.gateway.apply(command)
    if (!outcome.ok) throw new Error(JSON.stringify(outcome.refusal))
    const { result } = outcome
    if (result.type === 'network') return result.network.id
    return result.type === 'allocation' ? result.allocation.id : 0
  }

  /** Sets the recipient of alert mails; null switches them off. */
  setAlertEmail(alertEmail: string | null, port = 25): void {
    const smtpHost = alertEmail === null ? null : '127.0.0.1'
    this.apply({
      ...{ type: 'settings.update', ifRevision: null },
      set: { smtpHost, smtpPort: port, alertEmail },
    })
  }

  /**
   * Creates a network and allocates `taken` addresses in it.
   * @returns the network's id
   */
  createFilledNetwork(cidr: string, taken: number): number {
    const id = this.apply(network(cidr))
    this.allocateAddresses(id, taken)
    return id
  }

  /** Allocates `count` consecutive addresses. @returns the allocation's id */
  allocateAddresses(networkId: number, count: number): number {
    return this.apply(allocate(networkId, { count }))
  }

  /** All alerts, or with `open` only the unresolved ones. */
  alerts({ open }: { readonly open: boolean } = { open: false }): readonly Alert[] {
    return this.reads.rows.alerts.all().filter(({ resolvedMs }) => !open || resolvedMs === null)
  }

  get proposedCommands(): readonly Command[] {
    return this.gateway.submitsAsked.map(({ command }) => command)
  }
}
