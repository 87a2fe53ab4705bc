// VRFs and networks as a confined caller sees them. A visible network shows all that is in it; one whose parent is
// hidden is a root.
import { type Cidr, networkRange, type Vrf } from '../../ledger/index.js'
import type { NetworkReads, Surroundings } from '../../store/index.js'
import { holdsVisible, scopedPlan } from './plan.js'
import { ifShown, type Sight } from './visibility.js'

export function scopedNetworks(sight: Sight): NetworkReads {
  const { whole } = sight
  const vrfIfShown = (vrf: Vrf | null) => (vrf !== null && sight.showsVrf(vrf.id) ? vrf : null)
  const inIdOrder = sight.eachUntilNextEntry((vrfId: number) =>
    [...sight.networks(vrfId)].sort((a, b) => a.id - b.id),
  )
  const isPartlyShown = sight.eachUntilNextEntry((id: number) => {
    const network = whole.network(id)
    return network !== null && holdsVisible(sight, network)
  })
  return {
    plan: scopedPlan(sight),
    vrf: id => vrfIfShown(whole.vrf(id)),
    vrfNamed: name => vrfIfShown(whole.vrfNamed(name)),
    vrfs: () => sight.vrfIds().flatMap(id => whole.vrf(id) ?? []),
    network: id => {
      const network = whole.network(id)
      if (network === null || sight.showsNetwork(network)) return network
      return network.isOutside && isPartlyShown(id) ? network : null
    },
    networkPage: (vrfId, page) =>
      sight.showsWholeVrf(vrfId)
        ? whole.networkPage(vrfId, page)
        : inIdOrder(vrfId)
            .filter(({ id }) => id > page.afterId)
            .slice(0, page.limit),
    networkAt: (vrfId, address) => {
      const network = whole.networkAt(vrfId, address)
      return network !== null && sight.showsNetwork(network) ? network : null
    },
    surroundings: (vrfId, cidr, insideMax) => surroundingsOf(sight, vrfId, cidr, insideMax),
    nesting: id => {
      const [network, nesting] = [whole.network(id), whole.nesting(id)]
      if (network === null || nesting === null || !sight.showsNetwork(network)) return null
      const { containing } = surroundingsOf(sight, network.vrfId, network, 0)
      return { above: containing.length, below: nesting.below }
    },
    networksInTreeOrder: vrfId => sight.networks(vrfId),
    statistics: ifShown(sight, id => whole.statistics(id), null),
    figures: ifShown(sight, id => whole.figures(id), null),
    utilization: ifShown(sight, id => whole.utilization(id), 0),
  }
}

function surroundingsOf(sight: Sight, vrfId: number, cidr: Cidr, insideMax: number): Surroundings {
  const range = networkRange(cidr)
  if (sight.showsSpan(vrfId, { family: cidr.family, ...range })) {
    const found = sight.whole.surroundings(vrfId, cidr, insideMax)
    return { ...found, containing: found.containing.filter(each => sight.showsNetwork(each)) }
  }
  const inside = [...sight.cidrsIn(vrfId, { family: cidr.family, ...range })].flatMap(scope => {
    const found = sight.whole.surroundings(vrfId, scope, insideMax)
    return found.exact ?? found.inside
  })
  return { exact: null, containing: [], inside: inside.slice(0, insideMax) }
}
