// Resizing, splitting, merging and moving networks: the `sources` are taken out of the list of networks, and the `targets`
// put in. Part of the slow reference model that the ledger is compared with. The tests make no link-local gateways.

import {
  type Allocation,
  addressBits,
  type Cidr,
  type Command,
  formatAddress,
  type Network,
  networkRange,
  networkSize,
  parseCidr,
  type Range,
  type Reservation,
  type Result,
  usableRange,
} from '../../src/ledger/index.js'
import { type Adopted, adopt, adoptedAt, fitsIn } from './model-adoption.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { passHolds } from './model-holds.js'
import { giveWay, isKept, keepFormerGateway, keptIn, passOn, reservedFirmly } from './model-kept.js'
import { checkContentLabels, withKeptSites, withMergedValues } from './model-labels.js'
import { checkNamesApart } from './model-names.js'
import { checkNothingAdopted, checkPoolSpace, withPoolGrants } from './model-pool-resizing.js'
import { checkRevision, refuse, unlessRefused } from './model-refused.js'
import { contains, isHeld, isInside, isLive, rangeOf, single, touches } from './model-space.js'

type Aimed = { readonly id: number; readonly ifRevision: number | null }
/** What a target gets from the sources. */
type Content = {
  readonly claims: Allocation[]
  readonly reservations: Reservation[]
  readonly ranges: Range[]
}

const NOTHING: Adopted = {
  claims: [],
  reservations: [],
  ranges: [],
  displaced: [],
  gatewayFrom: undefined,
}
/** The id of a target that is a new network. */
const NEW = 0

const gatewayOf = (network: Network) => network.subnet?.gateway ?? null
const outerFirst = (networks: readonly Network[]) =>
  [...networks].sort((a, b) => a.prefixLength - b.prefixLength)

export class ModelReshaping {
  constructor(private readonly claims: ModelClaims) {}

  resize(command: Command<'network.resize'>): Result {
    const network = this.find(command)
    const cidr = cidrOf(command.cidr)
    if (cidr.family !== network.family || !touches(networkRange(cidr), rangeOf(network)))
      refuse('invalid')
    if (cidr.prefixLength === network.prefixLength) return { type: 'network', network }
    const target = { ...network, ...cidr }
    const resize = () => this.replace([network], [target])[0] as Result
    if (network.pool === null || network.region !== null) return resize()
    checkPoolSpace(this.claims, network, target)
    return withPoolGrants(this.claims, network, target, resize)
  }

  split(command: Command<'network.split'>): Result {
    const network = this.find(command)
    const { prefixLength } = command
    if (prefixLength > addressBits(network.family) || prefixLength <= network.prefixLength)
      refuse('invalid')
    const size = networkSize({ ...network, prefixLength })
    const gateway = gatewayOf(network)
    const parts: Network[] = []
    for (let first = network.first; first <= rangeOf(network).last; first += size) {
      const hasGateway = gateway !== null && first <= gateway && gateway < first + size
      const subnet = network.subnet && { ...network.subnet, gateway: hasGateway ? gateway : null }
      const id = parts.length === 0 ? network.id : NEW
      parts.push({ ...network, id, first, prefixLength, subnet })
    }
    return { type: 'transaction', results: this.replace([network], parts) }
  }

  merge(command: Command<'network.merge'>): Result {
    const network = this.find(command)
    const sources = [network]
    for (const id of command.others) {
      const other = this.claims.findNetwork(id)
      if (other.vrfId !== network.vrfId || other.family !== network.family) refuse('invalid')
      if (!sources.includes(other)) sources.push(other)
    }
    if (sources.length === 1) refuse('invalid')
    // The network grows bit by bit until it contains them all.
    let cidr: Cidr = network
    while (!sources.every(source => contains(networkRange(cidr), rangeOf(source)))) {
      cidr = cidrOf(`${formatAddress(cidr.family, cidr.first)}/${cidr.prefixLength - 1}`)
    }
    // The first gateway among them stays. A network that is no subnet takes the attributes that come with it.
    const routed = sources.find(source => gatewayOf(source) !== null)?.subnet ?? null
    const subnet = network.subnet ? { ...network.subnet, gateway: routed?.gateway ?? null } : routed
    const merged = withMergedValues(this.claims, { ...network, ...cidr, subnet }, sources)
    return this.replace(outerFirst(sources), [merged])[0] as Result
  }

  move(command: Command<'network.move'>): Result {
    const { space } = this.claims
    const network = this.find(command)
    const vrfId = this.claims.findVrfId(command.vrf)
    if (vrfId === network.vrfId) return { type: 'network', network }
    const obstacle = space
      .inTreeOrder(vrfId)
      .find(one => one.family === network.family && contains(rangeOf(network), rangeOf(one)))
    if (obstacle !== undefined) refuse('network-in-the-way')
    const inside = space.inTreeOrder(network.vrfId).filter(one => isInside(one, network))
    const sources = outerFirst([network, ...inside])
    const targets = sources.map(source => ({ ...source, vrfId }))
    return this.replace(sources, targets)[0] as Result
  }

