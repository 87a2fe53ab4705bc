// /ipam/notifications: the notifications raised by a user's utilization rules.

import { Type } from '@sinclair/typebox'
import { notificationSeverities, type Notification as Row } from '../../../../ledger/index.js'
import { expectResult } from '../../../../service/index.js'
import {
  enumSchemaOf,
  noExtraFields,
  nullableTimestampSchema,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { timestampOrNull as timeText } from '../../../answer/timestamps.js'
import {
  nullableTimestampField,
  timestampField,
  type ViewFields,
  view,
} from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { notFound, uuidOf } from '../../../request/uuids.js'
import { defineRoute, type Route } from '../../../route.js'
import { callerIdOf, requirePathId } from '../ownership.js'
import { Pagination, pageQuery, readPage } from '../pages.js'
import { ipamPaths } from '../paths.js'
import {
  publicResourceId,
  resourceLink,
  resourceType,
  responseResourceId,
} from '../resource-ids.js'

const tag = 'Notifications'
const itemPaths = ipamPaths('/notifications/:id')
const RECENT_MAX = 10

export const severity = enumSchemaOf(notificationSeverities)

const summaryFields: ViewFields<Row, Call> = {
  notification_id: [Type.String(), ({ id }, call) => uuidOf(call, 'notification', id)],
  severity: [severity, row => row.severity],
  message: [Type.String(), row => row.message],
  created_at: timestampField(row => row.createdMs),
}
const Notification = view<Row, Call>('Notification', {
  ...summaryFields,
  notification_type: [Type.String({ examples: ['capacity_warning'] }), ({ type }) => type],
  resource_type: [resourceType, row => row.resourceType],
  resource_id: [
    responseResourceId,
    (row, call) => publicResourceId(call, row.resourceType, row.resourceId),
  ],
  resource_link: [
    stringOrNull,
    (row, call) => resourceLink(call, row.resourceType, row.resourceId),
  ],
  is_read: [Type.Boolean(), ({ readMs }) => readMs !== null],
  read_at: nullableTimestampField(({ readMs }) => readMs),
})
const Recent = view<Row, Call>(null, summaryFields)
const unread_count = Type.Integer({ description: 'Total unread, ignoring filters.' })

const listNotifications = defineRoute({
  method: 'GET',
  paths: ipamPaths('/notifications'),
  id: 'listNotifications',
  tag,
  summary: 'List your notifications, newest first',
  description: 'They are deleted after 90 days.',
  permission: 'read',
  reads: true,
  query: Type.Object({
    is_read: Type.Optional(Type.Boolean()),
    severity: Type.Optional(severity),
    ...pageQuery,
  }),
  answers: {
    200: {
      description: 'A page of results.',
      schema: Type.Object(
        { notifications: Type.Array(Notification.schema), unread_count, pagination: Pagination },
        { title: 'Notifications', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { query }) => {
    const { personal } = call.view.reads
    const userId = callerIdOf(call)
    const { is_read: isRead = null, severity: wantedSeverity = null } = query
    const filter = { userId, isRead, severity: wantedSeverity }
    const { rows, pagination } = await readPage(call, query, {
      read: window => personal.notificationPage(filter, window),
      keyOf: ({ id }) => id,
    })
    const body = {
      notifications: rows.map(row => Notification.toObject(row, call)),
      unread_count: personal.unreadCount(userId),
      pagination,
    }
    return { status: 200, body: JSON.stringify(body) }
  },
})

const readUnread = defineRoute({
  method: 'GET',
  paths: ipamPaths('/notifications/unread'),
  id: 'readUnread',
  tag,
  summary: 'Count unread notifications and list the newest',
  permission: 'read',
  reads: true,
  answers: {
    200: {
      description: `The newest ${RECENT_MAX} at most.`,
      schema: Type.Object(
        { unread_count, recent: Type.Array(Recent.schema) },
        { title: 'UnreadNotifications', ...noExtraFields },
      ),
    },
  },
  handle: call => {
    const filter = { userId: callerIdOf(call), isRead: false, severity: null }
    const { rows, total } = call.view.reads.personal.notificationPage(filter, {
      skip: 0,
      limit: RECENT_MAX,
    })
    const body = { unread_count: total, recent: rows.map(row => Recent.toObject(row, call)) }
    return { status: 200, body: JSON.stringify(body) }
  },
})

const markNotification = defineRoute({
  method: 'PATCH',
  paths: itemPaths,
  id: 'markNotification',
  tag,
  summary: 'Mark a notification as read, or as unread',
  permission: 'read',
  exampleId: uuid => uuid('notification', 1),
  body: Type.Object({ is_read: Type.Boolean() }, { title: 'NotificationChange', ...noExtraFields }),
  example: { is_read: true },
  // The current notification. A client may send its read-only fields back unchanged.
  shown: {
    schema: Notification.schema,
    read: async call => {
      const id = requirePathId(call, 'Notification')
      await call.awaitLinearizableRead()
      const row = call.view.reads.personal.notification(id)
      if (row?.userId !== callerIdOf(call)) throw notFound('Notification', call.param('id'))
      return Notification.toObject(row, call)
    },
  },
  answers: {
    200: {
      description: 'When it was read; null: it is unread.',
      schema: Type.Object(
        { success: Type.Literal(true), read_at: nullableTimestampSchema },
        { title: 'NotificationMarked', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { body }) => {
    const id = requirePathId(call, 'Notification')
    const command = { type: 'notification.read', id, isRead: body.is_read } as const
    const { result, headers } = await submit(call, command, body)
    const { readMs } = expectResult(result, 'notification').notification
    const marked = { success: true, read_at: timeText(readMs) }
    return { status: 200, body: JSON.stringify(marked), headers }
  },
})

const deleteNotification = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteNotification',
  tag,
  summary: 'Dismiss a notification',
  permission: 'read',
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const id = requirePathId(call, 'Notification')
    const { headers } = await submit(call, { type: 'notification.delete', id }, null)
    return { status: 204, body: null, headers }
  },
})

export const notificationRoutes: readonly Route[] = [
  readUnread,
  listNotifications,
  markNotification,
  deleteNotification,
]
