// Reads the results of a history search page by page.
import type { ChangeQuery, ChangeRow } from '../../../store/index.js'
import type { View } from '../../view.js'

const CHANGES_PER_READ = 500
const CHANGES_MAX = 10_000

export const ANY_CHANGE: ChangeQuery = {
  userId: null,
  actions: null,
  entities: null,
  address: null,
  fromMs: null,
  beforeMs: null,
  skip: 0,
  limit: 1,
}

/** Yields the newest `CHANGES_MAX` matches, newest first. @throws the signal's reason */
export async function* searchChanges(
  view: Pick<View, 'searchIndex'>,
  wanted: ChangeQuery,
  signal: AbortSignal,
): AsyncGenerator<ChangeRow> {
  let query: ChangeQuery = { ...wanted, limit: CHANGES_PER_READ }
  for (let count = 0; count < CHANGES_MAX; count += CHANGES_PER_READ) {
    const { rows } = await view.searchIndex.changes(query, signal)
    yield* rows
    const last: ChangeRow | undefined = rows[CHANGES_PER_READ - 1]
    if (last === undefined) return
    query = { ...query, olderThan: { revision: last.revision, n: last.n } }
  }
}
