// Reserving a CIDR and cancelling a reservation by its id, as a single request or as a step of a transaction.
import { randomUUID } from 'node:crypto'
import { type Static, Type } from '@sinclair/typebox'
import { type Command, DEFAULT_VRF_NAME } from '../../../../ledger/index.js'
import { description, noExtraFields, ttlHours } from '../../../answer/schema-parts.js'
import { ttlMs } from '../../../answer/timestamps.js'
import { requireId } from '../../../request/ids.js'
import { vrfName } from '../schemas.js'
import { detailsField, reservationDetails } from './reservation-view.js'

const REASON_CHARACTERS_MAX = 500

export const NewReservation = Type.Object(
  {
    cidr: Type.String({ minLength: 1, maxLength: 64, description: 'A CIDR or a single address.' }),
    vrf: Type.Optional(vrfName),
    reason: Type.Optional(Type.String({ ...description, maxLength: REASON_CHARACTERS_MAX })),
    ttl_hours: Type.Optional(ttlHours),
    ...reservationDetails,
  },
  { title: 'ReservationRequest', ...noExtraFields },
)

export function placeCommand(body: Static<typeof NewReservation>): Command<'reservation.place'> {
  const { cidr, vrf = DEFAULT_VRF_NAME, reason, ttl_hours: hours = null } = body
  return {
    type: 'reservation.place',
    uid: randomUUID(),
    vrf,
    cidr: cidr.includes('/') ? cidr : `${cidr}/${cidr.includes(':') ? 128 : 32}`,
    reason: reason || null,
    ttlMs: ttlMs(hours),
    ...detailsField(body),
  }
}

/** @throws ApiError 404 */
export function cancelCommand(
  id: string,
  ifRevision: number | null,
): Command<'reservation.cancel'> {
  return { type: 'reservation.cancel', id: requireId('Reservation', id), ifRevision, reason: null }
}
