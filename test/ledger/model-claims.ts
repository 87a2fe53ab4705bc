// Networks and allocations. Part of the slow reference model that the ledger is compared with. It is written
// independently of the real rules. A claim is an allocation that is live or on hold.
import {
  type Allocation,
  addressBits,
  type Command,
  type CreateAllocationCommand,
  formatAddress,
  formatCidr,
  isSingleAddress,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  type Reservation,
  type Result,
  type SubnetFacet,
  usableRange,
} from '../../src/ledger/index.js'
import { adopt, adoptedAt } from './model-adoption.js'
import { detailsAfter, noDetails } from './model-details.js'
import { edited } from './model-edits.js'
import { coveredBy, isHolder, takenAt, takenByReservation } from './model-holders.js'
import { checkMayAllocate } from './model-hosts.js'
import { type Now, refuse } from './model-refused.js'
import { type Cell, contains, isFree, isLive, ModelSpace, rangeOf, single } from './model-space.js'
import { chooseBlock } from './model-strategies.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>
type Place = Pick<Allocation, 'first' | 'last' | 'kind' | 'prefixLength'>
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
    const reservations = [...space.reservations]
    return () => {
      this.ids = ids
      space.networks = networks
      space.allocations = allocations
      space.reservations = reservations
    }
  }

  /** @param converting the reservation that is being turned into this network, if any */
  createNetwork(
    command: Command<'network.create'>,
    subnet: SubnetFacet | null = null,
    converting: Reservation | null = null,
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
    const adopted = adoptedAt(space, { vrfId, cidr, parent, gateway, converting })
    if (gateway !== null) {
      const holder = adopted.reservations.findLast(one =>
        contains(networkRange(one), single(gateway)),
      )
      if (holder) refuse(takenByReservation(holder, formatAddress(cidr.family, gateway)))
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
      allUsable: false,
      createdMs: this.now.timeMs,
      updatedMs: this.now.timeMs,
      revision: this.now.revision,
    }
    space.networks.push(network)
    adopt(this, network, adopted)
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
    const cells = this.space.cells(parent).filter(isFree)
    const first = this.space.lowest(
      cells.map(cell => cell.address),
      size,
      size,
    )
    return first === null ? this.noSpace(parent, wanted) : { family, first, prefixLength }
  }

  private checkLength(network: Network, prefixLength: number): void {
    const bits = addressBits(network.family)
    if (prefixLength <= bits) return
    const reason = `must be a whole number from 0 to ${bits}`
    refuse({ code: 'invalid', field: 'prefixLength', value: `${prefixLength}`, reason })
  }

  private noSpace(network: Network, wanted: string): never {
    const free = String(this.space.free(network).length)
    return refuse({ code: 'no-space', networkId: network.id, wanted, free })
  }

  findNetwork(id: number): Network {
    return this.space.network(id) ?? refuse({ code: 'network-not-found', id })
  }

  updateNetwork(command: Of<'network.update'>): Network {
    const old = this.findNetwork(command.id)
    const network = edited(this.now, old, { ...old, ...command.set })
    this.space.replaceNetwork(network)
    return network
  }

  deleteNetwork(command: Of<'network.delete'>): Result {
    const network = this.findNetwork(command.id)
    const live = this.space.claims(network.id, rangeOf(network)).filter(isLive)
    const reserved = this.space.reserved(network.id)
    if (live.length > 0 || reserved.length > 0) {
      const more = reserved.length > 0 ? { reservations: reserved.length } : {}
      refuse({ code: 'network-in-use', id: network.id, allocations: live.length, ...more })
    }
    this.space.networks = this.space.networks.filter(other => other !== network)
    return { type: 'none' }
  }

  createAllocation(command: CreateAllocationCommand): Allocation {
    const network = this.findNetwork(command.networkId)
    checkMayAllocate(this.space, network)
    const place = this.choose(network, command.place)
    const { hostname, description, tags, ttlMs } = command
    // `said`: the optional fields that the command sets, such as the owner or MAC address.
    const said = command.facts ?? null
    const details = said && detailsAfter(noDetails(this.now.userId), said)
    const owner = said?.owner ?? null
    const facts = { hostname, description, owner, tags, ttlMs, details }
    const converted = this.space
      .reserved(network.id)
      .find(one => isSingleAddress(one) && one.first === place.first)
    const allocation = this.claim(network, place, facts)
    if (converted !== undefined) {
      const end = { status: 'converted', allocationId: allocation.id } as const
      const { timeMs: endedMs, revision } = this.now
      this.putReservation({ ...converted, ...end, endedMs, revision })
    }
    return allocation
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
    this.ids.allocation += 1
    const allocation: Allocation = {
      id: this.ids.allocation,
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
    }
    this.space.allocations.push(allocation)
    return allocation
  }

  nextBlockId(): number {
    this.ids.block += 1
    return this.ids.block
  }

  private choose(network: Network, place: CreateAllocationCommand['place']): Place {
    const { space } = this
    const free = space.free(network)
    if ('ip' in place) {
      const address = this.named(network, place.ip)
      return { first: address, last: address, kind: 'address', prefixLength: null }
    }
    if ('first' in place) return this.range(network, place)
    if ('count' in place) {
      const { count } = place
      const usable = usableRange(network)
      const size = usable.last - usable.first + 1n
      if (count > size) refuse({ code: 'larger-than-network', wanted: `${count}`, size: `${size}` })
      const first = space.lowest(free, BigInt(count), 1n) ?? this.noSpace(network, `${count}`)
      const kind = count === 1 ? 'address' : 'run'
      return { first, last: first + BigInt(count) - 1n, kind, prefixLength: null }
    }
    const { prefixLength } = place as { prefixLength: number }
    this.checkLength(network, prefixLength)
    const wanted = `/${prefixLength}`
    if (prefixLength < network.prefixLength) {
      refuse({ code: 'larger-than-network', wanted, size: `/${network.prefixLength}` })
    }
    return this.findFreeBlock(network, prefixLength) ?? this.noBlock(network, wanted)
  }

  /** Finds the free aligned block that the pool's strategy picks, or the lowest one if the network has no pool. */
  findFreeBlock(network: Network, prefixLength: number): Place | null {
    const size = 1n << BigInt(addressBits(network.family) - prefixLength)
    const first = chooseBlock(this.space, network, size)
    return first === null ? null : { first, last: first + size - 1n, kind: 'block', prefixLength }
  }

  private noBlock(network: Network, wanted: string): never {
    const free = String(this.space.freeForBlocks(network).length)
    return refuse({ code: 'no-space', networkId: network.id, wanted, free })
  }

  /** An explicitly requested range: all of its addresses must be free. */
  private range(network: Network, place: { first: string; last: string }): Place {
    const first = this.own(network, place.first).value
    const last = this.own(network, place.last).value
    const reason = 'must not be below first'
    if (last < first) refuse({ code: 'invalid', field: 'last', value: place.last, reason })
    for (let at = first; at <= last; at++) {
      const ip = formatAddress(network.family, at)
      const { cell } = this.own(network, ip)
      if (!isFree(cell)) refuse(takenAt(network, cell, ip))
    }
    return { first, last, kind: first === last ? 'address' : 'run', prefixLength: null }
  }

  /** An explicitly requested address: it must be free, or reserved by the caller. */
  private named(network: Network, ip: string): bigint {
    const { value, cell } = this.own(network, ip)
    const { reservation, covering } = cell
    if (isFree(cell)) return value
    if (reservation === null || !isSingleAddress(reservation) || !isHolder(this.now, reservation))
      return refuse(takenAt(network, cell, ip))
    return covering === null ? value : refuse(coveredBy(reservation, covering))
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
    const cell = this.space.cells(network).find(({ address }) => address === value)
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

  private findLive(command: { id: number; ifRevision: number | null }): Allocation {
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
      tags: tags ?? found.tags,
      details: detailsAfter(found.details, said),
    }
    return this.put(edited(this.now, found, after))
  }

  release(command: Of<'allocation.release'>): Allocation {
    const found = this.findLive(command)
    const inside = this.space
      .children(this.findNetwork(found.networkId))
      .filter(child => contains(found, rangeOf(child)))
    if (inside.length > 0) {
      refuse({ code: 'block-in-use', id: found.id, networkIds: inside.map(child => child.id) })
    }
    const { reason: releaseReason } = command
    if (releaseReason === undefined) return this.end(found, 'released')
    const details = { ...(found.details ?? noDetails(null)), releaseReason }
    return this.end({ ...found, details }, 'released')
  }

  /** Ends the claim, and starts its hold if the network has a hold period. */
  end(claim: Allocation, status: 'released' | 'expired'): Allocation {
    const { holdHours } = this.findNetwork(claim.networkId)
    const heldUntilMs = holdHours > 0 ? this.now.timeMs + holdHours * HOUR_MS : null
    const facts = { status, releasedMs: this.now.timeMs, heldUntilMs, revision: this.now.revision }
    return this.put({ ...claim, ...facts })
  }

  put(allocation: Allocation): Allocation {
    this.space.replace(allocation)
    return allocation
  }
}
