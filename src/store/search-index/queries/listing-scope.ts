// Where a scope's rows are in the table `listing`, and how many, found from the counts in `listing_blocks`.

import type { Database } from '../../open.js'
import { blockOf } from '../search-index-database.js'
import type { SearchIndexScope } from '../search-index-queries.js'
import { type Sql, sql } from './conditions.js'
import { BLOCK_BITS } from './scope-checks.js'

/** Where the rows of a scope or of a label are. */
export type ListingExtent = {
  /** For a scope, the rows of the blocks that it touches. */
  readonly rowCount: number
  /** False if `rowCount` may be too high, as for a scope that has a part of a block. */
  readonly isExact: boolean
  /** Bounds that the index by address can use: the lower one, then the upper. */
  readonly bounds: readonly Sql[]
  /** Selects the ids of those rows. */
  readonly ids: Sql
}

/** Sorts after every address of the block. */
export const endOf = (block: string) => `CAST(${block} || x'${'ff'.repeat(16)}' AS BLOB)`

/** @param vrfCheck tests `s.space`, to leave VRFs out */
export function extentOf(
  db: Database,
  scope: SearchIndexScope,
  deletedNetworks: readonly number[],
  vrfCheck = '1',
): ListingExtent {
  // Several spans may lie in one block.
  const blocks = `FROM (SELECT DISTINCT b.* FROM scope_spans s CROSS JOIN listing_blocks b
    WHERE ${vrfCheck} AND b.vrf_id = s.space AND b.first BETWEEN ${blockOf('s.first')} AND ${blockOf('s.last')}
      AND b.last <= ${blockOf('s.last')} AND b.network_id NOT IN (${[...scope.parentIds, ...deletedNetworks]}))`
  const [rowCount, first, last] = db
    .prepare(`SELECT total(count), min(first), ${endOf('max(first)')} ${blocks}`)
    .raw()
    .get() as [number, Uint8Array, Uint8Array]
  const cidrs = [...scope.cidrs.values()].flat()
  return {
    rowCount,
    isExact: cidrs.every(({ family, prefixLength }) => prefixLength <= BLOCK_BITS[family]),
    bounds: [sql('first >= ?', first), sql('first <= ?', last)],
    ids: sql(`SELECT l.id FROM (SELECT DISTINCT first ${blocks}) b
      CROSS JOIN listing l INDEXED BY listing_by_first ON l.first BETWEEN b.first AND ${endOf('b.first')}`),
  }
}
