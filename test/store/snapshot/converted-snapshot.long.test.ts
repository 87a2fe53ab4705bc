// The copy of a running node's state that is converted for a backup during an upgrade hold.
import { createHash } from 'node:crypto'
import { readdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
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
import { schemaTextAt, schemaTextOf } from '../../support/held-directory.js'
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

/** @param freeCopies the free disk space, as a multiple of the state's size */
async function heldStore(t: Test, version: number, freeCopies = 10) {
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

t.test('a copy for the previous release has its schema and all data', async t => {
  const release = PREVIOUS_RELEASE
  const { store, copies } = await heldStore(t, release.commandVersion)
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

t.test('a conversion is refused if the disk has no room for the copy', async t => {
  const { store, copies } = await heldStore(t, PREVIOUS_RELEASE.commandVersion, 0.5)
  await t.rejects(store.takeConverted(PREVIOUS_RELEASE), NoRoomError)
  t.same(copies(), [])
})

t.test('a conversion fails once the upgrade is final, and leaves no file', async t => {
  const { store, copies } = await heldStore(t, COMMAND_VERSION)
  const outgrown = { ...PREVIOUS_RELEASE, commandVersion: COMMAND_VERSION - 1 }
  await t.rejects(store.takeConverted(outgrown), /can no longer be rolled back/)
  t.same(copies(), [])
})
