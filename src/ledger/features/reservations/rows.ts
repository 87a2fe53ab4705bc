// The storage interface for reservations.

import type { Reservation } from '../../core/claims/reservation.js'
import type { Family } from '../../space/address/family.js'
import type { AddressRange } from '../../space/address/range.js'

export interface ReservationRows {
  reservation(id: number): Reservation | null
  insertReservation(reservation: Reservation): void
  /** Replaces the row of that id. */
  updateReservation(reservation: Reservation): void
  /**
   * Up to `limit` active reservations directly in the network that overlap first..last. Ordered by (first,
   * prefixLength), so a prefix comes before the addresses in it.
   */
  reservationsIn(networkId: number, first: bigint, last: bigint, limit: number): Reservation[]
  /** Like `reservationsIn`, for reservations outside every network. */
  reservationsOutside(
    range: { readonly vrfId: number; readonly family: Family } & AddressRange,
    limit: number,
  ): Reservation[]
  /** Active ones with expiresMs <= timeMs in (expiresMs, id) order, at most `limit`. */
  dueReservations(timeMs: number, limit: number): Reservation[]
}
