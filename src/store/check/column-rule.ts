// A column constraint, expressed as SQL that finds the violating rows.

export type ColumnRule = {
  readonly table: string
  /** What messages call a row, before its id. By default it is derived from the table name. */
  readonly noun?: string
  /** The column that identifies a row in messages. Defaults to `id`. */
  readonly key?: string
  /** An SQL condition that matches invalid rows. */
  readonly violation: string
  /** The message text that follows the row's name. */
  readonly message: string
}

/** An SQL condition: the column is set, but is not JSON of that type. */
export function invalidJsonSql(column: string, type: 'object' | 'array'): string {
  return `${column} IS NOT NULL AND (NOT json_valid(${column}) OR json_type(${column}) <> '${type}')`
}
