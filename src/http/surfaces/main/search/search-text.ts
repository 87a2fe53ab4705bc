// What the search and the export's filter share: the search text, and which networks it finds.
import { Type } from '@sinclair/typebox'
import type { Network, Vrf } from '../../../../ledger/index.js'
import { matchesTerms, type SearchTerms, searchableNetwork } from '../../../../service/index.js'

export const searchText = Type.String({ minLength: 1, maxLength: 200 })

type NetworkMatcher = (network: Network, vrf: Vrf, moreTexts?: readonly string[]) => boolean

export function networkMatcher(terms: SearchTerms): NetworkMatcher {
  return (network, vrf, moreTexts = []) => {
    const vlan = network.subnet?.vlanId ? `vlan ${network.subnet.vlanId}` : ''
    return matchesTerms(searchableNetwork(network, vrf.name, vlan, ...moreTexts), terms)
  }
}
