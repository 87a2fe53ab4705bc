// The read interface for per-user data: share links, saved filters, notifications and notification rules.
import type {
  Command,
  Crossing,
  Notification,
  NotificationRule,
  NotificationSeverity,
  SavedFilter,
  Share,
} from '../../ledger/index.js'
import type { OffsetPage, PageRequest, PageWithTotal } from './reads.js'

export type NotificationFilter = {
  readonly userId: number
  readonly isRead: boolean | null
  readonly severity: NotificationSeverity | null
}

/** A user's shares, filters and rules are limited in number, so they are returned without paging, newest first. */
export interface PersonalReads {
  share(id: number): Share | null
  shareByToken(token: string): Share | null
  /** Includes expired shares. */
  sharesOf(userId: number): readonly Share[]
  filter(id: number): SavedFilter | null
  filtersOf(userId: number): readonly SavedFilter[]
  notification(id: number): Notification | null
  notificationPage(filter: NotificationFilter, window: OffsetPage): PageWithTotal<Notification>
  unreadCount(userId: number): number
  rule(id: number): NotificationRule | null
  rulesOf(userId: number): readonly NotificationRule[]
  /** Enabled rules in id order. A deleted user's rules remain until the cleanup command removes them. */
  activeRules(page: PageRequest): readonly NotificationRule[]
  /** Resources at or above the rule's threshold that it has already reported. */
  crossingsOf(ruleId: number): readonly Crossing[]
  /** Whether the cleanup command, `personal.tidy`, would find anything to delete. */
  hasRowsToTidy(cutoffs: Omit<Command<'personal.tidy'>, 'type' | 'rowsMax'>): boolean
}
