// Records webhook delivery attempts. Two leaders may report the same attempts in any order; each counts once.
// A webhook's `seen` is the position in the change history up to which every event has had a first attempt.

import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision } from '../../core/decision.js'
import { WEBHOOK_OPTIONS_VERSION } from '../../declarations/command-versions.js'
import {
  DELIVERY_ATTEMPTS_MAX,
  PENDING_MAX,
  type ReportedAttempt,
  WEBHOOK_FAILURES_MAX,
} from './commands.js'
import { checkReports } from './delivery-checks.js'
import type { PendingDelivery, Webhook } from './entities.js'
import {
  comparePositions,
  earlierPosition,
  type HistoryPosition,
  laterPosition,
} from './position.js'
import { changeWebhook } from './webhooks.js'

/** The result's `rows` is the number of attempts recorded. */
export function recordDeliveries(
  context: CommandContext,
  { reports }: Command<'deliveries.record'>,
): Decision {
  const refused = checkReports(context, reports)
  if (refused !== null) return refused
  let rows = 0
  for (const { webhookId, seen, attempts, resends = 0 } of reports) {
    const webhook = context.rows.webhooks.webhook(webhookId)
    if (webhook === null || webhook.resends !== resends) continue
    const recorder = new AttemptRecorder(context, webhook)
    for (const attempt of attempts) recorder.add(attempt)
    rows += recorder.finish(seen)
  }
  return answer({ type: 'slice', rows, more: false })
}

/** Applies the reported attempts to one webhook. */
class AttemptRecorder {
  private webhook: Webhook
  private pendingCount: number
  private recordedCount = 0
  /** First attempts are recorded in order, so once the retry queue is full all later ones are ignored. */
  private isQueueFull = false

  constructor(
    private readonly context: CommandContext,
    private readonly before: Webhook,
  ) {
    this.webhook = before
    this.pendingCount = context.rows.webhooks.pendingCount(before.id)
  }

  add(attempt: ReportedAttempt): void {
    if (attempt.attempt > 1) this.addRetry(attempt)
    else if (comparePositions(attempt.position, this.webhook.seen) > 0)
      this.addFirstAttempt(attempt)
  }

  /** Saves the webhook. @returns the number of attempts recorded */
  finish(seen: HistoryPosition): number {
    if (!this.isQueueFull) this.advanceSeen(seen)
    if (this.webhook !== this.before) this.context.rows.webhooks.saveWebhook(this.webhook)
    return this.recordedCount
  }

  private addFirstAttempt(attempt: ReportedAttempt): void {
    const needsRetry = this.webhook.isActive && !isDelivered(attempt)
    if (needsRetry && this.pendingCount >= PENDING_MAX) this.isQueueFull = true
    if (this.isQueueFull) return
    this.saveAttempt(attempt)
    this.advanceSeen(attempt.position)
    if (needsRetry) this.queueRetry(attempt)
  }

  private addRetry(attempt: ReportedAttempt): void {
    const { webhooks } = this.context.rows
    const pending = webhooks.pendingDelivery(this.webhook.id, attempt.position)
    if (pending?.attempts !== attempt.attempt - 1) return
    this.saveAttempt(attempt)
    if (!isDelivered(attempt) && attempt.attempt < DELIVERY_ATTEMPTS_MAX) {
      webhooks.savePendingDelivery(this.pendingOf(attempt))
      return
    }
    webhooks.endPendingDelivery(this.webhook.id, attempt.position)
    this.pendingCount -= 1
    if (!isDelivered(attempt)) this.countFailure(attempt.position)
  }

  /** Stores the attempt for display. A success resets the consecutive failure count. */
  private saveAttempt(attempt: ReportedAttempt): void {
    const { rows, timeMs: attemptedMs } = this.context
    const { retryMs: _, ...fields } = attempt
    const id = rows.nextId('delivery')
    rows.webhooks.insertAttempt({ id, webhookId: this.webhook.id, ...fields, attemptedMs })
    this.recordedCount += 1
    if (!isDelivered(attempt)) return
    // An attempt that was still running when the webhook was disabled must not erase the reason for that.
    const keepsFailures = this.tracksMissedEvents && !this.webhook.isActive
    const reset = keepsFailures ? {} : { failures: 0, firstMissed: null }
    this.webhook = { ...this.webhook, ...reset, lastDeliveryMs: attemptedMs }
  }

  private queueRetry(attempt: ReportedAttempt): void {
    this.context.rows.webhooks.savePendingDelivery(this.pendingOf(attempt))
    this.pendingCount += 1
  }

  private pendingOf({ position, attempt, retryMs }: ReportedAttempt): PendingDelivery {
    const dueMs = this.context.timeMs + retryMs
    return { webhookId: this.webhook.id, position, attempts: attempt, dueMs }
  }

  private countFailure(position: HistoryPosition): void {
    this.noteMissed(position)
    const failures = this.webhook.failures + 1
    if (failures < WEBHOOK_FAILURES_MAX) {
      this.webhook = { ...this.webhook, failures }
      return
    }
    // Disabling drops the pending retries, so their events are missed too.
    this.noteMissed(this.context.rows.webhooks.firstPendingPosition(this.webhook.id) ?? position)
    const disabled = { failures, isActive: false }
    this.webhook = changeWebhook(this.context, 'webhook.disabled', this.webhook, disabled)
    this.pendingCount = 0
  }

  private noteMissed(position: HistoryPosition): void {
    if (!this.tracksMissedEvents) return
    const firstMissed = earlierPosition(this.webhook.firstMissed ?? position, position)
    this.webhook = { ...this.webhook, firstMissed }
  }

  private get tracksMissedEvents(): boolean {
    return this.context.version >= WEBHOOK_OPTIONS_VERSION
  }

  private advanceSeen(position: HistoryPosition): void {
    const seen = laterPosition(this.webhook.seen, position)
    if (seen !== this.webhook.seen) this.webhook = { ...this.webhook, seen }
  }
}

function isDelivered({ statusCode }: ReportedAttempt): boolean {
  return statusCode !== null && statusCode >= 200 && statusCode <= 299
}
