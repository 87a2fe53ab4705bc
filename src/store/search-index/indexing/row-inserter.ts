// Inserts rows many to a statement, since a call into SQLite costs as much as the insert itself.
import type { Database, Statement } from '../../open.js'

const ROWS_PER_STATEMENT = 50

export class RowInserter {
  readonly #one: Statement
  readonly #many: Statement

  /** @param onConflict not ABORT, for which SQLite would copy every page that a statement changes, to undo it */
  constructor(db: Database, table: string, onConflict: 'FAIL' | 'IGNORE' = 'FAIL') {
    const columns = db.prepare(`SELECT * FROM ${table}`).columns()
    const row = `(${columns.map(() => '?')})`
    const insert = `INSERT OR ${onConflict} INTO ${table} VALUES`
    this.#one = db.prepare(`${insert} ${row}`)
    this.#many = db.prepare(`${insert} ${Array(ROWS_PER_STATEMENT).fill(row)}`)
  }

  /** @param rows each in the order of the table's columns */
  insert(rows: readonly (readonly unknown[])[]): void {
    let at = 0
    for (; at + ROWS_PER_STATEMENT <= rows.length; at += ROWS_PER_STATEMENT) {
      this.#many.run(...([] as unknown[]).concat(...rows.slice(at, at + ROWS_PER_STATEMENT)))
    }
    for (const row of rows.slice(at)) this.#one.run(...row)
  }
}
