// Finds orphaned rows for cleanup: the ids of deleted owners (users, rules, webhooks) that a table still refers to.
import type { Database } from '../open.js'

/**
 * Yields, in ascending order, the positive values of `column` that are not ids in the table `owners`. It costs one
 * index seek per distinct value. It is safe to delete their rows while iterating.
 */
export function orphanedOwnerIds(
  db: Database,
  names: { readonly table: string; readonly column: string; readonly owners: string },
): () => Generator<number> {
  const { table, column, owners } = names
  const next = db.prepare<[number], { readonly owner: number; readonly isGone: number }>(
    `SELECT ${column} AS owner, ${column} NOT IN (SELECT id FROM ${owners}) AS isGone
     FROM ${table} WHERE ${column} > ? ORDER BY ${column} LIMIT 1`,
  )
  return function* () {
    for (let row = next.get(0); row !== undefined; row = next.get(row.owner)) {
      if (row.isGone === 1) yield row.owner
    }
  }
}
