// Formats a reservation's address or CIDR.
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { isSingleAddress } from '../../space/address/range.js'
import type { Reservation } from './reservation.js'

/** `10.0.0.5` or `10.0.1.0/24`. */
export function reservationText(reservation: Reservation): string {
  const { family, first } = reservation
  return isSingleAddress(reservation) ? formatAddress(family, first) : formatCidr(reservation)
}
