// Applies all rate limits of a route, and tells the client how many requests are left.
import type { Counter } from '@prometheus-io/client'
import { isConsoleSession } from '../access/authorize.js'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { ClientGone } from '../request/body.js'
import type { LimitQueues } from './limit-queues.js'
import type { LimitRule, RateLimitMessage } from './rule.js'
import type { LimitStatus } from './windows.js'

/** A rate limit with its runtime state. The rule allows `points` requests per window. */
export type ActiveRateLimit = {
  readonly rule: LimitRule
  readonly queues: LimitQueues
  readonly refusedCounter: Counter.Internal
}

export class RateLimitGate {
  constructor(
    readonly limits: readonly ActiveRateLimit[],
    /** Maximum time a request may be queued. */
    readonly waitMs: number,
  ) {}

  /**
   * Authenticates, then applies the limits. A failed authentication counts too, against the client's address.
   * @param signIn identifies the caller
   * @throws whatever `signIn` throws; ApiError 429; ClientGone
   */
  async pass(call: Call, signIn: () => Promise<void> | null): Promise<void> {
    try {
      await signIn()
    } finally {
      await this.#consume(call)
    }
  }

  /**
   * Counts the request against each limit. Headers show the one with the fewest requests left.
   * @throws ApiError 429; ClientGone
   */
  async #consume(call: Call): Promise<void> {
    const waitMaxMs = Math.min(this.waitMs, call.timeoutMs)
    let strictest: LimitStatus | null = null
    for (const { rule, queues, refusedCounter } of this.limits) {
      if (rule.exemptsConsole === true && isConsoleSession(call)) continue
      const waitMs = rule.refusesAtOnce === true ? 0 : waitMaxMs
      const status = await queues.take(rule.key(call), waitMs)
      if (!status.allowed) {
        refusedCounter.inc()
        addRateLimitHeaders(call, status)
        throw rateLimitError(rule, status)
      }
      if (strictest === null || status.remaining < strictest.remaining) strictest = status
    }
    if (call.response.destroyed) throw new ClientGone('The client closed the connection.')
    if (strictest !== null) addRateLimitHeaders(call, strictest)
  }
}

function addRateLimitHeaders(call: Call, { points, remaining, resetMs }: LimitStatus): void {
  const resetSeconds = Math.ceil((call.app.clock.wallMs() + resetMs) / 1000)
  call.addHeaders(
    'X-RateLimit-Limit',
    String(points),
    'X-RateLimit-Remaining',
    String(remaining),
    'X-RateLimit-Reset',
    String(resetSeconds),
  )
}

function rateLimitError(rule: LimitRule, { resetMs }: LimitStatus): ApiError {
  const retrySeconds = Math.max(Math.ceil(resetMs / 1000), 1)
  const { message, fields } = rule.refusal?.(retrySeconds) ?? defaultRefusal(rule)
  return new ApiError(429, 'rate-limited', message, fields, ['Retry-After', String(retrySeconds)])
}

function defaultRefusal({ name, points, windowMs }: LimitRule): RateLimitMessage {
  const window = windowMs === 1000 ? 'a second' : `${windowMs / 1000} seconds`
  const message = `Too many requests: at most ${points} within ${window} (limit ${name}). Wait before you try again.`
  return { message, fields: { limit: name } }
}
