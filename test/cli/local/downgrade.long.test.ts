// ipam downgrade on one stopped node's directory.

import { spawnSync } from 'node:child_process'
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { PREVIOUS_RELEASE } from '../../../src/lib/index.js'
import { checkDirectory } from '../../../src/node/index.js'
import {
  type DirectoryIdentity,
  DirectoryLock,
  type Entry,
  LevelLogStore,
  readIdentity,
  replaceIdentity,
} from '../../../src/raft/index.js'
import { currentDatabasePath } from '../../../src/store/directory-layout.js'
import { assertRoomToConvert, convertState, NoRoomError } from '../../../src/store/index.js'
import { withDatabase } from '../../../src/store/open.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  neverAborted,
  openStoreAsItIs,
  temporaryDirectory,
} from '../../store/support.js'
import type { Run } from '../../support/command-line.js'
import { foundAtVersion, leftForNewer } from '../../support/held-directory.js'
import { ipamProgram } from '../../support/processes.js'
import { HAS_UNRELEASED_VERSION } from '../../support/releases.js'
import { t } from '../../support/tap.js'
import { runInProcess } from './run-in-process.js'

const TO = ['--to', PREVIOUS_RELEASE.version]
const NEWER_VERSION = PREVIOUS_RELEASE.commandVersion + 1
const NOBODY = 65534

function downgrade(directory: string, ...flags: string[]): Promise<Run> {
  return runInProcess(['downgrade', '--data-dir', directory, ...flags])
}

const stateOf = (directory: string): string => currentDatabasePath(directory) as string

const original = temporaryDirectory(t)
await foundAtVersion(original, PREVIOUS_RELEASE.commandVersion)
await changeIdentity(original, { heldSinceMs: 1 })
mkdirSync(join(original, 'receiving'))

function heldNode(t: Test): string {
  const directory = temporaryDirectory(t)
  cpSync(original, directory, { recursive: true })
  return directory
}

async function changeIdentity(directory: string, set: Partial<DirectoryIdentity>): Promise<void> {
  const identity = (await readIdentity(directory)) as DirectoryIdentity
  await replaceIdentity(directory, { ...identity, ...set })
}

/** None of them is known to be committed. */
async function appendToLog(directory: string, entries: readonly Entry[]): Promise<void> {
  const { dataUuid } = (await readIdentity(directory)) as DirectoryIdentity
  const { store } = await LevelLogStore.open(join(directory, 'raft'), { dataUuid })
  await store.append({ hardState: { term: 1, vote: 0, commit: 1 }, entries, sync: true })
  await store.close()
}

function writes(): ReturnType<EntryMaker['command']>[] {
  const maker = new EntryMaker(1)
  const idempotency = { scopeHash: 'key', requestHash: 'request' }
  return [
    maker.command(createNetwork('10.0.0.0/24')),
    maker.command(createAllocation(1), { idempotency }),
  ]
}

/** As this program finds it at its next start. */
async function hashOf(t: Test, directory: string): Promise<string> {
  const store = await openStoreAsItIs(t, directory)
  const { hash } = await store.scans.stateHash(neverAborted)
  await store.close()
  return hash
}

function dataOf(directory: string): Buffer[] {
  const small = ['identity.json', 'CURRENT'].map(name => join(directory, name))
  return [...small, stateOf(directory)].map(path => readFileSync(path))
}

async function assertRefused(t: Test, directory: string, why: RegExp): Promise<void> {
  const before = dataOf(directory)
  for (const flag of ['--dry-run', '--yes'])
    t.match(await downgrade(directory, ...TO, flag), { code: 1, err: why }, flag)
  t.strictSame(dataOf(directory), before)
}

t.test('it changes nothing without --yes, and checks the options', async t => {
  const directory = heldNode(t)
  const file = join(temporaryDirectory(t), 'cluster.yaml')
  writeFileSync(file, 'upgrade: {hold: true}\n')
  const before = dataOf(directory)
  const out = /can go back to 2\.0\.0.*accepts .*cluster\.yaml/s
  const flags = [...TO, '--config', file]
  t.match(await downgrade(directory, ...flags), { code: 2, out, err: /pass --yes/ })
  t.match(await downgrade(directory, ...flags, '--dry-run', '--yes'), { code: 0, out })
  t.strictSame(dataOf(directory), before)
  t.strictSame((await leftForNewer(directory, PREVIOUS_RELEASE)).slice(-2), [
    'heldSinceMs',
    'receiving',
  ])
  t.match(await downgrade(directory, ...flags, '--yes'), {
    code: 0,
    out: /1\. Install 2\.0\.0 \(commit 5f7c6f44c\) before.*\n2\. Start the node/,
  })
})

