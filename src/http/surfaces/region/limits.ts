// Rate limits for `/ipam`: one per minute overall, and one per hour for each operation. Responses report the limit
// with the fewest requests remaining.

import { type IpamLimit, ruleOf } from '../../limits/ipam-rules.js'
import type { LimitRule } from '../../limits/rule.js'
import type { LimitOptions } from '../../options.js'
import type { Route } from '../../route.js'
import { IPAM_PATH } from './paths.js'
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

function onlyRoute(method: Route['method'], path: string) {
  return (route: Route) => route.method === method && route.paths[0] === `${IPAM_PATH}${path}`
}

/** GET routes that need sign-in. Excludes public links, which many users may open from behind one IP address. */
function isQuery({ method, permission }: Route): boolean {
  return method === 'GET' && permission !== 'open'
}
