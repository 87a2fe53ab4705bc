// Rows of webhooks, pending retries and past delivery attempts.
import type {
  DeliveryAttempt,
  HistoryPosition,
  PendingDelivery,
  Webhook,
  WebhookRows,
} from '../../ledger/index.js'
import { assert } from '../../lib/index.js'
import type { Database, Statement } from '../open.js'
import { type PreparedSelect, RecordReader, RecordTable } from '../records/record-table.js'
import { linkTables, storedTables } from '../records/stored-tables.js'
import { packChangePosition } from './change-encoding.js'
import { orphanedOwnerIds } from './orphaned-owners.js'

export class SqliteWebhookRows implements WebhookRows {
  readonly #webhooks: RecordTable<Webhook>
  readonly #attempts: RecordTable<DeliveryAttempt>
  readonly #countOfUser: (userId: number) => number
  readonly #countOfAll: () => number
  readonly #putPending: Statement<unknown[]>
  readonly #pending: PreparedSelect<[number, number], PendingDelivery>
  readonly #firstPending: PreparedSelect<[number], PendingDelivery>
  readonly pendingCount: (webhookId: number) => number
  readonly #deletePending: Statement<[number, number]>
  readonly #deleteAllPending: Statement<[number]>
  readonly #deleteWebhook: Statement<[number]>
  readonly #webhookIdsOf: Statement<[number], number>
  readonly #deleteSomePending: Statement<[number, number, number]>
  readonly #deleteAttemptsOf: Statement<[number, number]>
  readonly #deleteAttemptsBefore: Statement<[number, number]>
  readonly #oldestAttemptMs: Statement<[], number | null>
  /** Ids of deleted users that still have webhooks, and of deleted webhooks that still have attempts. */
  readonly #deletedUsers: () => Generator<number>
  readonly #deletedWebhooks: () => Generator<number>

