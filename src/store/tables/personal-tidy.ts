// Deletes per-user rows that are too old or whose user or notification rule was deleted, a batch at a time.

import type { PersonalRows } from '../../ledger/index.js'
import { limitedDelete } from '../limited-delete.js'
import type { Database, Statement } from '../open.js'
import { linkTables } from '../records/stored-tables.js'
import type { SqliteJobRows } from './job-rows.js'
import { orphanedOwnerIds } from './orphaned-owners.js'
import type { SqliteWebhookRows } from './webhook-rows.js'

type Cutoffs = Parameters<PersonalRows['tidyPersonal']>[0]

/** Rows that expire by a timestamp column. */
type ExpiringRows = {
  readonly has: Statement<[number], number>
  readonly delete: Statement<[number, number]>
}

/** Rows owned by a user or a rule. */
type OwnedRows = {
  readonly deletedOwnerIds: () => Generator<number>
  readonly delete: Statement<[number, number]>
}

const OWNED_BY_USER = { column: 'user_id', owners: 'users' } as const

/**
 * Each table is indexed by owner. A crossing records that a rule has reported a threshold. Crossings are listed after
 * rules, so that they are deleted in the same pass as their rule.
 */
const ownedTables = [
  { table: 'shares', key: 'id', ...OWNED_BY_USER },
  { table: 'preferences', key: 'user_id', ...OWNED_BY_USER },
  { table: 'saved_filters', key: 'id', ...OWNED_BY_USER },
  { table: 'notifications', key: 'id', ...OWNED_BY_USER },
  { table: 'notification_rules', key: 'id', ...OWNED_BY_USER },
  {
    table: 'crossings',
    key: linkTables.crossings.columns,
    column: 'rule_id',
    owners: 'notification_rules',
  },
] as const

export class PersonalTidy {
  readonly #notifications: ExpiringRows
  readonly #shares: ExpiringRows
  readonly #owned: readonly OwnedRows[]
  readonly #webhooks: SqliteWebhookRows
  readonly #jobs: SqliteJobRows

  constructor(
    db: Database,
    others: { readonly webhooks: SqliteWebhookRows; readonly jobs: SqliteJobRows },
  ) {
    this.#notifications = expiringRows(db, 'notifications', 'created_ms')
    this.#shares = expiringRows(db, 'shares', 'expires_ms')
    this.#owned = ownedTables.map(rows => ownedRows(db, rows))
    this.#webhooks = others.webhooks
    this.#jobs = others.jobs
  }

  tidy(cutoffs: Cutoffs, limit: number): number {
    let count = this.#notifications.delete.run(cutoffs.notificationsMs, limit).changes
    count += this.#shares.delete.run(cutoffs.sharesMs, limit - count).changes
    count += this.#deleteOwned(limit - count)
    count += this.#webhooks.tidyDeliveries(cutoffs.deliveriesMs, limit - count)
    return count + this.#jobs.tidyJobs(cutoffs.jobsMs, limit - count)
  }

  hasWork(cutoffs: Cutoffs): boolean {
    return (
      this.#notifications.has.get(cutoffs.notificationsMs) !== undefined ||
      this.#shares.has.get(cutoffs.sharesMs) !== undefined ||
      this.#owned.some(({ deletedOwnerIds }) => deletedOwnerIds().next().done !== true) ||
      this.#webhooks.hasRowsToTidy(cutoffs.deliveriesMs) ||
      this.#jobs.hasRowsToTidy(cutoffs.jobsMs)
    )
  }

  #deleteOwned(limit: number): number {
    let count = 0
    for (const rows of this.#owned) {
      for (const owner of rows.deletedOwnerIds()) {
        if (count === limit) return count
        count += rows.delete.run(owner, limit - count).changes
      }
    }
    return count
  }
}

function expiringRows(db: Database, table: string, column: string): ExpiringRows {
  const old = `FROM ${table} WHERE ${column} < ?`
  return {
    has: db.prepare(`SELECT 1 ${old} LIMIT 1`).pluck() as Statement<[number], number>,
    delete: db.prepare(
      `DELETE FROM ${table} WHERE id IN (SELECT id ${old} ORDER BY ${column}, id LIMIT ?)`,
    ),
  }
}

function ownedRows(
  db: Database,
  { table, key, column, owners }: (typeof ownedTables)[number],
): OwnedRows {
  return {
    deletedOwnerIds: orphanedOwnerIds(db, { table, column, owners }),
    delete: db.prepare(limitedDelete({ table, key, where: `${column} = ?`, orderBy: key })),
  }
}
