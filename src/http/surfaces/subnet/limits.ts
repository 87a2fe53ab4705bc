// The rate limits of /api, counted per node. `routes: 'named'` applies a limit only to routes whose `limit` is its
// name. Failed logins are limited cluster-wide by the sign-in code.
import { callerKey, type LimitRule } from '../../limits/rule.js'
import type { LimitOptions } from '../../options.js'

export function officeLimits({ api, search, download }: LimitOptions): readonly LimitRule[] {
  return [
    { name: 'api', ...api, key: callerKey, routes: 'all' },
    { name: 'search', ...search, key: callerKey, routes: 'named' },
    { name: 'export', ...download, key: callerKey, routes: 'named' },
  ]
}
