// Makes rules of the rate limits of `/ipam`, of which `/api/v1` has the one on new webhooks too.

import type { LimitOptions } from '../options.js'
import { callerKey, type LimitRule } from './rule.js'

const periods = { minute: 60_000, hour: 3_600_000 } as const

type Period = keyof typeof periods

/** A rate limit as `GET /ipam/quotas/me` lists it. */
export type IpamLimit = {
  /** The limit's name, which also appears in metrics. */
  readonly name: string
  /** Requests allowed per period. */
  readonly points: number
  readonly period: Period
  readonly routes: LimitRule['routes']
  readonly exemptsConsole?: true
}

/** The limit on new webhooks, for another API that creates them. */
export function newWebhooksLimit(
  name: string,
  { ipam }: LimitOptions,
  routes: LimitRule['routes'],
): LimitRule {
  return ruleOf({ name, points: ipam.webhooksPerHour, period: 'hour', routes })
}

export function ruleOf({ name, points, period, routes, exemptsConsole }: IpamLimit): LimitRule {
  return {
    name,
    points,
    windowMs: periods[period],
    key: callerKey,
    routes,
    exemptsConsole: exemptsConsole ?? false,
    // A request over the limit gets a 429 instead of waiting for the next window.
    refusesAtOnce: true,
    refusal: retrySeconds => ({
      message: 'Too many requests. Please try again later.',
      fields: { retry_after: retrySeconds, limit: `${points} requests per ${period}` },
    }),
  }
}
