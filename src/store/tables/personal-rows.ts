// The tables of per-user data: share links, saved filters, notifications and notification rules. Each table is
// implemented in a sibling file.
import type { PersonalRows } from '../../ledger/index.js'
import type { Database } from '../open.js'
import { FilterRows } from './filter-rows.js'
import type { SqliteJobRows } from './job-rows.js'
import { NotificationRows } from './notification-rows.js'
import { PersonalTidy } from './personal-tidy.js'
import { CrossingRows, RuleRows } from './rule-rows.js'
import { ShareRows } from './share-rows.js'
import type { SqliteWebhookRows } from './webhook-rows.js'

export class SqlitePersonalRows implements PersonalRows {
  readonly shares: ShareRows
  readonly filters: FilterRows
  readonly notifications: NotificationRows
  readonly rules: RuleRows
  /** The (notification rule, resource) pairs that have crossed their threshold and were already reported. */
  readonly crossings: CrossingRows
  readonly #tidy: PersonalTidy

  /** @param others tables whose old rows are cleaned up in the same pass */
  constructor(
    db: Database,
    others: { readonly webhooks: SqliteWebhookRows; readonly jobs: SqliteJobRows },
  ) {
    this.shares = new ShareRows(db)
    this.filters = new FilterRows(db)
    this.notifications = new NotificationRows(db)
    this.rules = new RuleRows(db)
    this.crossings = new CrossingRows(db)
    this.#tidy = new PersonalTidy(db, others)
  }

  tidyPersonal(before: Parameters<PersonalRows['tidyPersonal']>[0], limit: number): number {
    return this.#tidy.tidy(before, limit)
  }
}
