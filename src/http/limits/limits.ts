// Builds each route's rate limits from the rules of its surface (the API that it belongs to). A `RateLimitGate` applies
// all the limits of one route.

import type { Counter } from '@prometheus-io/client'
import type { ServiceClock } from '../../service/index.js'
import type { LimitOptions } from '../options.js'
import type { Route } from '../route.js'
import type { Surface } from '../surface.js'
import { type ActiveRateLimit, RateLimitGate } from './gate.js'
import { LimitQueues, QueuedRequestCap } from './limit-queues.js'
import type { LimitRule } from './rule.js'
import { WindowCounters } from './windows.js'

export class Limits {
  /** Caps how many requests may wait, across all limits. */
  readonly #waitingRoom: QueuedRequestCap
  readonly #bySurface = new Map<Surface, readonly ActiveRateLimit[]>()

  constructor(
    readonly options: LimitOptions,
    /** `limited` is the metric that counts refused requests. */
    readonly dependencies: { readonly clock: ServiceClock; readonly limited: Counter<'rule'> },
  ) {
    this.#waitingRoom = new QueuedRequestCap(options.waitersMax)
  }

  /** @returns null if the route has no limits @throws Error if it names a limit that its surface does not define */
  gateOf(surface: Surface, route: Route): RateLimitGate | null {
    const { enabled, waitMs } = this.options
    if (surface.limits === undefined || route.unlimited === true || !enabled) return null
    const routeLimits = this.#limitsOf(surface, surface.limits).filter(({ rule }) =>
      applies(rule, route),
    )
    if (route.limit !== undefined && !routeLimits.some(({ rule }) => rule.name === route.limit))
      throw new Error(
        `Route ${route.id} uses limit ${route.limit}, which ${surface.name} does not define.`,
      )
    return routeLimits.length === 0 ? null : new RateLimitGate(routeLimits, waitMs)
  }

  /** The limits for requests that match no route. @returns null if there are none */
  unroutedGateOf(surface: Surface): RateLimitGate | null {
    const { enabled, waitMs } = this.options
    if (surface.limits === undefined || !enabled) return null
    const rules = this.#limitsOf(surface, surface.limits).filter(
      ({ rule }) => rule.routes === 'all',
    )
    return rules.length === 0 ? null : new RateLimitGate(rules, waitMs)
  }

  #limitsOf(surface: Surface, rulesOf: NonNullable<Surface['limits']>): readonly ActiveRateLimit[] {
    const cached = this.#bySurface.get(surface)
    if (cached !== undefined) return cached
    const limits = rulesOf(this.options).map(rule => this.#createLimit(rule))
    this.#bySurface.set(surface, limits)
    return limits
  }

  #createLimit(rule: LimitRule): ActiveRateLimit {
    const { clock, limited } = this.dependencies
    const windows = new WindowCounters(rule, this.options.keysMax, clock)
    return {
      rule,
      queues: new LimitQueues(windows, this.#waitingRoom, clock),
      refusedCounter: limited.labels({ rule: rule.name }),
    }
  }
}

function applies({ name, routes }: LimitRule, route: Route): boolean {
  if (typeof routes === 'function') return routes(route)
  return routes === 'all' || name === route.limit
}
