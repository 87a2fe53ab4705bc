// The state as the import planner reads it.

import type { EntryKind, NatInside } from '../../export/index.js'
import type {
  ExportedObject,
  Holder,
  Item,
  NumberPoolView,
  PlanningState,
} from '../../import/index.js'
import {
  type Address,
  type AddressRange,
  type Allocation,
  addressBits,
  type Cidr,
  type CustomField,
  type Details,
  type DnsRecord,
  formatNumber,
  isTtlCapped,
  isUnheld,
  type KeptInRange,
  type NameRows,
  type Network,
  type NumberClaim,
  type NumberKind,
  type NumberPool,
  networkRange,
  type Publisher,
  parseCidr,
  type Range,
  type Reservation,
  type Rights,
  rdOf,
  shouldWarnOfTtlCap,
  splitKept,
  type Tag,
  ttlZoneIdFor,
  type Vlan,
  type Vrf,
  type Zone,
} from '../../ledger/index.js'
import { entryKeyOf, isFailure } from '../../lib/index.js'
import { type Occupant, rangeOfOccupant, type Surroundings } from '../../store/index.js'
import { occupantPages } from '../addresses/addresses.js'
import { allPages } from '../all-pages.js'
import { networkIdsOf, zoneNetworksSeenBy, zonesSeenBy } from '../dns/zones.js'
import { natInsideOf } from '../exports/nat.js'
import type { View } from '../view.js'
import { exportedObject } from './exported-object.js'
import { NeighbourClaims } from './neighbour-claims.js'

/** Does not cache `view.reads`, as a snapshot may replace the state between event loop turns. */
export class ImportState implements PlanningState {
  readonly #poolsByKind = new Map<NumberKind, readonly NumberPoolView[]>()
  readonly #neighbours: NeighbourClaims

  readonly needsGrants: boolean
  readonly customFields: readonly CustomField[]

  constructor(
    readonly view: View,
    readonly rights: Rights | null = null,
  ) {
    this.#neighbours = new NeighbourClaims(view)
    this.needsGrants = rights !== null && !rights.permits('update')
    this.customFields = view.reads.catalogue().customFields()
  }

  mayManage(vrf: string, place: Cidr, stored: Allocation | Network | null): boolean {
    const { rights } = this
    if (rights === null || !this.needsGrants) return true
    const vrfId = this.vrfIdOf(vrf)
    if (vrfId === null) return false
    const isOwn = stored === null || stored.creatorId === rights.userId
    const span = { family: place.family, ...networkRange(place) }
    return rights
      .allowances('manage', { vrfId, span })
      .some(({ grant }) => isOwn || !grant?.ownOnly)
  }

  isUnderScope({ networkId }: Allocation): boolean {
    return this.view.reads.plan.servingNetwork(networkId) !== null
  }

  isTtlCapped(host: Publisher): boolean {
    return isTtlCapped(host, this.view.reads.zones())
  }

  wouldCapTtl(host: Publisher, ttl: number): boolean {
    const { reads } = this.view
    const ttlZoneId = ttlZoneIdFor(this.rights, host, reads.zones())
    if (ttlZoneId === undefined) return false
    const details = { customFields: { dns_ttl: ttl }, ttlZoneId }
    return shouldWarnOfTtlCap(this.rights, { ...host, details }, reads.zones())
  }

  zones(): readonly Zone[] {
    return zonesSeenBy(this)
  }

  zoneNetworks(zone: Zone): readonly string[] {
    return zoneNetworksSeenBy(this, zone)
  }

  names(): NameRows {
    return this.view.reads.names
  }

  recordsOf({ id }: Zone): Iterable<DnsRecord> {
    return allPages(page => this.view.reads.names.recordPage(id, page))
  }

  *hostsAround(zone: Zone): Generator<Allocation> {
    // A VRF that the import creates has a stand-in for its id, and no hosts.
    if (zone.vrfId < 0) return
    const networkIds = this.rights?.visible ? null : networkIdsOf(this.view.reads, zone)
    for (const host of allPages(page => {
      const { reads } = this.view
      return networkIds === null
        ? reads.allocationPage({ networkId: null, ended: false }, page)
        : reads.inNetworks(networkIds).allocationPage(false, page)
    }))
      if (host.vrfId === zone.vrfId) yield host
  }

  vrf(name: string): Vrf | null {
    return this.view.reads.vrfNamed(name)
  }

  vrfIdOf(name: string): number | null {
    return this.view.reads.vrfNamed(name)?.id ?? null
  }

  hasVrf(name: string): boolean {
    return this.view.reads.vrfNamed(name) !== null
  }

  rdOfVrf(name: string): string | null {
    const vrf = this.view.reads.vrfNamed(name)
    return vrf && rdOf(vrf)
  }

  vrfNames(): readonly string[] {
    return this.view.reads.vrfs().map(({ name }) => name)
  }

  knownTags(): ReturnType<PlanningState['knownTags']> {
    const { reads } = this.view
    const tags = reads
      .catalogue()
      .tags()
      .map(({ name, details }) => ({ tag: name, title: details?.title ?? null }))
    for (const tag of reads.tagUses().names()) if (entryKeyOf(tag)) tags.push({ tag, title: null })
    return tags
  }

  tags(): readonly Tag[] {
    return this.view.reads.catalogue().tags()
  }

  reservation(vrf: string, cidr: Cidr): Reservation | null {
    const vrfId = this.vrfIdOf(vrf)
    const found = vrfId === null ? null : this.view.reads.exactReservation(vrfId, cidr)
    return found !== null && isUnheld(found) ? null : found
  }

