// Decides which query parameters must not be empty. An empty filter would count as absent, so a script with an unset
// variable would get every object. The APIs that imitate another product keep that product's convention.
import type { Route } from '../route.js'

/** Free-text search, and the parameters that only page, sort or format a response. */
const MAY_BE_EMPTY: ReadonlySet<string> = new Set([
  ...['q', 'limit', 'cursor', 'after', 'from', 'start', 'page', 'size', 'count', 'top'],
  ...['sort', 'group_by', 'columns', 'format', 'encoding', 'level', 'freshness', 'min_revision'],
])
/** The other parameters of a write are options, which an empty value leaves at their defaults. */
const FILTERS_OF_WRITES: readonly string[] = ['vrf', 'holder']
/** Its parameters describe a DHCP client, which may have sent empty options. */
const EXPLAIN_PATH = '/api/v1/dhcp/explain'

/** Whether the parameter of this route selects objects, and is therefore refused if it is empty. */
export function needsValue({ method, paths: [path] }: Route, name: string): boolean {
  if (!path.startsWith('/api/v1/')) return false
  if (method !== 'GET') return FILTERS_OF_WRITES.includes(name)
  if (path === EXPLAIN_PATH) return name === 'network_id' || name === 'vrf'
  return !MAY_BE_EMPTY.has(name)
}
