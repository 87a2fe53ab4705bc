// Records each outage that ended under this leader, so that expiry pauses on every later leader too.

import type { GatewayView } from '../../gateway/index.js'
import { graceAfter } from '../../ledger/index.js'
import { type Log, roughDuration } from '../../lib/index.js'
import { submitJobCommand } from '../job-commands.js'

/** A period without a running quorum, as entry timestamps. */
export type Outage = { readonly sinceMs: number; readonly untilMs: number }

export type OutageRecorderDependencies = {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** When the next lease, hold or reservation ends, in cluster time; null if none will. */
  readonly nextDueMs: () => number | null
  readonly log: Pick<Log, 'warn'>
}

/** Cluster time, and how far it is ahead of the entry timestamps. */
type Now = { readonly timeMs: number; readonly addedMs: number }

export class OutageRecorder {
  readonly #dependencies: OutageRecorderDependencies
  /** The `untilMs` of the handled outages. Objects cannot be compared, because each reading has its own copies. */
  #handled = new Set<number>()

  constructor(dependencies: OutageRecorderDependencies) {
    this.#dependencies = dependencies
  }

  /** Until the ledger knows of an outage, the leader enforces its grace period itself. */
  suspendsExpiry(outages: readonly Outage[], now: Now): boolean {
    return outages.some(outage => this.#isOpen(outage, now))
  }

  /** @throws GatewayError */
  async record(outages: readonly Outage[], now: Now): Promise<void> {
    const { nextDueMs } = this.#dependencies
    for (const outage of outages.filter(one => this.#isOpen(one, now))) {
      const affectsAnything = (nextDueMs() ?? Infinity) < graceEndOf(outage) + now.addedMs
      if (affectsAnything) await this.#pause(outage)
      const listed = new Set(outages.map(({ untilMs }) => untilMs))
      this.#handled = this.#handled.intersection(listed).add(outage.untilMs)
    }
  }

  #isOpen(outage: Outage, { timeMs, addedMs }: Now): boolean {
    return !this.#handled.has(outage.untilMs) && timeMs < graceEndOf(outage) + addedMs
  }

  async #pause(outage: Outage): Promise<void> {
    const { gateway, log } = this.#dependencies
    await submitJobCommand(gateway, { type: 'clock.pause', ...outage })
    const outageMs = outage.untilMs - outage.sinceMs
    log.warn(
      { outageMs },
      `the cluster could not write for up to ${roughDuration(outageMs)}; expiry pauses for ${roughDuration(graceAfter(outageMs))}, so that clients can renew (to end the pause: ipam clock count)`,
    )
  }
}

function graceEndOf({ sinceMs, untilMs }: Outage): number {
  return untilMs + graceAfter(untilMs - sinceMs)
}
