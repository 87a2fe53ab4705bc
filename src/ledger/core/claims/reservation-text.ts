// Formats a reservation's address or CIDR.
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { isSingleAddress } from '../../space/address/range.js'
import type { Reservation } from './reservation.js'

/** An import's reservation for a cloud network is recognized by this start of its reason, so it must not change. */
export const CLOUD_REASON_PREFIX = 'In use by the cloud network '

/** `10.0.0.5` or `10.0.1.0/24`. */
export function reservationText(reservation: Reservation): string {
  const { family, first } = reservation
  return isSingleAddress(reservation) ? formatAddress(family, first) : formatCidr(reservation)
}
