// The copy of a running node's state that is converted for a backup during an upgrade hold.
import { createHash } from 'node:crypto'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { oldestWayBack, RELEASES, type Release } from '../../../src/lib/index.js'
import type { SnapshotSource } from '../../../src/raft/index.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import {
  checkStateFile,
  migrateStateFile,
  NoRoomError,
  SCHEMA_VERSION,
} from '../../../src/store/index.js'
import { withDatabase } from '../../../src/store/open.js'
import { readFileSpace } from '../../../src/store/vacuum/rewrite-file.js'
import { OLDEST_WAY_BACK, schemaTextAt, schemaTextOf } from '../../support/held-directory.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  temporaryDirectory,
} from '../support.js'

const RELEASE_1_3 = oldestWayBack(17) as Release

/** @param freeCopies the free disk space, as a multiple of the state's size */
async function heldStore(t: Test, { commandVersion: version }: Release, freeCopies = 10) {
  const directory = temporaryDirectory(t)
  const freeBytes = async (): Promise<number> =>
    freeCopies * (statSync(path).size + statSync(`${path}-wal`).size)
  const store = await openStore(t, directory, {}, { room: { freeBytes, spareBytes: 0 } })
  const path = currentDatabasePath(directory) as string
  const entries = new EntryMaker()
  const commands = [genesis, createNetwork('10.0.0.0/24'), createAllocation(1)]
  await store.apply(
    commands.map((command, at) => {
      const idempotency = { scopeHash: `${at}`.repeat(32), requestHash: 'a'.repeat(32) }
      return entries.command(command, { version, idempotency })
    }),
  )
  return { store, path, copies: () => readdirSync(join(directory, 'snapshots')) }
}

async function save(t: Test, source: SnapshotSource): Promise<string> {
  const path = join(temporaryDirectory(t), 'state.db')
  const bytes = await source.read(0, source.header.bytes)
  source.release()
  t.equal(createHash('sha256').update(bytes).digest('hex'), source.header.sha256)
  writeFileSync(path, bytes)
  return path
}

for (const release of RELEASES.filter(each => each.isWayBack && each.schema < SCHEMA_VERSION)) {
  t.test(`a copy for ${release.version} has its schema and all data`, async t => {
    const { store, copies } = await heldStore(t, release)
    const [converted, plain] = await Promise.all([
      store.takeConverted(release).then(source => save(t, source)),
      store.take(0).then(source => save(t, source)),
    ])
    t.strictSame(withDatabase(converted, 'read', schemaTextOf), schemaTextAt(release.schema))
    t.strictSame(withDatabase(plain, 'read', schemaTextOf), schemaTextAt(SCHEMA_VERSION))
    t.has(readFileSpace(converted), { freeBytes: 0, isIncremental: true })
    migrateStateFile(converted)
    t.has(checkStateFile(converted), { ok: true, stateHash: checkStateFile(plain).stateHash })
    await until('only the cached snapshot is left', () => copies().length === 1)
  })
}

t.test(
  'a conversion that rebuilds tables needs more disk space than one that drops columns',
  async t => {
    const { store, copies } = await heldStore(t, OLDEST_WAY_BACK, 2.5)
    await t.rejects(store.takeConverted(OLDEST_WAY_BACK), NoRoomError)
    t.same(copies(), [])
    await save(t, await store.takeConverted(RELEASE_1_3))
  },
)

t.test('a conversion that would lose data fails, and leaves no file', async t => {
  const { store, path, copies } = await heldStore(t, RELEASE_1_3)
  const change = (sql: string) => withDatabase(path, 'write', db => db.exec(sql))
  await t.rejects(store.takeConverted(OLDEST_WAY_BACK), /can no longer be rolled back to 1.2.0/)
  change('UPDATE state SET last_zone_key_id = 1')
  await t.rejects(store.takeConverted(RELEASE_1_3), /differs from the original/)
  change(`INSERT INTO zone_keys VALUES (1, 'key', 1, '[]', '[]', 0, NULL, 'secret', 0, 1)`)
  await t.rejects(store.takeConverted(RELEASE_1_3), /keys for DNS updates \(1\)/)
  t.same(copies(), [])
})
