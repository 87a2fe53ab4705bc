// A confined caller's scope as SQL. The table `listing` decides for every search, as it has the VRF, the network and
// both ends of each row. The scope must have been loaded (scope-table.ts).
import { lastAddress } from '../../../ledger/index.js'
import { KINDS } from '../indexing/listing-row.js'
import { DEFAULT_VRF } from '../occupant.js'
import { addressKey, ipv4Id, lastRowIdOfAddress } from '../row-keys.js'
import type { SearchIndexScope } from '../search-index-queries.js'
import { type Condition, type Sql, sql } from './conditions.js'

/** A block is a /24 or a /64; `listing_blocks` counts the rows of each. */
export const BLOCK_BITS = { 4: 24, 6: 64 } as const
/** With more CIDRs than this, a search's candidates are joined to the scope, and so must be sorted. */
const SOURCES_MAX = 50
const JOINED_SOURCES = [
  's.family = 4 AND id BETWEEN s.first_id AND s.last_id',
  's.family = 6 AND occupants.first BETWEEN substr(s.first, 2) AND substr(s.last, 2)',
].map(on =>
  sql(`SELECT id FROM scope_spans s CROSS JOIN occupants WHERE s.space = ${DEFAULT_VRF} AND ${on}`),
)

/** Tests a row of `listing`. Only the last span that starts before it can hold it. */
export function scopeCheck({ parentIds }: SearchIndexScope): Sql {
  return sql(`listing.last <= (SELECT s.last FROM scope_spans s
      WHERE s.space = listing.vrf_id AND s.first <= listing.first ORDER BY s.first DESC LIMIT 1)
    AND listing.network_id NOT IN (${parentIds})`)
}

/** @param id SQL for a row id of `listing` */
export function isListedIn(scope: SearchIndexScope, id: string): string {
  return `EXISTS (SELECT 1 FROM listing WHERE listing.id = ${id} AND (${scopeCheck(scope).text}))`
}

/** For the table `occupants`. Gateways never match, as `listing` has none. */
export function scopeCondition(scope: SearchIndexScope): Condition {
  const check = sql(isListedIn(scope, `o.ref * ${KINDS} + o.kind`))
  const cidrs = scope.cidrs.get(DEFAULT_VRF) ?? []
  if (scope.vrfIds.has(DEFAULT_VRF)) return { check, sources: null }
  if (cidrs.length > SOURCES_MAX) return { check, sources: { words: null, ids: JOINED_SOURCES } }
  const ids = cidrs.map(cidr => {
    if (cidr.family === 6) {
      const keys = [cidr.first, lastAddress(cidr)].map(end => addressKey(6, end))
      return sql('SELECT id FROM occupants WHERE first BETWEEN ? AND ?', ...keys)
    }
    const bounds = [ipv4Id(cidr.first, 0), lastRowIdOfAddress(lastAddress(cidr))]
    return sql('SELECT id FROM occupants WHERE id BETWEEN ? AND ?', ...bounds)
  })
  return { check, sources: { words: null, ids } }
}
