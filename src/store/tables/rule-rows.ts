// Rows of notification rules, and of the threshold crossings that they have reported. A crossing
// records that a resource has reached a rule's threshold, so that it is not reported again.
import type { Crossing, NotificationRule } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { RecordTable } from '../records/record-table.js'
import { linkTables, storedTables } from '../records/stored-tables.js'

export class RuleRows extends RecordTable<NotificationRule> {
  readonly count: (userId: number) => number

  constructor(db: Database) {
    super(db, storedTables.notificationRules)
    this.count = this.prepareCount('INDEXED BY notification_rules_by_user WHERE user_id = ?')
  }
}

export class CrossingRows {
  readonly #add: Statement<unknown[]>
  readonly #find: Statement<unknown[]>
  readonly #delete: Statement<unknown[]>
  readonly #deleteAllOf: Statement<[number]>

  constructor(db: Database) {
    const byKey = 'crossings WHERE rule_id = ? AND resource_type = ? AND resource_id = ?'
    this.#add = db.prepare(
      `REPLACE INTO crossings (${linkTables.crossings.columns}) VALUES (?, ?, ?)`,
    )
    this.#find = db.prepare(`SELECT 1 FROM ${byKey}`)
    this.#delete = db.prepare(`DELETE FROM ${byKey}`)
    this.#deleteAllOf = db.prepare('DELETE FROM crossings WHERE rule_id = ?')
  }

  has(crossing: Crossing): boolean {
    return this.#find.get(...linkTables.crossings.toRow(crossing)) !== undefined
  }

  add(crossing: Crossing): void {
    this.#add.run(...linkTables.crossings.toRow(crossing))
  }

  end(crossing: Crossing): void {
    this.#delete.run(...linkTables.crossings.toRow(crossing))
  }

  endAllOf(ruleId: number): void {
    this.#deleteAllOf.run(ruleId)
  }
}
