// The conditions of a search of the history. In their SQL, `a` is a row of the table `audit`.
import type { Database } from '../../open.js'
import { type Sql, sql } from './conditions.js'

export type Condition = {
  /** Tests one row. */
  readonly check: Sql
  /** SELECTs of positions, to be combined by UNION ALL; each match occurs once. */
  readonly arms: readonly Sql[]
  /** Selects all matches. It is set if SQLite has to collect them whenever a statement with the condition starts. */
  readonly collected?: Sql
}

export function placesCondition(arms: readonly Sql[]): Condition {
  const all = arms.map(({ text }) => text).join(' UNION ALL ')
  const values = arms.flatMap(arm => arm.values)
  return { check: sql(`a.position IN (${all})`, ...values), arms, collected: sql(all, ...values) }
}

export function columnCondition(
  column: string,
  index: string,
  values: readonly number[],
): Condition {
  const placeholders = values.map(() => '?').join(', ')
  return {
    check: sql(`a.${column} IN (${placeholders})`, ...values),
    arms: values.map(value =>
      sql(`SELECT position FROM audit INDEXED BY ${index} WHERE ${column} = ?`, value),
    ),
  }
}

/** Keeps the matches of conditions in an in-memory table, so that a query that starts many statements collects them once. */
export class PinnedConditions {
  readonly #db: Database
  #count = 0

  /** @param db must have attached the database `scope` (indexing/scope-table.ts) */
  constructor(db: Database) {
    db.exec(`CREATE TABLE scope.pinned (
      list INTEGER NOT NULL, position INTEGER NOT NULL, PRIMARY KEY (list, position)
    ) STRICT, WITHOUT ROWID`)
    this.#db = db
  }

  clear(): void {
    if (this.#count > 0) this.#db.exec('DELETE FROM pinned')
    this.#count = 0
  }

  /** @returns an equivalent condition, which is valid until `clear` */
  pin(condition: Condition): Condition {
    const { collected, arms } = condition
    if (collected === undefined || arms.length === 0) return condition
    const list = ++this.#count
    this.#db
      .prepare(`INSERT OR IGNORE INTO pinned SELECT ${list}, position FROM (${collected.text})`)
      .run(...collected.values)
    const arm = `SELECT position FROM pinned WHERE list = ${list}`
    return { check: sql(`EXISTS (${arm} AND position = a.position)`), arms: [sql(arm)] }
  }
}
