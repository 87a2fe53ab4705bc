// Ranks regions (10.X.Y.0/24 networks) by a search's sort keys, so that hosts can be sorted by their region. Ties share
// a rank.
import { type HostQuery, sortInSlices, visitInSlices } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import type { RegionHit } from './region-hit.js'
import {
  compareValues,
  type SearchOrder,
  type SortKey,
  type SortValue,
  valueIn,
} from './search-order.js'

/** `ranks[i]` is the rank of value i; `count` is the number of distinct values. */
type Ranking = { readonly ranks: readonly number[]; readonly count: number }

/**
 * @param hits the regions that the search found
 * @returns two parallel arrays: `keys` identifies each region as X · 256 + Y, and `ranks` has its rank
 * @throws ClientGone
 */
export async function rankRegions(
  call: Call,
  hits: readonly RegionHit[],
  { keys: sortKeys }: SearchOrder,
): Promise<NonNullable<HostQuery['regions']>> {
  const [firstKey, ...laterKeys] = sortKeys
  let ranking =
    firstKey === undefined
      ? { ranks: hits.map(() => 0), count: 1 }
      : await rankByKey(call, hits, firstKey)
  for (const key of laterKeys) {
    const { ranks, count } = await rankByKey(call, hits, key)
    // Combines the two ranks into one number, in which the earlier sort key dominates.
    const combined = ranking.ranks.map((rank, index) => rank * count + (ranks[index] ?? 0))
    ranking = await rankValues(call, combined, compareValues)
  }
  return {
    keys: Uint16Array.from(hits, ({ key }) => key),
    ranks: Uint16Array.from(ranking.ranks),
  }
}

async function rankByKey(
  call: Call,
  hits: readonly RegionHit[],
  { field, descending }: SortKey,
): Promise<Ranking> {
  const values: SortValue[] = []
  await visitInSlices(call.access, hits, hit => values.push(valueIn(hit, field)))
  const compare = (left: SortValue, right: SortValue) =>
    descending ? compareValues(right, left) : compareValues(left, right)
  return rankValues(call, values, compare)
}

async function rankValues<Value extends SortValue>(
  call: Call,
  values: readonly Value[],
  compare: (left: Value, right: Value) => number,
): Promise<Ranking> {
  const distinct = new Set<Value>()
  await visitInSlices(call.access, values, value => distinct.add(value))
  const sorted = await sortInSlices(call.access, [...distinct], compare)
  const rankOfValue = new Map<Value, number>()
  await visitInSlices(call.access, sorted, value => rankOfValue.set(value, rankOfValue.size))
  const ranks: number[] = []
  await visitInSlices(call.access, values, value => ranks.push(rankOfValue.get(value) ?? 0))
  return { ranks, count: sorted.length }
}
