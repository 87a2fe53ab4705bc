// The address plan as a confined caller sees it. Only one network is ever shown in part: the one that holds what lies
// outside every network.
import {
  type AddressRange,
  type AddressUse,
  DEFAULT_VRF_ID,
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
import { closed, ifShown, type Visibility } from './visibility.js'

const UNUSED: AddressUse = { kind: 'free', network: null, occupant: null, range: null }

export function scopedPlan(visibility: Visibility): PlanReads {
  const { whole } = visibility
  const { plan } = whole
  const isShown = (network: Network) => visibility.showsNetwork(network)
  const shown = (networks: readonly Network[]) => networks.filter(isShown)
  const rangeIfShown = (range: Range | null) =>
    range && visibility.showsContent(range) ? range : null
  const wireAsSeen = (wire: SharedWire | null): SharedWire | null => {
    const networks = shown(wire?.networks ?? [])
    const named = networks.flatMap(network => dhcpOf(network)?.sharesWireWith ?? [])
    return networks.length === 0 ? null : { networks, places: named.map(wirePlaceOf) }
  }
  const useOf: PlanReads['useOf'] = (vrfId, address) => {
    const use = plan.useOf(vrfId, address)
    if (use.network !== null) return visibility.showsNetwork(use.network) ? use : UNUSED
    const range = rangeIfShown(use.range)
    return { ...(use.occupant && visibility.showsOccupant(use.occupant) ? use : UNUSED), range }
  }
  const byVlanNumber = visibility.untilNextEntry(() => {
    const groups = new Map<number, Network[]>()
    for (const id of visibility.networkIds().toSorted((a, b) => a - b)) {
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
    sightings: scopedSightings(visibility),
    occupants: (id, range) => {
      const network = whole.network(id)
      if (network === null || visibility.showsNetwork(network)) return plan.occupants(id, range)
      const found: Occupant[] = []
      for (const occupant of occupantsOutside(visibility, network, range))
        if (found.push(occupant) >= range.limit) break
      return found
    },
    range: id => rangeIfShown(plan.range(id)),
    rangesOf: (id, within, limit) => {
      const network = whole.network(id)
      if (network === null || visibility.showsNetwork(network))
        return plan.rangesOf(id, within, limit)
      return rangesOutside(visibility, network, within).slice(0, limit)
    },
    // A confined caller's ranges are found through the visible networks.
    allRanges: closed(visibility),
    rangeAt: (vrfId, address) => useOf(vrfId, address).range,
    rangeFullness: id => rangeIfShown(plan.range(id)) && plan.rangeFullness(id),
    freeInRange: (id, from) => (rangeIfShown(plan.range(id)) ? plan.freeInRange(id, from) : []),
    nextFreeInRange: id => (rangeIfShown(plan.range(id)) ? plan.nextFreeInRange(id) : []),
    referencesTo: (vrfId, address, limit, isWanted = () => true) =>
      plan.referencesTo(
        vrfId,
        address,
        limit,
        one => showsReference(visibility, one) && isWanted(one),
      ),
    leasesOutsideRanges: ifShown(visibility, plan.leasesOutsideRanges.bind(plan), 0),
    fullness: ifShown(visibility, plan.fullness.bind(plan), null),
    shortageOutsideRanges: ifShown(visibility, plan.shortageOutsideRanges.bind(plan), null),
    offered: ifShown(visibility, plan.offered.bind(plan), []),
    nextFree: ifShown(visibility, plan.nextFree.bind(plan), []),
    setAside: ifShown(visibility, plan.setAside.bind(plan), []),
    unusedInRun: ifShown(visibility, plan.unusedInRun.bind(plan), []),
    withheldFromPools: ifShown(visibility, plan.withheldFromPools.bind(plan), []),
    isGroup: ifShown(visibility, plan.isGroup.bind(plan), false),
    nextFreeBlocks: ifShown(visibility, plan.nextFreeBlocks.bind(plan), []),
    freeBlocks: ifShown(visibility, plan.freeBlocks.bind(plan), []),
    firstThingIn: (vrfId, cidr) => {
      const isSeen = visibility.showsSpan(vrfId, { family: cidr.family, ...networkRange(cidr) })
      return isSeen ? plan.firstThingIn(vrfId, cidr) : null
    },
    networksMatching: (filter, options) =>
      shown(plan.networksMatching(filter, { ...options, among: visibility.fewNetworks() })),
    // A visible network shows the tenant and site that it inherits, even from a hidden parent.
    labelOf: ifShown(visibility, plan.labelOf.bind(plan), null),
    wantedLabel: (key, text) => plan.wantedLabel(key, text),
    networksLabelled: label =>
      visibility.fewNetworks()?.filter(({ id }) => label.matches(plan.labelOf(id, label.key))) ??
      shown(plan.networksLabelled(label)),
    networksTagged: tag =>
      visibility.fewNetworks()?.filter(({ tags }) => tags.includes(tag)) ??
      shown(plan.networksTagged(tag)),
    // A confined caller's own networks are walked instead.
    networkCount: closed(visibility),
    networkGroups: closed(visibility),
    outsideNetworks: vrfId =>
      plan
        .outsideNetworks(vrfId)
        .filter(network => visibility.showsNetwork(network) || holdsVisible(visibility, network)),
    allOutsideNetworks: vrfId =>
      plan
        .allOutsideNetworks(vrfId)
        .filter(network => visibility.showsNetwork(network) || holdsVisible(visibility, network)),
    // Asked only about the network of something visible.
    isOutside: id => plan.isOutside(id),
    vlanOf: network => {
      const vlan = plan.vlanOf(network)
      return vlan !== null && visibility.showsPool(vlan.pool.id) ? vlan : null
    },
    networksInVlan: claim =>
      visibility.showsPool(claim.poolId) ? shown(plan.networksInVlan(claim)) : [],
    networksWithVlanNumber: vlanId => byVlanNumber().get(vlanId) ?? [],
    // Like the other figures of a visible pool, this counts what hidden networks use.
    bareVlanCounter: () => plan.bareVlanCounter(),
    poolsWithVlanNumber: vlanId =>
      plan.poolsWithVlanNumber(vlanId).filter(({ id }) => visibility.showsPool(id)),
    numberPools: kinds => plan.numberPools(kinds).filter(({ id }) => visibility.showsPool(id)),
    imported: ifShown(visibility, plan.imported.bind(plan), []),
    hasClients: ifShown(visibility, plan.hasClients.bind(plan), false),
    dhcpLeaseCount: ifShown(visibility, plan.dhcpLeaseCount.bind(plan), 0),
    staticClientCount: ifShown(visibility, plan.staticClientCount.bind(plan), 0),
    servingNetwork: id => shown([plan.servingNetwork(id) ?? []].flat())[0] ?? null,
    scopes: () =>
      visibility
        .fewNetworks()
        ?.filter(({ vrfId, dhcp }) => vrfId === DEFAULT_VRF_ID && dhcp !== undefined) ??
      shown(plan.scopes()),
    wireOf: ifShown(visibility, (id: number) => wireAsSeen(plan.wireOf(id)), null),
    wireNaming: address => wireAsSeen(plan.wireNaming(address)),
    networkChangesOf: closed(visibility),
    hasDeletedGrants: closed(visibility),
    // Asked only about an allocation that is visible.
    promisesOf: (claim, nowMs) => plan.promisesOf(claim, nowMs),
    // Only the DHCP and DNS servers ask.
    claimsOfClient: closed(visibility),
    isServerOfHost: closed(visibility),
    isInUse: closed(visibility),
    unusedInRange: closed(visibility),
    isKnownMac: closed(visibility),
    hostsAt: closed(visibility),
    takenOver: closed(visibility),
    vrfsUsing: (kind, value) =>
      visibility.whole.plan.vrfsUsing(kind, value).filter(({ id }) => visibility.showsVrf(id)),
    previewDeletion: closed(visibility),
    // `Access` gives dry runs and stored outcomes, with the caller's rights.
    storedOutcome: closed(visibility),
    preview: closed(visibility),
    effectsOf: closed(visibility),
    subnetRefusal: closed(visibility),
  }
}

function showsReference(visibility: Visibility, reference: Reference): boolean {
  if (reference.kind === 'record') return visibility.showsZone(reference.record.zoneId)
  if (reference.kind === 'scope') return visibility.showsNetwork(reference.network)
  return visibility.showsContent(reference.host)
}

/** A sighting is shown with the innermost network around it. */
function scopedSightings(visibility: Visibility): PlanReads['sightings'] {
  const { whole } = visibility
  const { sightings } = whole.plan
  const isShown = (network: Network | null) => network !== null && visibility.showsNetwork(network)
  return {
    at: (vrfId, address) =>
      isShown(whole.networkAt(vrfId, address)) ? sightings.at(vrfId, address) : null,
    page: (vrfId, span, limit) =>
      visibility.showsSpan(vrfId, span)
        ? sightings
            .page(vrfId, span, limit)
            .filter(({ family, address: value }) =>
              isShown(whole.networkAt(vrfId, { family, value })),
            )
        : [],
    scan: ifShown(visibility, sightings.scan.bind(sightings), null),
    scans: () =>
      visibility
        .networkIds()
        .flatMap(id => sightings.scan(id) ?? [])
        .sort((a, b) => a.networkId - b.networkId),
    discovered: ifShown(visibility, sightings.discovered.bind(sightings), []),
    // Only the nodes themselves ask.
    seenBefore: closed(visibility),
    silent: closed(visibility),
    discoveredWithMac: closed(visibility),
  }
}

/** Whether any address or range in the scope lies outside every network. */
export function holdsVisible(visibility: Visibility, network: Network): boolean {
  for (const { kind } of occupantsOutside(visibility, network))
    if (kind !== 'reservation') return true
  return rangesOutside(visibility, network).length > 0
}

/** What is visible of a network that is not shown whole, in address order. */
export function* occupantsOutside(
  visibility: Visibility,
  network: Network,
  within?: AddressRange,
): Generator<Occupant> {
  for (const part of partsInScope(visibility, network, within))
    for (const page of occupantPages(visibility.whole, network.id, part))
      yield* page.filter(occupant => visibility.showsOccupant(occupant))
}

function rangesOutside(visibility: Visibility, network: Network, within?: AddressRange): Range[] {
  return partsInScope(visibility, network, within)
    .flatMap(part => visibility.whole.plan.rangesOf(network.id, part))
    .filter(range => visibility.showsContent(range))
}

/** None for a real network: a scope never covers a parent's own addresses. */
function partsInScope(
  visibility: Visibility,
  network: Network,
  within = networkRange(network),
): AddressRange[] {
  if (!network.isOutside) return []
  const cidrs = visibility.cidrsIn(network.vrfId, { ...within, family: network.family })
  return [...cidrs].flatMap(cidr => intersectRanges(networkRange(cidr), within) ?? [])
}