  delete({ id, toParent }: Command<'network.delete'>): Result {
    const { space } = this.claims
    const network = this.claims.findNetwork(id)
    const [parent] = this.around(network, [])
    const live = space.claims(id, rangeOf(network)).filter(isLive)
    const contents = [live, reservedFirmly(space, network), space.rangesIn(network)]
    if (contents.some(list => list.length > 0))
      return toParent ? this.handOver(network, parent) : refuse('network-in-use')
    const kept = keptIn(space, network)
    const heir = toParent && (kept.length > 0 || gatewayOf(network) !== null) ? parent : undefined
    // Kept addresses never block a deletion: if the rest cannot be handed over, they go to the parent alone.
    const handedOver = heir && unlessRefused(() => this.handOver(network, heir))
    if (handedOver) return handedOver
    if (!toParent) passHolds(this.claims, network)
    else if (!unlessRefused(() => [passHolds(this.claims, network)]))
      return this.handOver(network, parent)
    space.networks = withKeptSites(
      this.claims,
      space.networks.filter(other => other !== network),
    )
    for (const one of kept) passOn(this.claims, one, heir)
    return { type: 'none' }
  }

  /** A parent without a gateway takes the network's, and none of its other attributes. */
  private handOver(network: Network, parent: Network | undefined): Result {
    if (parent === undefined) refuse('invalid')
    const gateway = gatewayOf(parent) === null ? gatewayOf(network) : null
    const none = { vlanId: null, vlanClaimId: null, location: null, customFields: {} }
    const facet = parent.subnet ?? { ...none, createdBy: null }
    const subnet = gateway === null ? parent.subnet : { ...facet, gateway }
    this.replace([parent, network], [{ ...parent, subnet }], parent)
    note('addresses given to the parent')
    return { type: 'none' }
  }

  private find({ id, ifRevision }: Aimed): Network {
    const network = this.claims.findNetwork(id)
    checkRevision(ifRevision, network)
    return network
  }

  /** @param heir only takes what a deleted network had, so it may be a region @returns one result for each target */
  private replace(
    sources: readonly Network[],
    targets: readonly Network[],
    heir?: Network,
  ): Result[] {
    const { space, now } = this.claims
    this.checkSources(sources, targets, heir)
    const adoptions = targets.map(target =>
      targets.some(outer => isInside(target, outer)) ? NOTHING : this.adoption(sources, target),
    )
    const contents = this.distribute(sources, targets)
    for (const [at, content] of contents.entries()) {
      const parts = [adoptions[at] as Adopted, content]
      checkNoOverlaps(parts)
      checkNamesApart(parts.flatMap(({ claims }) => claims).filter(isLive))
    }
    const staying = space.networks.filter(network => !sources.includes(network))
    const [main] = targets as [Network]
    if (targets.length === 1 && main.vrfId === sources[0]?.vrfId)
      checkContentLabels(this.claims, main, staying, [...contents, ...adoptions])
    const labelled = withKeptSites(this.claims, [...targets, ...staying])
    const placed = contents.flatMap(({ reservations }) => reservations)
    const homeless = sources.flatMap(one => keptIn(space, one)).filter(one => !placed.includes(one))
    giveWay(this.claims, homeless)
    const networks = labelled.slice(0, targets.length).map(target => {
      const made = target.id === NEW && { id: this.claims.nextNetworkId(), createdMs: now.timeMs }
      return { ...target, ...made, updatedMs: now.timeMs, revision: now.revision }
    })
    const ungated = losingGateways(sources, targets)
    this.noteHeirs(sources, networks)
    space.networks = [...labelled.slice(targets.length), ...networks].sort((a, b) => a.id - b.id)
    const results = networks.map((network, at): Result => {
      adopt(this.claims, network, adoptions[at] as Adopted)
      adopt(this.claims, network, { ...NOTHING, ...contents[at] })
      return { type: 'network', network }
    })
    for (const former of ungated) keepFormerGateway(this.claims, former, networks[0] as Network)
    return results
  }

  /** Regions keep their place, pools can only be resized, and no source may grow beyond a network around it. */
  private checkSources(
    sources: readonly Network[],
    targets: readonly Network[],
    heir?: Network,
  ): void {
    const isResize =
      sources.length + targets.length === 2 && sources[0]?.vrfId === targets[0]?.vrfId
    for (const source of sources) {
      if (source.pool === null && (source.region === null || source === heir)) continue
      if (source.region === null && isResize) continue
      refuse('network-fixed')
    }
    for (const target of targets) {
      const between = sources
        .flatMap(source => this.around(source, sources))
        .find(network => isInside(network, target))
      if (between !== undefined) refuse('network-in-the-way')
    }
  }

