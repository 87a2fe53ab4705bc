// Webhook commands, including the leader's reports of delivery attempts.

import { secretField } from '../../core/sealed.js'
import { type AnyCommandOf, command, since } from '../../declarations/command.js'
import {
  MODEL_VERSION,
  WEBHOOK_OPTIONS_VERSION,
  WEBHOOK_OWNER_VERSION,
} from '../../declarations/command-versions.js'
import {
  count,
  enumCodeList,
  flag,
  maybe,
  number,
  oneOf,
  optional,
  text,
} from '../../declarations/field.js'
import { deliveryEventCodes, webhookEventCodes, webhookFormats } from '../../declarations/names.js'
import {
  changes,
  inlinedRecord,
  listOf,
  part,
  type RecordOf,
  record,
} from '../../declarations/record.js'
import { filterFields, WebhookFilter } from './entities.js'
import { HistoryPosition } from './position.js'

/** The most webhooks per user. */
export const WEBHOOKS_MAX = 50
/** The limit across all users, needed because the leader checks every history record against each webhook. */
export const WEBHOOKS_OF_CLUSTER_MAX = 500
export const EVENTS_PER_WEBHOOK_MAX = 10
export const FILTER_ACTIONS_MAX = 100
/** Enough for a JSON Web Token with many claims. */
export const AUTHORIZATION_CHARACTERS_MAX = 4096
/** Delivery attempts per event, including the first. */
export const DELIVERY_ATTEMPTS_MAX = 3
/** A webhook is disabled after this many consecutive events fail all their attempts. */
export const WEBHOOK_FAILURES_MAX = 10
/** The most pending retries per webhook. At the limit, no new events are attempted. */
export const PENDING_MAX = 200
/** The most attempts in one `deliveries.record` command. */
export const REPORTED_ATTEMPTS_MAX = 200

const webhookFields = {
  url: text,
  events: enumCodeList(webhookEventCodes),
  description: maybe(text),
}

const ReportedAttempt = record({
  position: inlinedRecord(HistoryPosition),
  event: oneOf(deliveryEventCodes),
  attempt: count,
  statusCode: maybe(number),
  responseMs: maybe(number),
  error: maybe(text),
  /** Delay before the next attempt, if this one failed and was not the last. */
  retryMs: number,
})
export type ReportedAttempt = RecordOf<typeof ReportedAttempt>

export const webhookCommands = {
  'webhook.create': command(120, 6, 'update', {
    url: webhookFields.url,
    secret: secretField(text),
    events: webhookFields.events,
    description: webhookFields.description,
    filter: since(MODEL_VERSION, optional(part(WebhookFilter))),
    format: since(WEBHOOK_OPTIONS_VERSION, optional(oneOf(webhookFormats))),
    secretUrl: since(WEBHOOK_OPTIONS_VERSION, optional(text)),
    authorization: since(WEBHOOK_OPTIONS_VERSION, optional(text)),
  }),
  /** Disabling drops pending retries. Re-enabling resets the failure count. A new URL removes the Authorization header. */
  'webhook.update': command(121, 6, 'update', {
    id: count,
    set: changes({
      ...webhookFields,
      isActive: flag,
      filter: since(MODEL_VERSION, changes(filterFields)),
      format: since(WEBHOOK_OPTIONS_VERSION, oneOf(webhookFormats)),
      secretUrl: since(WEBHOOK_OPTIONS_VERSION, text),
      authorization: since(WEBHOOK_OPTIONS_VERSION, maybe(text)),
    }),
    /** Without this, a re-enabled webhook gets only new events. */
    resendMissed: since(WEBHOOK_OPTIONS_VERSION, optional(flag)),
    ifRevision: since(WEBHOOK_OWNER_VERSION, optional(count)),
  }),
  /** Also deletes pending retries. `personal.tidy` deletes the recorded attempts later. */
  'webhook.delete': command(122, 6, 'update', { id: count }),
  /**
   * Proposed by the leader to record delivery attempts; a 2xx status means success. A first attempt counts only if its
   * event lies after `seen`, the webhook's cursor in the history. A retry counts only if it is the next attempt of a
   * pending delivery. Anything else is skipped as a duplicate. For a disabled webhook, first attempts are recorded but
   * not retried.
   */
  'deliveries.record': command(123, 6, 'cluster', {
    reports: listOf(
      record({
        webhookId: count,
        /** History has been processed up to here. Never moves back. */
        seen: inlinedRecord(HistoryPosition),
        /** In the order of their positions. */
        attempts: listOf(ReportedAttempt),
        /**
         * The webhook's `resends` when the attempts began; absent for 0. A report from before a resend is skipped,
         * because its `seen` would move the cursor past the events that are to be resent.
         */
        resends: since(WEBHOOK_OPTIONS_VERSION, optional(count)),
      }),
    ),
  }),
}

export type WebhookCommand = AnyCommandOf<typeof webhookCommands>
