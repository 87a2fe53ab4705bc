// The storage interface for per-user items. Lists are returned in id order.
import type { RecordRows } from '../../declarations/rows.js'
import type { Crossing, Notification, NotificationRule, SavedFilter, Share } from './entities.js'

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
  /** Deleting a rule leaves its crossings, which may be many; the `personal.tidy` command deletes them later. */
  readonly rules: RecordRows<NotificationRule> & { count(userId: number): number }
  /** The (rule, resource) pairs that have reached their threshold and were already reported. */
  readonly crossings: {
    has(crossing: Crossing): boolean
    add(crossing: Crossing): void
    end(crossing: Crossing): void
    endAllOf(ruleId: number): void
  }

  /**
   * For the `personal.tidy` command: deletes up to `limit` old or ownerless rows, including webhook deliveries and
   * jobs. `before` has the cutoff time for each kind of row. Returns how many were deleted.
   */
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
