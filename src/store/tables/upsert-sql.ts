// Builds an upsert statement.

/**
 * Avoids REPLACE, which would silently delete a row that conflicts on another unique column; this throws instead.
 * @param columns the first is the key
 */
export function upsertSql(table: string, columns: string): string {
  const names = columns.split(',').map(name => name.trim())
  const [key, ...others] = names
  return `INSERT INTO ${table} (${columns}) VALUES (${names.map(() => '?').join(', ')})
    ON CONFLICT (${key}) DO UPDATE SET ${others.map(name => `${name} = excluded.${name}`).join(', ')}`
}
