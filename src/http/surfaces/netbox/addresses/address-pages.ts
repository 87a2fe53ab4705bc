// Pagination of NetBox's address list. For a VRF, a prefix, a status or a common tag, the total comes from counters.
// Text filters and rare tags use the search index, and anything else scans the networks.

import { type Allocation, type Cidr, type Network, networkRange } from '../../../../ledger/index.js'
import { allocationsAfter, upToLimit, visitInSlices } from '../../../../service/index.js'
import { cidrOf, parseCidrSortKey, singleAddressOf } from '../cidr-fields.js'
import type { Context } from '../context.js'
import { WrongValue } from '../errors.js'
import { integerText } from '../lists/filter-values.js'
import { byPredicate, type Filter } from '../lists/filters.js'
import type { Page, Window } from '../lists/lists.js'
import type { ListQuery } from '../lists/query.js'
import { requestedVrfIds } from '../networks/vrf-references.js'
import { countMatchesIn, matchCounterOf } from './address-counts.js'
import { addressTerms, searchAddresses, singleAddresses } from './address-search.js'
import { tallyMatches } from './address-tallies.js'
import { addressesFrom, allocationsIn, claimsIn } from './address-walk.js'

/** Up to this many candidates from the search index cost less than a walk through the networks. */
const FEW_CANDIDATES = 1000

/** The addresses that may match the filters. A null item only lets the caller pause for other work. */
export async function candidateAddresses(
  context: Context,
  filters: ListQuery['filters'],
): Promise<Iterable<Allocation | null>> {
  const vrfIds = requestedVrfIds(context, filters)
  const cidrs = requestedCidrs(filters, context)
  const groups = cidrs === null ? [...(await addressTerms(filters, context))] : []
  if (groups.length > 0 && filters.has('vrf_id'))
    groups.push(vrfIds.map(id => ({ type: 'vrf', id })))
  const indexHits = await searchAddresses(context, { groups, order: 'address' })
  return indexHits ?? claimsIn(context, vrfIds, cidrs)
}

/** The CIDRs that the filters restrict the list to, or null if there are none. @throws WrongValue */
function requestedCidrs(filters: ListQuery['filters'], context: Context): readonly Cidr[] | null {
  return (
    filters.get('address')?.map(singleAddressOf) ??
    filters.get('parent')?.map(cidrOf) ??
    filters.get('prefix_id')?.map(id => prefixWithId(id, context)) ??
    null
  )
}

/** The addresses inside a prefix, in its VRF. NetBox ignores this filter, but Foreman sends it. */
export const prefixIdFilter: Filter<Allocation> = byPredicate((id, context) => {
  const prefix = prefixWithId(id, context)
  const range = networkRange(prefix)
  return ({ vrfId, family, first }) =>
    vrfId === prefix.vrfId &&
    family === prefix.family &&
    range.first <= first &&
    first <= range.last
})

/** An unknown prefix is refused, because a client would take an empty list to mean that an address is free. */
function prefixWithId(id: string, { reads }: Context): Network {
  const network = reads.network(Number(integerText(id)))
  if (network === null || network.isOutside)
    throw new WrongValue('There is no prefix with this id.')
  return network
}

/** The addresses that may match the filters, in id order, starting at id `from`. */
export async function inIdOrder(
  from: number,
  context: Context,
  filters: ListQuery['filters'],
): Promise<Iterable<Allocation | null>> {
  const groups = await addressTerms(filters, context)
  const indexHits = await searchAddresses(context, { groups, order: 'id', afterId: from - 1 })
  return indexHits ?? singleAddresses(allocationsAfter(from - 1, context.call.view))
}

/** Fast path that takes the total from per-network counters. @returns null if it does not apply or is slower */
export async function pageFromCounters(
  filters: ListQuery['filters'],
  window: Window,
  context: Context,
  matches: (address: Allocation) => boolean,
): Promise<Page<Allocation> | null> {
  const parents = filters.get('parent')?.map(cidrOf) ?? []
  const counter = parents.length > 1 ? null : await matchCounterOf(filters, context)
  if (counter === null || counter.indexedCount <= FEW_CANDIDATES) return null
  const { filter, indexedCount } = counter
  const { call, reads } = context
  const vrfIds = requestedVrfIds(context, filters)
  const [cidr = null] = parents
  const tally = await tallyMatches(call.access, filter, vrfIds, cidr)
  const { uncounted, uncountedRows, rejectedRowsMax, hasPartialNetwork } = tally
  let { total } = tally
  // To find a rare tag in a large network, the walk would read more rows than the index proposes.
  if (hasPartialNetwork || uncountedRows + rejectedRowsMax > indexedCount) return null
  await visitInSlices(call.access, addressesIn(context, uncounted), address => {
    if (matches(address)) total += 1
  })
  const items: Allocation[] = []
  if (window.skip >= total) return { items, total }
  // `window.after` is the sort key of the last address on the previous page.
  const after = window.after === null ? null : parseCidrSortKey(String(window.after[0]))
  const countIn = (network: Network) => countMatchesIn(network, filter, call.access)
  const rows = addressesFrom(reads, vrfIds, { after, skip: window.skip, cidr, matches, countIn })
  await visitInSlices(call.access, upToLimit(rows, items, window.count), item => {
    if (item !== null) items.push(item)
  })
  return { items, total }
}

function* addressesIn({ reads }: Context, networks: readonly Network[]): Generator<Allocation> {
  for (const network of networks)
    yield* allocationsIn(reads, network.id, 'address', networkRange(network))
}
