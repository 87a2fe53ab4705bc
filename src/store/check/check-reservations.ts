// Checks that each reservation and gateway belongs to the most specific network around it. A reservation outside every
// network has no network id: it "waits" for one.
// Also checks that a reservation overlaps no allocation, gateway or other reservation. The one exception is a single
// address inside a CIDR that the same holder has reserved.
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
import { readAll } from '../ledger-image.js'
import type { Database } from '../open.js'
import { storedTables } from '../records/stored-tables.js'
import { ClaimRows } from '../tables/claim-rows.js'
import { readActiveReservations, SqliteReservationRows } from '../tables/reservation-rows.js'
import type { Findings } from './findings.js'
import { NetworkIndex } from './network-index.js'

type ReportProblem = (problem: string) => void
type Space = { readonly vrfId: number; readonly family: Family }

export function checkReservations(db: Database, findings: Findings): void {
  const networks = new NetworkIndex(readAll(db, storedTables.networks))
  const hidden = readAll(db, storedTables.outsideNetworks)
  const claims = new ClaimRows(db)
  const walk = new ReservationWalk()
  for (const reservation of readActiveReservations(db)) {
    const subject = `Reservation ${reservation.id} (${reservationText(reservation)} in VRF ${reservation.vrfId})`
    const reportPlacement: ReportProblem = problem =>
      findings.add('placement', `${subject} ${problem}.`)
    const reportOverlap: ReportProblem = occupant =>
      findings.add('overlap', `${subject} is taken by ${occupant} too.`)
    checkPlacement(reservation, networks, reportPlacement)
    const networkId =
      reservation.networkId ?? hidden.find(one => isSameSpace(one, reservation))?.id ?? null
    const { first, last } = networkRange(reservation)
    const claim = networkId === null ? undefined : claims.claimsIn(networkId, first, last, 1)[0]
    if (claim !== undefined) reportOverlap(`allocation ${claim.id}`)
    const other = walk.visit(reservation)
    if (other !== null) reportOverlap(`reservation ${other.id}`)
  }
  checkGateways(networks, new SqliteReservationRows(db), findings)
}

/** Takes reservations in address order, and finds forbidden overlaps with earlier ones. */
class ReservationWalk {
  #previousCidr: Reservation | null = null
  #previousAddress: Reservation | null = null

  visit(reservation: Reservation): Reservation | null {
    const other = [this.#previousAddress, this.#previousCidr].find(
      previous =>
        previous !== null && overlap(previous, reservation) && !mayNest(previous, reservation),
    )
    if (isSingleAddress(reservation)) this.#previousAddress = reservation
    else this.#previousCidr = lastEnding(this.#previousCidr, reservation)
    return other ?? null
  }
}

/** The CIDR that ends last: only it can contain later addresses. */
function lastEnding(previous: Reservation | null, next: Reservation): Reservation {
  if (previous === null || !isSameSpace(previous, next)) return next
  return lastAddress(previous) > lastAddress(next) ? previous : next
}

function mayNest(outer: Reservation, inner: Reservation): boolean {
  const isSameHolder =
    outer.holderId === inner.holderId && (outer.holderId !== null || outer.holder === inner.holder)
  return isSameHolder && !isSingleAddress(outer) && isSingleAddress(inner)
}

function overlap(a: Reservation, b: Reservation): boolean {
  return isSameSpace(a, b) && rangesOverlap(networkRange(a), networkRange(b))
}

function isSameSpace(a: Space, b: Space): boolean {
  return a.vrfId === b.vrfId && a.family === b.family
}

function checkPlacement(
  reservation: Reservation,
  networks: NetworkIndex,
  report: ReportProblem,
): void {
  const { networkId, vrfId } = reservation
  const inside = networks.within(vrfId, reservation)
  if (inside !== undefined) report(`has the network ${formatCidr(inside)} in it`)
  if (networkId === null) {
    const outer = networks.mostSpecific(vrfId, reservation)
    if (outer !== undefined)
      report(`is waiting for a network, but lies in the network ${formatCidr(outer)}`)
    return
  }
  const network = networks.byId.get(networkId)
  if (network === undefined) report('lies in no network')
  else checkInNetwork(network, reservation, networks, report)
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
    const subject = `The gateway ${formatAddress(family, first)} of network ${id}`
    const cidr = { vrfId, family, first, prefixLength: family === 4 ? 32 : 128 }
    checkInNetwork(network, cidr, networks, problem =>
      findings.add('placement', `${subject} ${problem}.`),
    )
    const [other] = rows.reservationsIn(id, first, first, 1)
    if (other === undefined) continue
    findings.add('overlap', `${subject} is taken by reservation ${other.id} too.`)
  }
}

/** A single address must be in the usable range; a CIDR may include the network's first and last address. */
function checkInNetwork(
  network: Network,
  cidr: Cidr & { readonly vrfId: number },
  networks: NetworkIndex,
  report: ReportProblem,
): void {
  const range = networkRange(cidr)
  if (!isSameSpace(network, cidr) || !rangeContains(networkRange(network), range)) {
    report(`lies outside its network ${formatCidr(network)}`)
    return
  }
  if (isSingleAddress(cidr) && !rangeContains(usableRange(network), range)) {
    report(`is not usable in its network ${formatCidr(network)}`)
  }
  const inner = networks.mostSpecific(cidr.vrfId, cidr)
  if (inner !== undefined && inner.prefixLength > network.prefixLength) {
    report(`lies in the more specific network ${formatCidr(inner)}`)
  }
}
