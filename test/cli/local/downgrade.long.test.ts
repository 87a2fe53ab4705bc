// ipam downgrade on one stopped node's directory.
import { spawnSync } from 'node:child_process'
import {
  cpSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Sealer, systemRandom, WEBHOOK_SECRET_PURPOSE } from '../../../src/auth/index.js'
import { createProgram, runProgram } from '../../../src/cli/index.js'
import { localCommands } from '../../../src/cli/local/index.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import type { Release } from '../../../src/lib/index.js'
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
import { openDatabase } from '../../../src/store/open.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  neverAborted,
  openStoreAsItIs,
  temporaryDirectory,
} from '../../store/support.js'
import type { Run } from '../../support/command-line.js'
import { foundAtVersion, leftForNewer, OLDEST_WAY_BACK } from '../../support/held-directory.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'

const RELEASE: Release = OLDEST_WAY_BACK
const TO = ['--to', RELEASE.version]
const NOBODY = 65534

async function downgrade(directory: string, ...flags: string[]): Promise<Run> {
  const out: string[] = []
  const err: string[] = []
  const io = {
    environment: {},
    stdout: (text: string) => void out.push(text),
    stderr: (text: string) => void err.push(text),
    writeBytes: async () => {},
    isTerminal: false,
    columns: null,
  }
  const args = ['downgrade', '--data-dir', directory, ...flags]
  const code = await runProgram(createProgram(io, localCommands), args, io)
  return { code, out: out.join(''), err: err.join('') }
}

const stateOf = (directory: string): string => currentDatabasePath(directory) as string

async function heldNode(t: Test, version = RELEASE.commandVersion): Promise<string> {
  const directory = temporaryDirectory(t)
  await foundAtVersion(directory, version)
  await changeIdentity(directory, { heldSinceMs: 1 })
  mkdirSync(join(directory, 'receiving'))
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

t.test('it changes nothing without --yes, and names the options to remove', async t => {
  const directory = await heldNode(t)
  const file = join(temporaryDirectory(t), 'cluster.yaml')
  writeFileSync(file, 'upgrade: {hold: true}\n')
  const before = dataOf(directory)
  const out = /from schema \d+ to 15.*refuses upgrade\.hold in .*cluster\.yaml/s
  const flags = [...TO, '--config', file]
  t.match(await downgrade(directory, ...flags), { code: 2, out, err: /pass --yes/ })
  t.match(await downgrade(directory, ...flags, '--dry-run', '--yes'), { code: 0, out })
  t.strictSame(dataOf(directory), before)
  t.strictSame(await leftForNewer(directory, RELEASE), ['the schema', 'heldSinceMs', 'receiving'])
  t.match(await downgrade(directory, ...flags, '--yes'), {
    code: 0,
    out: /1\. Install 1\.2\.0 before.*\n2\. .*upgrade\.hold/,
  })
})

t.test('what a crash left in the write-ahead log survives, however often it is run', async t => {
  const running = await heldNode(t)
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
      t.match([code, JSON.parse(out)], [0, { schemaAfter: 15, appliedIndex: 3, isDone: true }])
      t.strictSame(await leftForNewer(directory, RELEASE), [], `${round}, ${run}`)
    }
    t.equal(await hashOf(t, directory), hash)
    t.ok((await checkDirectory(directory)).ok)
  }
})

t.test('entries that only the log has stay there', async t => {
  const directory = await heldNode(t)
  await appendToLog(directory, writes())
  t.match(await downgrade(directory, ...TO, '--yes'), { code: 0, out: /not yet applied: 2/ })
  await hashOf(t, directory)
  t.match(await checkDirectory(directory), { ok: true, log: { lastIndex: 3 } })
})

t.test('the install of a snapshot is left for the next start to finish', async t => {
  const directory = await heldNode(t)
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
  const notHeld = await heldNode(t, COMMAND_VERSION)
  await assertRefused(t, notHeld, RegExp(`uses command version ${COMMAND_VERSION}.*Only a backup`))
  await assertRefused(t, await heldNode(t, 19), /uses command version 19.*can go back to 1\.5\.0/)
  const last = await heldNode(t, 18)
  await assertRefused(t, last, /uses command version 18.*can go back to 1\.4\.0/)
  t.match(await downgrade(last, '--to', '1.4.0', '--yes'), { code: 0 })
  const directory = await heldNode(t, 17)
  await assertRefused(t, directory, /uses command version 17.*can go back to 1\.3\.0/)
  t.match(await downgrade(directory, '--to', '1.3.0', '--yes'), { code: 0 })
})

t.test('a newer entry is refused, although it is not committed', async t => {
  const directory = await heldNode(t)
  const entry = new EntryMaker(1).command(createNetwork('10.0.0.0/24'), { version: 18 })
  await appendToLog(directory, [entry])
  await assertRefused(t, directory, /The log has an entry of command version 18/)
})

t.test('rows that the older schema has no place for are refused', async t => {
  const directory = await heldNode(t)
  const db = openDatabase(stateOf(directory), { mode: 'write', cacheBytes: 1 << 20 })
  db.exec("INSERT INTO other_macs VALUES ('02:00:00:00:00:01', 1, 1)")
  db.close()
  await assertRefused(t, directory, /cannot read: further MACs of addresses \(1\)/)
})

