// ipam vacuum on one stopped node's directory. Failing system calls are covered by system/disk-faults.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  cpSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { vacuumDirectory } from '../../../src/node/index.js'
import { DirectoryLock } from '../../../src/raft/index.js'
import {
  NoRoomError,
  readFileSpace,
  rewriteFile,
  searchIndexFile,
} from '../../../src/store/index.js'
import { openDatabase, withDatabase } from '../../../src/store/open.js'
import { hashState } from '../../../src/store/scan/state-hash.js'
import { openSearchIndexDatabase } from '../../../src/store/search-index/search-index-database.js'
import {
  createNetwork,
  EntryMaker,
  neverAborted,
  openStoreAsItIs,
  temporaryDirectory,
} from '../../store/support.js'
import { isDeep } from '../../support/depth.js'
import { foundAtVersion } from '../../support/held-directory.js'
import { ipamProgram } from '../../support/processes.js'
import { t } from '../../support/tap.js'
import { addPages, disableIncrementalVacuum, stateFileOf } from '../../support/vacuum-files.js'
import { fillDisk, mountDisk } from '../../system/small-disk.js'

const NOBODY = 65534
const FOR_REAL = { isDryRun: false }

function argumentsFor(directory: string, ...flags: string[]): string[] {
  return [ipamProgram(), 'vacuum', '--data-dir', directory, ...flags]
}

function vacuum(directory: string, ...flags: string[]) {
  return spawnSync(process.execPath, argumentsFor(directory, ...flags), { encoding: 'utf8' })
}

function filesOf(directory: string): string[] {
  return [stateFileOf(directory), searchIndexFile(directory)]
}

function contentOf(directory: string): Buffer {
  return Buffer.concat(filesOf(directory).map(path => readFileSync(path)))
}

async function olderNode(t: Test, directory = temporaryDirectory(t), used = 1): Promise<string> {
  await foundAtVersion(directory, COMMAND_VERSION)
  openSearchIndexDatabase(searchIndexFile(directory)).close()
  for (const path of filesOf(directory)) {
    disableIncrementalVacuum(path)
    addPages(path, { free: 3, used })
  }
  return directory
}

function hashOf(directory: string): string {
  return withDatabase(stateFileOf(directory), 'write', db => {
    const pages = hashState(db)
    for (;;) {
      const step = pages.next()
      if (step.done) return step.value.hash
    }
  })
}

t.test('it converts both files, and keeps their owner and mode', async t => {
  const directory = await olderNode(t)
  const hash = hashOf(directory)
  chmodSync(stateFileOf(directory), 0o640)
  if (process.getuid?.() === 0) spawnSync('chown', ['-R', `${NOBODY}:${NOBODY}`, directory])
  const permissions = () =>
    filesOf(directory)
      .map(path => statSync(path))
      .map(({ uid, gid, mode }) => [uid, gid, mode])
  const before = { permissions: permissions(), content: contentOf(directory) }
  t.match(vacuum(directory), { status: 2, stdout: /until it is converted/, stderr: /pass --yes/ })
  t.ok(contentOf(directory).equals(before.content))
  t.match(vacuum(directory, '--yes'), {
    status: 0,
    stdout: /state\.db: was 4\.\d MB, is now 1\.\d MB/,
  })
  t.strictSame(permissions(), before.permissions)
  for (const path of filesOf(directory))
    t.has(readFileSpace(path), { freeBytes: 0, isIncremental: true })
  t.equal(hashOf(directory), hash)
})

t.test('what a crash left in the write-ahead log survives', async t => {
  const running = await olderNode(t)
  rmSync(searchIndexFile(running))
  const store = await openStoreAsItIs(t, running)
  await store.apply([new EntryMaker(1).command(createNetwork('10.0.0.0/24'))])
  const { hash } = await store.scans.stateHash(neverAborted)
  const directory = temporaryDirectory(t)
  cpSync(running, directory, { recursive: true })
  t.ok(statSync(`${stateFileOf(directory)}-wal`).size > 0)
  await vacuumDirectory(directory, FOR_REAL)
  t.equal(hashOf(directory), hash)
})

t.test(
  'a running node, an open file, a damaged index and an empty directory are refused',
  async t => {
    const directory = await olderNode(t)
    const lock = await DirectoryLock.take(directory)
    t.match(vacuum(directory, '--yes'), { status: 1, stderr: /is in use: stop the node first/ })
    await lock.release()
    const other = openDatabase(stateFileOf(directory), { mode: 'read', cacheBytes: 1 << 20 })
    await t.rejects(vacuumDirectory(directory, FOR_REAL), /Another program has .* open/)
    other.close()
    t.equal(readFileSpace(stateFileOf(directory)).isIncremental, false)
    writeFileSync(searchIndexFile(directory), 'not a database')
    await t.rejects(vacuumDirectory(directory, FOR_REAL), /You can delete .*finder\.db/)
    const empty = temporaryDirectory(t)
    await t.rejects(vacuumDirectory(empty, FOR_REAL), /holds no node/)
    t.strictSame(readdirSync(empty), [])
  },
)

t.test('kill -9 during either copy loses nothing, and the next run cleans up', async t => {
  const directory = await olderNode(t, temporaryDirectory(t), 30)
  const hash = hashOf(directory)
  const copyFolders = () => readdirSync(directory).filter(name => name.startsWith('.ipam-check-'))
  for (const name of isDeep ? ['state.db', 'finder.db'] : ['state.db']) {
    const child = spawn(process.execPath, argumentsFor(directory, '--yes'), { stdio: 'ignore' })
    const exited = once(child, 'exit')
    const isCopying = () => copyFolders().some(folder => existsSync(join(directory, folder, name)))
    while (child.exitCode === null && !isCopying()) await sleep(2)
    child.kill('SIGKILL')
    t.strictSame(await exited, [null, 'SIGKILL'])
    t.equal(hashOf(directory), hash)
  }
  await vacuumDirectory(directory, FOR_REAL)
  t.strictSame(copyFolders(), [])
  t.equal(hashOf(directory), hash)
})

t.test('a full disk loses nothing', async t => {
  const disk = join(temporaryDirectory(t), 'disk')
  const failure = mountDisk(t, disk, 80 << 20)
  if (failure !== null) {
    t.pass(`skipped: could not mount a tmpfs (${failure})`, { skip: true })
    return
  }
  const directory = await olderNode(t, join(disk, 'node'))
  const before = contentOf(directory)
  const filler = join(disk, 'filler')
  const copy = join(disk, 'copy')
  fillDisk(disk, filler, 512 << 10)
  await t.rejects(vacuumDirectory(directory, FOR_REAL), /Not enough disk space for a copy/)
  t.throws(() => rewriteFile(stateFileOf(directory), copy), NoRoomError, 'it fills after the check')
  t.notOk(existsSync(copy))
  fillDisk(disk, filler, 0)
  t.match(vacuum(directory, '--yes'), { status: 1, stderr: /no data was lost.*No space left/ })
  t.ok(contentOf(directory).equals(before))
  rmSync(filler)
  await t.resolves(vacuumDirectory(directory, FOR_REAL))
})
