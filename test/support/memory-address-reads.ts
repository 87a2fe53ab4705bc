// Queries about addresses, networks, reservations and alerts, answered the slow, obvious way from rows in memory.
import {
  type Address,
  type AddressRange,
  type Alert,
  type Allocation,
  type Cidr,
  highestAddressOf,
  isSingleAddress,
  type Ledger,
  lastAddress,
  type Network,
  networkRange,
  type Reservation,
  rangeContains,
  rangeSize,
  rangesOverlap,
  usableRange,
} from '../../src/ledger/index.js'
import type { Occupant, PageRequest, Reads, Surroundings } from '../../src/store/index.js'
import type { MemoryRows } from './memory-rows.js'

const ALL = Number.POSITIVE_INFINITY

type AddressReads = Pick<
  Reads,
  | 'networkAt'
  | 'surroundings'
  | 'networksInTreeOrder'
  | 'utilization'
  | 'ownAddresses'
  | 'freeAddresses'
  | 'occupants'
  | 'reservation'
  | 'revisionTimeMs'
  | 'alert'
  | 'alertPage'
  | 'alertCount'
  | 'openAlertPage'
  | 'alertsToMail'
  | 'expiringLeasePage'
  | 'conflictPage'
  | 'natOutside'
  | 'lastEndedAt'
  | 'allocationsWithMac'
>

export class MemoryAddressReads implements AddressReads {
  constructor(
    readonly rows: MemoryRows,
    readonly ledger: Ledger,
  ) {}

