// The rule of each command, and what a grant must allow for it.
import type { Feature } from '../../core/feature.js'
import { reservationCommands } from './commands.js'
import { ofConversion, ofNewReservation, ofReservation, ofReservedAddress } from './grants.js'
import { convertReservation } from './reservation-conversion.js'
import {
  addReservation,
  cancelReservation,
  createReservation,
  dismissReservation,
  dropReservation,
  placeReservation,
  updateReservation,
} from './reservations.js'

export const reservations: Feature<typeof reservationCommands> = {
  commands: reservationCommands,
  rules: {
    // `create` reserves an address in a VRF, `add` one in a given network, and `place` any CIDR.
    // `drop` cancels a reservation by its address, `cancel` by its id.
    'reservation.create': [createReservation, 'allocate', ofNewReservation],
    'reservation.add': [addReservation, 'allocate', ofNewReservation],
    'reservation.drop': [dropReservation, 'allocate', ofReservedAddress],
    'reservation.place': [placeReservation, 'allocate', ofNewReservation],
    'reservation.update': [updateReservation, 'allocate', ofReservation],
    'reservation.convert': [convertReservation, 'allocate', ofConversion],
    'reservation.cancel': [cancelReservation, 'allocate', ofReservation],
    'reservation.dismiss': [dismissReservation, 'allocate', ofReservation],
  },
}
