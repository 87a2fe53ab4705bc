// Backoff for an unreachable mail server and for mails that it refuses.
import type { Alert } from '../ledger/index.js'

const SERVER_WAIT_MS = { first: 1_000, max: 5 * 60_000 } as const
const REFUSED_WAIT_MS = { first: 60_000, max: 24 * 3_600_000 } as const
/** Half of each delay is random, so that clusters sharing a server do not all retry at once. */
const JITTER = 0.5
/** After this many refusals in a row the server is to blame, not the mails. */
const REFUSED_IN_A_ROW_MAX = 10
/** Maximum number of refused mails tracked. The oldest are evicted and then treated as new. */
const REFUSED_KEPT_MAX = 500

type Wait = { readonly waits: number; readonly untilMs: number }
type WaitBounds = { readonly first: number; readonly max: number }

const noWait: Wait = { waits: 0, untilMs: Number.NEGATIVE_INFINITY }

export class MailBackoff {
  readonly #random: () => number
  #server = noWait
  #refusedInARow = 0
  /** Keyed by alert id and mail number. */
  readonly #refused = new Map<string, Wait>()

  /** @param random uniform in [0, 1) */
  constructor(random: () => number) {
    this.#random = random
  }

  /** How many queued mails may have to be skipped to find one to send. */
  get refusedCount(): number {
    return this.#refused.size
  }

  /** The server's settings changed: start over. */
  forget(): void {
    this.#server = noWait
    this.#refusedInARow = 0
    this.#refused.clear()
  }

  /**
   * The next mail to try: the first one never refused, or else the most overdue.
   * @param waiting in sending order
   * @returns null when none is due
   */
  choose(waiting: readonly Alert[], nowMs: number): Alert | null {
    if (nowMs < this.#server.untilMs) return null
    const fresh = waiting.find(alert => !this.#refused.has(keyOf(alert)))
    if (fresh !== undefined) return fresh
    const untilMs = (alert: Alert) => this.#refused.get(keyOf(alert))?.untilMs ?? 0
    const [next] = waiting
      .filter(alert => untilMs(alert) <= nowMs)
      .sort((left, right) => untilMs(left) - untilMs(right))
    return next ?? null
  }

  taken(alert: Alert): void {
    this.#server = noWait
    this.#refusedInARow = 0
    this.#refused.delete(keyOf(alert))
  }

  serverFailed(nowMs: number): void {
    this.#server = this.#longer(this.#server, SERVER_WAIT_MS, nowMs)
  }

  /**
   * Backs off this mail only, unless the server has refused many in a row.
   * @returns whether this was the mail's first refusal
   */
  refused(alert: Alert, nowMs: number): boolean {
    const key = keyOf(alert)
    const before = this.#refused.get(key)
    this.#refused.delete(key)
    this.#refused.set(key, this.#longer(before ?? noWait, REFUSED_WAIT_MS, nowMs))
    const [oldest] = this.#refused.keys()
    if (this.#refused.size > REFUSED_KEPT_MAX && oldest !== undefined) this.#refused.delete(oldest)
    this.#refusedInARow += 1
    if (this.#refusedInARow >= REFUSED_IN_A_ROW_MAX) this.serverFailed(nowMs)
    return before === undefined
  }

  #longer({ waits }: Wait, { first, max }: WaitBounds, nowMs: number): Wait {
    const wholeMs = Math.min(max, first * 2 ** waits)
    return {
      // Stop counting once the maximum wait is reached.
      waits: wholeMs === max ? waits : waits + 1,
      untilMs: nowMs + wholeMs * (1 - JITTER * this.#random()),
    }
  }
}

/** Includes the mail number, because each rise in severity triggers a new mail. */
function keyOf({ id, mails }: Alert): string {
  return `${id}-${mails}`
}
