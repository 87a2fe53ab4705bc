// Direct access to the state of a data directory.
import { createHash } from 'node:crypto'
import { createReadStream, statSync } from 'node:fs'
import { open, writeFile } from 'node:fs/promises'
import { writeBackup } from '../../../src/backup/index.js'
import { assert } from '../../../src/lib/index.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { type Database, openDatabase } from '../../../src/store/open.js'
import { readState, type State } from '../../../src/store/tables/state-row.js'
import { LAST_RELEASE } from '../../support/releases.js'

const CACHE_BYTES = 512 << 20

export function stateFile(data: string): string {
  const path = currentDatabasePath(data)
  assert(path !== null, 'the directory has a state')
  return path
}

export function withDatabase<T>(data: string, work: (db: Database) => T): T {
  const db = openDatabase(stateFile(data), { mode: 'write', cacheBytes: CACHE_BYTES })
  try {
    return work(db)
  } finally {
    db.close()
  }
}

export function stateOf(data: string): State {
  return withDatabase(data, readState)
}

/** Backs up a stopped node. Starting it for `ipam backup` would also build the search index. */
export async function writeBackupOf(data: string, target: string): Promise<void> {
  const { cluster, appliedIndex, appliedTerm, appliedTimeMs } = stateOf(data)
  assert(cluster !== null, 'the cluster exists')
  const path = stateFile(data)
  const hash = createHash('sha256')
  for await (const chunk of createReadStream(path)) hash.update(chunk)
  const metadata = {
    clusterId: cluster.clusterId,
    clusterUuid: cluster.clusterUuid,
    index: appliedIndex,
    term: appliedTerm,
    timeMs: appliedTimeMs,
    nodeId: 1,
    version: LAST_RELEASE.version,
    stateBytes: statSync(path).size,
    stateSha256: hash.digest('hex'),
  }
  const file = await open(path)
  const read = async (offset: number, bytes: number) =>
    (await file.read(Buffer.alloc(bytes), 0, bytes, offset)).buffer
  await writeFile(target, writeBackup(metadata, { read }))
  await file.close()
}
