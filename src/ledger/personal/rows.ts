// The storage interface for per-user items. Lists in id order.
import type { RecordRows } from '../records/rows.js'
import type { Crossing, Notification, NotificationRule, SavedFilter, Share } from './nouns.js'

export interface PersonalRows {
  readonly shares: RecordRows<Share> & {
    byToken(token: string): Share | null
    count(userId: number): number
  }
  readonly filters: RecordRows<SavedFilter> & {
    oldest(userId: number, limit: number): SavedFilter[]
  }
  readonly notifications: RecordRows<Notification> & {
    count(userId: number): number
    oldest(userId: number): Notification | null
  }
  /** The crossings of a deleted rule, of which there may be many, go with `personal.tidy`. */
  readonly rules: RecordRows<NotificationRule> & { count(userId: number): number }
  readonly crossings: {
    has(crossing: Crossing): boolean
    add(crossing: Crossing): void
    end(crossing: Crossing): void
    endAllOf(ruleId: number): void
  }

  /** Deletes the oldest rows as `personal.tidy` says, of webhooks and jobs too, at most `limit`; returns how many. */
  tidyPersonal(
    before: {
      readonly notificationsMs: number
      readonly sharesMs: number
      readonly deliveriesMs: number
      readonly jobsMs: number
    },
    limit: number,
  ): number
}
