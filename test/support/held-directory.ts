// Data directories in the middle of a held upgrade, made and judged without the earlier release's program.
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Release } from '../../src/lib/index.js'
import { createLogForNewCluster, freshIdentity, readIdentity } from '../../src/raft/index.js'
import { currentDatabasePath } from '../../src/store/directory-layout.js'
import { Store } from '../../src/store/index.js'
import { migrate } from '../../src/store/migrations/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { EntryMaker, membership, silentLog } from '../store/support.js'

const CLUSTER_UUID = 'b5c0c2f4-0000-4000-8000-000000000001'
const CACHE_BYTES = 1 << 20

/** A stopped single node that has applied one entry. Started with `upgrade.hold`, it stays at that command version. */
export async function foundAtVersion(directory: string, version: number): Promise<void> {
  mkdirSync(directory, { recursive: true })
  const identity = freshIdentity(1, CLUSTER_UUID)
  const initialMembership = { ...membership, voters: [1] }
  const store = await Store.open(
    { directory, cachePagesBytes: CACHE_BYTES, initialMembership },
    { log: silentLog },
  )
  const members = identity.bootstrap ?? []
  const genesis = { type: 'genesis', clusterId: 1, clusterUuid: CLUSTER_UUID, members } as const
  await store.apply([new EntryMaker(0, 0).command(genesis, { version, timeMs: Date.now() })])
  const { applied } = store
  await store.close()
  await createLogForNewCluster(directory, identity, applied)
}

/** What the directory still has that only a newer program reads. */
export async function leftForNewer(directory: string, { schema }: Release): Promise<string[]> {
  const path = currentDatabasePath(directory) as string
  const state = openDatabase(path, { mode: 'read', cacheBytes: CACHE_BYTES })
  const hasOlderSchema = isDeepStrictEqual(schemaTextOf(state), schemaTextAt(schema))
  state.close()
  const identity = await readIdentity(directory)
  return [
    ...(hasOlderSchema ? [] : ['the schema']),
    ...(identity?.heldSinceMs === undefined ? [] : ['heldSinceMs']),
    ...readdirSync(directory).filter(name => /^(finder\.db|snapshots|receiving)/.test(name)),
    ...(readdirSync(join(directory, 'state')).length === 1 ? [] : ['a second state']),
  ]
}

export function schemaTextOf(db: Database): unknown {
  const sql = 'SELECT type, name, tbl_name, sql FROM sqlite_schema ORDER BY name'
  return { version: db.pragma('user_version'), objects: db.prepare(sql).all() }
}

/** That of a file which was migrated only so far. */
export function schemaTextAt(schema: number): unknown {
  const db = openDatabase(':memory:', { mode: 'create', cacheBytes: CACHE_BYTES })
  migrate(db, schema)
  const text = schemaTextOf(db)
  db.close()
  return text
}
