// Writes history to the search index: each change's filter columns and affected address ranges ("places"), and daily
// counts of allocations and releases.
import type { Change } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { packChangePosition } from '../tables/change-encoding.js'
import type { OccupantRows } from './occupant-rows.js'
import { PlaceTable } from './place-table.js'
import { addressCountOf, RegionDayTable } from './region-day-table.js'

const DAY_MS = 86_400_000

export class ChangeTable {
  readonly #insertChange: Statement
  readonly #places: PlaceTable
  readonly #insertName: Statement<[string]>
  readonly #selectCode: Statement<[string], number>
  readonly #codes = new Map<string, number>()
  readonly #addToDay: Statement<number[]>
  readonly #prune: readonly Statement<[number, number]>[]
  readonly #pruneDays: Statement<[number]>
  readonly #oldestMs: Statement<[], number>
  readonly #regionDays: RegionDayTable

  /** @param rows the state's rows, used to look up a reservation's address range */
  constructor(db: Database, rows: OccupantRows) {
    this.#insertChange = db.prepare('INSERT INTO audit VALUES (?, ?, ?, ?, ?)')
    this.#places = new PlaceTable(db, rows)
    this.#insertName = db.prepare('INSERT OR IGNORE INTO names (name) VALUES (?)')
    this.#selectCode = db.prepare('SELECT code FROM names WHERE name = ?').pluck() as Statement<
      [string],
      number
    >
    this.#addToDay = db.prepare(
      `INSERT INTO days VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE
       SET allocated = allocated + excluded.allocated, released = released + excluded.released,
         addresses_allocated = addresses_allocated + excluded.addresses_allocated,
         addresses_released = addresses_released + excluded.addresses_released`,
    )
    this.#prune = ['audit', 'places'].map(table =>
      db.prepare(`DELETE FROM ${table} WHERE position <= ? ORDER BY position LIMIT ?`),
    )
    this.#regionDays = new RegionDayTable(db)
    this.#pruneDays = db.prepare('DELETE FROM days WHERE day < ?')
    this.#oldestMs = db
      .prepare('SELECT time_ms FROM audit INDEXED BY audit_by_time ORDER BY time_ms LIMIT 1')
      .pluck() as Statement<[], number>
  }

  /** The change must not be indexed yet. */
  add(change: Change): void {
    const { action, entity, timeMs, origin } = change
    const position = packChangePosition(change)
    const codes = [this.#codeOf(action), this.#codeOf(entity)]
    this.#insertChange.run(position, origin.userId ?? null, ...codes, timeMs)
    this.#places.add(position, change)
    this.#countDay(change)
    this.#regionDays.add(change)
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

  /** The number that the index stores in place of an action or entity name, assigned on first use. */
  #codeOf(name: string): number {
    const cached = this.#codes.get(name)
    if (cached !== undefined) return cached
    this.#insertName.run(name)
    const code = this.#selectCode.get(name) as number
    this.#codes.set(name, code)
    return code
  }

  #countDay({ action, timeMs, after }: Change): void {
    if (after === null) return
    const isAllocation = action === 'allocation.created' || action === 'allocation.restored'
    if (!isAllocation && action !== 'allocation.released' && action !== 'allocation.expired') return
    const day = Math.floor(timeMs / DAY_MS)
    const [network, vrf] = [after.network_id as number, after.vrf_id as number]
    const addresses = addressCountOf(after)
    if (isAllocation) this.#addToDay.run(day, network, vrf, 1, 0, addresses, 0)
    else this.#addToDay.run(day, network, vrf, 0, 1, 0, addresses)
  }
}
