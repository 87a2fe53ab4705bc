// A confined caller's scope as SQL. The table `listing` decides for every search, as it has the VRF, the network and
// both ends of each row. Values are written into the text, since a scope may have more than SQLite has parameters.
import { type Cidr, lastAddress } from '../../ledger/index.js'
import type { FinderScope } from '../finder-queries.js'
import { type Condition, type Sql, sql } from './conditions.js'
import { KINDS, listingKey } from './listing-row.js'
import { DEFAULT_VRF } from './occupant.js'
import { addressKey, ipv4Id, lastRowIdOfAddress } from './row-keys.js'

/** A block is a /24 or a /64; `listing_blocks` counts the rows of each. */
export const BLOCK_BITS = { 4: 24, 6: 64 } as const
/** With more CIDRs than this, a search takes its candidates from its words. */
const SOURCES_MAX = 50

export const blob = (bytes: Uint8Array): string => `x'${Buffer.from(bytes).toString('hex')}'`
export const endsOf = (cidr: Cidr): bigint[] => [cidr.first, lastAddress(cidr)]

/** Tests a row of `listing`; with `ofBlocks`, whether a row of `listing_blocks` may have such rows. */
export function scopeCheck({ vrfIds, cidrs, parentIds }: FinderScope, ofBlocks = false): Sql {
  const boundsOf = (cidr: Cidr) => {
    const bytes = ofBlocks ? 1 + BLOCK_BITS[cidr.family] / 8 : undefined
    return endsOf(cidr).map(end => blob(listingKey(cidr.family, end).subarray(0, bytes)))
  }
  const parts = [...cidrs].map(([vrfId, list]) => `WHEN ${vrfId} THEN ${inAny(list.map(boundsOf))}`)
  const inCidrs = parts.length === 0 ? '0' : `CASE vrf_id ${parts.join(' ')} ELSE 0 END`
  return sql(`vrf_id IN (${[...vrfIds]}) OR (${inCidrs} AND network_id NOT IN (${parentIds}))`)
}

/** A binary search. @param bounds sorted pairs of literals */
function inAny(bounds: readonly (readonly string[])[]): string {
  const middle = bounds.length >> 1
  const [first, last] = bounds[middle] ?? []
  if (first === undefined) return '0'
  if (middle === 0) return `(first >= ${first} AND last <= ${last})`
  const [lower, upper] = [bounds.slice(0, middle), bounds.slice(middle)]
  return `CASE WHEN first < ${first} THEN ${inAny(lower)} ELSE ${inAny(upper)} END`
}

/** @param id SQL for a row id of `listing` */
export function isListedIn(scope: FinderScope, id: string): string {
  return `EXISTS (SELECT 1 FROM listing WHERE listing.id = ${id} AND (${scopeCheck(scope).text}))`
}

/** For the table `occupants`. Gateways never match, as `listing` has none. */
export function scopeCondition(scope: FinderScope): Condition {
  const check = sql(isListedIn(scope, `o.ref * ${KINDS} + o.kind`))
  const cidrs = scope.cidrs.get(DEFAULT_VRF) ?? []
  if (scope.vrfIds.has(DEFAULT_VRF) || cidrs.length > SOURCES_MAX) return { check, sources: null }
  const ids = cidrs.map(cidr => {
    if (cidr.family === 6) {
      const keys = endsOf(cidr).map(end => addressKey(6, end))
      return sql('SELECT id FROM occupants WHERE first BETWEEN ? AND ?', ...keys)
    }
    const bounds = [ipv4Id(cidr.first, 0), lastRowIdOfAddress(lastAddress(cidr))]
    return sql('SELECT id FROM occupants WHERE id BETWEEN ? AND ?', ...bounds)
  })
  return { check, sources: { words: null, ids } }
}
