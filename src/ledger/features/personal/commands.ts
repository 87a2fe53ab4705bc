// Commands for per-user items: share links, preferences, saved filters, notifications and notification rules.
// Other users cannot see them, but admins may revoke and delete them.
import { type AnyCommandOf, command } from '../../declarations/command.js'
import {
  count,
  enumNameList,
  flag,
  ids,
  maybe,
  number,
  oneOf,
  text,
} from '../../declarations/field.js'
import {
  notificationChannels,
  notificationSeverities,
  resourceTypes,
  watchedTypes,
} from '../../declarations/names.js'
import { changes, listOf, record } from '../../declarations/record.js'
import { Crossing } from './entities.js'

// The limits on the number of shares, filters, rules and notifications apply per user.
export const SHARES_MAX = 1000
export const SAVED_FILTERS_MAX = 50
export const PREFERENCES_BYTES_MAX = 50 * 1024
export const CRITERIA_BYTES_MAX = 10 * 1024
export const RULES_MAX = 100
export const RULE_RESOURCES_MAX = 500
/** At the limit, the oldest notification is deleted. */
export const NOTIFICATIONS_MAX = 1000
export const SHARE_TTL_MS_MAX = 90 * 86_400_000
/** The most (rule, resource) pairs in one `rules.review` command. */
export const CROSSINGS_PER_REVIEW_MAX = 100
/** The most shares in one `shares.viewed` command. */
export const SHARE_VIEWS_PER_COMMAND_MAX = 100

const target = { id: count }
const ruleFields = {
  name: text,
  /** Hundredths of a percent. */
  threshold: number,
  resourceType: maybe(oneOf(watchedTypes)),
  resourceIds: ids,
  channels: enumNameList(notificationChannels),
  severity: oneOf(notificationSeverities),
}

/**
 * For a user's own things. Their rules answer "not found" for another's (`ownership.ts`), as a refusal here would
 * tell that they exist. The same holds, with higher permissions, for webhooks, imports and reservations.
 */
const OWNER = 'read'

export const personalCommands = {
  'share.create': command(100, 6, OWNER, {
    token: text,
    resourceType: oneOf(resourceTypes),
    resourceId: number,
    description: maybe(text),
    /** How long the share is valid, from the time of the log entry. At most SHARE_TTL_MS_MAX. */
    ttlMs: number,
  }),
  /** Deletes the share. */
  'share.revoke': command(101, 6, OWNER, target),
  /** Adds views counted by the serving nodes. Skips deleted shares and writes no history. */
  'shares.viewed': command(102, 6, 'cluster', {
    views: listOf(record({ id: count, count: number })),
  }),
  /** `patch` is a JSON object as text. Objects merge recursively, other values replace, and null deletes. */
  'preferences.merge': command(103, 6, OWNER, { patch: text }),
  /** At SAVED_FILTERS_MAX, the oldest is deleted. */
  'filter.create': command(104, 6, OWNER, { name: text, criteria: text }),
  'filter.delete': command(105, 6, OWNER, target),
  /** Idempotent. */
  'notification.read': command(106, 6, OWNER, { id: count, isRead: flag }),
  'notification.delete': command(107, 6, OWNER, target),
  'rule.create': command(108, 6, OWNER, ruleFields),
  /** Omitted fields are unchanged. Re-enabling a rule notifies again about everything above its threshold. */
  'rule.update': command(109, 6, OWNER, {
    id: count,
    set: changes({ ...ruleFields, isActive: flag }),
  }),
  'rule.delete': command(110, 6, OWNER, target),
  /**
   * Proposed by the leader, which lists the (rule, resource) pairs to check. The ledger compares current utilization
   * with each threshold, then notifies, or notes that it has dropped below the threshold again. Nothing is written if
   * nothing changed.
   */
  'rules.review': command(111, 6, 'cluster', { crossings: listOf(Crossing) }),
  /**
   * Proposed by the leader. Deletes up to `rowsMax` rows that are too old or belong to deleted users and rules.
   * Writes no history.
   */
  'personal.tidy': command(112, 6, 'cluster', {
    notificationsBeforeMs: number,
    /** Deletes shares that expired before this time. */
    sharesBeforeMs: number,
    deliveriesBeforeMs: number,
    /** Deletes jobs that finished before this time. */
    jobsBeforeMs: number,
    rowsMax: number,
  }),
}

export type PersonalCommand = AnyCommandOf<typeof personalCommands>
