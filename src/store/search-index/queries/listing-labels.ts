// A tenant, site or role as a condition on the table `listing`, and where its rows are. The query names the networks
// that have it, so that a change of a network's label rewrites no row.

import type { Database } from '../../open.js'
import { tagStart } from '../indexing/listing-row.js'
import type { ListedLabel } from '../listing-queries.js'
import { joinSql, type Sql, sql } from './conditions.js'
import { endOf, type ListingExtent } from './listing-scope.js'

type Summary = [rowCount: number, first: Uint8Array | null, last: Uint8Array | null]

export function labelCheck(label: ListedLabel): Sql {
  const { key, lookalikes } = label
  const isNoLookalike = lookalikes.map(value =>
    sql('instr(tags, ?) = 0', `${tagStart(`${key}=${value}`)}\n`),
  )
  const isOwn = joinSql([hasForm(label), ...isNoLookalike], ' AND ', '1')
  const isInherited = joinSql([sql(`${key} IS NULL`), inNetworks(label)], ' AND ', '1')
  return joinSql([isOwn, isInherited], ' OR ', '0')
}

/** @param countMax rows with a label of their own are counted up to this */
export function labelExtentOf(db: Database, label: ListedLabel, countMax: number): ListingExtent {
  const { key, forms } = label
  const networks = inNetworks(label)
  const summaryOf = ({ text, values }: Sql) => db.prepare(text).raw().get(values) as Summary
  const [inheritingCount, ...networkEnds] = summaryOf(
    sql(
      `SELECT total(count), min(first), ${endOf('max(first)')} FROM listing_blocks WHERE ${networks.text}`,
      ...networks.values,
    ),
  )
  const owners = `FROM listing INDEXED BY listing_by_${key} WHERE ${hasForm(label).text}`
  const [ownCount, ...ownEnds] = summaryOf(
    sql(
      `SELECT (SELECT count(*) FROM (SELECT 1 ${owners} LIMIT ?)), (SELECT min(first) ${owners}), (SELECT max(first) ${owners})`,
      ...[...forms, countMax, ...forms, ...forms],
    ),
  )
  const ends = [...networkEnds, ...ownEnds].filter(end => end !== null).sort(Buffer.compare)
  const anyOwner = db.prepare(`SELECT 1 FROM listing WHERE ${key} IS NOT NULL LIMIT 1`).get()
  return {
    rowCount: inheritingCount + ownCount,
    isExact: anyOwner === undefined,
    bounds: [sql('first >= ?', ends[0] ?? ''), sql('first <= ?', ends.at(-1) ?? '')],
    ids: sql(
      `SELECT id FROM listing INDEXED BY listing_by_network WHERE ${networks.text} UNION ALL SELECT id ${owners}`,
      ...networks.values,
      ...forms,
    ),
  }
}

function hasForm({ key, forms }: ListedLabel): Sql {
  return sql(`${key} IN (${forms.map(() => '?').join()})`, ...forms)
}

function inNetworks({ networkIds }: ListedLabel): Sql {
  return sql('network_id IN (SELECT value FROM json_each(?))', JSON.stringify(networkIds))
}
