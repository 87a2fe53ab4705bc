// Holds back a new leader's external deliveries until its predecessor has had time to record what it sent, and those
// records are applied locally.
import type { GatewayView } from '../gateway/index.js'
import { STEP_TIMEOUT_MS } from './step.js'

export type SettledLeadDependencies = {
  readonly gateway: Pick<GatewayView, 'read'>
  /** The term in which this node leads; null while it does not. */
  readonly leadingTerm: () => number | null
  readonly clock: { monotonicMs(): number }
}

export class LeaderGracePeriod {
  readonly #settleMs: number
  readonly #dependencies: SettledLeadDependencies
  #lead: { readonly term: number; readonly sinceMs: number; hasRead: boolean } | null = null

  /** @param settleMs how long a new leader waits for the one before it */
  constructor(settleMs: number, dependencies: SettledLeadDependencies) {
    this.#settleMs = settleMs
    this.#dependencies = dependencies
  }

  /**
   * Whether this node leads and may start sending. Call it before each unit of work.
   * @throws GatewayError
   */
  async begins(): Promise<boolean> {
    const { gateway, leadingTerm, clock } = this.#dependencies
    const term = leadingTerm()
    if (term !== this.#lead?.term)
      this.#lead = term === null ? null : { term, sinceMs: clock.monotonicMs(), hasRead: false }
    const lead = this.#lead
    if (lead === null || clock.monotonicMs() < lead.sinceMs + this.#settleMs) return false
    if (lead.hasRead) return true
    await gateway.read({
      level: 'linearizable',
      freshnessMs: null,
      minRevision: 0,
      timeoutMs: STEP_TIMEOUT_MS,
    })
    lead.hasRead = true
    return true
  }

  /** The current term as found by `begins`; null once leadership was lost, even if it was won again. */
  get term(): number | null {
    const lead = this.#lead
    return lead?.hasRead && this.#dependencies.leadingTerm() === lead.term ? lead.term : null
  }
}
