// Networks and allocations. Part of the slow reference model that the ledger is compared with. It is written
// independently of the real rules. A claim is an allocation that is live or on hold.

import {
  type Allocation,
  addressBits,
  type Command,
  dhcpOf,
  formatAddress,
  formatCidr,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  type Range,
  type Reservation,
  type Result,
  type SubnetFacet,
  type Warning,
} from '../../src/ledger/index.js'
import { adopt, adoptedAt } from './model-adoption.js'
import { detailsAfter, noDetails } from './model-details.js'
import { edited } from './model-edits.js'
import { renewalWarnings } from './model-expiry.js'
import { outsideGrants } from './model-grant-cuts.js'
import { takenByReservation, textOf } from './model-holders.js'
import { tagsAfterEdit } from './model-labels.js'
import { withAuthor } from './model-name-authors.js'
import { displaced, promised, promising, warningOf } from './model-promises.js'
import { type Now, refuse } from './model-refused.js'
import { ownReservationAround, takeOver } from './model-reserved-networks.js'
import {
  type Cell,
  contains,
  isLive,
  isOffered,
  ModelSpace,
  rangeOf,
  single,
} from './model-space.js'
import { chooseBlock } from './model-strategies.js'
import { chooseUnused, skippedAmong, unusedAmong } from './model-unused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>
export type Place = Pick<Allocation, 'first' | 'last' | 'kind' | 'prefixLength'>
type Ttl = number | null

const HOUR_MS = 3_600_000

export function checkUnused(
  id: number,
  allocations: number,
  reservations: number,
  ranges: number,
  heir?: Network,
) {
  if (allocations + reservations + ranges === 0) return
  const more = { ...(reservations > 0 && { reservations }), ...(ranges > 0 && { ranges }) }
  refuse({
    code: 'network-in-use',
    id,
    allocations,
    ...more,
    ...(heir && { parent: formatCidr(heir) }),
  })
}

export class ModelClaims {
  readonly space = new ModelSpace()
  /** Of the command being applied. */
  warnings: Warning[] = []
  /** The last id of each sequence. */
  private ids = { network: 0, allocation: 0, block: 0, reservation: 0 }

  /** @param now the command being applied: its log index, time and caller */
  constructor(readonly now: Now) {}

  /** @returns a function that rolls back to the current state. */
  save(): () => void {
    const { space } = this
    const ids = { ...this.ids }
    const [networks, allocations] = [[...space.networks], [...space.allocations]]
    const [reservations, ranges, hidden] = [[...space.reservations], space.ranges, space.hidden]
    const { grants, lastGrantId, requests } = space
    return () => {
      this.ids = ids
      space.networks = networks
      space.allocations = allocations
      Object.assign(space, { reservations, ranges, hidden, grants, lastGrantId, requests })
    }
  }

  /** @param converting for a region: the reservation that is being turned into it, or null */
  createNetwork(
    command: Command<'network.create'>,
    subnet: SubnetFacet | null = null,
    converting?: Reservation | null,
  ): Network {
    const { space } = this
    const cidr =
      'cidr' in command.place ? parseCidr(command.place.cidr) : this.freeChild(command.place)
    if ('reason' in cidr) throw new Error('the test makes no wrong CIDRs')
    const vrfId =
      'cidr' in command.place
        ? this.findVrfId(command.vrf)
        : this.findNetwork(command.place.parentId).vrfId
    const exact = space.at(vrfId, cidr)
    if (exact !== undefined)
      refuse({ code: 'network-exists', id: exact.id, cidr: formatCidr(exact) })
    const [parent] = space.around(vrfId, cidr.family, networkRange(cidr), cidr.prefixLength)
    const gateway = subnet?.gateway ?? null
    const { allUsable = false } = command
    const own = converting === undefined ? ownReservationAround(this, vrfId, cidr) : null
    const site = { vrfId, cidr: { ...cidr, allUsable }, parent, gateway }
    const place = { ...site, converting: converting ?? own }
    const adopted = adoptedAt(space, place)
    if (gateway !== null) {
      const holder = adopted.reservations.findLast(one =>
        contains(networkRange(one), single(gateway)),
      )
      if (holder && !holder.isKept)
        refuse(takenByReservation(holder, formatAddress(cidr.family, gateway)))
    }
    const network: Network = {
      id: this.nextNetworkId(),
      vrfId,
      family: cidr.family,
      first: cidr.first,
      prefixLength: cidr.prefixLength,
      description: command.description,
      tags: command.tags,
      holdHours: command.holdHours,
      pool: null,
      subnet,
      region: null,
      allUsable,
      creatorId: this.now.userId,
      createdMs: this.now.timeMs,
      updatedMs: this.now.timeMs,
      revision: this.now.revision,
    }
    space.networks.push(network)
    adopt(this, network, adopted)
    if (own !== null) takeOver(this, own, network)
    return network
  }

