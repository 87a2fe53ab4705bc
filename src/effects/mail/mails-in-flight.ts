// Tracks the mails that are being sent, decides whether another may start, and aborts them when leadership is lost.
import type { Alert } from '../../ledger/index.js'
import type { RepeatingTaskDependencies } from '../repeating-task.js'
import { mailKey } from './mail-backoff.js'

/** Mails go out one at a time and in order, unless the server spends longer than this on one. */
const OVERTAKE_AFTER_MS = 5_000
const CONNECTIONS_MAX = 5
/** Retries start only below this number, so that mails on which the server hangs leave connections for new ones. */
const CONNECTIONS_FOR_RETRIES = 3
/** How long no further connection is opened after the server has turned one away. */
const CONNECTION_LIMIT_MS = 60_000

export type MailsInFlightDependencies = Pick<RepeatingTaskDependencies, 'clock'> & {
  readonly leadingTerm: () => number | null
}

type MailInFlight = { readonly startedMs: number; readonly abort: AbortController }

export class MailsInFlight {
  readonly #checkEveryMs: number
  readonly #dependencies: MailsInFlightDependencies
  readonly #mails = new Map<string, MailInFlight>()
  #limitedUntilMs = Number.NEGATIVE_INFINITY
  #onMailEnded: () => void = () => {}

  /** @param checkEveryMs how often leadership is checked, and the longest time that `waitForChange` takes */
  constructor(checkEveryMs: number, dependencies: MailsInFlightDependencies) {
    this.#checkEveryMs = checkEveryMs
    this.#dependencies = dependencies
  }

  get count(): number {
    return this.#mails.size
  }

  get hasRoom(): boolean {
    if (this.count === 0) return true
    const nowMs = this.#dependencies.clock.monotonicMs()
    if (this.count >= CONNECTIONS_MAX || nowMs < this.#limitedUntilMs) return false
    return [...this.#mails.values()].every(
      ({ startedMs }) => nowMs - startedMs >= OVERTAKE_AFTER_MS,
    )
  }

  get hasRoomForRetry(): boolean {
    return this.count < CONNECTIONS_FOR_RETRIES
  }

  has(alert: Alert): boolean {
    return this.#mails.has(mailKey(alert))
  }

  /** @param send must not reject, and must end when its signal is aborted */
  start(alert: Alert, send: (signal: AbortSignal) => Promise<void>): void {
    const key = mailKey(alert)
    const abort = new AbortController()
    this.#mails.set(key, { startedMs: this.#dependencies.clock.monotonicMs(), abort })
    const stopWatching = this.#watchLeadership(abort)
    void send(abort.signal).finally(() => {
      stopWatching()
      this.#mails.delete(key)
      this.#onMailEnded()
    })
  }

  /** Call when the server has turned away a connection while others were open. */
  limitConnections(): void {
    this.#limitedUntilMs = this.#dependencies.clock.monotonicMs() + CONNECTION_LIMIT_MS
  }

  /** Resolves when a mail has ended, or when it is time to look for new mail. */
  waitForChange(): Promise<void> {
    return new Promise(resolve => {
      const cancel = this.#dependencies.clock.after(this.#checkEveryMs, resolve)
      this.#onMailEnded = () => {
        this.#onMailEnded = () => {}
        cancel()
        resolve()
      }
    })
  }

  abortAll(): void {
    for (const { abort } of this.#mails.values()) abort.abort()
  }

  /**
   * Checks periodically instead of reacting at once, so that a mail to a prompt server still finishes, and is recorded
   * before the next leader would repeat it.
   * @returns a function that stops the checks
   */
  #watchLeadership(abort: AbortController): () => void {
    const { clock, leadingTerm } = this.#dependencies
    const term = leadingTerm()
    const check = (): void => {
      if (leadingTerm() === term) cancel = clock.after(this.#checkEveryMs, check)
      else abort.abort()
    }
    let cancel = clock.after(this.#checkEveryMs, check)
    return () => cancel()
  }
}
