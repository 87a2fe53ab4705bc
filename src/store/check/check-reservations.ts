// Checks that reservations and gateways are in their most specific network; a reservation waits if there is none.
// Reservations overlap nothing, not even a gateway, except that one holder may reserve an address inside their own
// CIDR.
import {
  type Cidr,
  type Family,
  formatAddress,
  formatCidr,
  gatewayOf,
  isSingleAddress,
  lastAddress,
  type Network,
  networkRange,
  type Reservation,
  rangeContains,
  rangesOverlap,
  reservationText,
  usableRange,
} from '../../ledger/index.js'
import { readAll } from '../image.js'
import type { Database } from '../open.js'
import { stored } from '../records/stored.js'
import { ClaimRows } from '../tables/claim-rows.js'
import { readActiveReservations, SqliteReservationRows } from '../tables/reservation-rows.js'
import type { Findings } from './findings.js'
import { NetworkIndex } from './network-index.js'

type Found = (fault: string) => void
type Space = { readonly vrfId: number; readonly family: Family }

export function checkReservations(db: Database, findings: Findings): void {
  const networks = new NetworkIndex(readAll(db, stored.networks))
  const claims = new ClaimRows(db)
  const walk = new ReservationWalk()
  for (const reservation of readActiveReservations(db)) {
    const named = `Reservation ${reservation.id} (${reservationText(reservation)} in VRF ${reservation.vrfId})`
    const placed: Found = fault => findings.add('placement', `${named} ${fault}.`)
    const overlaps: Found = what => findings.add('overlap', `${named} is taken by ${what} too.`)
    checkPlace(reservation, networks, placed)
    const { networkId } = reservation
    const { first, last } = networkRange(reservation)
    const claim = networkId === null ? undefined : claims.claimsIn(networkId, first, last, 1)[0]
    if (claim !== undefined) overlaps(`allocation ${claim.id}`)
    const other = walk.visit(reservation)
    if (other !== null) overlaps(`reservation ${other.id}`)
  }
  checkGateways(networks, new SqliteReservationRows(db), findings)
}

/** Takes reservations in address order, and finds forbidden overlaps with earlier ones. */
class ReservationWalk {
  #around: Reservation | null = null
  #address: Reservation | null = null

  visit(reservation: Reservation): Reservation | null {
    const other = [this.#address, this.#around].find(
      before => before !== null && overlap(before, reservation) && !mayNest(before, reservation),
    )
    if (isSingleAddress(reservation)) this.#address = reservation
    else this.#around = furthest(this.#around, reservation)
    return other ?? null
  }
}

/** The CIDR that ends last: only it can contain later addresses. */
function furthest(before: Reservation | null, next: Reservation): Reservation {
  if (before === null || !isSameSpace(before, next)) return next
  return lastAddress(before) > lastAddress(next) ? before : next
}

function mayNest(around: Reservation, inner: Reservation): boolean {
  const isSameHolder =
    around.holderId === inner.holderId &&
    (around.holderId !== null || around.holder === inner.holder)
  return isSameHolder && !isSingleAddress(around) && isSingleAddress(inner)
}

function overlap(a: Reservation, b: Reservation): boolean {
  return isSameSpace(a, b) && rangesOverlap(networkRange(a), networkRange(b))
}

function isSameSpace(a: Space, b: Space): boolean {
  return a.vrfId === b.vrfId && a.family === b.family
}

function checkPlace(reservation: Reservation, networks: NetworkIndex, found: Found): void {
  const { networkId, vrfId } = reservation
  const inside = networks.within(vrfId, reservation)
  if (inside !== undefined) found(`has the network ${formatCidr(inside)} in it`)
  if (networkId === null) {
    const around = networks.mostSpecific(vrfId, reservation)
    if (around !== undefined) found(`waits, and lies in the network ${formatCidr(around)}`)
    return
  }
  const network = networks.byId.get(networkId)
  if (network === undefined) found('lies in no network')
  else checkInNetwork(network, reservation, networks, found)
}

function checkGateways(
  networks: NetworkIndex,
  rows: SqliteReservationRows,
  findings: Findings,
): void {
  for (const network of networks.byId.values()) {
    const first = gatewayOf(network)
    if (first === null) continue
    const { id, vrfId, family } = network
    const named = `The gateway ${formatAddress(family, first)} of network ${id}`
    const place = { vrfId, family, first, prefixLength: family === 4 ? 32 : 128 }
    checkInNetwork(network, place, networks, fault =>
      findings.add('placement', `${named} ${fault}.`),
    )
    const [other] = rows.reservationsIn(id, first, first, 1)
    if (other === undefined) continue
    findings.add('overlap', `${named} is taken by reservation ${other.id} too.`)
  }
}

/** A single address must be in the usable range; a CIDR may include the network's first and last address. */
function checkInNetwork(
  network: Network,
  place: Cidr & { readonly vrfId: number },
  networks: NetworkIndex,
  found: Found,
): void {
  const range = networkRange(place)
  if (!isSameSpace(network, place) || !rangeContains(networkRange(network), range)) {
    found(`lies outside its network ${formatCidr(network)}`)
    return
  }
  if (isSingleAddress(place) && !rangeContains(usableRange(network), range)) {
    found(`is not usable in its network ${formatCidr(network)}`)
  }
  const inner = networks.mostSpecific(place.vrfId, place)
  if (inner !== undefined && inner.prefixLength > network.prefixLength) {
    found(`lies in the more specific network ${formatCidr(inner)}`)
  }
}
