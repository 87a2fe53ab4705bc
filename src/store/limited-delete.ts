// Builds statements that delete a limited number of rows, so that no single write takes long.

type Selection = {
  readonly table: string
  /** The columns of the primary key, separated by commas. */
  readonly key: string
  readonly where: string
  readonly orderBy: string
}

/**
 * The statement's last parameter is the limit. The outer SELECT is needed for a key of several columns: without it,
 * and also for `DELETE … ORDER BY … LIMIT`, SQLite 3.55 scans the whole table.
 */
export function limitedDelete({ table, key, where, orderBy }: Selection): string {
  const keys = `SELECT ${key} FROM ${table} WHERE ${where} ORDER BY ${orderBy} LIMIT ?`
  return `DELETE FROM ${table} WHERE (${key}) IN (SELECT * FROM (${keys}))`
}
