// How /api/v1 renders a reservation, and the reserve and unreserve steps of bulk requests and transactions.
import { randomUUID } from 'node:crypto'
import { type Static, type TObject, Type } from '@sinclair/typebox'
import {
  type Command,
  formatAddress,
  formatCidr,
  isSingleAddress,
  type ReservationChanges,
  type Reservation as Row,
  reservationStatuses,
  type StepReference,
} from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import {
  description,
  enumSchemaOf,
  hostname,
  idSchema,
  noExtraFields,
  stringOrNull,
  tags,
} from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import {
  customFieldsResponse,
  factInputSchemas,
  readFacts,
} from '../../../commands/address-facts.js'
import { expiryTimeSchema, parseFutureTime } from '../../../request/dates.js'
import { formatId, requireId, requireIdOrStepRef } from '../../../request/ids.js'
import { sourceFields } from '../sources/source-fields.js'
import { TakenAddress } from './taken-address.js'

const REASON_CHARACTERS_MAX = 1000

export const Reservation = view<Row, Reads>('Reservation', {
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
  discovered: [
    Type.Boolean({ description: 'Made because the address was seen in use.' }),
    ({ discovered }) => discovered,
  ],
  kept: [TakenAddress.properties.kept, ({ isKept }) => isKept],
  former_gateway: [
    TakenAddress.properties.former_gateway,
    ({ isFormerGateway }) => isFormerGateway,
  ],
  revision: [
    Type.Integer({ description: 'Log index of its last change.' }),
    ({ revision }) => revision,
  ],
  hostname: [
    Type.Optional(
      Type.String({
        nullable: true,
        description: 'This and the following fields appear only where one of them was set.',
      }),
    ),
    ({ details }) => details?.hostname,
  ],
  mac_address: [Type.Optional(stringOrNull), ({ details }) => details?.mac],
  assigned_to: [Type.Optional(stringOrNull), ({ details }) => details?.owner],
  description: [Type.Optional(stringOrNull), ({ details }) => details?.description],
  tags: [Type.Optional(Type.Array(Type.String())), ({ details }) => details?.tags],
  custom_fields: [Type.Optional(customFieldsResponse), ({ details }) => details?.customFields],
  ...sourceFields<Reads>(reads => reads),
})

/** What the allocation gets when the reserved address is allocated. */
export const reservationDetails = {
  hostname: Type.Optional(hostname),
  mac_address: factInputSchemas.mac_address,
  assigned_to: factInputSchemas.assigned_to,
  description: Type.Optional(description),
  tags: Type.Optional(tags),
  custom_fields: factInputSchemas.custom_fields,
}
type Details = Static<TObject<typeof reservationDetails>>

const reasonAndExpiry = {
  reason: Type.Optional(Type.String({ ...description, maxLength: REASON_CHARACTERS_MAX })),
  until: Type.Optional(expiryTimeSchema('When it expires; null = never.')),
}

export const ReservationPatch = Type.Object(
  { ...reasonAndExpiry, ...reservationDetails },
  { title: 'ReservationPatch', minProperties: 1, ...noExtraFields },
)

const ip = Type.String({ minLength: 1, maxLength: 64, examples: ['192.168.1.10'] })

export const ReserveStep = Type.Object(
  {
    network_id: idSchema('net-123'),
    ip,
    ...reasonAndExpiry,
    ...reservationDetails,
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
  { network_id: networkId, ip, reason, until, ...details }: ReserveInput<Ref>,
  { nowMs, prefix }: { readonly nowMs: number; readonly prefix: string },
) {
  return {
    type: 'reservation.add' as const,
    networkId: requireIdOrStepRef<Ref>('Network', networkId),
    uid: randomUUID(),
    ip,
    reason: reason || null,
    expiresMs: until ? parseFutureTime(`${prefix}until`, until, nowMs) : null,
    ...detailsField(details),
  }
}

/** Empty if no details are given, so that older nodes understand the command. */
export function detailsField(body: Details): {
  readonly details?: NonNullable<ReservationChanges>
} {
  const { hostname, description, tags } = body
  const details = {
    ...(hostname === undefined ? {} : { hostname: hostname || null }),
    ...(description === undefined ? {} : { description }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...readFacts(body),
  }
  return Object.keys(details).length === 0 ? {} : { details }
}

/** @throws ApiError 400, 404 */
export function reservationUpdateCommand(
  { id, ifRevision }: { readonly id: string; readonly ifRevision: number | null },
  { reason, until, ...details }: Static<typeof ReservationPatch>,
  { nowMs, prefix }: { readonly nowMs: number; readonly prefix: string },
): Command<'reservation.update'> {
  const expiresMs = until ? parseFutureTime(`${prefix}until`, until, nowMs) : null
  const set = {
    ...(reason === undefined ? {} : { reason: reason || null }),
    ...(until === undefined ? {} : { expiresMs }),
    ...detailsField(details).details,
  }
  return { type: 'reservation.update', id: requireId('Reservation', id), ifRevision, set }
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
