// Checks webhook deliveries against the history of changes: every event is delivered in order or given up after the
// maximum number of attempts, and no attempt is counted twice.
import {
  DELIVERY_ATTEMPTS_MAX,
  type DeliveryAttempt,
  endOfEntry,
  type HistoryPosition,
  subscribedEvent,
  type Webhook,
  type WebhookEvent,
  type WebhookPayload,
  webhookEventsOf,
} from '../../../src/ledger/index.js'
import type { Reads } from '../../../src/store/index.js'
import { check } from '../../raft/core/invariants.js'

/** A change's events. Its position is the log index (`revision`) and its number within that entry (`n`). */
type ChangeEvents = HistoryPosition & { readonly events: readonly WebhookPayload[] }
/** A change, with the event that a particular webhook should receive for it. */
type SubscribedEvent = HistoryPosition & { readonly event: WebhookEvent }

const singlePage = { skip: 0, limit: Number.MAX_SAFE_INTEGER }

export class WebhookWatch {
  /** The events of all applied entries, in order. */
  readonly #events: ChangeEvents[] = []
  #appliedTo = 0
  /** By webhook id: the last entry at which it was muted (its owner could not sign in). Events up to it may be lost. */
  readonly #mutedTo = new Map<number, number>()

  /** @param reads the state of the first node to apply the entry, right after it did */
  applied(index: number, reads: Reads): void {
    if (index <= this.#appliedTo) return
    const from = endOfEntry(this.#appliedTo)
    this.#appliedTo = index
    for (const change of reads.changesAfter(from, Number.MAX_SAFE_INTEGER)) {
      const { revision, n } = change
      const events = webhookEventsOf(change)
      if (events.length > 0) this.#events.push({ revision, n, events })
    }
    for (const { webhook, isMuted } of reads.webhooks.activeWebhooks())
      if (isMuted) this.#mutedTo.set(webhook.id, index)
  }

  /**
   * The deliveries still outstanding. Excludes webhooks whose owner cannot sign in, events pruned from the history, and
   * retries that are not due: a clock that was set back can delay those by up to an hour.
   * @param nowMs the cluster's time
   */
  outstandingDeliveries(reads: Reads, nowMs: number): readonly string[] {
    const unmuted = reads.webhooks.activeWebhooks().filter(({ isMuted }) => !isMuted)
    return unmuted.flatMap(({ webhook }) => {
      const attempts = attemptsOf(reads, webhook)
      const notDue = reads.webhooks
        .pendingDeliveries(webhook.id)
        .filter(({ dueMs }) => dueMs > nowMs)
      const awaitingRetry = new Set(notDue.map(({ position }) => positionText(position)))
      const mutedTo = this.#mutedTo.get(webhook.id) ?? 0
      return this.#eventsOf(webhook)
        .filter(({ revision }) => revision > mutedTo)
        .filter(
          event =>
            !awaitingRetry.has(positionText(event)) && reads.webhooks.changeAt(event) !== null,
        )
        .filter(event => !isSettled(event, attempts))
        .map(event => `${positionText(event)} is not settled with webhook ${webhook.id}`)
    })
  }

  /** @throws if an event was delivered twice or out of order, or an attempt has no event */
  checkDeliveryOrder(reads: Reads, webhookIds: readonly number[]): void {
    for (const id of webhookIds) {
      const webhook = reads.webhooks.webhook(id)
      check(webhook !== null, `webhook ${id} is gone`)
      if (webhook !== null) this.#checkAttempts(webhook, attemptsOf(reads, webhook))
    }
  }

  get counts(): Readonly<Record<string, number>> {
    return { 'events of webhooks': this.#events.length }
  }

  #checkAttempts(webhook: Webhook, attempts: readonly DeliveryAttempt[]): void {
    const events = new Map(this.#eventsOf(webhook).map(each => [positionText(each), each.event]))
    const attemptsByEvent = new Map<string, DeliveryAttempt[]>()
    let lastStarted = { revision: 0, n: 0 }
    for (const attempt of attempts) {
      const { position, event } = attempt
      const name = positionText(position)
      const before = attemptsByEvent.get(name) ?? []
      const what = `attempt ${attempt.attempt} of ${name} for webhook ${webhook.id}`
      check(events.get(name) === event, `${what} belongs to no event`)
      check(attempt.attempt === before.length + 1, `${what} follows ${before.length}`)
      check(!before.some(isDelivered), `${what} follows a delivery`)
      if (attempt.attempt === 1) {
        check(isBefore(lastStarted, position), `${what} follows ${positionText(lastStarted)}`)
        lastStarted = position
      }
      attemptsByEvent.set(name, [...before, attempt])
    }
  }

  /** The simulation never edits a webhook, so its revision is the one at which it was created. */
  #eventsOf({ events, revision }: Webhook): readonly SubscribedEvent[] {
    return this.#events.flatMap(changeEvents => {
      const event = subscribedEvent(changeEvents.events, events)?.event
      return event === undefined || changeEvents.revision <= revision
        ? []
        : [{ ...changeEvents, event }]
    })
  }
}

/** In the order in which they were recorded. */
function attemptsOf(reads: Reads, { id }: Webhook): readonly DeliveryAttempt[] {
  return [...reads.webhooks.attemptPage(id, singlePage).rows].sort((a, b) => a.id - b.id)
}

/** Whether the event was delivered or given up. */
function isSettled(event: SubscribedEvent, attempts: readonly DeliveryAttempt[]): boolean {
  const eventAttempts = attempts.filter(
    ({ position }) => positionText(position) === positionText(event),
  )
  return eventAttempts.some(isDelivered) || eventAttempts.length === DELIVERY_ATTEMPTS_MAX
}

function isDelivered({ statusCode }: DeliveryAttempt): boolean {
  return statusCode !== null && statusCode >= 200 && statusCode <= 299
}

function isBefore(one: HistoryPosition, other: HistoryPosition): boolean {
  return one.revision < other.revision || (one.revision === other.revision && one.n < other.n)
}

function positionText({ revision, n }: HistoryPosition): string {
  return `${revision}.${n}`
}
