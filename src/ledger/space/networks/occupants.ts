// Lists the occupants of a range in a network: allocations, holds, reservations and the gateway, in address order. They
// never overlap, because a reserved CIDR is split around the individually reserved addresses inside it.

import type { Reservation } from '../../core/claims/reservation.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { LedgerRows } from '../../core/ports.js'
import { type AddressRange, isSingleAddress, lastAddress, rangeContains } from '../address/range.js'
import { gatewayOf } from './network-node.js'

/** Whatever occupies an address or range directly in a network. A gateway belongs to the network itself. */
export type Occupant =
  | { readonly kind: 'allocation' | 'hold'; readonly allocation: Allocation }
  /** `part` is a stretch of a reserved CIDR between individually reserved addresses. Absent means all of it. */
  | {
      readonly kind: 'reservation'
      readonly reservation: Reservation
      readonly part?: AddressRange
    }
  | { readonly kind: 'gateway'; readonly network: Network; readonly address: bigint }

export type OccupantRange = {
  readonly first: bigint
  readonly last: bigint
  readonly limit: number
}

/** The first `limit` occupants. Reading `limit` claims is enough, as any further claim sorts after the page. */
export function occupantsOf(
  network: Network,
  rows: Pick<LedgerRows, 'claimsIn' | 'reservationsIn' | 'reservationsOutside'>,
  { first, last, limit }: OccupantRange,
): Occupant[] {
  const { id, vrfId, family } = network
  const claims = rows.claimsIn(id, first, last, limit)
  const occupants: Occupant[] = claims.map(allocation => {
    return { kind: allocation.status === 'allocated' ? 'allocation' : 'hold', allocation }
  })
  // A reserved CIDR is left out only if all its addresses (two or more) are also reserved individually, so twice
  // `limit` rows are enough to fill the page.
  const rowsMax = 2 * limit + 2
  const reservations = network.isOutside
    ? rows.reservationsOutside({ vrfId, family, first, last }, rowsMax)
    : rows.reservationsIn(id, first, last, rowsMax)
  const isTruncated = reservations.length === rowsMax
  const end = isTruncated ? (reservations.at(-1) as Reservation).first : last
  occupants.push(...reservedParts(reservations, { first, last: end }))
  const address = gatewayOf(network)
  if (address !== null && rangeContains({ first, last }, { first: address, last: address })) {
    const isTaken = claims.some(claim => claim.first <= address && address <= claim.last)
    if (!isTaken) occupants.push({ kind: 'gateway', network, address })
  }
  return occupants.sort(inAddressOrder).slice(0, limit)
}

/** The occupant's address range; for a reserved CIDR, only the part that was listed. */
export function rangeOfOccupant(occupant: Occupant): AddressRange {
  switch (occupant.kind) {
    case 'gateway':
      return { first: occupant.address, last: occupant.address }
    case 'reservation': {
      const { part, reservation } = occupant
      return part ?? { first: reservation.first, last: lastAddress(reservation) }
    }
    default:
      return occupant.allocation
  }
}

/**
 * Turns reservations into occupants, splitting each reserved CIDR around the reserved addresses inside it.
 * @param reservations those that overlap the range, each CIDR before the addresses inside it
 */
function reservedParts(reservations: readonly Reservation[], range: AddressRange): Occupant[] {
  const parts: Occupant[] = []
  let outerCidr: Reservation | null = null
  // The first address in the range that has not been emitted yet.
  let next = range.first
  // Emits the part of `outerCidr` from `next` up to, but not including, `before`.
  const emitUpTo = (before: bigint) => {
    if (outerCidr === null) return
    const end = lastAddress(outerCidr)
    const last = end < before ? end : before - 1n
    if (next <= last) {
      parts.push({ kind: 'reservation', reservation: outerCidr, part: { first: next, last } })
    }
    if (end < before) outerCidr = null
    else next = before + 1n
  }
  for (const reservation of reservations) {
    emitUpTo(reservation.first)
    if (isSingleAddress(reservation)) {
      parts.push({ kind: 'reservation', reservation })
    } else {
      outerCidr = reservation
      if (next < reservation.first) next = reservation.first
    }
  }
  emitUpTo(range.last + 1n)
  return parts
}

function inAddressOrder(a: Occupant, b: Occupant): number {
  return rangeOfOccupant(a).first < rangeOfOccupant(b).first ? -1 : 1
}
