// Networks that a user creates in their own reserved CIDR. Part of the slow reference model that the ledger is compared
// with.
import {
  type Cidr,
  isSingleAddress,
  type Network,
  networkRange,
  networkSize,
  type Reservation,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { isHolder } from './model-refused.js'
import { contains } from './model-space.js'

/** The caller's reservation that contains the CIDR, if any. */
export function ownReservationAround(
  { space, now }: ModelClaims,
  vrfId: number,
  cidr: Cidr,
): Reservation | null {
  const found = space.reservations.find(
    one =>
      one.status === 'active' &&
      one.vrfId === vrfId &&
      one.family === cidr.family &&
      contains(networkRange(one), networkRange(cidr)),
  )
  return found !== undefined && isHolder(now, found) && !isSingleAddress(cidr) ? found : null
}

export function takeOver(model: ModelClaims, reservation: Reservation, network: Network): void {
  const { timeMs, revision } = model.now
  const end = { status: 'converted', madeNetworkId: network.id, endedMs: timeMs } as const
  model.putReservation({ ...reservation, ...end, revision })
  const rest = without(reservation, network)
  note(rest.length === 0 ? 'a network took a reservation' : 'a network took part of a reservation')
  for (const { first, prefixLength } of rest) {
    const id = model.nextReservationId()
    const made = { id, first, prefixLength, createdMs: timeMs, revision }
    model.space.reservations.push({ ...reservation, ...made })
  }
}

/** Halves the CIDR until each piece is either the network or outside it. */
function without(cidr: Cidr, network: Network): Cidr[] {
  if (!contains(networkRange(cidr), networkRange(network))) return [cidr]
  if (cidr.prefixLength === network.prefixLength) return []
  const lower = { ...cidr, prefixLength: cidr.prefixLength + 1 }
  const upper = { ...lower, first: lower.first + networkSize(lower) }
  return [lower, upper].flatMap(half => without(half, network))
}
