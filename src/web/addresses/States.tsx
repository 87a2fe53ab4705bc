import type { ReactNode } from 'react'
import type { TextKey } from '../ui/i18n'
import type { AddressState, Occupant } from './taken'

/** The translation key for each state of an address. `held`: released, but not yet reusable. */
export const stateNames: { readonly [state in AddressState]: TextKey } = {
  free: 'free',
  used: 'used',
  soon: 'endsSoon',
  lease: 'dhcpLease',
  conflict: 'conflict',
  reserved: 'reserved',
  block: 'runOrBlock',
  held: 'held',
  gateway: 'gateway',
  edge: 'notUsable',
}

/** The translation key for the state of one address. It distinguishes the kinds of reservations. */
export function stateNameOf(occupant: Occupant | undefined): TextKey {
  if (occupant?.record?.former_gateway) return 'formerGateway'
  return occupant?.record?.kept ? 'importReservation' : stateNames[occupant?.state ?? 'free']
}

/** A miniature grid cell for the legend and lists. */
export function Swatch({ state }: { readonly state: AddressState }): ReactNode {
  return (
    <span className={`cell swatch ${state}`} aria-hidden="true">
      {state === 'conflict' && '!'}
    </span>
  )
}
