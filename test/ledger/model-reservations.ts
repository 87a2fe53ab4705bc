// Reservations of addresses and CIDRs. Part of the slow reference model that the ledger is compared with.
// A `cell` is the model's state of one address. `space.waiting` lists the active reservations outside every network.
import { isDeepStrictEqual } from 'node:util'
import {
  addressBits,
  type Cidr,
  type Command,
  formatAddress,
  isSingleAddress,
  type Network,
  networkRange,
  parseAddress,
  parseCidr,
  type Reservation,
  type ReservationChanges,
  type Result,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { fieldsAfter } from './model-details.js'
import { edited } from './model-edits.js'
import { giveWay, isKept, isNobodys, keptIn, reservedFirmly } from './model-kept.js'
import { checkRevision, isHolder, type Now, refuse } from './model-refused.js'
import { contains, isFree, rangeOf, touches } from './model-space.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>
type Facts = Pick<Reservation, 'uid' | 'reason' | 'expiresMs'> & {
  readonly details?: ReservationChanges | undefined
}

/** null if nothing is left. */
function changed(
  old: Reservation['details'],
  set: ReservationChanges = {},
): Reservation['details'] {
  const none = {
    hostname: null,
    mac: null,
    owner: null,
    description: null,
    tags: [],
    customFields: {},
  }
  const customFields = fieldsAfter(old?.customFields ?? {}, set.customFields)
  const details = { ...none, ...old, ...set, customFields }
  return isDeepStrictEqual(details, none) ? null : details
}

export class ModelReservations {
  constructor(
    private readonly claims: ModelClaims,
    /** The revision, time and caller of the command being applied. */
    private readonly now: Now,
  ) {}

  /** Reserves one address, which must be in a network. */
  create({ ip, ...facts }: Of<'reservation.create'>): Reservation {
    const address = parseAddress(ip)
    if (address === null) throw new Error('the test makes no wrong addresses')
    const { family, value: first } = address
    const network = this.networkOf(family, first)
    if (network === undefined) return refuse('address-in-no-network')
    this.checkAddress(network, ip)
    return this.reserve({ family, first, prefixLength: addressBits(family) }, network, facts)
  }

  /** Reserves one address of the network, or keeps it. The tests send no other changes in a command that keeps one. */
  add({ networkId, ip, keptBy: holder, mentionedAs, ...facts }: Of<'reservation.add'>): Result {
    const network = this.claims.findNetwork(networkId)
    const { value: first, cell } = this.claims.own(network, ip)
    const cidr = { family: network.family, first, prefixLength: addressBits(network.family) }
    if (holder === undefined) {
      this.checkAddress(network, ip)
      return { type: 'reservation', reservation: this.reserve(cidr, network, facts) }
    }
    if (!isFree(cell)) {
      note('a taken address not kept')
      return { type: 'none' }
    }
    const made = this.reserve(cidr, network, { uid: '', reason: facts.reason, expiresMs: null })
    const kept = {
      ...made,
      holder,
      holderId: null,
      isKept: true,
      ...(mentionedAs && { mentionedAs }),
    }
    return { type: 'reservation', reservation: this.claims.putReservation(kept) }
  }

  /** Reserves any CIDR, even outside all networks. */
  place({ cidr: text, ttlMs, uid, reason, details }: Of<'reservation.place'>): Reservation {
    const cidr = parseCidr(text)
    if ('reason' in cidr) throw new Error('the test makes no wrong CIDRs')
    const expiresMs = ttlMs === null ? null : this.now.timeMs + ttlMs
    const network = isSingleAddress(cidr) ? this.placeAddress(cidr) : this.placeRange(cidr)
    return this.reserve(cidr, network, { uid, reason, expiresMs, details })
  }

  cancel({ id, ifRevision }: Of<'reservation.cancel'>): Reservation {
    const found = this.findActive(id)
    if (!isNobodys(found)) this.checkMine(found)
    checkRevision(ifRevision, found)
    const { timeMs: endedMs, revision } = this.now
    const end = { status: 'cancelled', endedMs, revision } as const
    return this.claims.putReservation({ ...found, ...end })
  }

  update({ id, ifRevision, set }: Of<'reservation.update'>): Reservation {
    const found = this.findActive(id)
    this.checkMine(found)
    checkRevision(ifRevision, found)
    const { reason = found.reason, expiresMs = found.expiresMs, ...details } = set
    const after = { ...found, reason, expiresMs, details: changed(found.details, details) }
    return this.claims.putReservation(edited(this.now, found, after))
  }

  private findActive(id: number): Reservation {
    const found = this.find(id)
    const { status } = found
    if (status !== 'active') return refuse('reservation-ended')
    return found
  }

  /** Hides a reservation that has ended. */
  dismiss({ id, ifRevision }: Of<'reservation.dismiss'>): Reservation {
    const found = this.find(id)
    this.checkMine(found)
    if (found.status === 'active') return refuse('reservation-active')
    checkRevision(ifRevision, found)
    if (found.isHidden || found.status === 'cancelled') return found
    return this.claims.putReservation({ ...found, isHidden: true, revision: this.now.revision })
  }

  find(id: number): Reservation {
    const found = this.claims.space.reservations.find(one => one.id === id)
    return found ?? refuse('reservation-not-found')
  }

  private checkMine(found: Reservation): void {
    if (isHolder(this.now, found) || this.now.isAdmin) return
    refuse('reservation-not-yours')
  }

  /** The most specific network around the address, in VRF 1 (999 exceeds every prefix length). */
  private networkOf(family: 4 | 6, first: bigint): Network | undefined {
    return this.claims.space.around(1, family, { first, last: first }, 999)[0]
  }

  /** The address must be free, kept, or inside a CIDR that the caller has reserved. */
  private checkAddress(network: Network, ip: string): void {
    const { cell } = this.claims.own(network, ip)
    const { reservation } = cell
    if (
      isFree(cell) ||
      isKept(reservation) ||
      (reservation !== null && this.isMyRange(reservation))
    )
      return
    refuse('address-taken')
  }

  /** Refuses an address that is taken. Returns the network it is in, if any. */
  private placeAddress({ family, first }: Cidr): Network | undefined {
    const ip = formatAddress(family, first)
    const network = this.networkOf(family, first)
    if (network !== undefined) this.checkAddress(network, ip)
    if (network !== undefined) return network
    const one = { first, last: first }
    const outside = this.claims.space.outside(1, family)
    const [claim] = outside === undefined ? [] : this.claims.space.claims(outside.id, one)
    if (claim !== undefined) refuse('address-taken')
    const taker = this.claims.space
      .waiting(1, family)
      .findLast(other => contains(networkRange(other), one))
    if (taker === undefined || this.isMyRange(taker)) return undefined
    return refuse('address-taken')
  }

  /** Refuses a CIDR that contains a network or anything taken. Returns the network it is in, if any. */
  private placeRange(cidr: Cidr): Network | undefined {
    const { space } = this.claims
    const range = networkRange(cidr)
    const inside = space
      .inTreeOrder(1)
      .find(network => network.family === cidr.family && contains(range, rangeOf(network)))
    if (inside !== undefined) refuse('network-in-the-way')
    const network = space.around(1, cidr.family, range, cidr.prefixLength)[0]
    const home = network ?? space.outside(1, cidr.family)
    if (home !== undefined) this.checkFree(home, cidr)
    const reserved =
      network === undefined ? space.waiting(1, cidr.family) : reservedFirmly(space, network)
    const other = reserved
      .filter(one => touches(range, networkRange(one)))
      .find(one => !isSingleAddress(one) || !isHolder(this.now, one))
    if (other === undefined) return network
    return refuse('range-taken')
  }

  /** Refuses a CIDR that overlaps an allocation (live or on hold) or the gateway. */
  private checkFree(network: Network, cidr: Cidr): void {
    const { space } = this.claims
    const range = networkRange(cidr)
    const hasGateway = space.cells(network, range).some(cell => cell.gateway)
    if (hasGateway || space.claims(network.id, range).length > 0) refuse('range-taken')
  }

  private isMyRange(reservation: Reservation): boolean {
    return !isSingleAddress(reservation) && isHolder(this.now, reservation)
  }

  reserve(
    { family, first, prefixLength }: Cidr,
    network: Network | undefined,
    { uid, reason, expiresMs, details }: Facts,
  ): Reservation {
    const { timeMs: createdMs, revision, actor: holder, userId: holderId } = this.now
    const range = networkRange({ family, first, prefixLength })
    if (network !== undefined) giveWay(this.claims, keptIn(this.claims.space, network, range))
    const reservation: Reservation = {
      id: this.claims.nextReservationId(),
      uid,
      networkId: network?.id ?? null,
      vrfId: network?.vrfId ?? 1,
      family,
      first,
      prefixLength,
      reason,
      holder,
      holderId,
      status: 'active',
      createdMs,
      expiresMs,
      endedMs: null,
      allocationId: null,
      madeNetworkId: null,
      cancelReason: null,
      isHidden: false,
      discovered: false,
      details: changed(null, details),
      revision,
    }
    this.claims.space.reservations.push(reservation)
    return reservation
  }
}
