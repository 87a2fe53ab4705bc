// Finds the reservations that the caller may see in /ipam: those of a region (10.X.Y.0/24) or of one address in 10/8.

import { IPV4_BITS, type Reservation, type User } from '../../../../ledger/index.js'
import { permits } from '../../../../service/index.js'
import type { Call } from '../../../call.js'
import { notFound } from '../lookup.js'

const REGION_PREFIX_LENGTH = 24
/** First octet of 10.0.0.0/8. */
const FIRST_OCTET = 10n
const FIRST_OCTET_SHIFT = 24n

/**
 * Finds a reservation that is neither cancelled nor hidden (dismissed from its holder's view), if the caller owns it or
 * is an admin. Await `call.awaitRead()` first, so that the state is as fresh as the request asks.
 * @throws ApiError 404
 */
export function findReservation(call: Call, uid: string): Reservation {
  const reservation = findReservationInAnyStatus(call, uid)
  if (reservation.isHidden || reservation.status === 'cancelled') throw notFound('reservation', uid)
  return reservation
}

/** Also finds cancelled and hidden reservations. @throws ApiError 404 */
export function findReservationInAnyStatus(call: Call, uid: string): Reservation {
  const reservation = call.view.reads.regions.reservationByUid(uid.toLowerCase())
  if (reservation === null || !isRegionOrHost(reservation)) throw notFound('reservation', uid)
  const { id, role } = callerOf(call)
  if (reservation.holderId !== id && !permits(role, 'admin')) throw notFound('reservation', uid)
  return reservation
}

/** Only for authenticated routes, which always have a caller. */
export function callerOf({ caller }: Call): User {
  if (caller === null) throw new Error('A route that takes no token asked for the signed-in user.')
  return caller.user
}

export function isRegionSized({ prefixLength }: Reservation): boolean {
  return prefixLength === REGION_PREFIX_LENGTH
}

function isRegionOrHost(reservation: Reservation): boolean {
  const { family, first, prefixLength } = reservation
  if (family !== 4 || first >> FIRST_OCTET_SHIFT !== FIRST_OCTET) return false
  return isRegionSized(reservation) || prefixLength === IPV4_BITS
}
