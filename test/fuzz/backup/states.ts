// The valid states that the fuzzer damages.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { BackupReader } from '../../../src/backup/index.js'
import type { ClusterTime } from '../../../src/ledger/index.js'
import { Store } from '../../../src/store/index.js'
import { withDatabase } from '../../../src/store/open.js'
import { membership, silentLog } from '../../store/support.js'
import { readGoldenLog } from '../../support/golden-log.js'
import { headerOf } from './file.js'
import { restore, restoredPath } from './restore.js'

/** This log is short, and has DHCP scopes, zones, users and packed history. */
const GOLDEN_LOG = 14
const CORRECTED_TIME: ClusterTime = {
  corrections: 1,
  addedMs: 1000,
  waitingMs: 0,
  standstillMs: 0,
  setMs: 1000,
  movedMs: null,
  setBackMs: null,
  movingMs: 0,
  shiftedMs: 0,
  keptMs: 0,
  pauses: [{ sinceMs: 1, resumedMs: 2, untilMs: 3 }],
}

export async function currentState(): Promise<Buffer> {
  const options = { directory: ':memory:', cachePagesBytes: 4 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog })
  await store.apply(readGoldenLog(GOLDEN_LOG).entries)
  const image = store.serialize()
  await store.close()
  return Buffer.from(image)
}

/** Written by release 1.0.0, so a restore migrates it. */
export function releasedState(): Uint8Array {
  const file = gunzipSync(readFileSync(join('test', 'fixtures', 'backup-2126.gz')))
  return new BackupReader().push(file)
}

/** The state of a cluster that was itself restored, and whose clock was corrected. */
export async function restoredState(image: Buffer, folder: string): Promise<Buffer> {
  assert.equal(await restore(headerOf(image), image, folder), 'result')
  return withDatabase(restoredPath(folder), 'write', db => {
    const sql = `UPDATE state SET cluster = json_set(cluster, '$.time', json(?), '$.longestLeaseMs', 1e9)`
    db.prepare(sql).run(JSON.stringify(CORRECTED_TIME))
    return db.serialize()
  })
}
