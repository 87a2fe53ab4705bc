// Converts elapsed time into ticks. The timer only determines when the clock is read.
import { type Activities, type LongestActivity, activities as ofThisThread } from '../lib/index.js'
import type { RaftMetrics } from './metrics.js'
import type { Clock, Log } from './ports.js'

/** Minimum timer delay, so that rounding errors do not cause extra wakeups. */
const DELAY_MIN_MS = 1
/** A node is still loading its other parts when the ticks begin, so a short stall is usual then. */
const STARTING_MS = 5_000
const STARTING_STALL_MS_MAX = 1_000
/** An activity that took a smaller share of a stall is not named. */
const CAUSE_SHARE_MIN = 0.25

/** A gap of more than `stallTicksMax` ticks between two clock readings counts as a stall of the process. */
export type TickerOptions = { readonly tickMs: number; readonly stallTicksMax: number }
export type TickerDependencies = {
  readonly clock: Clock
  readonly log: Log
  readonly metrics: RaftMetrics
  readonly onTicks: (count: number) => void
  /** By default those of this thread. */
  readonly activities?: Activities
}

export class Ticker {
  readonly #options: TickerOptions
  readonly #dependencies: TickerDependencies
  #startedMs = 0
  #lastMs = 0
  #cancel: (() => void) | null = null

  constructor(options: TickerOptions, dependencies: TickerDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  start(): void {
    this.#lastMs = this.#dependencies.clock.monotonicMs()
    this.#startedMs = this.#lastMs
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
    this.#dependencies.metrics.loopLagSeconds?.(Math.max(0, nowMs - this.#lastMs - tickMs) / 1000)
    const ticks = Math.floor((nowMs - this.#lastMs) / tickMs)
    const longest = (this.#dependencies.activities ?? ofThisThread).takeLongest()
    if (ticks > stallTicksMax) {
      this.#wakeFromStall(nowMs - this.#lastMs, longest)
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
  #wakeFromStall(stallMs: number, longest: LongestActivity | null): void {
    const { clock, log, metrics, onTicks } = this.#dependencies
    const isUsual = this.#lastMs - this.#startedMs < STARTING_MS && stallMs < STARTING_STALL_MS_MAX
    const isCause = longest !== null && longest.ms >= CAUSE_SHARE_MIN * stallMs
    const cause = isCause && { running: longest.name, runningMs: Math.round(longest.ms) }
    log[isUsual ? 'info' : 'warn'](
      { stallMs: Math.round(stallMs), ...cause },
      'this process stalled',
    )
    metrics.loopStallSeconds?.(stallMs / 1000)
    clock.soon(() => {
      if (this.#cancel !== null) onTicks(this.#options.stallTicksMax)
    })
  }
}
