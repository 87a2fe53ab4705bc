// Ranks regions, so that hosts can be sorted by their region. Ties share a rank.
import type { HostQuery } from '../../../store/index.js'
import type { Call } from '../../call.js'
import { visitInSlices } from '../../lists/slices.js'
import { sortInSlices } from '../../lists/sort-in-slices.js'
import type { RegionHit } from './region-hit.js'
import {
  compareValues,
  type SearchOrder,
  type SortKey,
  type SortValue,
  valueIn,
} from './search-order.js'

/** Rank of each value among the distinct ones. */
type Ranking = { readonly of: readonly number[]; readonly count: number }

/** @throws ClientGone */
export async function ranked(
  call: Call,
  hits: readonly RegionHit[],
  { keys }: SearchOrder,
): Promise<NonNullable<HostQuery['regions']>> {
  const [first, ...rest] = keys
  let ranks =
    first === undefined ? { of: hits.map(() => 0), count: 1 } : await rankByKey(call, hits, first)
  for (const key of rest) {
    const { of, count } = await rankByKey(call, hits, key)
    // Combines two ranks into one number.
    const both = ranks.of.map((rank, at) => rank * count + (of[at] ?? 0))
    ranks = await rankValues(call, both, compareValues)
  }
  return {
    keys: Uint16Array.from(hits, ({ key }) => key),
    ranks: Uint16Array.from(ranks.of),
  }
}

async function rankByKey(
  call: Call,
  hits: readonly RegionHit[],
  { field, descending }: SortKey,
): Promise<Ranking> {
  const values: SortValue[] = []
  await visitInSlices(call, hits, hit => values.push(valueIn(hit, field)))
  const compare = (one: SortValue, other: SortValue) =>
    descending ? compareValues(other, one) : compareValues(one, other)
  return rankValues(call, values, compare)
}

async function rankValues<Value extends SortValue>(
  call: Call,
  values: readonly Value[],
  compare: (one: Value, other: Value) => number,
): Promise<Ranking> {
  const distinct = new Set<Value>()
  await visitInSlices(call, values, value => distinct.add(value))
  const sorted = await sortInSlices(call, [...distinct], compare)
  const places = new Map<Value, number>()
  await visitInSlices(call, sorted, value => places.set(value, places.size))
  const of: number[] = []
  await visitInSlices(call, values, value => of.push(places.get(value) ?? 0))
  return { of, count: sorted.length }
}
