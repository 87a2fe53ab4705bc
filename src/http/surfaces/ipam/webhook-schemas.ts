// Request and response schemas for webhooks and their deliveries.
import { Type } from '@sinclair/typebox'
import {
  type DeliveryAttempt,
  EVENTS_PER_WEBHOOK_MAX,
  type Loss,
  losses,
  lossOfWebhook,
  type WebhookEvent,
  type Webhook as WebhookRow,
  webhookEvents,
} from '../../../ledger/index.js'
import { description, noExtraFields, stringOrNull } from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, type ViewFields, view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import type { TestSender } from '../../ports.js'
import { optionalPaginationField } from './admin-lists.js'
import { Pagination } from './pages.js'
import { deliveryUuidOf, uuidOf } from './uuids.js'

const URL_CHARS_MAX = 500
const DESCRIPTION_CHARS_MAX = 500

const event = Type.Unsafe<WebhookEvent>(Type.String({ enum: [...webhookEvents] }))
const events = Type.Array(event, {
  minItems: 1,
  maxItems: EVENTS_PER_WEBHOOK_MAX,
  uniqueItems: true,
})
export const url = Type.String({
  minLength: 1,
  maxLength: URL_CHARS_MAX,
  description: 'http or https, without a user name.',
  examples: ['https://your-app.com/webhooks/ipam'],
})
export const webhookDescription = { ...description, maxLength: DESCRIPTION_CHARS_MAX }

export const NewWebhook = Type.Object(
  { webhook_url: url, events, description: Type.Optional(webhookDescription) },
  { title: 'NewWebhook', ...noExtraFields },
)

export const WebhookChange = Type.Object(
  {
    webhook_url: Type.Optional(url),
    events: Type.Optional(events),
    description: Type.Optional(webhookDescription),
    is_active: Type.Optional(Type.Boolean()),
  },
  { title: 'WebhookChange', minProperties: 1, ...noExtraFields },
)

type WebhookWithoutSecret = Omit<WebhookRow, 'secret'>

/** What the webhooks of /api/v1 show too. */
export const stateFields: ViewFields<WebhookWithoutSecret, Call> = {
  description: [stringOrNull, ({ description }) => description],
  is_active: [
    Type.Boolean({ description: 'false: nothing is sent to it.' }),
    (webhook, call) => webhook.isActive && stoppedReasonOf(webhook, call) === null,
  ],
  last_delivery: nullableTimestampField(({ lastDeliveryMs }) => lastDeliveryMs),
  failure_count: [
    Type.Integer({
      description: 'Consecutive events that could not be delivered; at 10 the webhook is disabled.',
    }),
    ({ failures }) => failures,
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  created_by: [
    stringOrNull,
    ({ userId }, { view }) => view.reads.identities().user(userId)?.username ?? null,
  ],
  stopped_reason: [
    Type.String({
      nullable: true,
      description: `Why it may no longer act for its maker: ${losses.join(', ')}. null: it may.`,
    }),
    stoppedReasonOf,
  ],
}

function stoppedReasonOf(webhook: WebhookWithoutSecret, { app, view }: Call): Loss | null {
  const now = { timeMs: app.nowMs(), isOpen: app.options.auth === 'open' }
  return lossOfWebhook(view.reads.identities(), webhook, now)
}

export const Webhook = view<WebhookWithoutSecret, Call>('Webhook', {
  webhook_id: [Type.String(), ({ id }, call) => uuidOf(call, 'webhook', id)],
  webhook_url: [Type.String(), ({ url }) => url],
  events: [Type.Array(event), ({ events }) => events],
  ...stateFields,
})

export const secretKey = Type.String({
  description: 'The signing key; use this text as is. Shown only once.',
})

/** The response to creating a webhook. */
export const CreatedWebhook = Type.Object(
  { ...Webhook.schema.properties, secret_key: secretKey },
  { title: 'MadeWebhook', ...noExtraFields },
)

/** `optionalPaginationField` adds the `pagination` field, which is present only with `all=true`. */
export const Webhooks = Type.Object(
  { webhooks: Type.Array(Webhook.schema), ...optionalPaginationField },
  { title: 'Webhooks', ...noExtraFields },
)

const statusCode = Type.Integer({ nullable: true, description: 'null: there was no answer.' })
const responseMs = Type.Integer({ nullable: true })
const errorMessage = Type.String({ nullable: true, description: 'null: accepted.' })

export const deliveryIdField: ViewFields<DeliveryAttempt, Call>[string] = [
  Type.String({ description: 'The same for all attempts of an event, as in X-IPAM-Delivery.' }),
  (attempt, call) => deliveryUuidOf(call, attempt.webhookId, attempt.position),
]

export const attemptFields: ViewFields<DeliveryAttempt, Call> = {
  status_code: [statusCode, attempt => attempt.statusCode],
  response_time_ms: [responseMs, attempt => attempt.responseMs],
  attempt_number: [Type.Integer(), ({ attempt }) => attempt],
  delivered_at: timestampField(attempt => attempt.attemptedMs),
  error_message: [errorMessage, attempt => attempt.error],
}

export const Delivery = view<DeliveryAttempt, Call>('Delivery', {
  delivery_id: deliveryIdField,
  event_type: [event, attempt => attempt.event],
  ...attemptFields,
})

/** `TestSender` is the interface for sending test webhooks and test mail. */
type TestResult = Awaited<ReturnType<TestSender['webhook']>>

/** The result of sending a test event. */
export const WebhookTestResult = view<TestResult>('TriedWebhook', {
  status_code: [statusCode, result => result.statusCode],
  response_time_ms: [responseMs, result => result.responseMs],
  error_message: [errorMessage, result => result.error],
})

export const Deliveries = Type.Object(
  { deliveries: Type.Array(Delivery.schema), pagination: Pagination },
  { title: 'Deliveries', ...noExtraFields },
)
