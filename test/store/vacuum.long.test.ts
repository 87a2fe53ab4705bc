// The files of a running store shrink after rows were deleted, whichever way the store got them.
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Test } from 'tap'
import type { Command } from '../../src/ledger/index.js'
import {
  installAsCurrentState,
  readFileSpace,
  type Store,
  searchIndexFile,
} from '../../src/store/index.js'
import { openDatabase, withDatabase } from '../../src/store/open.js'
import { vacuumStep } from '../../src/store/vacuum/free-pages.js'
import { convertIfRoom } from '../../src/store/vacuum/rewrite-file.js'
import { t } from '../support/tap.js'
import { addPages, disableIncrementalVacuum, stateFileOf } from '../support/vacuum-files.js'
import { until } from '../system/until.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  openStoreAsItIs,
  releaseAllocation,
  silentLog,
  temporaryDirectory,
} from './support.js'

const QUICKLY = { checkpointMs: 5 }
const MB = 1e6

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0
}

function sizeWithWal(path: string): number {
  return sizeOf(path) + sizeOf(`${path}-wal`)
}

async function hashOf(store: Store): Promise<string> {
  return (await store.scans.stateHash(neverAborted)).hash
}

async function stoppedStore(t: Test) {
  const directory = temporaryDirectory(t)
  const store = await openStoreAsItIs(t, directory)
  const maker = new EntryMaker()
  await store.apply([maker.command(genesis), maker.command(createNetwork('10.0.0.0/8'))])
  const mark = store.applied
  await store.close()
  return { directory, path: stateFileOf(directory), maker, mark }
}

/** A disk that counts how often the vacuum has tried to start a round. */
function countingDisk(free: number) {
  const disk = {
    free,
    rounds: 0,
    spareBytes: MB,
    freeBytes: async () => {
      disk.rounds++
      return disk.free
    },
  }
  return disk
}

t.test('pruning shrinks the state and the search index, and changes no data', async t => {
  // A vacuum may leave up to 1 MiB free, so each file must be well over twice as large at first.
  const count = 12_000
  const directory = temporaryDirectory(t)
  let store = await openStoreAsItIs(t, directory, QUICKLY)
  // Closing commits the search index, so that the file shows all of it.
  const reopen = async () => {
    await store.close()
    store = await openStoreAsItIs(t, directory, QUICKLY)
  }
  const unvacuumed = await openStore(t, ':memory:')
  const maker = new EntryMaker()
  const apply = async (commands: readonly Command[]) => {
    const entries = commands.map(command => maker.command(command))
    await store.apply(entries)
    await unvacuumed.apply(entries)
    // A query brings the index up to date.
    await store.searchIndex.days({ networkId: null, fromDay: 0, toDay: 0 }, neverAborted)
  }
  const state = stateFileOf(directory)
  const index = searchIndexFile(directory)
  const fullTextBytes = () =>
    withDatabase(
      index,
      'read',
      db => db.prepare('SELECT sum(length(block)) FROM words_data').pluck().get() as number,
    )
  const ids = Array.from({ length: count }, (_, at) => at + 1)
  const textOf = (id: number) => createHash('sha512').update(String(id)).digest('hex')
  await apply([genesis, createNetwork('10.0.0.0/8')])
  await apply(ids.map(id => createAllocation(1, { description: textOf(id) })))
  await reopen()
  const fullTextBefore = fullTextBytes()
  await apply(ids.slice(10).map(releaseAllocation))
  await reopen()
  const before = [state, index].map(path => ({ path, ...readFileSpace(path) }))
  const prune = {
    type: 'prune',
    changesBeforeMs: 0,
    changesMax: 100,
    idempotencyBeforeMs: 0,
    idempotencyMax: null,
    rowsMax: 250,
  } as const
  await apply(Array(100).fill(prune))
  const past = { fromRevision: 0, fromId: 0, beforeRevision: 2 * count - 200 }
  await apply(Array(50).fill({ ...prune, changesMax: null, past }))
  for (const { path, bytes, freeBytes } of before) {
    await until(`${path} has halved`, () => sizeOf(path) < (bytes - freeBytes) / 2)
    t.equal(
      withDatabase(path, 'read', db => db.pragma('integrity_check', { simple: true })),
      'ok',
    )
  }
  t.ok(
    fullTextBytes() < fullTextBefore / 4,
    `full text: ${fullTextBytes()} of ${fullTextBefore} bytes`,
  )
  t.equal(await hashOf(store), await hashOf(unvacuumed))
})

