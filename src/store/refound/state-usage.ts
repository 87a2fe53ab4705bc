// What people have done with a state, for the commands that make its node a member of a cluster.
import { NO_OWNER } from '../../ledger/index.js'
import { type Database, openDatabase } from '../open.js'
import { readState, type State } from '../tables/state-row.js'

export type StateUsage = {
  /** The history is whole, and has only what the node did unasked. */
  readonly isUntouched: boolean
  readonly hasUsers: boolean
  /** Of the webhooks that were made without sign-in. */
  readonly ownerlessWebhookUrls: readonly string[]
}

const CACHE_BYTES = 1 << 20
/** A node that nobody uses adds a change a month, for its signing key. */
const CHANGES_MAX = 1_000
const OWN_ACTIONS = /^(cluster\.(?!restored|recovered)|member\.|signing-key\.|(vrf|user)\.created$)/

/** May be called while the node runs, and on the schema of an earlier release. */
export function readStateUsage(databasePath: string): StateUsage {
  const db = openDatabase(databasePath, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    const state = readState(db)
    const { user, webhook } = state.sequences
    const urls = 'SELECT url FROM webhooks WHERE user_id = ? ORDER BY id'
    return {
      isUntouched: isUntouched(db, state),
      hasUsers: user > 0,
      ownerlessWebhookUrls:
        webhook > 0 ? db.prepare<[number], string>(urls).pluck().all(NO_OWNER) : [],
    }
  } finally {
    db.close()
  }
}

function isUntouched(db: Database, { anchorPosition, changeCount }: State): boolean {
  if (anchorPosition !== 0 || changeCount > CHANGES_MAX) return false
  return db
    .prepare<[], { actor: string; action: string }>(
      'SELECT line ->> 3 AS actor, line ->> 6 AS action FROM changes',
    )
    .all()
    .every(({ actor, action }) => actor === 'system' && OWN_ACTIONS.test(action))
}
