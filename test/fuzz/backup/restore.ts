// Restores a state from a file with valid checksums. A node must be able to load whatever is not refused.
import assert from 'node:assert/strict'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BackupDamagedError } from '../../../src/backup/index.js'
import { restoreState } from '../../../src/node/offline/restore-directory.js'
import { isCount, isNodeId } from '../../../src/raft/ws-transport/identity.js'
import { readLongRules, readSealedValues } from '../../../src/store/index.js'
import { withDatabase } from '../../../src/store/open.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { loadLedger } from '../../ledger/walk/memory.js'
import type { Outcome } from '../target.js'
import { withTrailer } from './file.js'

/** Any error of the check counts as a refusal. Once the check has passed, no step may fail. */
const REFUSAL = /^The state in the backup |this program knows/

export function restoredPath(folder: string): string {
  return join(folder, 'state.db')
}

/** @param folder is emptied first */
export async function restore(header: Buffer, state: Buffer, folder: string): Promise<Outcome> {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder)
  const file = join(folder, 'backup')
  const path = restoredPath(folder)
  writeFileSync(file, withTrailer(header, state))
  const restored = await restoreState(file, { path, nodeId: 1 }).catch((error: Error) => {
    if (error instanceof BackupDamagedError || REFUSAL.test(error.message)) return null
    throw error
  })
  if (restored === null) return 'refusal'
  const { index, term, timeMs } = restored.logPosition
  assert.ok([index, term, timeMs].every(isCount), 'the log can store its first position')
  assert.ok(isNodeId(restored.identity.oldCluster?.highestId), 'peers can read its origin')
  readSealedValues(path)
  readLongRules(path)
  withDatabase(path, 'read', db => {
    const rows = new SqliteRows(db)
    loadLedger(db, rows)
    const { time, lostLeases, unrecordedAcks, longestLeaseMs } = rows.state.cluster ?? {}
    // The clock's two nullable fields are left out, because JSON also turns NaN into null.
    const clock = { ...time, movedMs: 0, setBackMs: 0 }
    assertNumbers({ clock, lostLeases, unrecordedAcks, longestLeaseMs })
  })
  return 'result'
}

/** The ledger calculates with these values, so any other type would give wrong expiry times instead of an error. */
function assertNumbers(values: object): void {
  const json = JSON.stringify(values, (key, value) => {
    const isContainer = typeof value === 'object' && value !== null
    assert.ok(isContainer || value === undefined || Number.isFinite(value), `${key} is ${value}`)
    return value
  })
  assert.doesNotMatch(json, /Ms":[[{]/)
}
