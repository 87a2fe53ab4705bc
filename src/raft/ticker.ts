// Converts elapsed time into ticks. The timer only determines when the clock is read.
import type { Clock } from './ports.js'

/** Minimum timer delay, so that rounding errors do not cause extra wakeups. */
const DELAY_MIN_MS = 1

/** A gap of more than `stallTicksMax` ticks between two clock readings counts as a stall of the process. */
export type TickerOptions = { readonly tickMs: number; readonly stallTicksMax: number }
export type TickerDependencies = {
  readonly clock: Clock
  readonly onTicks: (count: number) => void
  /** Called each time that the timer fires, with how late it is. */
  readonly onLag?: (lagMs: number) => void
  readonly onStall: (stallMs: number) => void
}

export class Ticker {
  readonly #options: TickerOptions
  readonly #dependencies: TickerDependencies
  #lastMs = 0
  #cancel: (() => void) | null = null

  constructor(options: TickerOptions, dependencies: TickerDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  start(): void {
    this.#lastMs = this.#dependencies.clock.monotonicMs()
    this.#arm(this.#options.tickMs)
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = null
  }

  #arm(delayMs: number): void {
    this.#cancel = this.#dependencies.clock.after(delayMs, () => this.#onTimer())
  }

  #onTimer(): void {
    const { tickMs, stallTicksMax } = this.#options
    const nowMs = this.#dependencies.clock.monotonicMs()
    this.#dependencies.onLag?.(Math.max(0, nowMs - this.#lastMs - tickMs))
    const ticks = Math.floor((nowMs - this.#lastMs) / tickMs)
    if (ticks > stallTicksMax) {
      this.#wakeFromStall(nowMs - this.#lastMs)
      this.#lastMs = nowMs
    } else if (ticks > 0) {
      this.#lastMs += ticks * tickMs
      this.#dependencies.onTicks(ticks)
    }
    this.#arm(Math.max(DELAY_MIN_MS, this.#lastMs + tickMs - nowMs))
  }

  /**
   * Heartbeats may have queued up during the stall, so messages are handled first. Only a few of the missed ticks are
   * delivered, so that a pause alone cannot trigger an election.
   */
  #wakeFromStall(stallMs: number): void {
    const { clock, onStall, onTicks } = this.#dependencies
    onStall(stallMs)
    clock.soon(() => {
      if (this.#cancel !== null) onTicks(this.#options.stallTicksMax)
    })
  }
}
