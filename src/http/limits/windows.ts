// Fixed-window request counters per key. Beyond `keysMax`, the least recently used keys are evicted.
import type { RateLimiterRes } from 'rate-limiter-flexible'
import RateLimiterMemory from 'rate-limiter-flexible/lib/RateLimiterMemory.js'
import type { HttpClock } from '../ports.js'
import type { Allowance } from './rule.js'

export type LimitStatus = {
  readonly allowed: boolean
  /** Requests allowed per window. */
  readonly points: number
  readonly remaining: number
  /** Time until the window resets. */
  readonly resetMs: number
}

export class Windows {
  readonly #limiter: RateLimiterMemory
  /** Key → last request, oldest first. */
  readonly #askedMs = new Map<string, number>()

  constructor(
    readonly allowance: Allowance,
    /** An evicted key starts again at 0. */
    readonly keysMax: number,
    readonly clock: Pick<HttpClock, 'monotonicMs'>,
  ) {
    const { points, windowMs } = allowance
    this.#limiter = new RateLimiterMemory({ points, duration: windowMs / 1000 })
  }

  get keyCount(): number {
    return this.#askedMs.size
  }

  /** Counts synchronously, so that simultaneous requests keep their order. */
  async take(key: string): Promise<LimitStatus> {
    this.#remember(key)
    try {
      return this.#standing(true, await this.#limiter.consume(key))
    } catch (refused) {
      if (refused instanceof Error) throw refused
      return this.#standing(false, refused as RateLimiterRes)
    }
  }

  #standing(allowed: boolean, { remainingPoints, msBeforeNext }: RateLimiterRes): LimitStatus {
    const { points } = this.allowance
    return { allowed, points, remaining: remainingPoints, resetMs: Math.max(msBeforeNext, 0) }
  }

  #remember(key: string): void {
    const nowMs = this.clock.monotonicMs()
    this.#askedMs.delete(key)
    this.#askedMs.set(key, nowMs)
    for (const [oldest, askedMs] of this.#askedMs) {
      const isOver = askedMs + this.allowance.windowMs < nowMs
      if (!isOver && this.#askedMs.size <= this.keysMax) return
      this.#askedMs.delete(oldest)
      void this.#limiter.delete(oldest)
    }
  }
}
