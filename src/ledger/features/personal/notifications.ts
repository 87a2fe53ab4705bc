// Creates in-app notifications, marks them as read and deletes them. At the limit, a user's oldest one is deleted.

import { isFailure } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, done } from '../../core/decision.js'
import { findAsOwnerOrAdmin, findOwn } from '../../core/ownership.js'
import { imageOf } from '../../declarations/record.js'
import { NOTIFICATIONS_MAX } from './commands.js'
import { Notification } from './entities.js'

/** Marks a notification as read or unread. */
export function setNotificationRead(
  context: CommandContext,
  { id, isRead }: Command<'notification.read'>,
): Decision {
  const { rows, timeMs, revision } = context
  const item = rows.personal.notifications.byKey(id)
  const lookup = findOwn(context, { noun: 'notification', id, item })
  if (isFailure(lookup)) return lookup
  const { found } = lookup
  if (isRead === (found.readMs !== null))
    return answer({ type: 'notification', notification: found })
  const notification = { ...found, readMs: isRead ? timeMs : null, revision }
  rows.personal.notifications.save(notification)
  const images = [imageOf(Notification, found), imageOf(Notification, notification)] as const
  context.record('notification.updated', 'notification', id, ...images)
  return answer({ type: 'notification', notification })
}

export function deleteNotification(
  context: CommandContext,
  { id }: Command<'notification.delete'>,
): Decision {
  const item = context.rows.personal.notifications.byKey(id)
  const lookup = findAsOwnerOrAdmin(context, { noun: 'notification', id, item })
  if (isFailure(lookup)) return lookup
  remove(context, lookup.found)
  return done()
}

/** Creates an unread notification. */
export function raiseNotification(
  context: CommandContext,
  fields: Omit<Notification, 'id' | 'createdMs' | 'readMs' | 'revision'>,
): void {
  const { rows, timeMs: createdMs, revision } = context
  const { personal } = rows
  const { userId } = fields
  const oldest =
    personal.notifications.count(userId) >= NOTIFICATIONS_MAX
      ? personal.notifications.oldest(userId)
      : null
  if (oldest !== null) remove(context, oldest)
  const id = rows.nextId('notification')
  const notification = { id, ...fields, createdMs, readMs: null, revision }
  personal.notifications.save(notification)
  const image = imageOf(Notification, notification)
  context.record('notification.created', 'notification', id, null, image)
}

function remove(context: CommandContext, notification: Notification): void {
  const { id } = notification
  context.rows.personal.notifications.delete(id)
  context.record(
    'notification.deleted',
    'notification',
    id,
    imageOf(Notification, notification),
    null,
  )
}
