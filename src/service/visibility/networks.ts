// VRFs and networks as a confined caller sees them. A visible network shows all that is in it; one whose parent is
// hidden is a root.
import { type Cidr, networkRange, type Vrf } from '../../ledger/index.js'
import type { NetworkReads, Surroundings } from '../../store/index.js'
import { holdsVisible, scopedPlan } from './plan.js'
import { ifShown, type Visibility } from './visibility.js'

export function scopedNetworks(visibility: Visibility): NetworkReads {
  const { whole } = visibility
  const vrfIfShown = (vrf: Vrf | null) => (vrf !== null && visibility.showsVrf(vrf.id) ? vrf : null)
  const inIdOrder = visibility.eachUntilNextEntry((vrfId: number) =>
    [...visibility.networks(vrfId)].sort((a, b) => a.id - b.id),
  )
  const isPartlyShown = visibility.eachUntilNextEntry((id: number) => {
    const network = whole.network(id)
    return network !== null && holdsVisible(visibility, network)
  })
  return {
    plan: scopedPlan(visibility),
    vrf: id => vrfIfShown(whole.vrf(id)),
    vrfNamed: name => vrfIfShown(whole.vrfNamed(name)),
    vrfs: () => visibility.vrfIds().flatMap(id => whole.vrf(id) ?? []),
    network: id => {
      const network = whole.network(id)
      if (network === null || visibility.showsNetwork(network)) return network
      return network.isOutside && isPartlyShown(id) ? network : null
    },
    networkPage: (vrfId, page) =>
      visibility.showsWholeVrf(vrfId)
        ? whole.networkPage(vrfId, page)
        : inIdOrder(vrfId)
            .filter(({ id }) => id > page.afterId)
            .slice(0, page.limit),
    networkAt: (vrfId, address) => {
      const network = whole.networkAt(vrfId, address)
      return network !== null && visibility.showsNetwork(network) ? network : null
    },
    surroundings: (vrfId, cidr, insideMax) => surroundingsOf(visibility, vrfId, cidr, insideMax),
    nesting: id => {
      const [network, nesting] = [whole.network(id), whole.nesting(id)]
      if (network === null || nesting === null || !visibility.showsNetwork(network)) return null
      const { containing } = surroundingsOf(visibility, network.vrfId, network, 0)
      return { above: containing.length, below: nesting.below }
    },
    networksInTreeOrder: vrfId => visibility.networks(vrfId),
    statistics: ifShown(visibility, id => whole.statistics(id), null),
    figures: ifShown(visibility, id => whole.figures(id), null),
    utilization: ifShown(visibility, id => whole.utilization(id), 0),
  }
}

function surroundingsOf(
  visibility: Visibility,
  vrfId: number,
  cidr: Cidr,
  insideMax: number,
): Surroundings {
  const range = networkRange(cidr)
  if (visibility.showsSpan(vrfId, { family: cidr.family, ...range })) {
    const found = visibility.whole.surroundings(vrfId, cidr, insideMax)
    return { ...found, containing: found.containing.filter(each => visibility.showsNetwork(each)) }
  }
  const inside = [...visibility.cidrsIn(vrfId, { family: cidr.family, ...range })].flatMap(
    scope => {
      const found = visibility.whole.surroundings(vrfId, scope, insideMax)
      return found.exact ?? found.inside
    },
  )
  return { exact: null, containing: [], inside: inside.slice(0, insideMax) }
}