t.test('what a crash left in the write-ahead log survives, however often it is run', async t => {
  const running = heldNode(t)
  const entries = writes()
  await appendToLog(running, entries)
  const store = await openStoreAsItIs(t, running)
  await store.apply(entries)
  const { hash } = await store.scans.stateHash(neverAborted)
  const directory = temporaryDirectory(t)
  cpSync(running, directory, { recursive: true })
  await store.close()
  t.ok(lstatSync(`${stateOf(directory)}-wal`).size > 0)
  // As from a run that was killed while it copied.
  mkdirSync(join(directory, 'state', '0-1'))
  writeFileSync(join(directory, 'state', '0-1', 'state.db'), 'half a copy')
  for (const round of ['first', 'after the next upgrade']) {
    for (const run of ['once', 'twice']) {
      writeFileSync(join(directory, 'finder.db'), '')
      const { code, out } = await downgrade(directory, ...TO, '--yes', '--json')
      t.match(
        [code, JSON.parse(out)],
        [0, { schemaAfter: PREVIOUS_RELEASE.schema, appliedIndex: 3, isDone: true }],
      )
      t.strictSame(await leftForNewer(directory, PREVIOUS_RELEASE), [], `${round}, ${run}`)
    }
    t.equal(await hashOf(t, directory), hash)
    t.ok((await checkDirectory(directory)).ok)
  }
})

t.test('entries that only the log has stay there', async t => {
  const directory = heldNode(t)
  await appendToLog(directory, writes())
  t.match(await downgrade(directory, ...TO, '--yes'), { code: 0, out: /not yet applied: 2/ })
  await hashOf(t, directory)
  t.match(await checkDirectory(directory), { ok: true, log: { lastIndex: 3 } })
})

t.test('the install of a snapshot is left for the next start to finish', async t => {
  const directory = heldNode(t)
  const store = await openStoreAsItIs(t, directory)
  await store.apply(writes())
  await store.close()
  await assertRefused(t, directory, /its log ends at 1, but entry 3 is already in its state/)
  const installing = { index: 3, term: 1 }
  await changeIdentity(directory, { installing })
  t.match(await downgrade(directory, ...TO, '--yes'), { code: 0 })
  t.match(await readIdentity(directory), { installing })
})

t.test('a newer command version is refused, with what is still possible', async t => {
  const notHeld = heldNode(t)
  withDatabase(stateOf(notHeld), 'write', db =>
    db.exec(`UPDATE state SET cluster = json_set(cluster, '$.commandVersion', ${NEWER_VERSION})`),
  )
  await assertRefused(t, notHeld, RegExp(`uses command version ${NEWER_VERSION}.*Only a backup`))
})

// This program can write such an entry only if its command version is newer than the previous release's.
if (HAS_UNRELEASED_VERSION)
  t.test('a newer entry is refused, although it is not committed', async t => {
    const directory = heldNode(t)
    const entry = new EntryMaker(1).command(createNetwork('10.0.0.0/24'), {
      version: NEWER_VERSION,
    })
    await appendToLog(directory, [entry])
    await assertRefused(
      t,
      directory,
      RegExp(`The log has an entry of command version ${NEWER_VERSION}`),
    )
  })

t.test('a converted copy replaces the state, and has the same data', async t => {
  const directory = heldNode(t)
  const hash = await hashOf(t, directory)
  const { schema } = PREVIOUS_RELEASE
  const converted = await convertState({ directory, databasePath: stateOf(directory), schema })
  t.equal(stateOf(directory), converted)
  t.equal(await hashOf(t, directory), hash)
})

t.test('it needs room for the copy and its write-ahead log', async t => {
  const path = stateOf(heldNode(t))
  const disk = (free: number) => ({ freeBytes: async () => free, spareBytes: 0 })
  const { size } = lstatSync(path)
  await t.rejects(assertRoomToConvert(path, disk(2 * size - 1)), NoRoomError)
  await t.resolves(assertRoomToConvert(path, disk(2 * size)))
})

t.test('a running node, an unfinished recovery and an empty directory are refused', async t => {
  const directory = heldNode(t)
  const lock = await DirectoryLock.take(directory)
  await assertRefused(t, directory, /is in use: stop the node first/)
  await lock.release()
  await changeIdentity(directory, { recovering: { clusterUuid: 'c-2' } })
  await assertRefused(t, directory, /Finish it first: ipam cluster recover/)
  const empty = temporaryDirectory(t)
  t.match(await downgrade(empty, ...TO, '--yes'), { code: 1, err: /holds no node/ })
  t.strictSame(readdirSync(empty), [])
})

t.test('any release but the previous one is refused', async t => {
  t.match(await downgrade('/none'), { code: 2, err: /name the release.*--to 2\.0\.0/ })
  t.match(await downgrade('/none', '--to', '1.6.0'), {
    code: 2,
    err: /only 2\.0\.0, not 1\.6\.0.*restore a backup/,
  })
})

t.test("all files are the directory's owner's, also if root runs it", async t => {
  const directory = heldNode(t)
  if (process.getuid?.() === 0) spawnSync('chown', ['-R', `${NOBODY}:${NOBODY}`, directory])
  const args = [ipamProgram(), 'downgrade', '--data-dir', directory, ...TO, '--yes']
  t.match(spawnSync(process.execPath, args, { encoding: 'utf8' }), { status: 0, stderr: /^$/ })
  const owners = readdirSync(directory, { recursive: true, encoding: 'utf8' }).map(
    name => lstatSync(join(directory, name)).uid,
  )
  t.strictSame([...new Set(owners)], [lstatSync(directory).uid])
})
