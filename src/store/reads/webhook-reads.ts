// Indexed reads of webhooks, pending deliveries and delivery attempts.
import {
  type DeliveryAttempt,
  type IdentityView,
  NO_OWNER,
  type PendingDelivery,
  type Webhook,
} from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { linkTables, storedTables } from '../records/stored-tables.js'
import { packChangePosition, parseChangeLine } from '../tables/change-encoding.js'
import { ChangeLines } from '../tables/change-lines.js'
import type { ChangePosition, ChangeRow, OffsetPage, PageRequest, PageWithTotal } from './reads.js'
import type { ActiveWebhook, WebhookReads } from './webhook-view.js'

export class SqliteWebhookReads implements WebhookReads {
  readonly #identities: () => IdentityView
  readonly #webhook: PreparedSelect<[number], Webhook>
  readonly #secretsAfter: Statement<[number], Pick<Webhook, 'id' | 'secret'>>
  readonly #withCredentials: PreparedSelect<[number], Webhook>
  readonly #webhooksOfUser: PreparedSelect<[number], Webhook>
  readonly #all: PreparedSelect<[], Webhook>
  readonly #active: PreparedSelect<[], Webhook>
  readonly #pending: PreparedSelect<[number], PendingDelivery>
  readonly #attempt: PreparedSelect<[number], DeliveryAttempt>
  readonly #attempts: PreparedSelect<[number, number, number], DeliveryAttempt>
  readonly #attemptsAfter: PreparedSelect<[number, number, number, number], DeliveryAttempt>
  /** Counts the webhook's delivery attempts since that time. */
  readonly attemptCountSince: (webhookId: number, sinceMs: number) => number
  readonly #lines: ChangeLines

  /** @param identities returns the current view on each call */
  constructor(db: Database, identities: () => IdentityView) {
    const webhooks = new RecordReader(db, storedTables.webhooks)
    const pending = new RecordReader(db, linkTables.pendingDeliveries)
    const attempts = new RecordReader(db, storedTables.deliveryAttempts)
    const whereWebhook = 'INDEXED BY delivery_attempts_by_webhook WHERE webhook_id = ?'
    this.#identities = identities
    this.#webhook = webhooks.select('WHERE id = ?')
    this.#secretsAfter = db.prepare('SELECT id, secret FROM webhooks WHERE id > ? ORDER BY id')
    this.#withCredentials = webhooks.select(
      'WHERE id > 0 AND revision > ? AND coalesce(secret_url, authorization) IS NOT NULL ORDER BY id',
    )
    this.#webhooksOfUser = webhooks.select(
      'INDEXED BY webhooks_by_user WHERE user_id = ? ORDER BY id DESC',
    )
    this.#all = webhooks.select('WHERE id > 0 ORDER BY id')
    this.#active = webhooks.select(
      'INDEXED BY webhooks_active WHERE active = 1 AND id > 0 ORDER BY id',
    )
    this.#pending = pending.select('WHERE webhook_id = ? ORDER BY position')
    this.#attempt = attempts.select('WHERE id = ?')
    this.#attempts = attempts.select(
      `${whereWebhook} ORDER BY attempted_ms DESC, id DESC LIMIT ? OFFSET ?`,
    )
    this.#attemptsAfter = attempts.select(
      `${whereWebhook} AND (attempted_ms, id) < (?, ?) ORDER BY attempted_ms DESC, id DESC LIMIT ?`,
    )
    this.attemptCountSince = attempts.prepareCount(`${whereWebhook} AND attempted_ms >= ?`)
    this.#lines = new ChangeLines(db)
  }

  webhook(id: number): Webhook | null {
    return this.#webhook.get(id)
  }

  secretsAfter(id: number): readonly Pick<Webhook, 'id' | 'secret'>[] {
    return this.#secretsAfter.all(id)
  }

  withCredentials(afterRevision: number): readonly Webhook[] {
    return this.#withCredentials.all(afterRevision)
  }

  webhooksOf(userId: number): readonly Webhook[] {
    return this.#webhooksOfUser.all(userId)
  }

  allWebhooks(): readonly Webhook[] {
    return this.#all.all()
  }

  activeWebhooks(): readonly ActiveWebhook[] {
    const identities = this.#identities()
    return this.#active.all().flatMap(webhook => {
      if (webhook.userId === NO_OWNER) return [{ webhook, isMuted: false }]
      const user = identities.user(webhook.userId)
      return user === null ? [] : [{ webhook, isMuted: !user.isActive }]
    })
  }

  pendingDeliveries(webhookId: number): readonly PendingDelivery[] {
    return this.#pending.all(webhookId)
  }

  /** Skipping and counting both scan the index, at about 50 ns per row. */
  attemptPage(webhookId: number, { skip, limit }: OffsetPage): PageWithTotal<DeliveryAttempt> {
    const rows = this.#attempts.all(webhookId, limit, skip)
    return { rows, total: this.attemptCountSince(webhookId, 0) }
  }

  attemptsAfter(webhookId: number, { afterId, limit }: PageRequest): readonly DeliveryAttempt[] {
    if (afterId === 0) return this.#attempts.all(webhookId, limit, 0)
    // If it was tidied away, so were all older ones.
    const last = this.#attempt.get(afterId)
    return last === null ? [] : this.#attemptsAfter.all(webhookId, last.attemptedMs, afterId, limit)
  }

  changeAt(position: ChangePosition): ChangeRow | null {
    const raw = this.#lines.at(packChangePosition(position))
    return raw === null ? null : { ...parseChangeLine(raw.line), hash: raw.hash }
  }
}
