// PersonalRows in plain Maps: the part of MemoryRows that keeps per-user shares, filters, notifications and rules.
import type {
  Crossing,
  Notification,
  NotificationRule,
  PersonalRows,
  Preferences,
  SavedFilter,
  Share,
} from '../../src/ledger/index.js'
import { MemoryOwnRows, type MemoryRecordRows } from './memory-record-rows.js'

type Cutoffs = Parameters<PersonalRows['tidyPersonal']>[0]

/** The other tables that `tidyPersonal` reads or cleans up. */
type OtherTables = {
  hasUser(id: number): boolean
  readonly preferences: MemoryRecordRows<Preferences>
  tidyDeliveries(beforeMs: number, limit: number): number
  tidyJobs(beforeMs: number, limit: number): number
}

class MemoryShareRows extends MemoryOwnRows<Share> {
  byToken(token: string): Share | null {
    return this.all().find(share => share.token === token) ?? null
  }
}

class MemoryFilterRows extends MemoryOwnRows<SavedFilter> {
  oldest(userId: number, limit: number): SavedFilter[] {
    return this.of(userId).slice(0, limit)
  }
}

class MemoryNotificationRows extends MemoryOwnRows<Notification> {
  oldest(userId: number): Notification | null {
    return this.of(userId)[0] ?? null
  }
}

/** A crossing records that a country or region has reached a rule's threshold, and that this was already reported. */
class MemoryCrossingRows {
  readonly map = new Map<string, Crossing>()

  has(crossing: Crossing): boolean {
    return this.map.has(keyOf(crossing))
  }

  add(crossing: Crossing): void {
    this.map.set(keyOf(crossing), crossing)
  }

  end(crossing: Crossing): void {
    this.map.delete(keyOf(crossing))
  }

  endAllOf(ruleId: number): void {
    for (const [key, crossing] of this.map) if (crossing.ruleId === ruleId) this.map.delete(key)
  }
}

export class MemoryPersonalRows implements PersonalRows {
  readonly shares = new MemoryShareRows()
  readonly filters = new MemoryFilterRows()
  readonly notifications = new MemoryNotificationRows()
  readonly rules = new MemoryOwnRows<NotificationRule>()
  readonly crossings = new MemoryCrossingRows()
  readonly #others: OtherTables

  constructor(others: OtherTables) {
    this.#others = others
  }

  /** Deletes up to `limit` rows that are older than their cutoff, or whose user or rule is gone. @returns how many */
  tidyPersonal(before: Cutoffs, limit: number): number {
    const { notificationsMs, sharesMs, deliveriesMs, jobsMs } = before
    let remaining = limit
    /** @param rankOf a row's sort key, compared number by number; the lowest is deleted first, null keeps the row */
    const drop = <Key, Row>(
      rows: Map<Key, Row>,
      rankOf: (row: Row) => readonly number[] | null,
    ) => {
      const ranked = [...rows].flatMap(([key, row]) => ({ key, age: rankOf(row) ?? [] }))
      const deletable = ranked
        .filter(({ age }) => age.length > 0)
        .sort((a, b) => compare(a.age, b.age))
      for (const { key } of deletable.slice(0, remaining)) rows.delete(key)
      remaining -= Math.min(remaining, deletable.length)
    }
    const dropOrphans = <Row extends { userId: number; id?: number }>(rows: Map<number, Row>) =>
      drop(rows, ({ userId, id = 0 }) => (this.#others.hasUser(userId) ? null : [userId, id]))
    drop(this.notifications.map, ({ createdMs: ms, id }) =>
      ms < notificationsMs ? [ms, id] : null,
    )
    drop(this.shares.map, ({ expiresMs: ms, id }) => (ms < sharesMs ? [ms, id] : null))
    dropOrphans(this.shares.map)
    dropOrphans<Preferences & { id?: number }>(this.#others.preferences.map)
    dropOrphans(this.filters.map)
    dropOrphans(this.notifications.map)
    dropOrphans(this.rules.map)
    drop(this.crossings.map, ({ ruleId, resourceType, resourceId }) =>
      this.rules.map.has(ruleId) ? null : [ruleId, resourceType === 'country' ? 0 : 1, resourceId],
    )
    remaining -= this.#others.tidyDeliveries(deliveriesMs, remaining)
    remaining -= this.#others.tidyJobs(jobsMs, remaining)
    return limit - remaining
  }
}

function compare(a: readonly number[], b: readonly number[]): number {
  const at = a.findIndex((value, index) => value !== b[index])
  return at < 0 ? 0 : (a[at] ?? 0) - (b[at] ?? 0)
}

function keyOf({ ruleId, resourceType, resourceId }: Crossing): string {
  return `${ruleId} ${resourceType} ${resourceId}`
}
