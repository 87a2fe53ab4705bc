// Generic reads and writes for a table whose columns are derived from a record's field list.
import { type GenericEntityRows, genericEntityKinds, type RecordRows } from '../../ledger/index.js'
import type { Database, Statement } from '../open.js'
import { upsertSql } from '../tables/upsert-sql.js'
import { type StoredTable, storedTables } from './stored-tables.js'

export type PreparedSelect<P extends unknown[], Value> = {
  get(...parameters: P): Value | null
  all(...parameters: P): Value[]
}

/** Read-only access. `RecordTable` adds writes for tables with a single-column key. */
export class RecordReader<Value> {
  readonly #db: Database
  readonly #record: StoredTable<Value, unknown>

  constructor(db: Database, record: StoredTable<Value, unknown>) {
    this.#db = db
    this.#record = record
  }

  /** @param clauses the SQL after the table name */
  select<P extends unknown[]>(clauses: string): PreparedSelect<P, Value> {
    const statement = this.#db
      .prepare<P>(`SELECT ${this.#record.columns} FROM ${this.#record.table} ${clauses}`)
      .raw() as Statement<P, unknown[]>
    return {
      get: (...parameters) => {
        const row = statement.get(...parameters)
        return row === undefined ? null : this.#record.fromRow(row)
      },
      all: (...parameters) => statement.all(...parameters).map(row => this.#record.fromRow(row)),
    }
  }

  /** @param clauses the SQL after the table name */
  prepareCount<P extends unknown[]>(clauses: string): (...parameters: P) => number {
    const statement = this.#db
      .prepare<P>(`SELECT count(*) FROM ${this.#record.table} ${clauses}`)
      .pluck() as Statement<P, number>
    return (...parameters) => statement.get(...parameters) ?? 0
  }

  /** In key order. */
  all(): Value[] {
    return this.select<[]>('ORDER BY 1').all()
  }
}

export class RecordTable<Value, Key = number>
  extends RecordReader<Value>
  implements RecordRows<Value, Key>
{
  readonly #toRow: (value: Value) => unknown[]
  readonly #put: Statement<unknown[]>
  readonly #delete: Statement<[Key]>
  readonly #byKey: PreparedSelect<[Key], Value>

  constructor(db: Database, record: StoredTable<Value, unknown>) {
    super(db, record)
    const { table, columns } = record
    const key = columns.split(',')[0]
    this.#toRow = value => record.toRow(value)
    this.#put = db.prepare(upsertSql(table, columns))
    this.#delete = db.prepare(`DELETE FROM ${table} WHERE ${key} = ?`)
    this.#byKey = this.select(`WHERE ${key} = ?`)
  }

  byKey(key: Key): Value | null {
    return this.#byKey.get(key)
  }

  /** Inserts the row, or updates the one with the same key. */
  save(value: Value): void {
    this.#put.run(...this.#toRow(value))
  }

  delete(key: Key): void {
    this.#delete.run(key)
  }
}

/**
 * One `RecordTable` for each entity that needs no special queries (`genericEntityKinds`), exposed by name, e.g. `rows.tags`.
 */
export const PlainTables = class {
  constructor(db: Database) {
    for (const name of Object.keys(genericEntityKinds) as (keyof typeof genericEntityKinds)[])
      Object.assign(this, {
        [name]: new RecordTable(db, storedTables[name] as StoredTable<unknown>),
      })
  }
} as unknown as new (
  db: Database,
) => GenericEntityRows
