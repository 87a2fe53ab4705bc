// SQLite checkpoints: the durable index follows the applied index, never covers entries that a power cut could lose,
// and the write-ahead log (WAL) stays bounded.
import { copyFileSync, cpSync, mkdirSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { ApplyEntry } from '../../src/raft/index.js'
import { t } from '../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  temporaryDirectory,
} from './support.js'

/** Where a new store keeps its database. The file CURRENT names this folder. */
const FOLDER = join('state', '0-0')

function sampleEntries(count: number): ApplyEntry[] {
  const entries = new EntryMaker()
  const list = [entries.command(genesis), entries.command(createNetwork('10.0.0.0/8'))]
  while (list.length < count) list.push(entries.command(createAllocation(1)))
  return list
}

t.test('what is applied becomes durable with a checkpoint, and not before', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = sampleEntries(40)
  store.apply(entries.slice(0, 20))
  t.equal(store.durableIndex(), 0)
  await store.checkpoint()
  t.equal(store.durableIndex(), 20)
  store.apply(entries.slice(20))
  t.equal(store.durableIndex(), 20)
  const running = store.checkpoint()
  t.equal(store.durableIndex(), 20, 'it advances only when the checkpoint has finished')
  await running
  t.equal(store.durableIndex(), 40)
})

t.test('the database file alone holds everything that was checkpointed', async t => {
  const [directory, copy] = [temporaryDirectory(t), temporaryDirectory(t)]
  const store = await openStore(t, directory)
  const entries = sampleEntries(60)
  store.apply(entries.slice(0, 30))
  await store.checkpoint()
  const durable = store.durableIndex()
  store.apply(entries.slice(30))
  mkdirSync(join(copy, FOLDER), { recursive: true })
  copyFileSync(join(directory, 'CURRENT'), join(copy, 'CURRENT'))
  copyFileSync(join(directory, FOLDER, 'state.db'), join(copy, FOLDER, 'state.db'))
  const withoutWal = await openStore(t, copy)
  t.ok(withoutWal.appliedIndex() >= durable)
  withoutWal.apply(entries)
  t.strictSame(
    await withoutWal.scans.stateHash(neverAborted),
    await store.scans.stateHash(neverAborted),
  )
})

t.test('a few entries become durable in the WAL, without writing the database file', async t => {
  const [directory, copy] = [temporaryDirectory(t), temporaryDirectory(t)]
  const store = await openStore(t, directory, { checkpointMs: 5 })
  const writtenAt = () => statSync(join(directory, FOLDER, 'state.db')).mtimeMs
  const before = writtenAt()
  const entries = sampleEntries(60)
  store.apply(entries.slice(0, 30))
  while (store.durableIndex() < 30) await sleep(5)
  t.equal(writtenAt(), before, 'before the worker has started')
  await store.scans.stateHash(neverAborted)
  await store.apply(entries.slice(30))
  while (store.durableIndex() < 60) await sleep(5)
  t.equal(writtenAt(), before, 'with the worker')
  cpSync(directory, copy, { recursive: true })
  t.equal((await openStore(t, copy)).appliedIndex(), 60)
})

t.test('a scan that blocks the WAL checkpoint does not block the durable index', async t => {
  const [directory, copy] = [temporaryDirectory(t), temporaryDirectory(t)]
  const store = await openStore(t, directory)
  const entries = sampleEntries(700)
  store.apply(entries.slice(0, 600))
  const filter = { networkId: null, ended: false }
  const scan = store.scans.allocations(filter, neverAborted)[Symbol.asyncIterator]()
  await scan.next()
  store.apply(entries.slice(600))
  await store.checkpoint()
  t.equal(store.durableIndex(), 700)
  cpSync(directory, copy, { recursive: true })
  const reopened = await openStore(t, copy)
  t.equal(reopened.appliedIndex(), 700, 'database file and write-ahead log together have it')
  await scan.return?.()
})

t.test('the WAL is reset while entries keep arriving', async t => {
  const directory = temporaryDirectory(t)
  const walBytesMax = 1 << 20
  const store = await openStore(t, directory, { walBytesMax, checkpointMs: 5 })
  const entries = sampleEntries(6000)
  let written = 0
  for (let at = 0; at < entries.length; at += 20) {
    const before = store.durableIndex()
    await store.apply(entries.slice(at, at + 20))
    written += 20
    if (at % 400 === 0) await store.checkpoint()
    t.ok(store.durableIndex() >= before)
    t.ok(store.durableIndex() <= written)
  }
  await store.checkpoint()
  const bytes = statSync(join(directory, FOLDER, 'state.db-wal')).size
  t.ok(bytes < 4 * walBytesMax, `${bytes} bytes after some 20 MB of commits`)
  t.equal(store.durableIndex(), 6000)
})

t.test('scans that waited for the reset of a large WAL resume', async t => {
  const store = await openStore(t, temporaryDirectory(t), { walBytesMax: 4096 })
  const entries = sampleEntries(700)
  store.apply(entries.slice(0, 600))
  const filter = { networkId: null, ended: false }
  const scan = store.scans.allocations(filter, neverAborted)[Symbol.asyncIterator]()
  await scan.next()
  store.apply(entries.slice(600))
  await store.checkpoint()
  let isHashDone = false
  const hashing = store.scans.stateHash(neverAborted).then(() => {
    isHashDone = true
  })
  await store.checkpoint()
  t.equal(isHashDone, false, 'new scans wait while an old one blocks the reset')
  await scan.return?.()
  while (!isHashDone) await Promise.race([hashing, store.checkpoint()])
  t.equal(store.durableIndex(), 700)
})

t.test('closing leaves a single file that holds everything', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  store.apply(sampleEntries(30))
  await store.close()
  await store.close()
  t.strictSame(readdirSync(join(directory, FOLDER)), ['state.db'])
  const reopened = await openStore(t, directory)
  t.equal(reopened.appliedIndex(), 30)
  t.equal(reopened.durableIndex(), 30, 'the state found at opening is made durable')
})
