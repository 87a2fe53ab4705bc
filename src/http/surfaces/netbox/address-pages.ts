// Pagination of NetBox's address list. For a whole VRF or prefix, the total comes from in-memory counters. Text and tag
// filters use the search index, and anything else scans the networks.

import type { Allocation, Cidr, Network } from '../../../ledger/index.js'
import { visitInSlices } from '../../../service/index.js'
import { searchAddresses } from './address-search.js'
import { addressesFrom, claimsIn, networksOf } from './address-walk.js'
import { cidrOf, isWithin, parseCidrSortKey, singleAddressOf } from './cidr-fields.js'
import type { Context } from './context.js'
import { type Page, upToLimit, type Window } from './lists.js'
import type { ListQuery } from './query.js'
import { requestedVrfIds } from './vrf-references.js'

const PAGE_ROWS = 200

/** The addresses that may match the filters. A null item only lets the caller pause for other work. */
export async function candidateAddresses(
  context: Context,
  filters: ListQuery['filters'],
): Promise<Iterable<Allocation | null>> {
  const vrfIds = requestedVrfIds(context, filters)
  const cidrs = requestedCidrs(filters)
  const indexHits = cidrs === null ? await searchAddresses(context, filters, vrfIds) : null
  return indexHits ?? claimsIn(context, vrfIds, cidrs)
}

/** The CIDRs that the filters restrict the list to, or null if there are none. @throws WrongValue */
function requestedCidrs(filters: ListQuery['filters']): readonly Cidr[] | null {
  const addresses = filters.get('address')?.map(singleAddressOf)
  return addresses ?? filters.get('parent')?.map(cidrOf) ?? null
}

/** Yields addresses in id order, starting at id `from`. */
export function* inIdOrder(from: number, { reads }: Context): Generator<Allocation> {
  for (let afterId = from - 1; ; ) {
    const rows = reads.allocationPage(
      { networkId: null, ended: false },
      { afterId, limit: PAGE_ROWS },
    )
    for (const row of rows) if (row.kind === 'address') yield row
    const last = rows.at(-1)
    if (last === undefined) return
    afterId = last.id
  }
}

/** Fast path that takes the total from per-network counters. @returns null if the filters need a scan */
export async function pageFromCounters(
  filters: ListQuery['filters'],
  window: Window,
  context: Context,
): Promise<Page<Allocation> | null> {
  const parents = filters.get('parent')?.map(cidrOf) ?? []
  const hasOnlyScopeFilters = [...filters.keys()].every(
    name => name === 'vrf_id' || name === 'parent',
  )
  if (!hasOnlyScopeFilters || parents.length > 1) return null
  const { call, reads } = context
  const vrfIds = requestedVrfIds(context, filters)
  const [cidr = null] = parents
  let [total, hasPartialNetwork] = [0, false]
  // visitInSlices yields to the event loop between batches, so a long scan does not block other requests.
  await visitInSlices(call.access, networksIn(context, vrfIds, cidr), network => {
    if (network === null) return
    const count = reads.claimCount(network.id, 'address')
    total += count
    // The network is larger than the requested CIDR, so its count may be too high.
    if (count > 0 && cidr !== null && !isWithin(network, cidr)) hasPartialNetwork = true
  })
  if (hasPartialNetwork) return null
  const items: Allocation[] = []
  if (window.skip >= total) return { items, total }
  // `window.after` is the sort key of the last address on the previous page.
  const after = window.after === null ? null : parseCidrSortKey(String(window.after[0]))
  const rows = addressesFrom(reads, vrfIds, { after, skip: window.skip, cidr })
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