  firstReservation(vrf: string, cidr: Cidr): Reservation | null {
    const vrfId = this.vrfIdOf(vrf)
    return vrfId === null ? null : this.view.reads.firstReservation(vrfId, cidr)
  }

  isUnheld(vrf: string, { family, value: first }: Address): boolean {
    const vrfId = this.vrfIdOf(vrf)
    const cidr = { family, first, prefixLength: addressBits(family) }
    const found = vrfId === null ? null : this.view.reads.exactReservation(vrfId, cidr)
    return found !== null && isUnheld(found)
  }

  keptInRange(vrf: string, from: Address, last: bigint): KeptInRange {
    const { reads } = this.view
    const network = this.holdingNetwork(vrf, from)
    if (network === null) return { staying: [], ending: [] }
    const range = { first: from.value, last }
    const version = reads.cluster()?.commandVersion ?? 1
    return splitKept(
      networkRange(network),
      range,
      within => reads.keptIn(network.id, within),
      version,
    )
  }

  exportedObject(kind: EntryKind, id: number, item: Item): ExportedObject | null {
    return exportedObject(this, kind, id, item)
  }

  natInsideOf(allocation: Allocation): NatInside | null {
    return natInsideOf(this.view.reads, allocation)
  }

  /** The network with exactly this CIDR; null if there is none or the text is not a CIDR. */
  network(vrf: string, text: string): Network | null {
    return this.surroundings(vrf, text, 0).exact
  }

  surroundings(vrf: string, text: string, insideMax = Infinity): Surroundings {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    const cidr = parseCidr(text)
    return storedVrf === null || isFailure(cidr)
      ? { exact: null, containing: [], inside: [] }
      : reads.surroundings(storedVrf.id, cidr, insideMax)
  }

  hasNetworkInside(vrf: string, cidr: Cidr): boolean {
    const vrfId = this.vrfIdOf(vrf)
    return vrfId !== null && this.view.reads.surroundings(vrfId, cidr, 1).inside.length > 0
  }

  networkAt(vrf: string, address: Address): Network | null {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    return storedVrf === null ? null : reads.networkAt(storedVrf.id, address)
  }

  holdingNetwork(vrf: string, address: Address): Network | null {
    const { reads } = this.view
    const storedVrf = reads.vrfNamed(vrf)
    if (storedVrf === null) return null
    return (
      reads.networkAt(storedVrf.id, address) ??
      reads.plan.allOutsideNetworks(storedVrf.id).find(({ family }) => family === address.family) ??
      null
    )
  }

  ranges({ id }: Network, within: AddressRange): readonly Range[] {
    return this.view.reads.plan.rangesOf(id, within)
  }

  vlanOf(network: Network): Vlan | null {
    return this.view.reads.plan.vlanOf(network)
  }

  /** What occupies the range: allocations, holds, reservations and the gateway. A reservation of nobody's gives way. */
  holders({ id }: Network, { first, last }: AddressRange, limit: number): readonly Holder[] {
    const known = first === last ? this.#neighbours.at(id, first) : undefined
    if (known !== undefined) return known === null ? [] : [holderOf(known)]
    const { reads } = this.view
    const lowest = reads.occupants(id, first, last, limit)
    if (!lowest.some(givesWay)) return lowest.map(holderOf)
    const holders: Holder[] = []
    for (const page of occupantPages(reads, id, { first, last })) {
      holders.push(...page.filter(occupant => !givesWay(occupant)).map(holderOf))
      if (holders.length >= limit) break
    }
    return holders.slice(0, limit)
  }

  /** The number pools of this kind, as they were at the first call. */
  numbers(kind: NumberKind): readonly NumberPoolView[] {
    let numbers = this.#poolsByKind.get(kind)
    if (numbers === undefined) {
      const { reads } = this.view
      const pools = allPages(page => reads.numberPoolPage([kind], page))
      numbers = Array.from(pools, pool => new NumberPoolSnapshot(this.view, pool))
      this.#poolsByKind.set(kind, numbers)
    }
    return numbers
  }
}

function givesWay(occupant: Occupant): boolean {
  return occupant.kind === 'reservation' && isUnheld(occupant.reservation)
}

function holderOf(occupant: Occupant): Holder {
  if (occupant.kind === 'hold') return { kind: 'hold', range: occupant.allocation }
  if (occupant.kind === 'allocation') return { kind: 'allocation', allocation: occupant.allocation }
  const range = rangeOfOccupant(occupant)
  return occupant.kind === 'reservation'
    ? { kind: 'reservation', range, reservation: occupant.reservation }
    : { kind: 'gateway', range }
}

class NumberPoolSnapshot implements NumberPoolView {
  /** The pool's name. */
  readonly pool: string
  readonly details: Details | null
  readonly first: number
  readonly last: number
  readonly #taken = new Set<number>()
  readonly stored: NumberPool

  constructor(
    readonly view: View,
    pool: NumberPool,
  ) {
    const { reads } = view
    const { id, name, rangeStart, rangeEnd } = pool
    this.stored = pool
    this.pool = name
    this.details = pool.details
    this.first = rangeStart
    this.last = rangeEnd
    for (const { value } of allPages(page => reads.numberPage(id, page))) this.#taken.add(value)
  }

  isAllocated(value: number): boolean {
    return this.#taken.has(value)
  }

  claim(value: number): NumberClaim | null {
    return this.view.reads.numberAt(this.stored.id, value)
  }

  text(value: number): string {
    return formatNumber(this.stored, value)
  }
}
