// How /api/v1 renders a reservation, and the reserve and unreserve steps of bulk requests and transactions.
import { randomUUID } from 'node:crypto'
import { type Static, Type } from '@sinclair/typebox'
import {
  type Command,
  formatAddress,
  formatCidr,
  isSingleAddress,
  type Reservation as Row,
  reservationStatuses,
  type StepReference,
} from '../../../ledger/index.js'
import {
  description,
  enumSchemaOf,
  idSchema,
  noExtraFields,
  stringOrNull,
} from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../answer/view.js'
import { expiryTimeSchema, parseFutureTime } from '../../request/dates.js'
import { formatId, requireId, requireIdOrStepRef } from '../../request/ids.js'

const REASON_CHARACTERS_MAX = 1000

export const Reservation = view<Row>('Reservation', {
  id: [idSchema('reservation-12'), ({ id }) => formatId.other('reservation', id)],
  network_id: [
    Type.String({ nullable: true, description: 'null: no network contains it yet.' }),
    ({ networkId }) => (networkId === null ? null : formatId.network(networkId)),
  ],
  ip: [
    Type.String({ examples: ['192.168.1.10'] }),
    ({ family, first }) => formatAddress(family, first),
  ],
  cidr: [
    Type.String({ nullable: true, description: 'null for a single address.' }),
    row => (isSingleAddress(row) ? null : formatCidr(row)),
  ],
  reason: [stringOrNull, ({ reason }) => reason],
  reserved_by: [Type.String(), ({ holder }) => holder],
  status: [enumSchemaOf(reservationStatuses), ({ status }) => status],
  created_at: timestampField(({ createdMs }) => createdMs),
  expires_at: nullableTimestampField(({ expiresMs }) => expiresMs),
  revision: [
    Type.Integer({ description: 'Log index of its last change.' }),
    ({ revision }) => revision,
  ],
})

const ip = Type.String({ minLength: 1, maxLength: 64, examples: ['192.168.1.10'] })

export const ReserveStep = Type.Object(
  {
    network_id: idSchema('net-123'),
    ip,
    reason: Type.Optional(Type.String({ ...description, maxLength: REASON_CHARACTERS_MAX })),
    until: Type.Optional(expiryTimeSchema('When it expires; null = never.')),
  },
  {
    title: 'ReserveStep',
    description: 'Reserves a free address for the caller.',
    ...noExtraFields,
  },
)

export const UnreserveStep = Type.Object(
  { network_id: Type.Optional(idSchema('net-123')), ip },
  {
    title: 'UnreserveStep',
    description: 'For an address of the default VRF, the network may be left out.',
    ...noExtraFields,
  },
)

/** In a transaction, `network_id` may refer to an earlier step. Elsewhere `Ref` is `never`. */
type ReserveInput<Ref> = Omit<Static<typeof ReserveStep>, 'network_id'> & {
  readonly network_id: string | Ref
}

/** @param prefix prepended to field names in errors, e.g. 'steps[3].reserve.' @throws ApiError 400, 404 */
export function reserveCommand<Ref extends StepReference>(
  { network_id: networkId, ip, reason, until }: ReserveInput<Ref>,
  { nowMs, prefix }: { readonly nowMs: number; readonly prefix: string },
) {
  return {
    type: 'reservation.add' as const,
    networkId: requireIdOrStepRef<Ref>('Network', networkId),
    uid: randomUUID(),
    ip,
    reason: reason || null,
    expiresMs: until ? parseFutureTime(`${prefix}until`, until, nowMs) : null,
  }
}

/** @throws ApiError 404 */
export function unreserveCommand({
  network_id: id,
  ip,
}: Static<typeof UnreserveStep>): Command<'reservation.drop'> {
  return {
    type: 'reservation.drop',
    networkId: id === undefined ? null : requireId('Network', id),
    ip,
  }
}
