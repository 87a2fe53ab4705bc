// Filters and sorts subnets in memory, yielding to other requests during the scan.

import { DEFAULT_VRF_ID, type Network } from '../../../../ledger/index.js'
import {
  matchesTerms,
  networksForTerms,
  networksIn,
  type SearchTerms,
  searchableNetwork,
  searchTerms,
  upToLimit,
  visitInSlices,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import type { PagedList, Rows, Window } from '../../../lists/stable-pagination.js'
import { tagMatcher } from '../../../lists/tag-filter.js'
import type { SubnetListParams } from './subnets-schemas.js'

type SubnetReader = PagedList<Network, number>['read']

/** Call `call.awaitRead()` first. @returns a function that reads a part of the list */
export async function findSubnets(call: Call, query: SubnetListParams): Promise<SubnetReader> {
  const { search = '', vlan_id, tags, sort, order } = query
  const isFiltered = search !== '' || vlan_id !== undefined || tags !== undefined
  if (!isFiltered && sort !== 'id' && order !== 'desc') return window => readFromTree(call, window)
  const matches = filterOf(query)
  const candidates = await networksForTerms(call.access, searchTerms(search))
  const found: Network[] = []
  await visitInSlices(
    call.access,
    networksIn(call.view.reads, DEFAULT_VRF_ID, candidates),
    network => {
      if (matches(network)) found.push(network)
    },
  )
  if (sort === 'id') found.sort((left, right) => left.id - right.id)
  if (order === 'desc') found.reverse()
  return ({ skip, limit }) => ({ rows: found.slice(skip, skip + limit), total: found.length })
}

/** Walks the tree only as far as the window reaches. */
async function readFromTree(call: Call, { skip, limit }: Window): Promise<Rows<Network, number>> {
  const { reads } = call.view
  const first: Network[] = []
  const networks = upToLimit(reads.networksInTreeOrder(DEFAULT_VRF_ID), first, skip + limit)
  await visitInSlices(call.access, networks, network => first.push(network))
  return { rows: first.slice(skip), total: reads.plan.networkCount(DEFAULT_VRF_ID) }
}

function filterOf({ search = '', vlan_id, tags }: SubnetListParams) {
  const terms = searchTerms(search)
  const hasTag = tagMatcher(tags)
  return (network: Network) =>
    (vlan_id === undefined || network.subnet?.vlanId === vlan_id) &&
    hasTag(network.tags) &&
    (search === '' || hasTerms(network, terms))
}

/** Part of a CIDR must be its beginning, or begin with a dot. */
function hasTerms(network: Network, terms: SearchTerms): boolean {
  const item = searchableNetwork(network)
  return (
    matchesTerms(item, terms) &&
    terms.words.every(
      word =>
        word.type !== 'text' ||
        word.text.startsWith('.') ||
        item.label.startsWith(word.text) ||
        matchesTerms({ ...item, label: '' }, { words: [word], vlanId: null }),
    )
  )
}
