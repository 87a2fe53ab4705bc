// Webhooks: events sent to a URL. The change history serves as the queue: each webhook has a position in it. Attempts
// and pending retries are replicated, so that a new leader continues where the last one stopped.

import { Narrowing } from '../../core/access/entities.js'
import {
  addedLater,
  count,
  enumCodeList,
  field,
  flag,
  historyAs,
  inColumn,
  maybe,
  notInHistory,
  number,
  oneOf,
  secret,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { deliveryEventCodes, webhookEventCodes, webhookFormats } from '../../declarations/names.js'
import {
  inlinedRecord,
  part,
  type RecordOf,
  record,
  type WithoutSecrets,
} from '../../declarations/record.js'
import { HistoryPosition } from './position.js'

export const webhookEvents = webhookEventCodes.names
export type WebhookEvent = NameOf<typeof webhookEventCodes>
export type WebhookFormat = NameOf<typeof webhookFormats>
export type DeliveryEvent = NameOf<typeof deliveryEventCodes>

/** The `userId` of a webhook that was created without signing in. */
export const NO_OWNER = 0

/** The `apiTokenId` of a webhook whose token was revoked, until it is switched on again. */
export const REVOKED_TOKEN = 0

export const filterFields = {
  /** Actions of history, and kinds of them such as `allocation.*`. Empty = all. */
  actions: texts,
  vrfId: maybe(count),
  cidr: maybe(text),
}
export const WebhookFilter = record(filterFields)
export type WebhookFilter = RecordOf<typeof WebhookFilter>

/** An event's position in history, stored in the database as one number. */
const position = field<HistoryPosition>('position')

/** In these records, `count` declares a non-negative integer, and `inlinedRecord` inlines the fields of another record. */
export const Webhook = record({
  id: count,
  userId: count,
  /** If the URL is a secret, this has only its scheme and host. */
  url: text,
  /** The signing key, shown only on creation. Encrypted if the cluster has a secret of its own. */
  secret: secret(text),
  events: enumCodeList(webhookEventCodes),
  description: maybe(text),
  isActive: inColumn('active', flag),
  /** Consecutive events that failed all attempts. At WEBHOOK_FAILURES_MAX the webhook is disabled. */
  failures: notInHistory(count),
  /** When an attempt last succeeded. */
  lastDeliveryMs: notInHistory(maybe(number)),
  /** Every event up to and including this position has been attempted at least once. */
  seen: notInHistory(inlinedRecord(HistoryPosition)),
  createdMs: time,
  updatedMs: time,
  revision: count,
  /** With a filter, it is sent changes as they are, and has no `events`. A webhook never gains or loses its filter. */
  filter: addedLater(maybe(part(WebhookFilter)), () => null),
  /** Of the token that made it. It holds for every delivery. */
  narrowing: addedLater(maybe(part(Narrowing)), () => null),
  /** Revoking this token stops it; its expiry does not. Before command version 13, only narrowed tokens were noted. */
  apiTokenId: addedLater(notInHistory(maybe(count)), () => null),
  format: addedLater(
    historyAs('format', oneOf(webhookFormats), format => (format === 'json' ? undefined : format)),
    () => 'json' as const,
  ),
  /** The whole URL, encrypted, if the format is `slack`. Anybody who knows such a URL can post to the channel. */
  secretUrl: secret(maybe(text)),
  /** The value of the Authorization header, encrypted. */
  authorization: secret(maybe(text)),
  /** Results and history contain no secrets, so they need this field to tell that there is a header. */
  hasAuthorization: addedLater(
    historyAs('has_authorization', flag, isSet => isSet || undefined),
    () => false,
  ),
  /** The earliest event that was given up since the last successful attempt. A resend starts here. */
  firstMissed: addedLater(notInHistory(maybe(position)), () => null),
  /** How often `seen` was moved back to resend missed events. */
  resends: addedLater(
    historyAs('resends', count, resends => resends || undefined),
    () => 0,
  ),
})
export type Webhook = RecordOf<typeof Webhook>
export type WebhookWithoutSecret = WithoutSecrets<typeof Webhook>

/** An event awaiting a retry. */
export const PendingDelivery = record({
  webhookId: count,
  position,
  /** The number of attempts so far. */
  attempts: count,
  /** The earliest time for the next attempt. */
  dueMs: time,
})
export type PendingDelivery = RecordOf<typeof PendingDelivery>

/** One recorded delivery attempt. */
export const DeliveryAttempt = record({
  id: count,
  webhookId: count,
  position,
  event: oneOf(deliveryEventCodes),
  /** 1 to ATTEMPTS_MAX. */
  attempt: count,
  /** null if there was no response. */
  statusCode: maybe(number),
  responseMs: maybe(number),
  /** null on success. */
  error: maybe(text),
  attemptedMs: time,
})
export type DeliveryAttempt = RecordOf<typeof DeliveryAttempt>
