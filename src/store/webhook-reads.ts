// Indexed reads of webhooks, pending deliveries and delivery attempts.
import type { DeliveryAttempt, IdentityView, PendingDelivery, Webhook } from '../ledger/index.js'
import type { Database, Statement } from './open.js'
import type { ChangePosition, ChangeRow, Counted, Window } from './reads.js'
import { RecordReader, type Selection } from './records/record-table.js'
import { stored, storedLinks } from './records/stored.js'
import { parseChangeLine, positionOf } from './tables/change-line.js'
import type { ChangeRaw } from './tables/change-rows.js'
import type { ActiveWebhook, WebhookReads } from './webhook-view.js'

export class SqliteWebhookReads implements WebhookReads {
  readonly #identities: () => IdentityView
  readonly #webhook: Selection<[number], Webhook>
  readonly #secretsAfter: Statement<[number], Pick<Webhook, 'id' | 'secret'>>
  readonly #webhooksOfUser: Selection<[number], Webhook>
  readonly #active: Selection<[], Webhook>
  readonly #pending: Selection<[number], PendingDelivery>
  readonly #attempts: Selection<[number, number, number], DeliveryAttempt>
  /** Counts the webhook's delivery attempts since that time. */
  readonly attemptsSince: (webhookId: number, sinceMs: number) => number
  readonly #change: Statement<[number], ChangeRaw>

  /** @param identities returns the current view on each call */
  constructor(db: Database, identities: () => IdentityView) {
    const webhooks = new RecordReader(db, stored.webhooks)
    const pending = new RecordReader(db, storedLinks.pendingDeliveries)
    const attempts = new RecordReader(db, stored.deliveryAttempts)
    const whereWebhook = 'INDEXED BY delivery_attempts_by_webhook WHERE webhook_id = ?'
    this.#identities = identities
    this.#webhook = webhooks.select('WHERE id = ?')
    this.#secretsAfter = db.prepare('SELECT id, secret FROM webhooks WHERE id > ? ORDER BY id')
    this.#webhooksOfUser = webhooks.select(
      'INDEXED BY webhooks_by_user WHERE user_id = ? ORDER BY id DESC',
    )
    this.#active = webhooks.select(
      'INDEXED BY webhooks_active WHERE active = 1 AND id > 0 ORDER BY id',
    )
    this.#pending = pending.select('WHERE webhook_id = ? ORDER BY position')
    this.#attempts = attempts.select(
      `${whereWebhook} ORDER BY attempted_ms DESC, id DESC LIMIT ? OFFSET ?`,
    )
    this.attemptsSince = attempts.prepareCount(`${whereWebhook} AND attempted_ms >= ?`)
    this.#change = db.prepare('SELECT * FROM changes WHERE position = ?')
  }

  webhook(id: number): Webhook | null {
    return this.#webhook.get(id)
  }

  secretsAfter(id: number): readonly Pick<Webhook, 'id' | 'secret'>[] {
    return this.#secretsAfter.all(id)
  }

  webhooksOf(userId: number): readonly Webhook[] {
    return this.#webhooksOfUser.all(userId)
  }

  activeWebhooks(): readonly ActiveWebhook[] {
    const identities = this.#identities()
    return this.#active.all().flatMap(webhook => {
      const user = identities.user(webhook.userId)
      return user === null ? [] : [{ webhook, isMuted: !user.isActive }]
    })
  }

  pendingDeliveries(webhookId: number): readonly PendingDelivery[] {
    return this.#pending.all(webhookId)
  }

  /** Skipping and counting both scan the index, at about 50 ns per row. */
  attemptPage(webhookId: number, { skip, limit }: Window): Counted<DeliveryAttempt> {
    const rows = this.#attempts.all(webhookId, limit, skip)
    return { rows, total: this.attemptsSince(webhookId, 0) }
  }

  changeAt(position: ChangePosition): ChangeRow | null {
    const raw = this.#change.get(positionOf(position))
    return raw === undefined ? null : { ...parseChangeLine(raw.line), hash: raw.hash }
  }
}
