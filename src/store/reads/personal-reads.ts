// Indexed reads of per-user data: share links, saved filters, notifications and rules. Lists whose length is capped
// are read whole, without paging.
import type {
  Command,
  Crossing,
  Notification,
  NotificationRule,
  SavedFilter,
  Share,
} from '../../ledger/index.js'
import type { Database } from '../open.js'
import { type PreparedSelect, RecordReader } from '../records/record-table.js'
import { linkTables } from '../records/stored-tables.js'
import { FilterRows } from '../tables/filter-rows.js'
import { SqliteJobRows } from '../tables/job-rows.js'
import { NotificationRows } from '../tables/notification-rows.js'
import { PersonalTidy } from '../tables/personal-tidy.js'
import { RuleRows } from '../tables/rule-rows.js'
import { ShareRows } from '../tables/share-rows.js'
import { SqliteWebhookRows } from '../tables/webhook-rows.js'
import type { NotificationFilter, PersonalReads } from './personal-view.js'
import type { OffsetPage, PageRequest, PageWithTotal } from './reads.js'

export class SqlitePersonalReads implements PersonalReads {
  readonly #shares: ShareRows
  readonly #filters: FilterRows
  readonly #notifications: NotificationRows
  readonly #rules: RuleRows
  readonly #tidy: PersonalTidy
  readonly #newest: PreparedSelect<[number], Notification>
  readonly #newestUnread: PreparedSelect<[number], Notification>
  readonly unreadCount: (userId: number) => number
  readonly #rulesOf: PreparedSelect<[number], NotificationRule>
  readonly #activeRules: PreparedSelect<[number, number], NotificationRule>
  readonly #crossingsOf: PreparedSelect<[number], Crossing>

  constructor(db: Database) {
    this.#shares = new ShareRows(db)
    this.#filters = new FilterRows(db)
    this.#notifications = new NotificationRows(db)
    this.#rules = new RuleRows(db)
    this.#tidy = new PersonalTidy(db, {
      webhooks: new SqliteWebhookRows(db),
      jobs: new SqliteJobRows(db),
    })
    const unread = 'INDEXED BY notifications_unread WHERE user_id = ? AND read_ms IS NULL'
    this.#newest = this.#notifications.select(
      'INDEXED BY notifications_by_user WHERE user_id = ? ORDER BY id DESC',
    )
    this.#newestUnread = this.#notifications.select(`${unread} ORDER BY id DESC`)
    this.unreadCount = this.#notifications.prepareCount(unread)
    this.#rulesOf = this.#rules.select(
      'INDEXED BY notification_rules_by_user WHERE user_id = ? ORDER BY id DESC',
    )
    this.#activeRules = this.#rules.select(
      'INDEXED BY notification_rules_active WHERE active = 1 AND id > ? ORDER BY id LIMIT ?',
    )
    const crossings = new RecordReader(db, linkTables.crossings)
    this.#crossingsOf = crossings.select('WHERE rule_id = ? ORDER BY resource_type, resource_id')
  }

  share(id: number): Share | null {
    return this.#shares.byKey(id)
  }

  shareByToken(token: string): Share | null {
    return this.#shares.byToken(token)
  }

  sharesOf(userId: number): readonly Share[] {
    return this.#shares.ofUser(userId)
  }

  filter(id: number): SavedFilter | null {
    return this.#filters.byKey(id)
  }

  filtersOf(userId: number): readonly SavedFilter[] {
    return this.#filters.newest(userId)
  }

  notification(id: number): Notification | null {
    return this.#notifications.byKey(id)
  }

  /** Scans all of the user's notifications (at most 1,000), which also gives the total. */
  notificationPage(
    filter: NotificationFilter,
    { skip, limit }: OffsetPage,
  ): PageWithTotal<Notification> {
    const rows: Notification[] = []
    let total = 0
    for (const notification of this.#candidates(filter)) {
      if (!matchesFilter(notification, filter)) continue
      if (total >= skip && rows.length < limit) rows.push(notification)
      total += 1
    }
    return { rows, total }
  }

  rule(id: number): NotificationRule | null {
    return this.#rules.byKey(id)
  }

  rulesOf(userId: number): readonly NotificationRule[] {
    return this.#rulesOf.all(userId)
  }

  activeRules({ afterId, limit }: PageRequest): readonly NotificationRule[] {
    return this.#activeRules.all(afterId, limit)
  }

  /** The resources that have reached the rule's threshold and were already reported. */
  crossingsOf(ruleId: number): readonly Crossing[] {
    return this.#crossingsOf.all(ruleId)
  }

  /** Whether any per-user rows are due for deletion. */
  hasRowsToTidy(before: Omit<Command<'personal.tidy'>, 'type' | 'rowsMax'>): boolean {
    return this.#tidy.hasWork({
      notificationsMs: before.notificationsBeforeMs,
      sharesMs: before.sharesBeforeMs,
      deliveriesMs: before.deliveriesBeforeMs,
      jobsMs: before.jobsBeforeMs,
    })
  }

  #candidates({ userId, isRead }: NotificationFilter): Notification[] {
    return (isRead === false ? this.#newestUnread : this.#newest).all(userId)
  }
}

function matchesFilter(notification: Notification, { isRead, severity }: NotificationFilter) {
  if (isRead !== null && isRead !== (notification.readMs !== null)) return false
  return severity === null || severity === notification.severity
}
