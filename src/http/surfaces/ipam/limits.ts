// Rate limits for `/ipam`: one per minute overall, and one per hour for each operation. Responses report the limit
// with the fewest requests remaining.
import { callerKey, type LimitRule } from '../../limits/rule.js'
import type { LimitOptions } from '../../options.js'
import type { Route } from '../../route.js'
import { IPAM_PATH } from './paths.js'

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

export function ipamLimits(options: LimitOptions): readonly LimitRule[] {
  return limitTable(options).map(ruleOf)
}

export function limitTable({ ipam }: LimitOptions): readonly IpamLimit[] {
  const perHour = (name: string, points: number, routes: IpamLimit['routes']): IpamLimit => ({
    name,
    points,
    period: 'hour',
    routes,
  })
  return [
    { name: 'ipam', points: ipam.perMinute, period: 'minute', routes: 'all', exemptsConsole: true },
    {
      name: 'ipam-dashboard',
      points: ipam.dashboardPerMinute,
      period: 'minute',
      routes: onlyRoute('GET', '/statistics/dashboard'),
    },
    perHour('ipam-reservations', ipam.reservationsPerHour, onlyRoute('POST', '/reservations')),
    perHour('ipam-shares', ipam.sharesPerHour, onlyRoute('POST', '/shares')),
    perHour('ipam-rules', ipam.rulesPerHour, onlyRoute('POST', '/notifications/rules')),
    perHour('ipam-webhooks', ipam.webhooksPerHour, onlyRoute('POST', '/webhooks')),
    perHour('ipam-bulk', ipam.bulkPerHour, onlyRoute('POST', '/bulk/tags')),
    { ...perHour('ipam-queries', ipam.queriesPerHour, isQuery), exemptsConsole: true },
  ]
}

/** The limit on new webhooks, for another API that creates them. */
export function newWebhooksLimit(
  name: string,
  { ipam }: LimitOptions,
  routes: LimitRule['routes'],
): LimitRule {
  return ruleOf({ name, points: ipam.webhooksPerHour, period: 'hour', routes })
}

function ruleOf({ name, points, period, routes, exemptsConsole }: IpamLimit): LimitRule {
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

function onlyRoute(method: Route['method'], path: string) {
  return (route: Route) => route.method === method && route.paths[0] === `${IPAM_PATH}${path}`
}

/** GET routes that need sign-in. Excludes public links, which many users may open from behind one IP address. */
function isQuery({ method, permission }: Route): boolean {
  return method === 'GET' && permission !== 'open'
}
