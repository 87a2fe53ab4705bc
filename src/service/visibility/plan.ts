// The address plan as a confined caller sees it. Only one network is ever shown in part: the one that holds what lies
// outside every network.
import {
  type AddressRange,
  type AddressUse,
  dhcpOf,
  intersectRanges,
  type Network,
  networkRange,
  type Occupant,
  type Range,
  type Reference,
  type SharedWire,
  wirePlaceOf,
} from '../../ledger/index.js'
import type { PlanReads } from '../../store/index.js'
import { occupantPages } from '../addresses/addresses.js'
import { closed, ifShown, type Sight } from './visibility.js'

const UNUSED: AddressUse = { kind: 'free', network: null, occupant: null, range: null }

export function scopedPlan(sight: Sight): PlanReads {
  const { whole } = sight
  const { plan } = whole
  const isShown = (network: Network) => sight.showsNetwork(network)
  const shown = (networks: readonly Network[]) => networks.filter(isShown)
  const rangeIfShown = (range: Range | null) => (range && sight.showsContent(range) ? range : null)
  const wireAsSeen = (wire: SharedWire | null): SharedWire | null => {
    const networks = shown(wire?.networks ?? [])
    const named = networks.flatMap(network => dhcpOf(network)?.sharesWireWith ?? [])
    return networks.length === 0 ? null : { networks, places: named.map(wirePlaceOf) }
  }
  const useOf: PlanReads['useOf'] = (vrfId, address) => {
    const use = plan.useOf(vrfId, address)
    if (use.network !== null) return sight.showsNetwork(use.network) ? use : UNUSED
    const range = rangeIfShown(use.range)
    return { ...(use.occupant && sight.showsOccupant(use.occupant) ? use : UNUSED), range }
  }
  const byVlanNumber = sight.untilNextEntry(() => {
    const groups = new Map<number, Network[]>()
    for (const id of sight.networkIds().toSorted((a, b) => a - b)) {
      const network = whole.network(id)
      const vlanId = network?.subnet?.vlanId
      if (network === null || !vlanId) continue
      const group = groups.get(vlanId) ?? []
      group.push(network)
      groups.set(vlanId, group)
    }
    return groups
  })
  return {
    useOf,
    sightings: scopedSightings(sight),
    occupants: (id, range) => {
      const network = whole.network(id)
      if (network === null || sight.showsNetwork(network)) return plan.occupants(id, range)
      const found: Occupant[] = []
      for (const occupant of occupantsOutside(sight, network, range))
        if (found.push(occupant) >= range.limit) break
      return found
    },
    range: id => rangeIfShown(plan.range(id)),
    rangesOf: (id, within, limit) => {
      const network = whole.network(id)
      if (network === null || sight.showsNetwork(network)) return plan.rangesOf(id, within, limit)
      return rangesOutside(sight, network, within).slice(0, limit)
    },
    // A confined caller's ranges are found through the visible networks.
    allRanges: closed(sight),
    rangeAt: (vrfId, address) => useOf(vrfId, address).range,
    rangeFullness: id => rangeIfShown(plan.range(id)) && plan.rangeFullness(id),
    freeInRange: (id, from) => (rangeIfShown(plan.range(id)) ? plan.freeInRange(id, from) : []),
    nextFreeInRange: id => (rangeIfShown(plan.range(id)) ? plan.nextFreeInRange(id) : []),
    referencesTo: (vrfId, address, limit, isWanted = () => true) =>
      plan.referencesTo(vrfId, address, limit, one => showsReference(sight, one) && isWanted(one)),
    leasesOutsideRanges: ifShown(sight, plan.leasesOutsideRanges.bind(plan), 0),
    fullness: ifShown(sight, plan.fullness.bind(plan), null),
    offered: ifShown(sight, plan.offered.bind(plan), []),
    nextFree: ifShown(sight, plan.nextFree.bind(plan), []),
    freeBlocks: ifShown(sight, plan.freeBlocks.bind(plan), []),
    firstThingIn: (vrfId, cidr) => {
      const isSeen = sight.showsSpan(vrfId, { family: cidr.family, ...networkRange(cidr) })
      return isSeen ? plan.firstThingIn(vrfId, cidr) : null
    },
    networksMatching: (filter, options) => shown(plan.networksMatching(filter, options)),
    // A visible network shows the tenant and site that it inherits, even from a hidden parent.
    labelOf: ifShown(sight, plan.labelOf.bind(plan), null),
    wantedLabel: (key, text) => plan.wantedLabel(key, text),
    networksLabelled: label => shown(plan.networksLabelled(label)),
    outsideNetworks: vrfId =>
      plan
        .outsideNetworks(vrfId)
        .filter(network => sight.showsNetwork(network) || holdsVisible(sight, network)),
    allOutsideNetworks: vrfId =>
      plan
        .allOutsideNetworks(vrfId)
        .filter(network => sight.showsNetwork(network) || holdsVisible(sight, network)),
    // Asked only about the network of something visible.
    isOutside: id => plan.isOutside(id),
    vlanOf: network => {
      const vlan = plan.vlanOf(network)
      return vlan !== null && sight.showsPool(vlan.pool.id) ? vlan : null
    },
    networksInVlan: claim =>
      sight.showsPool(claim.poolId) ? shown(plan.networksInVlan(claim)) : [],
    networksWithVlanNumber: vlanId => byVlanNumber().get(vlanId) ?? [],
    poolsWithVlanNumber: vlanId =>
      plan.poolsWithVlanNumber(vlanId).filter(({ id }) => sight.showsPool(id)),
    numberPools: kinds => plan.numberPools(kinds).filter(({ id }) => sight.showsPool(id)),
    imported: ifShown(sight, plan.imported.bind(plan), []),
    hasClients: ifShown(sight, plan.hasClients.bind(plan), false),
    dhcpLeaseCount: ifShown(sight, plan.dhcpLeaseCount.bind(plan), 0),
    servingNetwork: id => shown([plan.servingNetwork(id) ?? []].flat())[0] ?? null,
    scopes: () => shown(plan.scopes()),
    wireOf: ifShown(sight, (id: number) => wireAsSeen(plan.wireOf(id)), null),
    wireNaming: address => wireAsSeen(plan.wireNaming(address)),
    networkChangesOf: closed(sight),
    // Asked only about an allocation that is visible.
    promisesOf: (claim, nowMs) => plan.promisesOf(claim, nowMs),
    // Only the DHCP and DNS servers ask.
    claimsOfClient: closed(sight),
    isServerOfHost: closed(sight),
    isChosenLast: closed(sight),
    unreferencedInRange: closed(sight),
    isKnownMac: closed(sight),
    hostsAt: closed(sight),
    takenOver: closed(sight),
    previewDeletion: closed(sight),
    // `Access` gives dry runs and stored outcomes, with the caller's rights.
    storedOutcome: closed(sight),
    preview: closed(sight),
    isLongPreview: closed(sight),
    effectsOf: closed(sight),
    subnetRefusal: closed(sight),
  }
}

