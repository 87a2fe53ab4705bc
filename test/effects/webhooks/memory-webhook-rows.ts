// An in-memory store of webhooks, their pending deliveries and their delivery attempts.
import {
  comparePositions,
  type DeliveryAttempt,
  type HistoryPosition,
  type PendingDelivery,
  type Webhook,
  type WebhookRows,
} from '../../../src/ledger/index.js'

export class MemoryWebhookRows implements WebhookRows {
  readonly #webhooks = new Map<number, Webhook>()
  readonly #pending = new Map<string, PendingDelivery>()
  readonly attempts: DeliveryAttempt[] = []

  webhook(id: number): Webhook | null {
    return this.#webhooks.get(id) ?? null
  }

  webhookIdsOf(): never {
    throw new Error('No token is revoked in these tests.')
  }

  saveWebhook(webhook: Webhook): void {
    this.#webhooks.set(webhook.id, webhook)
  }

  deleteWebhook(id: number): void {
    this.#webhooks.delete(id)
    this.endPendingDeliveries(id)
  }

  webhookCount(userId: number | null): number {
    return this.all().filter(webhook => userId === null || webhook.userId === userId).length
  }

  pendingDelivery(webhookId: number, position: HistoryPosition): PendingDelivery | null {
    return this.#pending.get(keyOf(webhookId, position)) ?? null
  }

  firstPendingPosition(webhookId: number): HistoryPosition | null {
    return (
      this.pendingOf(webhookId)
        .map(({ position }) => position)
        .sort(comparePositions)[0] ?? null
    )
  }

  pendingCount(webhookId: number): number {
    return this.pendingOf(webhookId).length
  }

  savePendingDelivery(pending: PendingDelivery): void {
    this.#pending.set(keyOf(pending.webhookId, pending.position), pending)
  }

  endPendingDelivery(webhookId: number, position: HistoryPosition): void {
    this.#pending.delete(keyOf(webhookId, position))
  }

  endPendingDeliveries(webhookId: number): void {
    for (const { position } of this.pendingOf(webhookId))
      this.endPendingDelivery(webhookId, position)
  }

  insertAttempt(attempt: DeliveryAttempt): void {
    this.attempts.push(attempt)
  }

  all(): Webhook[] {
    return [...this.#webhooks.values()].sort((one, other) => one.id - other.id)
  }

  pendingOf(webhookId: number): PendingDelivery[] {
    return [...this.#pending.values()].filter(pending => pending.webhookId === webhookId)
  }

  attemptsOf(webhookId: number): DeliveryAttempt[] {
    return this.attempts.filter(attempt => attempt.webhookId === webhookId)
  }
}

function keyOf(webhookId: number, { revision, n }: HistoryPosition): string {
  return `${webhookId} ${revision} ${n}`
}