t.test('a step is limited by pages and by time', async t => {
  const { path } = await stoppedStore(t)
  addPages(path, { free: 1, used: 1 })
  const before = readFileSpace(path).freeBytes
  withDatabase(path, 'write', db => {
    t.equal(vacuumStep(db, { pagesMax: 7, msMax: Infinity }), 7)
    t.equal(vacuumStep(db, { pagesMax: 7, msMax: 0 }), 1)
  })
  t.equal(before - readFileSpace(path).freeBytes, 8 * 4096)
})

t.test('it waits for disk space and for a reader, and finishes between writes', async t => {
  const { directory, path, maker } = await stoppedStore(t)
  addPages(path, { free: 14, used: 14 })
  const { freeBytes } = readFileSpace(path)
  const room = countingDisk(0)
  const store = await openStoreAsItIs(t, directory, QUICKLY, { room })
  await until('it has tried three times', () => room.rounds >= 3)
  t.equal(store.freeBytes(), freeBytes, 'nothing moves on a full disk')

  const reader = openDatabase(path, { mode: 'read', cacheBytes: MB })
  reader.exec('BEGIN; SELECT * FROM state')
  Object.assign(room, { free: Infinity, rounds: 0 })
  await until('it has tried again', () => room.rounds >= 5)
  t.ok(store.freeBytes() < freeBytes && store.freeBytes() > 4 * MB, 'it stops after one round')
  reader.close()

  let written = 0
  await until('no page is free', async () => {
    await store.apply([maker.command(createAllocation(1))])
    written++
    return store.freeBytes() === 0
  })
  await until('the file and its write-ahead log have shrunk', () => sizeWithWal(path) < 15.5 * MB)
  // The last write may still be in an open transaction, which another connection cannot see.
  await store.close()
  t.equal(
    withDatabase(path, 'read', db => db.prepare('SELECT count(*) FROM claims').pluck().get()),
    written,
  )
})

t.test('an older file keeps its size, and the log recommends converting it', async t => {
  const { directory, path } = await stoppedStore(t)
  disableIncrementalVacuum(path)
  addPages(path, { free: 9, used: 0 })
  const warnings: string[] = []
  const log = { ...silentLog, warn: (_: object, text: string) => void warnings.push(text) }
  const store = await openStoreAsItIs(t, directory, QUICKLY, { log })
  await until('the file was measured', () => store.freeBytes() > 8 * MB)
  t.match(warnings, [/run ipam vacuum/])
})

t.test('a snapshot is converted by its sender, or else by its receiver', async t => {
  const { directory, path } = await stoppedStore(t)
  disableIncrementalVacuum(path)
  const sender = await openStoreAsItIs(t, directory)
  const source = await sender.take(1)
  const copy = join(temporaryDirectory(t), 'copy.db')
  writeFileSync(copy, await source.read(0, source.header.bytes))
  source.release()
  t.equal(readFileSpace(copy).isIncremental, true)

  disableIncrementalVacuum(copy)
  const bytes = readFileSync(copy)
  const sha256 = createHash('sha256').update(bytes).digest('hex')
  const { mark } = source.header
  const target = temporaryDirectory(t)
  const receiver = await openStore(t, target)
  const sink = await receiver.receive({ mark, bytes: bytes.length, sha256 })
  await sink.write(bytes)
  await sink.finish()
  await receiver.install(mark)
  t.equal(readFileSpace(stateFileOf(target)).isIncremental, true)
  t.equal(await hashOf(receiver), await hashOf(sender))
})

t.test('a restored state is converted, unless there is no room', async t => {
  const { path, mark } = await stoppedStore(t)
  disableIncrementalVacuum(path)
  await convertIfRoom(path, countingDisk(0))
  t.equal(readFileSpace(path).isIncremental, false)
  const target = temporaryDirectory(t)
  await installAsCurrentState(target, path, mark)
  t.strictSame(readdirSync(dirname(stateFileOf(target))), ['state.db'])
  t.equal(readFileSpace(stateFileOf(target)).isIncremental, true)
})
