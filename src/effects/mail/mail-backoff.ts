// Backoff for an unreachable mail server and for mails that it refuses.
import type { Alert } from '../../ledger/index.js'

const SERVER_WAIT_MS = { first: 1_000, max: 5 * 60_000 } as const
const REFUSED_WAIT_MS = { first: 60_000, max: 24 * 3_600_000 } as const
/** Half of each delay is random, so that clusters sharing a server do not all retry at once. */
const JITTER = 0.5
/** After this many refusals in a row the server is to blame, not the mails. */
const REFUSED_IN_A_ROW_MAX = 10
/** Maximum number of refused mails tracked. The oldest are evicted and then treated as new. */
const REFUSED_KEPT_MAX = 500

type Backoff = { readonly doublings: number; readonly untilMs: number }
type BackoffBounds = { readonly first: number; readonly max: number }

const noBackoff: Backoff = { doublings: 0, untilMs: Number.NEGATIVE_INFINITY }

export class MailBackoff {
  readonly #random: () => number
  #serverBackoff = noBackoff
  #refusedInARow = 0
  /** Backoff of each refused mail, keyed by alert id and mail number. */
  readonly #refused = new Map<string, Backoff>()

  /** @param random uniform in [0, 1) */
  constructor(random: () => number) {
    this.#random = random
  }

  /** How many queued mails may have to be skipped to find one to send. */
  get refusedCount(): number {
    return this.#refused.size
  }

  /** Call when the server's settings have changed. */
  reset(): void {
    this.#serverBackoff = noBackoff
    this.#refusedInARow = 0
    this.#refused.clear()
  }

  /**
   * The next mail to try: the first one never refused, or else the most overdue.
   * @param waiting the alerts that have a mail to send, in sending order
   * @returns null when none is due
   */
  choose(waiting: readonly Alert[], nowMs: number): Alert | null {
    if (nowMs < this.#serverBackoff.untilMs) return null
    const neverRefused = waiting.find(alert => !this.#refused.has(mailKey(alert)))
    if (neverRefused !== undefined) return neverRefused
    const untilMs = (alert: Alert) => this.#refused.get(mailKey(alert))?.untilMs ?? 0
    const [next] = waiting
      .filter(alert => untilMs(alert) <= nowMs)
      .sort((left, right) => untilMs(left) - untilMs(right))
    return next ?? null
  }

  accepted(alert: Alert): void {
    this.#serverBackoff = noBackoff
    this.#refusedInARow = 0
    this.#refused.delete(mailKey(alert))
  }

  serverFailed(nowMs: number): void {
    this.#serverBackoff = this.#nextBackoff(this.#serverBackoff, SERVER_WAIT_MS, nowMs)
  }

  /**
   * Backs off this mail only, unless the server has refused many in a row.
   * @returns whether this was the mail's first refusal
   */
  refused(alert: Alert, nowMs: number): boolean {
    const key = mailKey(alert)
    const previous = this.#refused.get(key)
    this.#refused.delete(key)
    this.#refused.set(key, this.#nextBackoff(previous ?? noBackoff, REFUSED_WAIT_MS, nowMs))
    const [oldest] = this.#refused.keys()
    if (this.#refused.size > REFUSED_KEPT_MAX && oldest !== undefined) this.#refused.delete(oldest)
    this.#refusedInARow += 1
    if (this.#refusedInARow >= REFUSED_IN_A_ROW_MAX) this.serverFailed(nowMs)
    return previous === undefined
  }

  #nextBackoff({ doublings }: Backoff, { first, max }: BackoffBounds, nowMs: number): Backoff {
    const delayMs = Math.min(max, first * 2 ** doublings)
    return {
      // Stop counting once the maximum wait is reached.
      doublings: delayMs === max ? doublings : doublings + 1,
      untilMs: nowMs + delayMs * (1 - JITTER * this.#random()),
    }
  }
}

/** Includes the number of mails due so far (`mails`), because each rise in severity triggers a new mail. */
function mailKey({ id, mails }: Alert): string {
  return `${id}-${mails}`
}
