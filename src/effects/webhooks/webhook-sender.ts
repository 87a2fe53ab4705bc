// One delivery attempt: builds the signed request from a history entry (a change), and turns the response into an
// attempt record.
import {
  type Change,
  comparePositions,
  DELIVERY_ATTEMPTS_MAX,
  type DeliveryAttempt,
  type DeliveryEvent,
  type HistoryPosition,
  type ReportedAttempt,
  subscribedEvent,
  type Webhook,
  webhookEventsOf,
} from '../../ledger/index.js'
import { deliveryUuid } from '../../lib/index.js'
import { retryAfterMs } from './retry-after.js'
import { buildWebhookBody, type PayloadContext } from './webhook-body.js'
import { type Delivery, retryDelayMs } from './webhook-queue.js'
import { buildWebhookRequest } from './webhook-request.js'
import type { WebhookAnswer, WebhookPost, WebhookTransport } from './webhook-transport.js'

export type WebhookSenderDependencies = {
  readonly changeAt: (position: HistoryPosition) => Change | null
  /** The change or alert as a webhook of /api/v1 gets it; null if it is never sent. */
  readonly watchEvent: (change: Change) => { readonly action: string; readonly json: string } | null
  /** The change as the webhook's maker may see it now; null if not at all. */
  readonly changeSeenBy: (webhook: Webhook, change: Change) => Change | null
  /** Newest first. */
  readonly attemptsOf: (webhookId: number, limit: number) => readonly DeliveryAttempt[]
  /** Decrypts a webhook's secret; null = it was encrypted with another cluster secret. */
  readonly openSecret: (sealed: string) => string | null
  /** `idSpace` is the cluster's namespace for UUIDs, from which delivery ids are derived. */
  readonly context: PayloadContext & { readonly idSpace: string }
  readonly transport: WebhookTransport
  readonly clock: { monotonicMs(): number }
  /** The cluster's current time, ms since 1970. */
  readonly entryTimeMs: () => number
}

/** The request, or why there is none; `event` is recorded in either case. */
export type PreparedDelivery = { readonly event: DeliveryEvent } & (
  | { readonly post: WebhookPost }
  | { readonly error: string }
)

export type FinishedAttempt = {
  readonly reported: ReportedAttempt
  /** How long the receiver has asked to be sent nothing, with Retry-After; otherwise 0. */
  readonly pauseMs: number
}

const CHANGE_PRUNED = 'history does not reach back to the event any more'
const CHANGE_HIDDEN = 'no grant of its maker covers the event any more'
/** How many past attempts are searched for the name of an event whose change was pruned. */
const ATTEMPTS_SEARCHED = 1000

/** What is sent for a change. `name` is the event as the receiver knows it, and `event` as it is recorded. */
type Message = { readonly event: DeliveryEvent; readonly name: string; readonly body: Buffer }

/** null: nothing is sent, as the change was pruned before the first attempt, or /watch does not show it to the maker. */
export function prepareDelivery(
  webhook: Webhook,
  delivery: Delivery,
  dependencies: WebhookSenderDependencies,
): PreparedDelivery | null {
  const change = dependencies.changeAt(delivery.position)
  const seen = change && dependencies.changeSeenBy(webhook, change)
  if (change !== null && seen === null)
    return delivery.attempt === 1 ? null : { event: 'change', error: CHANGE_HIDDEN }
  const message = seen && messageOf(webhook, seen, dependencies)
  if (message === null) return prunedDelivery(webhook, delivery, dependencies)
  const { event, name, body } = message
  const { position, attempt } = delivery
  const deliveryId = deliveryUuid(dependencies.context.idSpace, webhook.id, position)
  const outgoing = { name, body, deliveryId, attempt }
  return { event, ...buildWebhookRequest(webhook, outgoing, dependencies.openSecret) }
}

/** A retry is sent even if the webhook no longer subscribes to the event. */
function messageOf(
  webhook: Webhook,
  change: Change,
  { watchEvent, context }: WebhookSenderDependencies,
): Message | null {
  if (webhook.filter !== null) {
    const shown = watchEvent(change)
    return shown && { event: 'change', name: shown.action, body: Buffer.from(shown.json) }
  }
  const events = webhookEventsOf(change)
  const payload = subscribedEvent(events, webhook.events) ?? events.at(-1)
  if (payload === undefined) return null
  const { event } = payload
  return { event, name: event, body: buildWebhookBody(change, payload, context) }
}

/** Fails a retry whose change was pruned since the last attempt. The event name comes from an earlier attempt. */
function prunedDelivery(
  webhook: Webhook,
  { position, attempt }: Delivery,
  { attemptsOf }: WebhookSenderDependencies,
): PreparedDelivery | null {
  if (attempt === 1) return null
  const earlier = attemptsOf(webhook.id, ATTEMPTS_SEARCHED).find(
    recorded => comparePositions(recorded.position, position) === 0,
  )
  return { event: earlier?.event ?? webhook.events[0] ?? 'change', error: CHANGE_PRUNED }
}

/**
 * @param retryMs wait before the second attempt; twice that before the third
 * @throws only when `signal` was aborted
 */
export async function sendDelivery(
  { position, attempt }: Delivery,
  prepared: PreparedDelivery,
  retryMs: number,
  { transport, clock, entryTimeMs }: WebhookSenderDependencies,
  signal: AbortSignal,
): Promise<FinishedAttempt> {
  const startMs = clock.monotonicMs()
  const answer: WebhookAnswer =
    'post' in prepared
      ? await transport.post(prepared.post, signal)
      : { statusCode: null, error: prepared.error }
  const { statusCode, error } = answer
  const pauseMs = error === null ? 0 : retryAfterMs(answer.retryAfter, entryTimeMs())
  const willRetry = error !== null && attempt < DELIVERY_ATTEMPTS_MAX
  const reported = {
    position,
    event: prepared.event,
    attempt,
    statusCode,
    error:
      pauseMs === 0 ? error : `${error}; pausing for ${Math.ceil(pauseMs / 1000)} s (Retry-After)`,
    responseMs: statusCode === null ? null : Math.round(clock.monotonicMs() - startMs),
    retryMs: willRetry ? Math.max(pauseMs, retryDelayMs(retryMs, attempt)) : 0,
  }
  return { reported, pauseMs }
}
