// Holds back a new leader's external deliveries (mail, webhooks) until its predecessor has had time to record what it
// sent, and those records are applied locally.
import type { GatewayView } from '../gateway/index.js'
import { STEP_TIMEOUT_MS } from './job-commands.js'

export type LeaderGracePeriodDependencies = {
  readonly gateway: Pick<GatewayView, 'read'>
  /** The term in which this node leads; null while it does not. */
  readonly leadingTerm: () => number | null
  readonly clock: { monotonicMs(): number }
}

export class LeaderGracePeriod {
  readonly #settleMs: number
  readonly #dependencies: LeaderGracePeriodDependencies
  /** `hasRead`: a linearizable read in this term has made sure that the predecessor's records are applied here. */
  #leadership: { readonly term: number; readonly sinceMs: number; hasRead: boolean } | null = null

  /** @param settleMs how long a new leader waits for its predecessor */
  constructor(settleMs: number, dependencies: LeaderGracePeriodDependencies) {
    this.#settleMs = settleMs
    this.#dependencies = dependencies
  }

  /**
   * Whether this node leads and may start sending. Call it before each unit of work.
   * @throws GatewayError
   */
  async hasElapsed(): Promise<boolean> {
    const { gateway, leadingTerm, clock } = this.#dependencies
    const term = leadingTerm()
    if (term !== this.#leadership?.term)
      this.#leadership =
        term === null ? null : { term, sinceMs: clock.monotonicMs(), hasRead: false }
    const leadership = this.#leadership
    if (leadership === null || clock.monotonicMs() < leadership.sinceMs + this.#settleMs)
      return false
    if (leadership.hasRead) return true
    await gateway.read({
      level: 'linearizable',
      freshnessMs: null,
      minRevision: 0,
      timeoutMs: STEP_TIMEOUT_MS,
    })
    leadership.hasRead = true
    return true
  }

  /** After `hasElapsed` returned false: how long it will go on doing so, ms. Infinity if this node does not lead. */
  get remainingMs(): number {
    const sinceMs = this.#leadership?.sinceMs ?? Number.POSITIVE_INFINITY
    return sinceMs + this.#settleMs - this.#dependencies.clock.monotonicMs()
  }

  /** The term in which `hasElapsed` returned true, as long as this node still leads in that term; otherwise null. */
  get term(): number | null {
    const leadership = this.#leadership
    return leadership?.hasRead && this.#dependencies.leadingTerm() === leadership.term
      ? leadership.term
      : null
  }
}
