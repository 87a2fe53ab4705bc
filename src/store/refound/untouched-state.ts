// Tells the state that a node makes by itself at its first start from one that somebody has used.
import { openDatabase } from '../open.js'
import { readState } from '../tables/state-row.js'

const CACHE_BYTES = 1 << 20
/** A node that nobody uses adds a change a month, for its signing key. */
const CHANGES_MAX = 1_000
const OWN_ACTIONS = /^(cluster\.(?!restored|recovered)|member\.|signing-key\.|(vrf|user)\.created$)/

/** Whether the history is whole, and has only what the node did unasked. May be called while the node runs. */
export function isUntouchedState(databasePath: string): boolean {
  const db = openDatabase(databasePath, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    const { anchorPosition, changeCount } = readState(db)
    if (anchorPosition !== 0 || changeCount > CHANGES_MAX) return false
    return db
      .prepare<[], { actor: string; action: string }>(
        'SELECT line ->> 3 AS actor, line ->> 6 AS action FROM changes',
      )
      .all()
      .every(({ actor, action }) => actor === 'system' && OWN_ACTIONS.test(action))
  } finally {
    db.close()
  }
}
