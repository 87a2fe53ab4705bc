// Results and refusals for reservation commands.

import type { Reservation, ReservationStatus } from '../../core/claims/reservation.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { ClaimHolder } from '../../core/outcomes.js'

export type ReservationRefusal =
  | { readonly code: 'reservation-not-found'; readonly id: number }
  | {
      readonly code: 'reservation-ended'
      readonly id: number
      readonly status: Exclude<ReservationStatus, 'active'>
    }
  /** An active reservation must be cancelled; only one that has ended can be dismissed. */
  | { readonly code: 'reservation-active'; readonly id: number }
  /** The caller is neither the holder nor an admin. */
  | { readonly code: 'reservation-not-yours'; readonly id: number; readonly holder: string }
  /** The address has no reservation of its own. */
  | { readonly code: 'address-not-reserved'; readonly ip: string }
  /** No network of the VRF contains the address. */
  | { readonly code: 'address-in-no-network'; readonly ip: string }
  /** A reservation covers the whole new network, or would be unusable in it. `ip` is an address or CIDR. */
  | {
      readonly code: 'reservation-in-the-way'
      readonly cidr: string
      readonly reservationId: number
      readonly ip: string
    }
  /** The CIDR to reserve equals or contains a network. */
  | {
      readonly code: 'network-in-the-way'
      readonly cidr: string
      readonly networkId: number
      readonly network: string
    }
  /** Part of the CIDR to reserve is in use: `holder` has `taken`, an address or CIDR. */
  | {
      readonly code: 'range-taken'
      readonly cidr: string
      readonly taken: string
      readonly holder: ClaimHolder
    }
  /** The address is inside a region reservation, which must be converted or cancelled first. */
  | {
      readonly code: 'reservation-covered'
      readonly id: number
      readonly coveringId: number
      readonly cidr: string
    }

/** The result of converting a reservation into a network or an allocation. */
export type ReservationResult = {
  readonly type: 'conversion'
  readonly reservation: Reservation
  /** Exactly one of `network` and `allocation` is set. */
  readonly network: Network | null
  readonly allocation: Allocation | null
}