function showsReference(sight: Sight, reference: Reference): boolean {
  if (reference.kind === 'record') return sight.showsZone(reference.record.zoneId)
  if (reference.kind === 'scope') return sight.showsNetwork(reference.network)
  return sight.showsContent(reference.host)
}

/** A sighting is shown with the innermost network around it. */
function scopedSightings(sight: Sight): PlanReads['sightings'] {
  const { whole } = sight
  const { sightings } = whole.plan
  const isShown = (network: Network | null) => network !== null && sight.showsNetwork(network)
  return {
    at: (vrfId, address) =>
      isShown(whole.networkAt(vrfId, address)) ? sightings.at(vrfId, address) : null,
    page: (vrfId, span, limit) =>
      sight.showsSpan(vrfId, span)
        ? sightings
            .page(vrfId, span, limit)
            .filter(({ family, address: value }) =>
              isShown(whole.networkAt(vrfId, { family, value })),
            )
        : [],
    scan: ifShown(sight, sightings.scan.bind(sightings), null),
    scans: () =>
      sight
        .networkIds()
        .flatMap(id => sightings.scan(id) ?? [])
        .sort((a, b) => a.networkId - b.networkId),
    discovered: ifShown(sight, sightings.discovered.bind(sightings), []),
    // Only the nodes themselves ask.
    seenBefore: closed(sight),
    silent: closed(sight),
    discoveredWithMac: closed(sight),
  }
}

/** Whether any address or range in the scope lies outside every network. */
export function holdsVisible(sight: Sight, network: Network): boolean {
  for (const { kind } of occupantsOutside(sight, network)) if (kind !== 'reservation') return true
  return rangesOutside(sight, network).length > 0
}

/** What is visible of a network that is not shown whole, in address order. */
export function* occupantsOutside(
  sight: Sight,
  network: Network,
  within?: AddressRange,
): Generator<Occupant> {
  for (const part of partsInScope(sight, network, within))
    for (const page of occupantPages(sight.whole, network.id, part))
      yield* page.filter(occupant => sight.showsOccupant(occupant))
}

function rangesOutside(sight: Sight, network: Network, within?: AddressRange): Range[] {
  return partsInScope(sight, network, within)
    .flatMap(part => sight.whole.plan.rangesOf(network.id, part))
    .filter(range => sight.showsContent(range))
}

/** None for a real network: a scope never covers a parent's own addresses. */
function partsInScope(
  sight: Sight,
  network: Network,
  within = networkRange(network),
): AddressRange[] {
  if (!network.isOutside) return []
  const cidrs = sight.cidrsIn(network.vrfId, { ...within, family: network.family })
  return [...cidrs].flatMap(cidr => intersectRanges(networkRange(cidr), within) ?? [])
}
