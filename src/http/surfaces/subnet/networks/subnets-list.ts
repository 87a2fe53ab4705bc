// Filters and sorts subnets in memory, yielding to other requests during the scan.

import { DEFAULT_VRF_ID, type Network } from '../../../../ledger/index.js'
import {
  matchesTerms,
  type SearchTerms,
  searchableNetwork,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { tagMatcher } from '../../../lists/tag-filter.js'
import type { SubnetListParams } from './subnets-schemas.js'

/** Call `call.awaitRead()` first. */
export async function findSubnets(call: Call, query: SubnetListParams): Promise<Network[]> {
  const matches = filterOf(query)
  const found: Network[] = []
  await visitInSlices(call.access, call.view.reads.networksInTreeOrder(DEFAULT_VRF_ID), network => {
    if (matches(network)) found.push(network)
  })
  if (query.sort === 'id') found.sort((left, right) => left.id - right.id)
  if (query.order === 'desc') found.reverse()
  return found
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