  networkAt(vrfId: number, { family, value }: Address): Network | null {
    const around = this.#networks(vrfId).filter(
      network =>
        network.family === family &&
        rangeContains(networkRange(network), { first: value, last: value }),
    )
    return around.at(-1) ?? null
  }

  surroundings(vrfId: number, cidr: Cidr, insideMax: number): Surroundings {
    const range = networkRange(cidr)
    const ofFamily = this.#networks(vrfId).filter(network => network.family === cidr.family)
    const exact = ofFamily.find(network => isSame(network, cidr)) ?? null
    const others = ofFamily.filter(network => network !== exact)
    const containing = others.filter(network => rangeContains(networkRange(network), range))
    const within = others.filter(
      network =>
        rangeContains(range, networkRange(network)) && network.prefixLength > cidr.prefixLength,
    )
    const inside = within.filter(
      inner =>
        !within.some(
          outer => outer !== inner && rangeContains(networkRange(outer), networkRange(inner)),
        ),
    )
    return { exact, containing, inside: inside.slice(0, insideMax) }
  }

  networksInTreeOrder(vrfId: number): Iterable<Network> {
    return this.#networks(vrfId)
  }

  utilization(networkId: number): number {
    const figures = this.ledger.statistics(networkId)
    if (figures === null || figures.total === 0n) return 0
    // In hundredths of a percent, rounded to the nearest.
    return Number((figures.allocated * 20_000n + figures.total) / (figures.total * 2n))
  }

  ownAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    return sliceOf(this.#ownRanges(networkId), skip, limit)
  }

  freeAddresses(networkId: number, skip: bigint, limit: number): readonly AddressRange[] {
    const network = this.ledger.network(networkId)
    if (network === null) return []
    const taken = this.occupants(networkId, network.first, lastAddress(network), ALL)
    return sliceOf(without(this.#ownRanges(networkId), taken.map(rangeOf)), skip, limit)
  }

  occupants(networkId: number, first: bigint, last: bigint, limit: number): readonly Occupant[] {
    const network = this.ledger.network(networkId)
    if (network === null) return []
    const { rows } = this
    const found: Occupant[] = [
      ...rows.claimsIn(networkId, first, last, limit).map(claimOccupant),
      ...reservedParts(rows.reservationsIn(networkId, first, last, ALL), { first, last }),
    ]
    const address = network.subnet?.gateway ?? null
    if (address !== null && first <= address && address <= last) {
      const gateway = { kind: 'gateway', network, address } as const
      if (!found.some(other => rangesOverlap(rangeOf(other), rangeOf(gateway)))) found.push(gateway)
    }
    return found.sort(inAddressOrder).slice(0, limit)
  }

  reservation(id: number) {
    return this.rows.reservation(id)
  }

  revisionTimeMs(revision: number): number | null {
    return this.rows.changes().find(change => change.revision === revision)?.timeMs ?? null
  }

  alert(id: number): Alert | null {
    return this.rows.alerts.byKey(id)
  }

  alertPage({ open }: { open: boolean }, { afterId, limit }: PageRequest): readonly Alert[] {
    return this.#alerts(open)
      .filter(({ id }) => afterId === 0 || id < afterId)
      .reverse()
      .slice(0, limit)
  }

  alertCount({ open }: { open: boolean }): number {
    return this.#alerts(open).length
  }

  openAlertPage({ afterId, limit }: PageRequest): readonly Alert[] {
    return this.#alerts(true)
      .filter(({ id }) => id > afterId)
      .slice(0, limit)
  }

  alertsToMail(limit: number): readonly Alert[] {
    return this.#alerts(false)
      .filter(({ mails, mailed }) => mailed < mails)
      .slice(0, limit)
  }

  expiringLeasePage(
    untilMs: number,
    after: { readonly expiresMs: number; readonly id: number } | null,
    limit: number,
  ): readonly Allocation[] {
    return pageAfter(this.rows.expiredClaims(untilMs, Number.POSITIVE_INFINITY), after, limit)
  }

  expiringReservations(...[untilMs, after, limit]: Parameters<Reads['expiringLeasePage']>) {
    return pageAfter(this.rows.dueReservations(untilMs, Number.POSITIVE_INFINITY), after, limit)
  }

  activeReservations() {
    return this.rows.reservations().filter(({ status }) => status === 'active')
  }

  inNetworks(ids: readonly number[]): ReturnType<Reads['inNetworks']> {
    const inside = <Row extends Allocation | Reservation>(rows: readonly Row[]) =>
      rows.filter(({ networkId }) => networkId === null || ids.includes(networkId))
    const pageOf = <Row extends Allocation | Reservation>(rows: Row[], page: PageRequest) =>
      rows.filter(({ id }) => id > page.afterId).slice(0, page.limit)
    const allocations = (ended: boolean) =>
      inside(this.rows.allocations()).filter(({ status }) => ended || status === 'allocated')
    return {
      allocationPage: (ended, page) => pageOf(allocations(ended), page),
      conflictPage: page => pageOf(inside(this.conflictPage({ ...page, limit: ALL })), page),
      activeReservations: page => pageOf(inside(this.activeReservations()), page),
      expiringLeasePage: (untilMs, after, limit) =>
        inside(this.expiringLeasePage(untilMs, after, ALL)).slice(0, limit),
      expiringReservations: (untilMs, after, limit) =>
        inside(this.expiringReservations(untilMs, after, ALL)).slice(0, limit),
    }
  }

  allocationsWithMac(networkId: number, mac: string, limit: number): readonly Allocation[] {
    return this.rows
      .allocations()
      .filter(claim => claim.status === 'allocated' && claim.networkId === networkId)
      .filter(({ details }) => details?.mac === mac)
      .slice(0, limit)
  }

  lastEndedAt(networkId: number, address: bigint): Allocation | null {
    const there = this.rows
      .allocations()
      .filter(claim => claim.networkId === networkId && claim.first === address)
    return (
      there
        .filter(one => one.status !== 'allocated' && one.heldUntilMs === null && one.details?.mac)
        .sort((a, b) => a.revision - b.revision)
        .at(-1) ?? null
    )
  }

  natOutside(insideId: number, limit: number): readonly Allocation[] {
    return this.rows
      .allocations()
      .filter(({ status }) => status === 'allocated')
      .filter(({ details }) => details?.customFields.nat_inside === insideId)
      .slice(0, limit)
  }

  /** Live allocations that have had more than one MAC address. */
  conflictPage({ afterId, limit }: PageRequest): readonly Allocation[] {
    return this.rows
      .allocations()
      .filter(({ id, status }) => id > afterId && status === 'allocated')
      .filter(({ details }) => details !== null && details.formerMacs.length > 0)
      .slice(0, limit)
  }

  /** The VRF's networks in tree order: each network before those inside it. */
  #networks(vrfId: number): readonly Network[] {
    return this.rows.networks
      .all()
      .filter(network => network.vrfId === vrfId)
      .sort(inTreeOrder)
  }

  /** The network's usable addresses that are not in an inner network. */
  #ownRanges(networkId: number): AddressRange[] {
    const network = this.ledger.network(networkId)
    if (network === null) return []
    return without([usableRange(network)], this.ledger.childNetworks(networkId).map(networkRange))
  }

  /** Alerts in id order. */
  #alerts(onlyOpen: boolean): readonly Alert[] {
    const ids = this.rows.changes().flatMap(change => {
      return change.entity === 'alert' ? [change.entityId] : []
    })
    return [...new Set(ids)]
      .sort((one, other) => one - other)
      .map(id => this.rows.alerts.byKey(id))
      .filter(alert => alert !== null)
      .filter(({ resolvedMs }) => !onlyOpen || resolvedMs === null)
  }
}

