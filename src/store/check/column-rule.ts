// A column constraint, expressed as SQL that finds the violating rows.

export type ColumnRule = {
  readonly table: string
  /** The noun before the row's id in messages; derived from the table by default. */
  readonly noun?: string
  /** Defaults to `id`. */
  readonly key?: string
  /** An SQL condition that matches invalid rows. */
  readonly violation: string
  /** The message text that follows the row's name. */
  readonly message: string
}

export function notJson(column: string, type: 'object' | 'array'): string {
  return `${column} IS NOT NULL AND (NOT json_valid(${column}) OR json_type(${column}) <> '${type}')`
}
