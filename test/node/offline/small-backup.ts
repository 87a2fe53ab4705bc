// A small backup file, for the tests of restoring.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { writeBackup } from '../../../src/backup/index.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  temporaryDirectory,
} from '../../store/support.js'

export const ENTRIES = 60

/**
 * Writes a backup of a small store. `damage` may alter the database file first.
 * @returns the backup's path
 */
export async function makeBackup(t: Test, damage = (_path: string) => {}): Promise<string> {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  const timeMs = Date.now() - 10_000
  const network = createNetwork('10.0.0.0/24')
  store.apply([entries.command(genesis, { timeMs }), entries.command(network, { timeMs })])
  const lease = { ...createAllocation(1), ttlMs: 1 }
  for (let index = 3; index <= ENTRIES; index++)
    store.apply([entries.command(index === 3 ? lease : createAllocation(1), { timeMs })])
  await store.checkpoint()
  await store.close()
  const path = join(directory, 'state', '0-0', 'state.db')
  damage(path)
  const reopened = await openStore(t, directory)
  const snapshot = await reopened.take(ENTRIES)
  const file = join(directory, 'the.backup')
  // `mark` identifies the last log entry that the snapshot contains.
  const { mark, bytes, sha256 } = snapshot.header
  const origin = { clusterId: 100, clusterUuid: 'c-old', nodeId: 1, version: '1.0.0' }
  const position = { index: mark.index, term: mark.term, timeMs: mark.timeMs }
  const state = { stateBytes: bytes, stateSha256: sha256 }
  const pieces: Uint8Array[] = []
  for await (const piece of writeBackup({ ...origin, ...position, ...state }, snapshot))
    pieces.push(piece)
  snapshot.release()
  await reopened.close()
  writeFileSync(file, Buffer.concat(pieces))
  return file
}