  nextNetworkId(): number {
    this.ids.network += 1
    return this.ids.network
  }

  createVrf({ name, description }: Of<'vrf.create'>): Result {
    const { vrfs } = this.space
    if (vrfs.includes(name)) refuse({ code: 'vrf-exists', name, id: this.findVrfId(name) })
    const { timeMs: createdMs, revision } = this.now
    const id = vrfs.push(name)
    return { type: 'vrf', vrf: { id, name, description, createdMs, revision, details: null } }
  }

  findVrfId(vrf: string): number {
    return this.space.vrfs.indexOf(vrf) + 1 || refuse({ code: 'vrf-not-found', vrf })
  }

  putReservation(reservation: Reservation): Reservation {
    const { space } = this
    space.reservations = space.reservations.map(old =>
      old.id === reservation.id ? reservation : old,
    )
    return reservation
  }

  putRange(range: Range): Range {
    const others = this.space.ranges.filter(({ id }) => id !== range.id)
    this.space.ranges = [...others, range].sort((a, b) => a.id - b.id)
    return range
  }

  /** Ranges have such ids too. */
  nextAllocationId(): number {
    this.ids.allocation += 1
    return this.ids.allocation
  }

  nextReservationId(): number {
    this.ids.reservation += 1
    return this.ids.reservation
  }

  /** Finds the lowest free CIDR of that prefix length in the parent. */
  private freeChild(place: { parentId: number; prefixLength: number }) {
    const { parentId, prefixLength } = place
    const parent = this.findNetwork(parentId)
    const { family } = parent
    this.checkLength(parent, prefixLength)
    if (prefixLength === parent.prefixLength) {
      refuse({ code: 'network-exists', id: parentId, cidr: formatCidr(parent) })
    }
    const wanted = `/${prefixLength}`
    if (prefixLength < parent.prefixLength) {
      refuse({ code: 'larger-than-network', wanted, size: `/${parent.prefixLength}` })
    }
    const size = 1n << BigInt(addressBits(family) - prefixLength)
    const free = this.space
      .cells(parent)
      .filter(isOffered)
      .map(cell => cell.address)
    const lowest = (rest: readonly bigint[]) => this.space.lowest(rest, size, size)
    const first = outsideGrants(this, parent, prefixLength, free, rest =>
      chooseUnused(this.space, parent, size, rest, lowest),
    )
    if (first !== null) return { family, first, prefixLength }
    return refuse(this.shortage(parent, wanted, lowest(free) !== null))
  }

  checkLength(network: Network, prefixLength: number): void {
    const bits = addressBits(network.family)
    if (prefixLength <= bits) return
    const reason = `must be a whole number from 0 to ${bits}`
    refuse({ code: 'invalid', field: 'prefixLength', value: `${prefixLength}`, reason })
  }

  /** @param wouldFit whether the request would have succeeded if no free address were in use */
  shortage(
    network: Network,
    wanted: string,
    wouldFit: boolean,
    all = this.space.freeForHosts(network),
  ) {
    const free = String((wouldFit ? unusedAmong(this.space, network, all) : all).length)
    const skipped = wouldFit ? skippedAmong(this.space, network, all) : {}
    return { code: 'no-space', networkId: network.id, wanted, free, ...skipped } as const
  }

  findNetwork(id: number): Network {
    return this.space.network(id) ?? refuse({ code: 'network-not-found', id })
  }

  /** Also finds a hidden network. */
  findHome(id: number): Network {
    return this.space.home(id) ?? refuse({ code: 'network-not-found', id })
  }

  updateNetwork(command: Of<'network.update'>): Network {
    const old = this.findNetwork(command.id)
    const tags = tagsAfterEdit(old.tags, command.set.tags)
    const network = edited(this.now, old, { ...old, ...command.set, tags })
    this.space.replaceNetwork(network)
    return network
  }

