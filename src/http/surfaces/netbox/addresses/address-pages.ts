// Pagination of NetBox's address list. For a VRF, a prefix, a status or a common tag, the total comes from counters.
// Text filters and rare tags use the search index, and anything else scans the networks.

import { type Allocation, type Cidr, type Network, networkRange } from '../../../../ledger/index.js'
import { allocationsAfter, upToLimit, visitInSlices } from '../../../../service/index.js'
import { cidrOf, isWithin, parseCidrSortKey, singleAddressOf } from '../cidr-fields.js'
import type { Context } from '../context.js'
import type { Page, Window } from '../lists/lists.js'
import type { ListQuery } from '../lists/query.js'
import { requestedVrfIds } from '../networks/vrf-references.js'
import { matchCounterOf } from './address-counts.js'
import { addressTerms, searchAddresses, singleAddresses } from './address-search.js'
import { addressesFrom, allocationsIn, claimsIn, networksOf } from './address-walk.js'

/** Up to this many candidates from the search index cost less than a walk through the networks. */
const FEW_CANDIDATES = 1000

/** The addresses that may match the filters. A null item only lets the caller pause for other work. */
export async function candidateAddresses(
  context: Context,
  filters: ListQuery['filters'],
): Promise<Iterable<Allocation | null>> {
  const vrfIds = requestedVrfIds(context, filters)
  const cidrs = requestedCidrs(filters)
  const groups = cidrs === null ? [...(await addressTerms(filters, context))] : []
  if (groups.length > 0 && filters.has('vrf_id'))
    groups.push(vrfIds.map(id => ({ type: 'vrf', id })))
  const indexHits = await searchAddresses(context, { groups, order: 'address' })
  return indexHits ?? claimsIn(context, vrfIds, cidrs)
}

/** The CIDRs that the filters restrict the list to, or null if there are none. @throws WrongValue */
function requestedCidrs(filters: ListQuery['filters']): readonly Cidr[] | null {
  const addresses = filters.get('address')?.map(singleAddressOf)
  return addresses ?? filters.get('parent')?.map(cidrOf) ?? null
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
  const { countIn, indexedCount } = counter
  const { call, reads } = context
  const vrfIds = requestedVrfIds(context, filters)
  const [cidr = null] = parents
  const uncounted: Network[] = []
  let uncountedRows = 0
  let rejectedRowsMax = 0
  let total = 0
  let hasPartialNetwork = false
  // visitInSlices yields to the event loop between batches, so a long scan does not block other requests.
  await visitInSlices(call.access, networksIn(context, vrfIds, cidr), network => {
    if (network === null) return
    const count = reads.claimCount(network.id, 'address')
    const matchCount = countIn(network)
    if (matchCount === null) {
      uncounted.push(network)
      uncountedRows += count
    } else if (matchCount > 0) {
      total += matchCount
      rejectedRowsMax = Math.max(rejectedRowsMax, count - matchCount)
    }
    // The network is larger than the requested CIDR, so its count may be too high.
    if (count > 0 && cidr !== null && !isWithin(network, cidr)) hasPartialNetwork = true
  })
  // To find a rare tag in a large network, the walk would read more rows than the index proposes.
  if (hasPartialNetwork || uncountedRows + rejectedRowsMax > indexedCount) return null
  await visitInSlices(call.access, addressesIn(context, uncounted), address => {
    if (matches(address)) total += 1
  })
  const items: Allocation[] = []
  if (window.skip >= total) return { items, total }
  // `window.after` is the sort key of the last address on the previous page.
  const after = window.after === null ? null : parseCidrSortKey(String(window.after[0]))
  const rows = addressesFrom(reads, vrfIds, { after, skip: window.skip, cidr, matches, countIn })
  await visitInSlices(call.access, upToLimit(rows, items, window.count), item => {
    if (item !== null) items.push(item)
  })
  return { items, total }
}

/** Yields null for each VRF, so the caller can pause even when many are empty. */
function* networksIn(
  { reads }: Context,
  vrfIds: readonly number[],
  cidr: Cidr | null,
): Generator<Network | null> {
  for (const vrfId of vrfIds) {
    yield null
    yield* networksOf(reads, vrfId, cidr)
  }
}

function* addressesIn({ reads }: Context, networks: readonly Network[]): Generator<Allocation> {
  for (const network of networks)
    yield* allocationsIn(reads, network.id, 'address', networkRange(network))
}
