// /api/v1/reservations: active reservations. Bulk and transaction steps can also create and cancel them.

import { Type } from '@sinclair/typebox'
import type { Reservation as Row } from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import { notModified } from '../../../answer/etag-answers.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { answerByExpiry, expiryListParameters } from '../../../lists/expiry-lists.js'
import { answerListedIds, idsParameter } from '../../../lists/listed-ids.js'
import { answerPage, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { notFound, requireId } from '../../../request/ids.js'
import { ifMatchRevision, isNotModified } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { refuseAmbiguousAddresses } from './omitted-vrf.js'
import { cancelCommand, NewReservation, placeCommand } from './reservation-command.js'
import { Reservation, ReservationPatch, reservationUpdateCommand } from './reservation-view.js'

const listReservations = defineRoute({
  method: 'GET',
  paths: ['/api/v1/reservations'],
  id: 'listReservations',
  tag: 'Reservations',
  summary: 'List active reservations, a page at a time',
  permission: 'read',
  scoped: true,
  reads: true,
  // `expiryListParameters` sort and filter by expiry time.
  query: Type.Object({
    ids: idsParameter('Only these, current or past.', 'reservation-2'),
    ...expiryListParameters,
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Reservations.', schema: listOf(Reservation.schema) } },
  handle: (call, { query }) => {
    const { reads } = call.view
    const render = (row: Row): string => Reservation.toJson(row, reads)
    if (query.ids !== undefined)
      return answerListedIds(call, query, {
        name: 'ids',
        entity: 'Reservation',
        render: id => {
          const row = reads.reservation(id)
          return row && render(row)
        },
      })
    if (query.sort !== undefined || query.expires_before !== undefined)
      return answerByExpiry(
        call,
        query,
        (untilMs, after, limit) => reads.expiringReservations(untilMs, after, limit),
        render,
      )
    return answerPage(call, query, {
      page: page => reads.activeReservations(page),
      idOf: ({ id }) => id,
      render,
    })
  },
})

const createReservation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/reservations'],
  id: 'reserve',
  tag: 'Reservations',
  summary: 'Reserve an address or a CIDR',
  description: 'Nobody else can allocate from it. It can be reserved before its network exists.',
  permission: 'allocate',
  scoped: true,
  body: NewReservation,
  example: { cidr: '172.20.0.0/22', reason: 'For the new building' },
  answers: { 201: { description: 'The reservation.', schema: Reservation.schema } },
  handle: async (call, { body }) => {
    await refuseAmbiguousAddresses(call, [body])
    const { result, headers } = await submit(call, placeCommand(body), body)
    return reservationAnswer(call, expectResult(result, 'reservation').reservation, 201, headers)
  },
})

const readReservation = defineRoute({
  method: 'GET',
  paths: ['/api/v1/reservations/:id'],
  id: 'readReservation',
  tag: 'Reservations',
  summary: 'Read a current or past reservation',
  permission: 'read',
  scoped: true,
  exampleId: 'reservation-2',
  reads: true,
  answers: { 200: { description: 'The reservation.', schema: Reservation.schema } },
  handle: call => {
    const { reads } = call.view
    const text = call.param('id')
    const row = reads.reservation(requireId('Reservation', text)) ?? notFound('Reservation', text)
    if (isNotModified(call, row.revision)) return notModified(row.revision)
    return reservationAnswer(call, row, 200, [])
  },
})

const updateReservation = defineRoute({
  method: 'PATCH',
  paths: ['/api/v1/reservations/:id'],
  id: 'updateReservation',
  tag: 'Reservations',
  summary: 'Change a reservation',
  description: "Your own; admins can change anyone's.",
  permission: 'allocate',
  scoped: true,
  conditional: true,
  body: ReservationPatch,
  example: { assigned_to: 'Facilities' },
  answers: { 200: { description: 'The reservation.', schema: Reservation.schema } },
  handle: async (call, { body }) => {
    const target = { id: call.param('id'), ifRevision: ifMatchRevision(call) }
    const command = reservationUpdateCommand(target, body, {
      nowMs: call.expiryAfterMs,
      prefix: '',
    })
    const { result, headers } = await submit(call, command, body)
    return reservationAnswer(call, expectResult(result, 'reservation').reservation, 200, headers)
  },
})

function reservationAnswer(call: Call, row: Row, status: number, headers: string[]): Answer {
  headers.push('ETag', `"${row.revision}"`)
  return { status, body: Reservation.toJson(row, call.view.reads), headers }
}

const cancelReservation = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/reservations/:id'],
  id: 'unreserve',
  tag: 'Reservations',
  summary: 'Cancel a reservation',
  description: "Your own; admins can cancel anyone's.",
  permission: 'release',
  previewable: true,
  scoped: true,
  exampleId: 'reservation-2',
  conditional: true,
  answers: { 204: { description: 'Its addresses are free again.' } },
  handle: async call => {
    const command = cancelCommand(call.param('id'), ifMatchRevision(call))
    const { headers } = await submit(call, command, {})
    return { status: 204, body: null, headers }
  },
})

export const reservationRoutes: readonly Route[] = [
  createReservation,
  listReservations,
  readReservation,
  updateReservation,
  cancelReservation,
]
