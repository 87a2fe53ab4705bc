// Request and response schemas for webhooks and their deliveries.
import { Type } from '@sinclair/typebox'
import {
  type DeliveryAttempt,
  EVENTS_PER_WEBHOOK_MAX,
  type WebhookEvent,
  type WebhookWithoutSecret,
  webhookEvents,
} from '../../../ledger/index.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { uuidOf } from '../../request/uuids.js'
import {
  attemptFields,
  authorization,
  deliveryIdField,
  resendMissed,
  secretKey,
  stateFields,
  url,
  webhookDescription,
} from '../../resources/webhooks.js'
import { optionalPaginationField } from './admin-lists.js'
import { Pagination } from './pages.js'

const event = Type.Unsafe<WebhookEvent>(Type.String({ enum: [...webhookEvents] }))
const events = Type.Array(event, {
  minItems: 1,
  maxItems: EVENTS_PER_WEBHOOK_MAX,
  uniqueItems: true,
})
export const NewWebhook = Type.Object(
  {
    webhook_url: url,
    events,
    description: Type.Optional(webhookDescription),
    authorization: Type.Optional(authorization),
  },
  { title: 'NewWebhook', ...noExtraFields },
)

export const WebhookChange = Type.Object(
  {
    webhook_url: Type.Optional(url),
    events: Type.Optional(events),
    description: Type.Optional(webhookDescription),
    is_active: Type.Optional(Type.Boolean()),
    authorization: Type.Optional(authorization),
    resend_missed: Type.Optional(resendMissed),
  },
  { title: 'WebhookChange', minProperties: 1, ...noExtraFields },
)

export const Webhook = view<WebhookWithoutSecret, Call>('Webhook', {
  webhook_id: [Type.String(), ({ id }, call) => uuidOf(call, 'webhook', id)],
  webhook_url: [Type.String(), ({ url }) => url],
  events: [Type.Array(event), ({ events }) => events],
  ...stateFields,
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

export const Delivery = view<DeliveryAttempt, Call>('Delivery', {
  delivery_id: deliveryIdField,
  event_type: [event, attempt => attempt.event],
  ...attemptFields,
})

export const Deliveries = Type.Object(
  { deliveries: Type.Array(Delivery.schema), pagination: Pagination },
  { title: 'Deliveries', ...noExtraFields },
)
