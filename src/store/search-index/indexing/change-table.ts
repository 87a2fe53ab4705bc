// Writes history to the search index: each change's filter columns and affected address ranges ("places"), and daily
// counts of allocations and releases.

import type { Change } from '../../../ledger/index.js'
import { limitedDelete } from '../../limited-delete.js'
import type { Database, Statement } from '../../open.js'
import { packChangePosition } from '../../tables/change-encoding.js'
import { numberOfPool, subjectOf } from './change-subjects.js'
import { type Count, CounterTable } from './counter-table.js'
import { LossTable } from './loss-table.js'
import type { OccupantRows } from './occupant-rows.js'
import { PlaceTable } from './place-table.js'
import { addressCountOf, RegionDayTable } from './region-day-table.js'
import { RowInserter } from './row-inserter.js'
import { SiteTable } from './site-table.js'

const KEYS_OF_PRUNED_TABLES = {
  audit: 'position',
  places: 'class, first, position',
  sites: 'space, first, position',
  losses: 'host, position',
} as const
const DAY_MS = 86_400_000

export class ChangeTable {
  readonly #audit: RowInserter
  readonly #rows: OccupantRows
  readonly #replaceSubject: Statement<[number, string]>
  readonly #places: PlaceTable
  readonly #sites: SiteTable
  readonly #losses: LossTable
  readonly #insertName: Statement<[string]>
  readonly #selectCode: Statement<[string], number>
  readonly #codes = new Map<string, number>()
  readonly #days: CounterTable
  readonly #prune: readonly Statement<[number, number]>[]
  readonly #pruneDays: Statement<[number]>
  readonly #oldestMs: Statement<[], number>
  readonly #regionDays: RegionDayTable

  /** @param rows the state's rows, used to look up a reservation's address range */
  constructor(db: Database, rows: OccupantRows) {
    this.#audit = new RowInserter(db, 'audit')
    this.#rows = rows
    this.#replaceSubject = db.prepare(
      'UPDATE audit SET subject = ? WHERE subject = (SELECT code FROM names WHERE name = ?)',
    )
    this.#places = new PlaceTable(db, rows)
    this.#sites = new SiteTable(db)
    this.#losses = new LossTable(db)
    this.#insertName = db.prepare('INSERT OR IGNORE INTO names (name) VALUES (?)')
    this.#selectCode = db.prepare('SELECT code FROM names WHERE name = ?').pluck() as Statement<
      [string],
      number
    >
    this.#days = new CounterTable(db, 'days', {
      key: ['day', 'network_id', 'vrf_id'],
      amounts: ['allocated', 'released', 'addresses_allocated', 'addresses_released'],
    })
    this.#prune = Object.entries(KEYS_OF_PRUNED_TABLES).map(([table, key]) =>
      db.prepare(limitedDelete({ table, key, where: 'position <= ?', orderBy: 'position' })),
    )
    this.#regionDays = new RegionDayTable(db)
    this.#pruneDays = db.prepare('DELETE FROM days WHERE day < ?')
    this.#oldestMs = db
      .prepare('SELECT time_ms FROM audit INDEXED BY audit_by_time ORDER BY time_ms LIMIT 1')
      .pluck() as Statement<[], number>
  }

  /** @param changes the next ones that are not indexed yet, in the order of history */
  add(changes: readonly Change[]): void {
    this.#audit.insert(
      changes.map(change => [
        packChangePosition(change),
        change.origin.userId ?? null,
        this.#codeOf(change.action),
        this.#codeOf(change.entity),
        change.timeMs,
        ...this.#subjectColumns(change),
      ]),
    )
    for (const { action, entityId, before } of changes)
      if (action === 'number-pool.deleted')
        this.#replaceSubject.run(this.#codeOf(String(before?.kind)), numberOfPool(entityId))
    this.#places.add(changes)
    this.#sites.add(changes)
    this.#losses.add(changes)
    this.#days.add(changes.map(dayCount).filter(count => count !== null))
    this.#regionDays.add(changes)
  }

  /**
   * Deletes up to `limit` rows from each table, for the changes up to `position` (a change's place in history).
   * @returns whether none are left
   */
  prune(position: number, limit: number): boolean {
    return this.#prune.every(statement => statement.run(position, limit).changes < limit)
  }

  /**
   * Deletes the daily counts from before the earliest timestamp in history. That need not be the first change's
   * timestamp, as the clock may have been ahead then.
   */
  pruneDays(): void {
    const oldestMs = this.#oldestMs.get()
    if (oldestMs === undefined) return
    const oldest = Math.floor(oldestMs / DAY_MS)
    this.#pruneDays.run(oldest)
    this.#regionDays.prune(oldest)
  }

  #subjectColumns(change: Change): readonly (number | null)[] {
    const subject = subjectOf(change, id => this.#rows.kindOfPool(id))
    return subject === null ? [null, null] : [this.#codeOf(subject), change.entityId]
  }

  /** The number that the index stores in place of an action, entity or subject name, assigned on first use. */
  #codeOf(name: string): number {
    const cached = this.#codes.get(name)
    if (cached !== undefined) return cached
    this.#insertName.run(name)
    const code = this.#selectCode.get(name) as number
    this.#codes.set(name, code)
    return code
  }
}

function dayCount({ action, timeMs, after }: Change): Count | null {
  if (after === null) return null
  const isAllocation = action === 'allocation.created' || action === 'allocation.restored'
  if (!isAllocation && action !== 'allocation.released' && action !== 'allocation.expired')
    return null
  const addresses = addressCountOf(after)
  return {
    key: [Math.floor(timeMs / DAY_MS), after.network_id as number, after.vrf_id as number],
    amounts: isAllocation ? [1, 0, addresses, 0] : [0, 1, 0, addresses],
  }
}