/** The addresses that the occupant covers. */
export function rangeOf(occupant: Occupant): AddressRange {
  switch (occupant.kind) {
    case 'gateway':
      return { first: occupant.address, last: occupant.address }
    case 'reservation':
      return occupant.part ?? networkRange(occupant.reservation)
    default:
      return occupant.allocation
  }
}

/**
 * The reservations as occupants. A reserved CIDR is clipped to `queried` and split around addresses reserved singly.
 */
function reservedParts(reservations: readonly Reservation[], queried: AddressRange): Occupant[] {
  const excluded = reservations.filter(isSingleAddress).map(networkRange)
  const outside = [
    { first: 0n, last: queried.first - 1n },
    { first: queried.last + 1n, last: highestAddressOf(6) },
  ]
  return reservations.flatMap((reservation): Occupant[] => {
    if (isSingleAddress(reservation)) return [{ kind: 'reservation', reservation }]
    return without([networkRange(reservation)], [...outside, ...excluded]).map(part => {
      return { kind: 'reservation', reservation, part }
    })
  })
}

function claimOccupant(allocation: Allocation): Occupant {
  return { kind: allocation.status === 'allocated' ? 'allocation' : 'hold', allocation }
}

function inAddressOrder(left: Occupant, right: Occupant): number {
  return rangeOf(left).first < rangeOf(right).first ? -1 : 1
}

function inTreeOrder(left: Network, right: Network): number {
  if (left.family !== right.family) return left.family - right.family
  if (left.first !== right.first) return left.first < right.first ? -1 : 1
  return left.prefixLength - right.prefixLength
}

function isSame(network: Network, cidr: Cidr): boolean {
  return network.first === cidr.first && network.prefixLength === cidr.prefixLength
}

/** `ranges` minus `excluded`; both are in address order. */
function without(
  ranges: readonly AddressRange[],
  excluded: readonly AddressRange[],
): AddressRange[] {
  let remaining = [...ranges]
  for (const hole of excluded)
    remaining = remaining.flatMap(range => {
      if (!rangesOverlap(range, hole)) return [range]
      return [
        { first: range.first, last: hole.first - 1n },
        { first: hole.last + 1n, last: range.last },
      ].filter(({ first, last }) => first <= last)
    })
  return remaining
}

/** Skips `skip` addresses of the ranges and returns the next `limit`, as ranges. */
function sliceOf(ranges: readonly AddressRange[], skip: bigint, limit: number): AddressRange[] {
  const found: AddressRange[] = []
  let [toSkip, wanted] = [skip, BigInt(limit)]
  for (const range of ranges) {
    if (wanted === 0n) break
    const size = rangeSize(range)
    const skipped = toSkip < size ? toSkip : size
    toSkip -= skipped
    const taken = size - skipped < wanted ? size - skipped : wanted
    wanted -= taken
    const first = range.first + skipped
    if (taken > 0n) found.push({ first, last: first + taken - 1n })
  }
  return found
}

function pageAfter<Item extends { readonly id: number; readonly expiresMs: number | null }>(
  expiring: readonly Item[],
  after: Parameters<Reads['expiringLeasePage']>[1],
  limit: number,
): Item[] {
  return expiring
    .filter(({ id, expiresMs }) => {
      if (after === null || expiresMs === null) return true
      return expiresMs > after.expiresMs || (expiresMs === after.expiresMs && id > after.id)
    })
    .slice(0, limit)
}