t.test('a secret rotation is refused, but a lost or unreadable secret only warns', async t => {
  const directory = await heldNode(t)
  const oldSecret = 'the old cluster secret'
  const db = openDatabase(stateOf(directory), { mode: 'write', cacheBytes: 1 << 20 })
  db.prepare(
    `INSERT INTO webhooks (user_id, url, secret, events, active, failures, seen_revision, seen_n, created_ms, updated_ms, revision)
     VALUES (1, 'https://h/', ?, '[]', 1, 0, 0, 0, 1, 1, 1)`,
  ).run(new Sealer(oldSecret, systemRandom).seal('key', WEBHOOK_SECRET_PURPOSE))
  db.close()
  const main = join(temporaryDirectory(t), 'secret')
  const config = `${main}.yaml`
  writeFileSync(config, `secret_file: ${main}\n`)
  const run = (to: string, flag = '--dry-run'): Promise<Run> =>
    downgrade(directory, '--config', config, '--to', to, flag)
  const before = dataOf(directory)
  t.match(await run('1.3.0'), { code: 0, out: /not fully checked \(cannot read secret_file/ })
  writeFileSync(main, 'the new cluster secret')
  writeFileSync(`${main}.also`, oldSecret)
  t.match(await run('1.3.0', '--yes'), { code: 1, err: /Finish.*Cancel.*needed to decrypt 1 /s })
  t.match(await run('1.4.0'), { code: 0 }, 'a release that supports rotation')
  rmSync(`${main}.also`)
  t.match(await run('1.3.0'), { code: 0, out: /cannot decrypt 1 / })
  writeFileSync(main, oldSecret)
  for (const [second, expected] of [
    ['the new cluster secret', { code: 1, err: /If this release no longer starts/ }],
    ['short', { code: 0, out: /not fully checked.*too short/ }],
    [oldSecret, { code: 0, out: /^(?!.*secrets:)/s }],
  ] as const) {
    writeFileSync(`${main}.also`, second)
    t.match(await run('1.3.0'), expected, second)
  }
  t.strictSame(dataOf(directory), before)
})

t.test('a copy that has lost a value never becomes the state', async t => {
  const directory = await heldNode(t)
  const databasePath = stateOf(directory)
  const db = openDatabase(databasePath, { mode: 'write', cacheBytes: 1 << 20 })
  const columns = db
    .prepare<[], { name: string; type: string }>(
      `SELECT name, type FROM pragma_table_info('dns_records') WHERE "notnull" OR name = 'ttl'`,
    )
    .all()
  const values = columns.map(({ type }) => (type === 'TEXT' ? "'a'" : 1))
  db.exec(`INSERT INTO dns_records (${columns.map(({ name }) => name)}) VALUES (${values})`)
  db.close()
  await t.rejects(
    convertState({ directory, databasePath, schema: 15 }),
    /differs from the original/,
  )
  t.equal(stateOf(directory), databasePath)
  t.strictSame(readdirSync(join(directory, 'state')), ['0-0'])
})

t.test('it needs room for the copy and its write-ahead log', async t => {
  const path = stateOf(await heldNode(t))
  const disk = (free: number) => ({ freeBytes: async () => free, spareBytes: 0 })
  const { size } = lstatSync(path)
  await t.rejects(assertRoomToConvert(path, disk(2 * size - 1)), NoRoomError)
  await t.resolves(assertRoomToConvert(path, disk(2 * size)))
})

t.test('a running node, an unfinished recovery and an empty directory are refused', async t => {
  const directory = await heldNode(t)
  const lock = await DirectoryLock.take(directory)
  await assertRefused(t, directory, /is in use: stop the node first/)
  await lock.release()
  await changeIdentity(directory, { recovering: { clusterUuid: 'c-2' } })
  await assertRefused(t, directory, /Finish it first: ipam cluster recover/)
  const empty = temporaryDirectory(t)
  t.match(await downgrade(empty, ...TO, '--yes'), { code: 1, err: /holds no node/ })
  t.strictSame(readdirSync(empty), [])
})

t.test('a release that is no way back is refused, with those that are', async t => {
  for (const [flags, why] of [
    [[], 'name the release'],
    [['--to', '1.1.0'], 'only a backup'],
    [['--to', '99.0.0'], 'no earlier release'],
  ] as const) {
    const err = new RegExp(`${why}.*--to takes 1\\.2\\.0.* 1\\.3\\.0`)
    t.match(await downgrade('/none', ...flags), { code: 2, err })
  }
})

t.test("all files are the directory's owner's, also if root runs it", async t => {
  const directory = await heldNode(t)
  if (process.getuid?.() === 0) spawnSync('chown', ['-R', `${NOBODY}:${NOBODY}`, directory])
  const args = [ipamProgram(), 'downgrade', '--data-dir', directory, ...TO, '--yes']
  t.match(spawnSync(process.execPath, args, { encoding: 'utf8' }), { status: 0, stderr: /^$/ })
  const owners = readdirSync(directory, { recursive: true, encoding: 'utf8' }).map(
    name => lstatSync(join(directory, name)).uid,
  )
  t.strictSame([...new Set(owners)], [lstatSync(directory).uid])
})
