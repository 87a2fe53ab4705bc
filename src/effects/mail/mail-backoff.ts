// Backoff for an unreachable mail server and for single mails that fail.
import type { Alert } from '../../ledger/index.js'
import type { MailFailureKind } from './mail-failure.js'

type Backoff = { readonly doublings: number; readonly untilMs: number }
type BackoffBounds = { readonly first: number; readonly max: number }

const MINUTE_MS = 60_000
const DAY_MS = 24 * 60 * MINUTE_MS
const WAIT_MS: Readonly<Record<MailFailureKind, BackoffBounds>> = {
  server: { first: 1_000, max: 5 * MINUTE_MS },
  deferred: { first: 5_000, max: 5 * MINUTE_MS },
  refused: { first: MINUTE_MS, max: DAY_MS },
  // Each further attempt may deliver another copy.
  unconfirmed: { first: 10 * MINUTE_MS, max: DAY_MS },
}
/** Half of each delay is random, so that clusters sharing a server do not all retry at once. */
const JITTER = 0.5
/** After this many different mails have failed in a row, the server is to blame, not the mails. */
const FAILED_IN_A_ROW_MAX = 10
/** Maximum number of failed mails tracked. The oldest are evicted and then treated as new. */
const FAILED_KEPT_MAX = 500

const noBackoff: Backoff = { doublings: 0, untilMs: Number.NEGATIVE_INFINITY }

export class MailBackoff {
  readonly #random: () => number
  #serverBackoff = noBackoff
  /** Like `#serverBackoff.untilMs`, but failed retries do not extend it, so that they cannot hold up a new mail. */
  #newMailsFromMs = Number.NEGATIVE_INFINITY
  #failedInARow = 0
  /** Backoff of each failed mail, by `mailKey`. */
  readonly #failed = new Map<string, Backoff & { readonly kind: MailFailureKind }>()

  /** @param random uniform in [0, 1) */
  constructor(random: () => number) {
    this.#random = random
  }

  /** How many queued mails may have to be skipped to find one to send. */
  get failedCount(): number {
    return this.#failed.size
  }

  /** Call when the server's settings have changed. */
  reset(): void {
    this.#endServerBackoff()
    this.#failedInARow = 0
    this.#failed.clear()
  }

  /**
   * The first mail that has not failed yet.
   * @param waiting the alerts that have a mail to send, in sending order
   * @returns null when none is due
   */
  chooseNew(waiting: readonly Alert[], nowMs: number): Alert | null {
    if (nowMs < this.#newMailsFromMs) return null
    return waiting.find(alert => !this.#failed.has(mailKey(alert))) ?? null
  }

  /** The failed mail that is most overdue; null when none is due. */
  chooseRetry(waiting: readonly Alert[], nowMs: number): Alert | null {
    if (nowMs < this.#serverBackoff.untilMs) return null
    const untilMs = (alert: Alert): number =>
      this.#failed.get(mailKey(alert))?.untilMs ?? Number.POSITIVE_INFINITY
    const [next] = waiting
      .filter(alert => untilMs(alert) <= nowMs)
      .sort((left, right) => untilMs(left) - untilMs(right))
    return next ?? null
  }

  accepted(alert: Alert): void {
    this.#endServerBackoff()
    this.#failedInARow = 0
    this.#failed.delete(mailKey(alert))
  }

  serverFailed(nowMs: number): void {
    this.#serverBackoff = this.#nextBackoff(this.#serverBackoff, WAIT_MS.server, nowMs)
    this.#newMailsFromMs = this.#serverBackoff.untilMs
  }

  /**
   * Backs off this mail only, unless many have failed in a row.
   * @returns whether the mail failed in another way than the last time, or for the first time
   */
  mailFailed(alert: Alert, kind: MailFailureKind, nowMs: number): boolean {
    const key = mailKey(alert)
    const previous = this.#failed.get(key)
    const backoff = this.#nextBackoff(previous ?? noBackoff, WAIT_MS[kind], nowMs)
    this.#failed.delete(key)
    this.#failed.set(key, { kind, ...backoff })
    const [oldest] = this.#failed.keys()
    if (this.#failed.size > FAILED_KEPT_MAX && oldest !== undefined) this.#failed.delete(oldest)
    if (previous === undefined) this.#failedInARow += 1
    if (this.#failedInARow < FAILED_IN_A_ROW_MAX) this.#endServerBackoff()
    else if (previous === undefined) this.serverFailed(nowMs)
    else this.#serverBackoff = this.#nextBackoff(this.#serverBackoff, WAIT_MS.server, nowMs)
    return previous?.kind !== kind
  }

  #endServerBackoff(): void {
    this.#serverBackoff = noBackoff
    this.#newMailsFromMs = Number.NEGATIVE_INFINITY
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
export function mailKey({ id, mails }: Alert): string {
  return `${id}-${mails}`
}
