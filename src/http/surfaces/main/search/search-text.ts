// What the search and the export's filter share: the search text, and which networks it finds.
import { Type } from '@sinclair/typebox'
import type { Network, Vrf } from '../../../../ledger/index.js'
import { matchesTerms, type SearchTerms, searchableNetwork } from '../../../../service/index.js'

export const searchText = Type.String({ minLength: 1, maxLength: 200 })

export function networkMatcher(terms: SearchTerms): (network: Network, vrf: Vrf) => boolean {
  return (network, vrf) => {
    const vlan = network.subnet?.vlanId ? `vlan ${network.subnet.vlanId}` : ''
    return matchesTerms(searchableNetwork(network, vrf.name, vlan), terms)
  }
}