  /** Creates an allocation at a place that has already been chosen. */
  claim(
    network: Network,
    place: Place,
    facts: Pick<Allocation, 'hostname' | 'description' | 'owner' | 'tags'> & {
      ttlMs: Ttl
      details?: Allocation['details']
    },
  ): Allocation {
    const { ttlMs, details = null, ...rest } = facts
    const { revision, timeMs } = this.now
    const allocation: Allocation = {
      id: this.nextAllocationId(),
      networkId: network.id,
      vrfId: network.vrfId,
      family: network.family,
      ...place,
      blockId: place.kind === 'block' && network.pool !== null ? this.nextBlockId() : null,
      ...rest,
      details,
      status: 'allocated',
      allocatedMs: timeMs,
      expiresMs: ttlMs === null ? null : timeMs + ttlMs,
      releasedMs: null,
      heldUntilMs: null,
      revision,
      ...(this.now.userId !== null && { creatorId: this.now.userId }),
    }
    this.space.allocations.push(allocation)
    const ip = textOf(allocation)
    for (const [node, addresses] of this.space.wires)
      if (addresses.includes(ip)) this.warnings.push({ code: 'address-of-node', ip, node })
    return allocation
  }

  /** @param goBack undoes what the command has done so far */
  checkMacNotShared(claim: Allocation, goBack = () => {}): void {
    const mac = claim.details?.mac
    const leases = this.space.allocations.filter(
      one =>
        isLive(one) &&
        one.details?.dhcp &&
        one.details.mac === mac &&
        !one.details.isPxe &&
        Number(one.expiresMs) > this.now.timeMs,
    )
    if (!mac || claim.details?.dhcp || leases.length < 2) return
    goBack()
    refuse({
      code: 'mac-has-leases',
      ip: textOf(claim),
      mac,
      leases: leases.map(textOf).join(', '),
    })
  }

  nextBlockId(): number {
    this.ids.block += 1
    return this.ids.block
  }

  /** Finds the free aligned block that the pool's strategy picks, or the lowest one if the network has no pool. */
  findFreeBlock(network: Network, prefixLength: number): Place | null {
    const size = 1n << BigInt(addressBits(network.family) - prefixLength)
    const free = this.space.freeForBlocks(network)
    const first = outsideGrants(this, network, prefixLength, free, rest =>
      chooseUnused(this.space, network, size, rest, some =>
        chooseBlock(this.space, network, size, some),
      ),
    )
    return first === null ? null : { first, last: first + size - 1n, kind: 'block', prefixLength }
  }

  blockShortage(network: Network, prefixLength: number) {
    const size = 1n << BigInt(addressBits(network.family) - prefixLength)
    const free = this.space.freeForBlocks(network)
    const wouldFit = this.space.lowest(free, size, size) !== null
    return this.shortage(network, `/${prefixLength}`, wouldFit, free)
  }

  /** Parses `ip`, refusing it unless it is a usable host address of this network, outside its children. */
  own(network: Network, ip: string): { value: bigint; cell: Cell } {
    const address = parseAddress(ip)
    if (address === null) throw new Error('the test makes no wrong addresses')
    const { family, value } = address
    const one = { first: value, last: value }
    if (family !== network.family || !contains(rangeOf(network), one)) {
      refuse({ code: 'address-outside-network', ip, networkId: network.id })
    }
    // The most specific network around the address (999 exceeds every prefix length).
    const holder = this.space.around(network.vrfId, family, one, 999)[0]
    if (holder !== undefined && holder.id !== network.id) {
      refuse({ code: 'address-in-child', ip, childId: holder.id, cidr: formatCidr(holder) })
    }
    const cell = this.space.cells(network, one)[0]
    if (!cell?.usable) {
      const name = value === network.first ? 'network' : 'broadcast'
      const reason =
        family === 6
          ? 'it is the subnet-router anycast address (RFC 4291, 2.6.1)'
          : `it is the ${name} address`
      refuse({ code: 'address-not-usable', ip, networkId: network.id, reason })
    }
    return { value, cell: cell as Cell }
  }

  findLive(command: { id: number; ifRevision: number | null }): Allocation {
    const { id, ifRevision } = command
    const found = this.space.allocation(id) ?? refuse({ code: 'allocation-not-found', id })
    if (found.status !== 'allocated')
      refuse({ code: 'allocation-ended', id, status: found.status as 'released' })
    if (ifRevision !== null && ifRevision !== found.revision) {
      refuse({ code: 'revision-mismatch', expected: ifRevision, actual: found.revision })
    }
    return found
  }

