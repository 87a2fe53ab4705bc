// Filters and sorts subnets in memory, yielding to other requests during the scan.

import { DEFAULT_VRF_ID, formatCidr, type Network } from '../../../ledger/index.js'
import { foldCase } from '../../../lib/index.js'
import { visitInSlices } from '../../../service/index.js'
import type { Call } from '../../call.js'
import { tagMatcher } from '../../lists/tag-filter.js'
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
  const words = foldCase(search).split(/\s+/).filter(Boolean)
  const hasTag = tagMatcher(tags)
  return (network: Network) =>
    (vlan_id === undefined || network.subnet?.vlanId === vlan_id) &&
    hasTag(network.tags) &&
    (words.length === 0 || hasWords(network, words))
}

/** Whether every word is in the network's CIDR or texts. `foldCase` lowercases and normalizes text. */
function hasWords(network: Network, words: readonly string[]): boolean {
  const cidr = formatCidr(network)
  const texts = [network.description, network.subnet?.location, ...network.tags].map(text =>
    foldCase(text ?? ''),
  )
  const matchesCidr = (word: string) =>
    word.startsWith('.') ? cidr.includes(word) : cidr.startsWith(word)
  return words.every(word => matchesCidr(word) || texts.some(text => text.includes(word)))
}