  /** The networks around it that stay, the most specific one first. */
  private around(network: Network, sources: readonly Network[]): Network[] {
    const { vrfId, family, prefixLength } = network
    return this.claims.space
      .around(vrfId, family, rangeOf(network), prefixLength)
      .filter(other => !sources.includes(other))
  }

  /** What the target takes over from the networks that stay. In another VRF, that must be nothing but kept addresses, which end. */
  private adoption(sources: readonly Network[], target: Network): Adopted {
    const { space } = this.claims
    const { vrfId } = target
    const same = space.at(vrfId, target)
    if (same !== undefined && !sources.includes(same)) refuse('network-exists')
    const [parent] = this.around(target, sources)
    if (parent !== undefined && sources.some(source => isInside(parent, source)))
      refuse('network-in-the-way')
    const gateway = gatewayOf(target)
    const adopted = adoptedAt(space, { vrfId, cidr: target, parent, gateway, converting: null })
    if (target.pool !== null) checkNothingAdopted(adopted)
    if (vrfId === sources[0]?.vrfId) return adopted
    const { claims, reservations, ranges } = adopted
    if (claims.length > 0 || ranges.length > 0 || !reservations.every(isKept)) refuse('place-taken')
    const displaced = [...adopted.displaced, ...adopted.reservations]
    return { ...adopted, reservations: [], displaced }
  }

  /** Finds a target for everything in the sources: its own network if it fits there, or else the first that fits. */
  private distribute(sources: readonly Network[], targets: readonly Network[]): Content[] {
    const { space } = this.claims
    const contents = targets.map((): Content => ({ claims: [], reservations: [], ranges: [] }))
    const contentFor = (networkId: number | null, fits: (target: Network) => boolean) => {
      const own = targets.findIndex(target => target.id === networkId && fits(target))
      return contents[own >= 0 ? own : targets.findIndex(fits)]
    }
    for (const claim of sources.flatMap(source => space.claims(source.id, rangeOf(source)))) {
      const roomIn = (target: Network) =>
        target.pool !== null && claim.kind === 'block' ? rangeOf(target) : usableRange(target)
      const content =
        contentFor(claim.networkId, target => contains(roomIn(target), claim)) ??
        refuse('left-outside')
      content.claims.push(claim)
    }
    for (const one of sources.flatMap(source => reservedFirmly(space, source))) {
      const content =
        contentFor(one.networkId, target => fitsIn(target, one)) ?? refuse('left-outside')
      content.reservations.push(one)
    }
    for (const one of sources.flatMap(source => keptIn(space, source))) {
      const content = contentFor(one.networkId, target => fitsIn(target, one))
      const isInBlock = content?.claims.some(claim => contains(claim, single(one.first)))
      if (!isInBlock) content?.reservations.push(one)
    }
    for (const range of sources.flatMap(source => space.rangesIn(source))) {
      const content =
        contentFor(range.networkId, target => contains(rangeOf(target), range)) ??
        refuse('range-in-the-way')
      content.ranges.push(range)
    }
    const ungated = losingGateways(sources, targets).find(
      source =>
        sources.length <= targets.length || gatewayOf(source) === gatewayOf(targets[0] as Network),
    )
    if (ungated !== undefined) refuse('left-outside')
    return contents
  }

  /** Notes, for each ended allocation, which network gets its first address from its network or from an heir of that. */
  private noteHeirs(sources: readonly Network[], networks: readonly Network[]): void {
    const { space } = this.claims
    for (const ended of space.allocations.filter(one => !isLive(one) && !isHeld(one))) {
      const has = (network: Network) =>
        network.family === ended.family && contains(rangeOf(network), single(ended.first))
      const heirs = space.heirsOf(ended)
      for (const source of sources.filter(has)) {
        if (networks.some(network => network.id === source.id && has(network))) continue
        const wasHeir = heirs.delete(source.id)
        const next = networks.find(has)
        if (next !== undefined && (wasHeir || source.id === ended.networkId)) heirs.add(next.id)
      }
    }
  }
}

/** What comes together in one network may not overlap, as a block and the contents of a network inside it would. */
function checkNoOverlaps(parts: readonly Pick<Adopted, 'claims' | 'reservations'>[]): void {
  const claims = parts.flatMap(part => part.claims)
  const reserved = parts.flatMap(part => part.reservations).map(networkRange)
  for (const claim of claims) {
    if (claims.some(other => other !== claim && touches(other, claim))) refuse('claim-in-the-way')
    if (claim.kind === 'block' && reserved.some(one => contains(claim, one)))
      refuse('claim-in-the-way')
  }
}

function losingGateways(sources: readonly Network[], targets: readonly Network[]): Network[] {
  return sources.filter(source => {
    const gateway = gatewayOf(source)
    if (gateway === null) return false
    return !targets.some(
      target => gatewayOf(target) === gateway && contains(usableRange(target), single(gateway)),
    )
  })
}

function cidrOf(text: string): Cidr {
  const cidr = parseCidr(text)
  if ('reason' in cidr) throw new Error('the test makes no wrong CIDRs')
  return cidr
}
