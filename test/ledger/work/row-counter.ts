// Counts the rows that SQLite steps over, whether or not it returns them. The driver has no statement status, so each
// WHERE gets a first term that counts its calls. A statement without a WHERE counts what it returns.
import type { Database } from '../../../src/store/open.js'

export class RowCounter {
  /** By statement, since the last `take`. */
  #counts = new Map<string, number>()

  /** Call before the statements are prepared. */
  constructor(db: Database) {
    const statements: string[] = []
    db.function('count_row', index => this.add(statements[Number(index)] ?? '', 1))
    const prepare = db.prepare.bind(db)
    const prepareCounting = (sql: string) => {
      const name = sql.replace(/^SELECT .*? FROM /s, '').replace(/\s+/g, ' ')
      const term = `WHERE count_row(${statements.push(name) - 1}) AND `
      const statement = prepare(sql.replace(/\bWHERE\s/g, term))
      if (/\bWHERE\s/.test(sql)) return statement
      const all = statement.all.bind(statement)
      statement.all = (...values) => {
        const rows = all(...values)
        this.add(name, rows.length)
        return rows
      }
      return statement
    }
    Object.assign(db, { prepare: prepareCounting })
  }

  /** @returns what SQL takes for true */
  add(source: string, rows: number): 1 {
    this.#counts.set(source, (this.#counts.get(source) ?? 0) + rows)
    return 1
  }

  take(): ReadonlyMap<string, number> {
    const counts = this.#counts
    this.#counts = new Map()
    return counts
  }
}
