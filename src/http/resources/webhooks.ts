// What the webhooks of /ipam and /api/v1 have in common.
import { Type } from '@sinclair/typebox'
import {
  AUTHORIZATION_CHARACTERS_MAX,
  type DeliveryAttempt,
  isDisabledByFailures,
  type Loss,
  losses,
  lossOfWebhook,
  type WebhookWithoutSecret,
} from '../../ledger/index.js'
import { description, ignoredRevision, stringOrNull } from '../answer/schema-parts.js'
import { nullableTimestampField, timestampField, type ViewFields, view } from '../answer/view.js'
import type { Call } from '../call.js'
import type { TestSender } from '../ports.js'
import { deliveryUuidOf } from '../request/uuids.js'

const URL_CHARS_MAX = 500

const DESCRIPTION_CHARS_MAX = 500

export const url = Type.String({
  minLength: 1,
  maxLength: URL_CHARS_MAX,
  description: 'http or https, without a user name.',
  examples: ['https://app.example.com/webhooks/ipam'],
})

export const webhookDescription = { ...description, maxLength: DESCRIPTION_CHARS_MAX }

export const authorization = Type.Unsafe<string | null>(
  Type.String({
    nullable: true,
    writeOnly: true,
    description: `The value of the Authorization header to send, such as \`Bearer abc\`, of at most ${AUTHORIZATION_CHARACTERS_MAX} characters. It is stored encrypted and never returned. null, or a new URL without this field, removes it.`,
  }),
)

export const resendMissed = Type.Boolean({
  description:
    'With `is_active: true`, for a webhook that has `disabled_by_failures`: also sends the events that it missed.',
})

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
  disabled_by_failures: [
    Type.Boolean({ description: 'true: enabling it with `resend_missed` sends what it missed.' }),
    isDisabledByFailures,
  ],
  has_authorization: [Type.Boolean(), ({ hasAuthorization }) => hasAuthorization],
  revision: [ignoredRevision, ({ revision }) => revision],
}

export function stoppedReasonOf(webhook: WebhookWithoutSecret, { app, view }: Call): Loss | null {
  const { auth, servesOwnerlessWebhooks: servesOwnerless } = app.options
  const now = { timeMs: app.nowMs(), isOpen: auth === 'open', servesOwnerless }
  return lossOfWebhook(view.reads.identities(), webhook, now)
}

export const secretKey = Type.String({
  description: 'The signing key; use this text as is. Shown only once.',
})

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

/** `TestSender` is the interface for sending test webhooks and test mail. */
type TestResult = Awaited<ReturnType<TestSender['webhook']>>

/** The result of sending a test event. */
export const WebhookTestResult = view<TestResult>('TriedWebhook', {
  status_code: [statusCode, result => result.statusCode],
  response_time_ms: [responseMs, result => result.responseMs],
  error_message: [errorMessage, result => result.error],
})
