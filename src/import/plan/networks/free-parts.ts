// Finds the parts of a CIDR that can be reserved once the import's networks exist.

import {
  type AddressRange,
  type Cidr,
  cidrContains,
  formatCidr,
  isSingleAddress,
  networkRange,
  networkSize,
  rangeContains,
  usableRange,
} from '../../../ledger/index.js'
import { type EnclosingNetwork, type NetworkPlanner, rangeOfHolder } from './networks.js'

/**
 * Halves the CIDR until each piece is entirely free or entirely taken. Yields null so that other work can run.
 * @returns up to `limit` free CIDRs, the largest first
 */
export function* freePartsOf(
  networks: NetworkPlanner,
  vrf: string,
  cidr: Cidr,
  limit: number,
): Generator<null, Cidr[]> {
  const free: Cidr[] = []
  let pieces: readonly Cidr[] = [cidr]
  while (pieces.length > 0) {
    const halves: Cidr[] = []
    for (const piece of pieces) {
      const use = useOf(networks, vrf, piece)
      if (use === 'free') free.push(piece)
      if (use === 'mixed') halves.push(...halvesOf(piece))
      if (free.length === limit) return free
      yield null
    }
    pieces = halves
  }
  return free
}

/** Whether a network with exactly this CIDR exists or is planned. */
export function hasNetwork(networks: NetworkPlanner, vrf: string, cidr: Cidr): boolean {
  const text = formatCidr(cidr)
  const known = networks.state.network(vrf, text)
  const remains = known !== null && !networks.deleted.has(known.id)
  return remains || networks.findPlanned(vrf, text) !== null
}

function useOf(networks: NetworkPlanner, vrf: string, cidr: Cidr): 'free' | 'mixed' | 'taken' {
  if (hasNetwork(networks, vrf, cidr)) return 'taken'
  const range = networkRange(cidr)
  const hasInnerNetwork =
    networks.inside(vrf, cidr, range) !== null || networks.state.hasNetworkInside(vrf, cidr)
  if (hasInnerNetwork) return 'mixed'
  const parent = networks.at(vrf, { family: cidr.family, value: cidr.first })
  // A network or broadcast address can be reserved only as part of a larger CIDR.
  const isUnusableAddress =
    parent !== null && isSingleAddress(cidr) && !rangeContains(usableRange(parent.cidr), range)
  if (isUnusableAddress) return 'taken'
  const obstacle = obstacleIn(networks, vrf, cidr, parent)
  if (obstacle === null) return 'free'
  return rangeContains(obstacle, range) ? 'taken' : 'mixed'
}

/** A named range counts as an obstacle, because a reservation over it would stop DHCP from leasing its addresses. */
function obstacleIn(
  networks: NetworkPlanner,
  vrf: string,
  cidr: Cidr,
  parent: EnclosingNetwork | null,
): AddressRange | null {
  const { state } = networks
  const range = networkRange(cidr)
  const holding = state.holdingNetwork(vrf, { family: cidr.family, value: cidr.first })
  const [namedRange] = holding === null ? [] : state.ranges(holding, range)
  if (namedRange !== undefined) return namedRange
  const holder = networks.holderAt(vrf, cidr.family, range, parent)
  if (holder !== undefined) return rangeOfHolder(holder)
  // Reservations outside every network are not listed as holders.
  const isOutside = holding === null || holding.isOutside
  const reservation = isOutside ? state.firstReservation(vrf, cidr) : null
  const isVacated =
    reservation !== null &&
    networks.cancelled.has(reservation.id) &&
    cidrContains(reservation, cidr)
  return reservation === null || isVacated ? null : networkRange(reservation)
}

export function halvesOf({ family, first, prefixLength }: Cidr): Cidr[] {
  const lower: Cidr = { family, first, prefixLength: prefixLength + 1 }
  return [lower, { ...lower, first: first + networkSize(lower) }]
}
