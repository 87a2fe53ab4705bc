// Networks and allocations. Part of the slow reference model that the ledger is compared with. It is written
// independently of the real rules. A claim is an allocation that is live or on hold.

import {
  type Allocation,
  addressBits,
  type Command,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  type Range,
  type Reservation,
  type Result,
  type SubnetFacet,
} from '../../src/ledger/index.js'
import { adopt, adoptedAt } from './model-adoption.js'
import { detailsAfter } from './model-details.js'
import { edited } from './model-edits.js'
import { outsideGrants } from './model-grant-cuts.js'
import { tagsAfterEdit } from './model-labels.js'
import { allMacs, displaced, promised, promising } from './model-promises.js'
import { checkRevision, type Now, refuse } from './model-refused.js'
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
import { chooseUnused } from './model-unused.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>
export type Place = Pick<Allocation, 'first' | 'last' | 'kind' | 'prefixLength'>
type Ttl = number | null

const HOUR_MS = 3_600_000

export class ModelClaims {
  readonly space = new ModelSpace()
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
    if (exact !== undefined) refuse('network-exists')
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
      if (holder && !holder.isKept) refuse('address-taken')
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
      creatorId: null,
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
    if (vrfs.includes(name)) refuse('vrf-exists')
    const { timeMs: createdMs, revision } = this.now
    const id = vrfs.push(name)
    return { type: 'vrf', vrf: { id, name, description, createdMs, revision, details: null } }
  }

  findVrfId(vrf: string): number {
    return this.space.vrfs.indexOf(vrf) + 1 || refuse('vrf-not-found')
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
    if (prefixLength === parent.prefixLength) refuse('network-exists')
    const size = 1n << BigInt(addressBits(family) - prefixLength)
    const free = this.space
      .cells(parent)
      .filter(isOffered)
      .map(cell => cell.address)
    const lowest = (rest: readonly bigint[]) => this.space.lowest(rest, size, size)
    const first = outsideGrants(this, parent, prefixLength, free, rest =>
      chooseUnused(this.space, parent, size, rest, lowest),
    )
    return first === null ? refuse('no-space') : { family, first, prefixLength }
  }

  checkLength(network: Network, prefixLength: number): void {
    if (prefixLength > addressBits(network.family)) refuse('invalid')
    if (prefixLength < network.prefixLength) refuse('larger-than-network')
  }

  findNetwork(id: number): Network {
    return this.space.network(id) ?? refuse('network-not-found')
  }

  /** Also finds a hidden network. */
  findHome(id: number): Network {
    return this.space.home(id) ?? refuse('network-not-found')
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
    return allocation
  }

  checkMacNotShared(claim: Allocation): void {
    const mac = claim.details?.mac
    const leases = this.space.allocations.filter(
      one =>
        isLive(one) &&
        one.details?.dhcp &&
        one.details.mac === mac &&
        !one.details.isPxe &&
        Number(one.expiresMs) > this.now.timeMs,
    )
    if (mac && !claim.details?.dhcp && leases.length > 1) refuse('mac-has-leases')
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

  /** Parses `ip`, refusing it unless it is a usable host address of this network, outside its children. */
  own(network: Network, ip: string): { value: bigint; cell: Cell } {
    const address = parseAddress(ip)
    if (address === null) throw new Error('the test makes no wrong addresses')
    const { family, value } = address
    const one = { first: value, last: value }
    if (family !== network.family || !contains(rangeOf(network), one))
      refuse('address-outside-network')
    // The most specific network around the address (999 exceeds every prefix length).
    const holder = this.space.around(network.vrfId, family, one, 999)[0]
    if (holder !== undefined && holder.id !== network.id) refuse('address-in-child')
    const cell = this.space.cells(network, one)[0]
    if (!cell?.usable) refuse('address-not-usable')
    return { value, cell }
  }

  findLive(command: { id: number; ifRevision: number | null }): Allocation {
    const { id, ifRevision } = command
    const found = this.space.allocation(id) ?? refuse('allocation-not-found')
    if (found.status !== 'allocated') refuse('allocation-ended')
    checkRevision(ifRevision, found)
    return found
  }

  renew(command: Of<'allocation.renew'>): Allocation {
    const found = this.findLive(command)
    const expiresMs = command.ttlMs === null ? null : this.now.timeMs + command.ttlMs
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
    if (after.details?.mac !== found.details?.mac) this.checkMacNotShared(after)
    const keepsDevice = allMacs(after.details).some(mac => allMacs(found.details).includes(mac))
    if (former && !keepsDevice && !command.force) refuse('address-promised')
    return this.put(edited(this.now, found, after))
  }

  release(command: Of<'allocation.release'>, isMoving = false): Allocation {
    const found = this.findLive(command)
    const { holders = [] } = found
    if (holders.length > 1 && !command.force && !isMoving) refuse('address-has-holders')
    const inside = this.space
      .children(this.findHome(found.networkId))
      .filter(child => contains(found, rangeOf(child)))
    if (inside.length > 0) refuse('block-in-use')
    const isGone = command.force && found.details?.promises
    const ended = this.end(isGone ? promising(this.now, found, []) : found, 'released')
    return command.force && found.details?.dhcp ? this.put({ ...ended, heldUntilMs: null }) : ended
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
