// /ipam/reservations: regions (10.X.Y.0/24 networks) and addresses reserved for the caller, until they are converted to
// a real region or host, or cancelled.

import { randomUUID } from 'node:crypto'
import { type Command, DEFAULT_VRF_NAME } from '../../../../ledger/index.js'
import { expectResult, type ReservationFilter } from '../../../../service/index.js'
import { requirePermission } from '../../../access/authorize.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import { submit } from '../../../commands/submit.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { answerWithEtag, etag } from '../answers.js'
import { missingFieldError } from '../missing-field.js'
import { readPage } from '../pages.js'
import { IPAM_PATH, ipamPaths } from '../paths.js'
import { convertedAnswer, requireEnclosingRegion, targetOf } from './reservation-conversion.js'
import { callerOf, findReservation, findReservationInAnyStatus } from './reservation-lookup.js'
import * as schemas from './reservation-schemas.js'

const tag = 'Region and host reservations'
const itemPaths = ipamPaths('/reservations/:id')
const DAY_MS = 86_400_000

const writePage = jsonWriter(schemas.ReservationPage)

const createReservation = defineRoute({
  method: 'POST',
  paths: ipamPaths('/reservations'),
  id: 'ipamCreateReservation',
  tag,
  summary: 'Reserve a region or an address',
  description: 'Reserved for you: nobody else can get it, through any endpoint.',
  permission: 'allocate',
  body: schemas.NewReservation,
  example: {
    resource_type: 'region',
    x_octet: 5,
    y_octet: 24,
    reason: 'Next quarter',
    expires_in_days: 30,
  },
  links: { ipamConvertReservation: { id: '$response.body#/reservation_id' } },
  sends: ['ETag'],
  answers: { 201: { description: 'The reservation.', schema: schemas.Reservation.schema } },
  handle: async (call, { body }) => {
    const { reason, expires_in_days: days } = body
    const command = {
      type: 'reservation.place',
      uid: randomUUID(),
      vrf: DEFAULT_VRF_NAME,
      cidr: cidrOf(body),
      reason: reason || null,
      ttlMs: days === undefined || days === null ? null : days * DAY_MS,
    } as const
    const submitted = await submit(call, command, body)
    const { reservation } = expectResult(submitted.result, 'reservation')
    const location = `${IPAM_PATH}/reservations/${reservation.uid}`
    return answerWithEtag(
      submitted,
      reservation,
      schemas.Reservation.toJson(reservation, call),
      location,
    )
  },
})

type PlaceInput = {
  readonly resource_type: string
  readonly x_octet: number
  readonly y_octet: number
  readonly z_octet?: number | null
}

/** Valid range of a host's last octet. */
const Z_FIRST = 1
const Z_LAST = 254

/** @throws ApiError 400 */
function cidrOf({ resource_type, x_octet: x, y_octet: y, z_octet: z }: PlaceInput): string {
  if (resource_type === 'region') return `10.${x}.${y}.0/24`
  if (z === undefined || z === null) throw missingFieldError('z_octet', 'it is required for a host')
  if (z < Z_FIRST || z > Z_LAST)
    throw invalidValueError('z_octet', z, `it must be between ${Z_FIRST} and ${Z_LAST}`)
  return `10.${x}.${y}.${z}/32`
}

const listReservations = defineRoute({
  method: 'GET',
  paths: ipamPaths('/reservations'),
  id: 'ipamListReservations',
  tag,
  summary: 'List your reservations',
  description: 'Newest first. All filters must match.',
  permission: 'read',
  reads: 'in-handler',
  query: schemas.ListQuery,
  answers: { 200: { description: 'A page of results.', schema: schemas.ReservationPage } },
  handle: async (call, { query }) => {
    if (query.all === true) await requirePermission(call, 'admin')
    await call.awaitRead()
    const filter = {
      holderId: query.all === true ? null : callerOf(call).id,
      status: (query.status ?? null) as ReservationFilter['status'],
      kind: (query.resource_type ?? null) as ReservationFilter['kind'],
    }
    const { regions } = call.view.reads
    const { rows, pagination } = await readPage(call, query, {
      read: window => regions.reservationPage(filter, window),
      keyOf: ({ id }) => id,
    })
    const results = rows.map(reservation => schemas.Reservation.toObject(reservation, call))
    return { status: 200, body: writePage({ results, pagination }) }
  },
})

const readReservation = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'ipamReadReservation',
  tag,
  summary: 'Read a reservation',
  description: "Your own; admins can read anyone's.",
  permission: 'read',
  reads: true,
  // Leaves If-None-Match and 304 out of the API documentation.
  tagged: false,
  sends: ['ETag'],
  answers: { 200: { description: 'The reservation.', schema: schemas.Reservation.schema } },
  handle: call => {
    const reservation = findReservation(call, call.param('id'))
    return {
      status: 200,
      body: schemas.Reservation.toJson(reservation, call),
      headers: etag(reservation),
    }
  },
})

const convertReservation = defineRoute({
  method: 'POST',
  paths: ipamPaths('/reservations/:id/convert'),
  id: 'ipamConvertReservation',
  tag,
  summary: 'Convert a reservation to a region or host',
  description:
    'A region needs `region_name`, an address `hostname`. An address must be in a region; if that is also a reservation, convert it first.',
  permission: 'allocate',
  conditional: true,
  body: schemas.Conversion,
  example: { region_name: 'Staging' },
  answers: { 201: { description: 'The new region or host.', schema: schemas.Converted } },
  handle: async (call, { body }) => {
    const ifRevision = ifMatchRevision(call)
    await call.awaitLinearizableRead()
    const reservation = findReservationInAnyStatus(call, call.param('id'))
    const to: Command<'reservation.convert'>['to'] = targetOf(reservation, body)
    if ('host' in to) requireEnclosingRegion(call, reservation)
    const command = { type: 'reservation.convert', id: reservation.id, ifRevision, to } as const
    const { result, headers } = await submit(call, command, body)
    return convertedAnswer(call, expectResult(result, 'conversion'), headers)
  },
})

const deleteReservation = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'ipamDeleteReservation',
  tag,
  summary: 'Cancel a reservation',
  description:
    "Your own; admins can cancel anyone's. If it has already ended, it is hidden; anything created from it is kept.",
  permission: 'release',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async (call): Promise<Answer> => {
    const ifRevision = ifMatchRevision(call)
    await call.awaitLinearizableRead()
    // With an Idempotency-Key this may be a retry, so submit it even if the reservation is already cancelled.
    const mayBeRetry = call.header('idempotency-key') !== undefined
    const find = mayBeRetry ? findReservationInAnyStatus : findReservation
    const { id, status } = find(call, call.param('id'))
    const command =
      status === 'active' || status === 'cancelled'
        ? ({ type: 'reservation.cancel', id, ifRevision, reason: null } as const)
        : ({ type: 'reservation.dismiss', id, ifRevision } as const)
    const { headers } = await submit(call, command, undefined)
    return { status: 204, body: null, headers }
  },
})

export const reservationRoutes: readonly Route[] = [
  createReservation,
  listReservations,
  readReservation,
  convertReservation,
  deleteReservation,
]
