// Measures elapsed time independently of the wall clock, including time the machine was suspended.
import type { Clock } from './ports.js'

/**
 * Uptime goes on during a suspend and the monotonic clock does not, so their difference is the time slept. Differences
 * below this come from the resolution of the two clocks.
 */
const SLEEP_MIN_MS = 1_000

type Reading = {
  readonly monotonicMs: number
  readonly uptimeMs: number
  readonly wallMs: number
}

export class ElapsedTime {
  readonly #clock: Clock
  #sleptMs = 0
  #last: Reading | null

  constructor(clock: Clock) {
    this.#clock = clock
    this.#last = this.#read()
  }

  nowMs(): number {
    return this.#clock.monotonicMs() + this.#sleptMs
  }

  /** Checks whether the machine slept; call about once a second. */
  detectSuspend(): void {
    const [last, now] = [this.#last, this.#read()]
    this.#last = now
    if (last === null || now === null) return
    const awakeMs = now.monotonicMs - last.monotonicMs
    const sleptMs = now.uptimeMs - last.uptimeMs - awakeMs
    // Some containers report another machine's uptime, so cap the sleep at how far the wall clock advanced.
    const sleptMsMax = now.wallMs - last.wallMs - awakeMs
    if (sleptMs > SLEEP_MIN_MS) this.#sleptMs += Math.max(0, Math.min(sleptMs, sleptMsMax))
  }

  /** Calls `detectSuspend` only if the wall clock has jumped ahead, since reading the uptime costs a file read. */
  detectSuspendIfClockJumped(): void {
    if (this.#last === null) return
    const awakeMs = this.#clock.monotonicMs() - this.#last.monotonicMs
    if (this.#clock.wallMs() - this.#last.wallMs - awakeMs > SLEEP_MIN_MS) this.detectSuspend()
  }

  #read(): Reading | null {
    const { uptimeMs } = this.#clock
    if (uptimeMs === undefined) return null
    const monotonicMs = this.#clock.monotonicMs()
    return { monotonicMs, uptimeMs: uptimeMs(), wallMs: this.#clock.wallMs() }
  }
}
