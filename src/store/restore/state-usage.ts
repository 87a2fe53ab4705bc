// What people have done with a state, for the commands that make its node a member of a cluster.
import { NO_OWNER } from '../../ledger/index.js'
import { schemaOf } from '../migrations/index.js'
import { type Database, openDatabase } from '../open.js'
import { parseChangeLine } from '../tables/change-encoding.js'
import { ChangeLines } from '../tables/change-lines.js'
import { readState, type State } from '../tables/state-row.js'

export type StateUsage = {
  /** The history is whole, and has only what the node did unasked. */
  readonly isUntouched: boolean
  readonly hasUsers: boolean
  /** Of the webhooks that were made without sign-in. */
  readonly ownerlessWebhookUrls: readonly string[]
  /** Of the keys for DNS updates that were made without sign-in. */
  readonly ownerlessKeyNames: readonly string[]
}

const CACHE_BYTES = 1 << 20
/** A node that nobody uses adds a change a month, for its signing key. */
const CHANGES_MAX = 1_000
/** Earlier schemas keep all history in `changes`. */
const BLOCKS_SCHEMA = 14
const OWN_ACTIONS = /^(cluster\.(?!restored|recovered)|member\.|signing-key\.|(vrf|user)\.created$)/

/** May be called while the node runs, and on the schema of an earlier release. */
export function readStateUsage(databasePath: string): StateUsage {
  const db = openDatabase(databasePath, { mode: 'read', cacheBytes: CACHE_BYTES })
  try {
    // One transaction, as a running node moves lines into blocks.
    db.exec('BEGIN')
    const state = readState(db)
    const { user, webhook, 'zone-key': zoneKey } = state.sequences
    const urls = 'SELECT url FROM webhooks WHERE user_id = ? ORDER BY id'
    const keyNames = 'SELECT name FROM zone_keys WHERE user_id IS NULL ORDER BY id'
    return {
      isUntouched: isUntouched(db, state),
      hasUsers: user > 0,
      ownerlessWebhookUrls:
        webhook > 0 ? db.prepare<[number], string>(urls).pluck().all(NO_OWNER) : [],
      ownerlessKeyNames: zoneKey > 0 ? db.prepare<[], string>(keyNames).pluck().all() : [],
    }
  } finally {
    db.close()
  }
}

function isUntouched(db: Database, { anchorPosition, changeCount }: State): boolean {
  if (anchorPosition !== 0 || changeCount > CHANGES_MAX) return false
  const lines = readLines(db)
  return (
    lines.length === changeCount &&
    lines
      .map(({ line }) => parseChangeLine(line))
      .every(({ origin, action }) => origin.actor === 'system' && OWN_ACTIONS.test(action))
  )
}

/** Leaves out a damaged block. */
function readLines(db: Database): readonly { readonly line: string }[] {
  if (schemaOf(db) >= BLOCKS_SCHEMA) return new ChangeLines(db, () => {}).after(-1, CHANGES_MAX + 1)
  return db.prepare<[], { line: string }>('SELECT line FROM changes').all()
}
