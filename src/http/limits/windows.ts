// Fixed-window request counters per key. Beyond `keysMax`, the least recently used keys are evicted.

import type { RateLimiterRes } from 'rate-limiter-flexible'
import RateLimiterMemory from 'rate-limiter-flexible/lib/RateLimiterMemory.js'
import type { ServiceClock } from '../../service/index.js'
import type { Allowance } from './rule.js'

export type LimitStatus = {
  readonly allowed: boolean
  /** Requests allowed per window. */
  readonly points: number
  readonly remaining: number
  /** Time until the window resets. */
  readonly resetMs: number
}

export class WindowCounters {
  readonly #limiter: RateLimiterMemory
  /** Key → time of its last request, oldest first. */
  readonly #lastRequestMs = new Map<string, number>()

  constructor(
    readonly allowance: Allowance,
    /** Maximum keys tracked. An evicted key starts again at 0. */
    readonly keysMax: number,
    readonly clock: Pick<ServiceClock, 'monotonicMs'>,
  ) {
    const { points, windowMs } = allowance
    this.#limiter = new RateLimiterMemory({ points, duration: windowMs / 1000 })
  }

  get keyCount(): number {
    return this.#lastRequestMs.size
  }

  /** Counts one request. It does so before the first await, so that simultaneous requests keep their order. */
  async take(key: string): Promise<LimitStatus> {
    this.#touch(key)
    try {
      return this.#statusOf(true, await this.#limiter.consume(key))
    } catch (rejection) {
      // The library rejects with a plain result object, not an Error, when the limit is exceeded.
      if (rejection instanceof Error) throw rejection
      return this.#statusOf(false, rejection as RateLimiterRes)
    }
  }

  #statusOf(allowed: boolean, { remainingPoints, msBeforeNext }: RateLimiterRes): LimitStatus {
    const { points } = this.allowance
    return { allowed, points, remaining: remainingPoints, resetMs: Math.max(msBeforeNext, 0) }
  }

  /** Marks the key as just used, and evicts keys that have expired or exceed `keysMax`. */
  #touch(key: string): void {
    const nowMs = this.clock.monotonicMs()
    this.#lastRequestMs.delete(key)
    this.#lastRequestMs.set(key, nowMs)
    for (const [oldest, lastRequestMs] of this.#lastRequestMs) {
      const isExpired = lastRequestMs + this.allowance.windowMs < nowMs
      if (!isExpired && this.#lastRequestMs.size <= this.keysMax) return
      this.#lastRequestMs.delete(oldest)
      void this.#limiter.delete(oldest)
    }
  }
}