  renew(command: Of<'allocation.renew'>): Allocation {
    const found = this.findLive(command)
    const expiresMs = command.ttlMs === null ? null : this.now.timeMs + command.ttlMs
    this.warnings.push(...renewalWarnings(found, expiresMs))
    for (const name of expiresMs === null ? (found.holders ?? []) : [])
      this.space.requests = this.space.requests.with(found, name, { leaseMs: null })
    return this.put(edited(this.now, found, { ...found, expiresMs }))
  }

  update(command: Of<'allocation.update'>): Allocation {
    const found = this.findLive(command)
    // `said`: the remaining fields, which are stored in `details`.
    const { hostname, description, tags, owner, ...said } = command.set
    const after = {
      ...found,
      hostname: hostname === undefined ? found.hostname : hostname,
      description: description === undefined ? found.description : description,
      owner: owner === undefined ? found.owner : owner,
      tags: tagsAfterEdit(found.tags, tags),
      details: detailsAfter(found.details, said),
    }
    const former = displaced(this.now, found, after)
    if (former) this.warnings.push(warningOf('address-handed-over', textOf(found), former))
    if (after.details?.mac !== found.details?.mac) this.checkMacNotShared(after)
    const macsOf = ({ details }: Allocation) =>
      [details?.mac ?? [], details?.otherMacs ?? []].flat()
    const keepsDevice = macsOf(after).some(mac => macsOf(found).includes(mac))
    if (former && !keepsDevice && !command.force)
      refuse({
        code: 'address-promised',
        ip: textOf(found),
        mac: former.mac,
        until: new Date(former.untilMs).toISOString(),
      })
    const named = withAuthor(this.now, after, found, hostname !== undefined)
    return this.put(edited(this.now, found, named))
  }

  release(command: Of<'allocation.release'>, isMoving = false): Allocation {
    const found = this.findLive(command)
    const { holders = [] } = found
    if (holders.length > 1 && !command.force && !isMoving)
      refuse({ code: 'address-has-holders', ip: textOf(found), holders })
    const inside = this.space
      .children(this.findHome(found.networkId))
      .filter(child => contains(found, rangeOf(child)))
    if (inside.length > 0) {
      refuse({ code: 'block-in-use', id: found.id, networkIds: inside.map(child => child.id) })
    }
    const { reason: releaseReason } = command
    const details =
      releaseReason === undefined
        ? found.details
        : { ...(found.details ?? noDetails(null)), releaseReason }
    const claim = { ...found, details }
    const isGone = command.force && details?.promises
    const ended = this.end(isGone ? promising(this.now, claim, []) : claim, 'released')
    if (command.force && details?.dhcp) {
      this.warnOfScopes(claim)
      return this.put({ ...ended, heldUntilMs: null })
    }
    const [promise] = promised(this.now, ended)
    if (promise) this.warnings.push(warningOf('held-for-client', textOf(ended), promise))
    this.warnOfScopes(claim)
    return ended
  }

  /** Names the first scope that has the released address as a DNS server. */
  private warnOfScopes(claim: Allocation): void {
    const ip = textOf(claim)
    const naming = this.space.networks.find(
      one => one.vrfId === claim.vrfId && dhcpOf(one)?.dnsServers.includes(ip),
    )
    if (naming === undefined) return
    const scope = formatCidr(naming)
    this.warnings.push({ code: 'setting-stays-behind', ip, what: 'dns-server', scope })
  }

  /** Ends the claim, and starts its hold if the network has a hold period. */
  end(
    claim: Allocation,
    status: 'released' | 'expired',
    holdHours = this.findHome(claim.networkId).holdHours,
  ): Allocation {
    const holdMs = holdHours > 0 ? this.now.timeMs + holdHours * HOUR_MS : null
    // A DHCP client uses its address for as long as it was told. The network's hold is not for leases.
    const usedMs = promised(this.now, claim)[0]?.untilMs ?? 0
    const heldUntilMs = Math.max(usedMs, claim.details?.dhcp ? 0 : (holdMs ?? 0)) || null
    const facts = { status, releasedMs: this.now.timeMs, heldUntilMs, revision: this.now.revision }
    return this.put({ ...claim, ...facts })
  }

  put(allocation: Allocation): Allocation {
    this.space.replace(allocation)
    return allocation
  }
}
