// The storage interface for webhooks.
import type { DeliveryAttempt, PendingDelivery, Webhook } from './entities.js'
import type { HistoryPosition } from './position.js'

export interface WebhookRows {
  webhook(id: number): Webhook | null
  /** In id order. */
  webhookIdsOf(userId: number): readonly number[]
  /** Adds or replaces the row of that id. */
  saveWebhook(webhook: Webhook): void
  /** Also deletes its pending deliveries. */
  deleteWebhook(id: number): void
  /** A null `userId` counts all users' webhooks. */
  webhookCount(userId: number | null): number
  /** A delivery that awaits a retry. `position` identifies the change in history that it reports. */
  pendingDelivery(webhookId: number, position: HistoryPosition): PendingDelivery | null
  firstPendingPosition(webhookId: number): HistoryPosition | null
  pendingCount(webhookId: number): number
  savePendingDelivery(pending: PendingDelivery): void
  endPendingDelivery(webhookId: number, position: HistoryPosition): void
  endPendingDeliveries(webhookId: number): void
  insertAttempt(attempt: DeliveryAttempt): void
}
