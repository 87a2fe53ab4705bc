// The read interface for webhooks, pending deliveries and delivery attempts.
import type { DeliveryAttempt, PendingDelivery, Webhook } from '../../ledger/index.js'
import type { ChangePosition, ChangeRow, OffsetPage, PageRequest, PageWithTotal } from './reads.js'

/** `isMuted` means that the owner is deactivated. */
export type ActiveWebhook = { readonly webhook: Webhook; readonly isMuted: boolean }

export interface WebhookReads {
  webhook(id: number): Webhook | null
  /** The secrets, as stored, of all webhooks after this id, in id order. */
  secretsAfter(id: number): readonly Pick<Webhook, 'id' | 'secret'>[]
  /** Those that have a secret URL or an Authorization header, and were changed after this revision. */
  withCredentials(afterRevision: number): readonly Webhook[]
  /** Newest first. */
  webhooksOf(userId: number): readonly Webhook[]
  /** In id order. */
  allWebhooks(): readonly Webhook[]
  /** Enabled webhooks in id order, excluding those of deleted users. */
  activeWebhooks(): readonly ActiveWebhook[]
  /** In history order. A disabled webhook has none. */
  pendingDeliveries(webhookId: number): readonly PendingDelivery[]
  /** One page of attempts, newest first, and their total count. */
  attemptPage(webhookId: number, window: OffsetPage): PageWithTotal<DeliveryAttempt>
  /** In the same order, those that follow the attempt `afterId`; 0 starts from the newest. */
  attemptsAfter(webhookId: number, page: PageRequest): readonly DeliveryAttempt[]
  /** Counts the attempts made at or after that time. */
  attemptCountSince(webhookId: number, sinceMs: number): number
  /** null if the change was pruned. */
  changeAt(position: ChangePosition): ChangeRow | null
}
