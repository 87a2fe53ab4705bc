// Per-user items, private unless shared by a link. The `personal.tidy` command deletes those of deleted users.
// The field type `count` is any non-negative integer, including ids.

import {
  always,
  count,
  enumNameList,
  flag,
  historyAs,
  ids,
  inColumn,
  maybe,
  notInHistory,
  number,
  oneOf,
  secret,
  text,
  time,
} from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import {
  notificationChannels,
  notificationSeverities,
  resourceTypes,
  watchedTypes,
} from '../../declarations/names.js'
import { type RecordOf, record, type WithoutSecrets } from '../../declarations/record.js'
import { utf8Bytes } from '../../declarations/utf8-bytes.js'

/** A public link to one resource, read-only. */
export const Share = record({
  id: count,
  /** The unique token in the link, with at least 128 random bits. */
  token: secret(text),
  resourceType: oneOf(resourceTypes),
  resourceId: count,
  description: maybe(text),
  userId: count,
  /** The username at the time. */
  username: text,
  viewCount: notInHistory(count),
  lastViewedMs: notInHistory(maybe(time)),
  createdMs: time,
  expiresMs: time,
  revision: count,
})
export type Share = RecordOf<typeof Share>
export type ShareWithoutToken = WithoutSecrets<typeof Share>

/** A user's preferences as one JSON object, holding only the values they have set. */
export const Preferences = record({
  userId: count,
  /** A JSON object as text. History records only its size. */
  document: historyAs('bytes', text, utf8Bytes),
  updatedMs: notInHistory(time),
  revision: count,
})
export type Preferences = RecordOf<typeof Preferences>

export const SavedFilter = record({
  id: count,
  userId: count,
  name: text,
  /** A JSON object as text. History records only its size. */
  criteria: historyAs('criteria_bytes', text, utf8Bytes),
  createdMs: time,
})
export type SavedFilter = RecordOf<typeof SavedFilter>

export type NotificationSeverity = NameOf<typeof notificationSeverities>

export const Notification = record({
  id: count,
  userId: count,
  /** The rule that raised it. */
  ruleId: count,
  type: always('capacity_warning'),
  severity: oneOf(notificationSeverities),
  message: text,
  resourceType: oneOf(resourceTypes),
  resourceId: count,
  createdMs: time,
  /** null: unread. */
  readMs: maybe(time),
  revision: count,
})
export type Notification = RecordOf<typeof Notification>

/** Notifies its user once when a resource reaches the threshold, and again only after it has dropped below. */
export const NotificationRule = record({
  id: count,
  userId: count,
  name: text,
  /** Hundredths of a percent, 0 to 10000. */
  threshold: number,
  /** null matches both countries and regions. */
  resourceType: maybe(oneOf(watchedTypes)),
  /** If empty, the rule watches every resource. */
  resourceIds: ids,
  channels: enumNameList(notificationChannels),
  severity: oneOf(notificationSeverities),
  isActive: inColumn('active', flag),
  lastTriggeredMs: maybe(time),
  createdMs: time,
  updatedMs: time,
  revision: count,
})
export type NotificationRule = RecordOf<typeof NotificationRule>

/** Records that a resource has reached a rule's threshold and was already reported. */
export const Crossing = record({
  ruleId: count,
  resourceType: oneOf(watchedTypes),
  resourceId: count,
})
export type Crossing = RecordOf<typeof Crossing>