  constructor(db: Database) {
    const prepareNumberQuery = <P extends unknown[]>(sql: string) =>
      db.prepare<P, number>(sql).pluck() as Statement<P, number>
    const pending = new RecordReader(db, linkTables.pendingDeliveries)
    this.#webhooks = new RecordTable(db, storedTables.webhooks)
    this.#attempts = new RecordTable(db, storedTables.deliveryAttempts)
    this.#countOfUser = this.#webhooks.prepareCount('WHERE user_id = ?')
    // The always-true condition makes SQLite use the index on user_id for counting.
    this.#countOfAll = this.#webhooks.prepareCount('WHERE user_id > -1')
    this.#putPending = db.prepare(
      `REPLACE INTO pending_deliveries (${linkTables.pendingDeliveries.columns}) VALUES (?, ?, ?, ?)`,
    )
    this.#pending = pending.select('WHERE webhook_id = ? AND position = ?')
    this.#firstPending = pending.select('WHERE webhook_id = ? ORDER BY position LIMIT 1')
    this.pendingCount = pending.prepareCount('WHERE webhook_id = ?')
    this.#deletePending = db.prepare(
      'DELETE FROM pending_deliveries WHERE webhook_id = ? AND position = ?',
    )
    this.#deleteAllPending = db.prepare('DELETE FROM pending_deliveries WHERE webhook_id = ?')
    this.#deleteWebhook = db.prepare('DELETE FROM webhooks WHERE id = ?')
    this.#webhookIdsOf = prepareNumberQuery('SELECT id FROM webhooks WHERE user_id = ? ORDER BY id')
    this.#deleteSomePending = db.prepare(
      `DELETE FROM pending_deliveries WHERE webhook_id = ? AND position IN (
         SELECT position FROM pending_deliveries WHERE webhook_id = ? ORDER BY position LIMIT ?)`,
    )
    this.#deleteAttemptsOf = db.prepare(
      `DELETE FROM delivery_attempts WHERE id IN (
         SELECT id FROM delivery_attempts INDEXED BY delivery_attempts_by_webhook
         WHERE webhook_id = ? ORDER BY attempted_ms, id LIMIT ?)`,
    )
    this.#deleteAttemptsBefore = db.prepare(
      `DELETE FROM delivery_attempts WHERE id IN (
         SELECT id FROM delivery_attempts INDEXED BY delivery_attempts_by_age
         WHERE attempted_ms < ? ORDER BY attempted_ms, id LIMIT ?)`,
    )
    this.#oldestAttemptMs = db
      .prepare<[], number | null>('SELECT min(attempted_ms) FROM delivery_attempts')
      .pluck() as Statement<[], number | null>
    this.#deletedUsers = orphanedOwnerIds(db, {
      table: 'webhooks',
      column: 'user_id',
      owners: 'users',
    })
    this.#deletedWebhooks = orphanedOwnerIds(db, {
      table: 'delivery_attempts',
      column: 'webhook_id',
      owners: 'webhooks',
    })
  }

  webhook(id: number): Webhook | null {
    return this.#webhooks.byKey(id)
  }

  webhookIdsOf(userId: number): readonly number[] {
    return this.#webhookIdsOf.all(userId)
  }

  saveWebhook(webhook: Webhook): void {
    this.#webhooks.save(webhook)
  }

  deleteWebhook(id: number): void {
    this.#deleteAllPending.run(id)
    this.#webhooks.delete(id)
  }

  webhookCount(userId: number | null): number {
    return userId === null ? this.#countOfAll() : this.#countOfUser(userId)
  }

  pendingDelivery(webhookId: number, position: HistoryPosition): PendingDelivery | null {
    return this.#pending.get(webhookId, packChangePosition(position))
  }

  firstPendingPosition(webhookId: number): HistoryPosition | null {
    return this.#firstPending.get(webhookId)?.position ?? null
  }

  savePendingDelivery(pending: PendingDelivery): void {
    this.#putPending.run(...linkTables.pendingDeliveries.toRow(pending))
  }

  endPendingDelivery(webhookId: number, position: HistoryPosition): void {
    this.#deletePending.run(webhookId, packChangePosition(position))
  }

  endPendingDeliveries(webhookId: number): void {
    this.#deleteAllPending.run(webhookId)
  }

  insertAttempt(attempt: DeliveryAttempt): void {
    assert(this.#attempts.byKey(attempt.id) === null, `attempt ${attempt.id} is there already`)
    this.#attempts.save(attempt)
  }

  /**
   * Deletes rows left by deleted users, then by deleted webhooks, then attempts before `beforeMs`, oldest first.
   * @returns the number of rows deleted, at most `limit`
   */
  tidyDeliveries(beforeMs: number, limit: number): number {
    let remaining = limit
    for (const userId of this.#deletedUsers()) {
      for (const id of this.#webhookIdsOf.all(userId))
        remaining -= this.#deleteWithPending(id, remaining)
    }
    for (const webhookId of this.#deletedWebhooks()) {
      if (remaining === 0) break
      remaining -= this.#deleteAttemptsOf.run(webhookId, remaining).changes
    }
    remaining -= this.#deleteAttemptsBefore.run(beforeMs, remaining).changes
    return limit - remaining
  }

  /** Whether `tidyDeliveries` would find anything. */
  hasRowsToTidy(beforeMs: number): boolean {
    const hasAny = (ids: Generator<number>) => ids.next().done !== true
    if ((this.#oldestAttemptMs.get() ?? beforeMs) < beforeMs) return true
    return hasAny(this.#deletedUsers()) || hasAny(this.#deletedWebhooks())
  }

  /** Deletes a webhook's pending deliveries, then the webhook itself if `limit` allows. */
  #deleteWithPending(id: number, limit: number): number {
    const deleted = this.#deleteSomePending.run(id, id, limit).changes
    return deleted === limit ? deleted : deleted + this.#deleteWebhook.run(id).changes
  }
}
