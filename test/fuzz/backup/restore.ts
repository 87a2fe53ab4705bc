// Restores a state from a file with valid checksums. A node must be able to load whatever is not refused.
import assert from 'node:assert/strict'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { restoreState } from '../../../src/node/offline/restore-directory.js'
import { isCount, isNodeId } from '../../../src/raft/ws-transport/identity.js'
import { readLongRules, readSealedValues } from '../../../src/store/index.js'
import { withDatabase } from '../../../src/store/open.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { loadLedger } from '../../ledger/walk/memory.js'
import type { Outcome } from '../target.js'
import { headerOf, withTrailer } from './file.js'

/** Any error of the check counts as a refusal. Once the check has passed, no step may fail. */
const REFUSAL = /^The state in the backup |this program knows/

/** @param folder is emptied first */
export async function restore(state: Buffer, folder: string): Promise<Outcome> {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  const file = join(folder, 'backup')
  const path = join(folder, 'state.db')
  writeFileSync(file, withTrailer(headerOf(state), state))
  const restored = await restoreState(file, { path, nodeId: 1 }).catch((error: Error) => {
    if (REFUSAL.test(error.message)) return null
    throw error
  })
  if (restored === null) return 'refusal'
  const { index, term, timeMs } = restored.logPosition
  assert.ok([index, term, timeMs].every(isCount), 'the log can store its first position')
  assert.ok(isNodeId(restored.identity.oldCluster?.highestId), 'peers can read its origin')
  readSealedValues(path)
  readLongRules(path)
  withDatabase(path, 'read', db => loadLedger(db, new SqliteRows(db)))
  return 'result'
}
