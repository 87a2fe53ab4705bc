// Taking, transferring and installing Raft snapshots. A crash during an install leaves either the old state or the new
// one. A snapshot's `mark` identifies the log position that it covers. `take(n)` returns a snapshot at index n or
// later, and may reuse an existing one.

import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statfsSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import type { ApplyEntry, SnapshotHeader, SnapshotSource } from '../../../src/raft/index.js'
import type { Store } from '../../../src/store/index.js'
import { openDatabase } from '../../../src/store/open.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  silentLog,
  temporaryDirectory,
} from '../support.js'

const CHUNK_BYTES = 10_000

/** Creates the cluster and a network, then allocates addresses until there are `count` entries. */
function sampleEntries(count: number): ApplyEntry[] {
  const entries = new EntryMaker()
  const list = [entries.command(genesis), entries.command(createNetwork('10.0.0.0/8'))]
  while (list.length < count) list.push(entries.command(createAllocation(1)))
  return list
}

async function transfer(from: SnapshotSource, to: Store): Promise<SnapshotHeader> {
  const { header } = from
  const sink = await to.receive(header)
  while (sink.received < header.bytes) {
    await sink.write(await from.read(sink.received, CHUNK_BYTES))
  }
  await sink.finish()
  from.release()
  return header
}

async function storeAfter(t: Test, directory: string, entryCount: number): Promise<Store> {
  const store = await openStore(t, directory)
  store.apply(sampleEntries(entryCount))
  return store
}

/** The tests that only take its snapshot share it, because each sender on disk starts a thread. */
const sharedSender = await storeAfter(t, temporaryDirectory(t), 200)

/** Two stores on the same log: one has applied 200 entries and must not be changed, the other 50. */
async function aheadAndBehind(t: Test, directory: string) {
  return { ahead: sharedSender, behind: await storeAfter(t, directory, 50) }
}

t.test('a snapshot is taken while entries are applied, and is the state at its index', async t => {
  const entries = sampleEntries(300)
  const ahead = await storeAfter(t, temporaryDirectory(t), 200)
  const behind = await storeAfter(t, temporaryDirectory(t), 50)
  const taking = ahead.take(200)
  for (const entry of entries.slice(200)) ahead.apply([entry])
  const source = await taking
  const { mark, sha256 } = source.header
  t.ok(mark.index >= 200 && mark.index <= 300, `taken at ${mark.index}`)
  const whole = await source.read(0, source.header.bytes)
  t.equal(createHash('sha256').update(whole).digest('hex'), sha256)
  await transfer(source, behind)
  await behind.install(mark)
  t.same(behind.applied, mark)
  t.equal(behind.durableIndex(), mark.index)
  behind.apply(entries)
  t.strictSame(
    await behind.scans.stateHash(neverAborted),
    await ahead.scans.stateHash(neverAborted),
  )
})

t.test('after an install, reads use the new state; a running scan ends on the old', async t => {
  const directory = temporaryDirectory(t)
  const { ahead, behind } = await aheadAndBehind(t, directory)
  let listenerCalls = 0
  behind.onApplied(() => {
    listenerCalls += 1
  })
  const filter = { networkId: null, ended: true }
  const scan = behind.scans.allocations(filter, neverAborted)[Symbol.asyncIterator]()
  const first = await scan.next()
  const { mark } = await transfer(await ahead.take(1), behind)
  await behind.install(mark)
  t.equal(listenerCalls, 1)
  t.equal(first.value?.length, 48)
  t.same(await scan.next(), { value: undefined, done: true })
  t.equal(behind.reads.allocation(150)?.id, 150)
  t.strictSame(
    await behind.scans.stateHash(neverAborted),
    await ahead.scans.stateHash(neverAborted),
  )
  await behind.close()
  t.same(
    readdirSync(join(directory, 'state')),
    [`${mark.index}-${mark.term}`],
    'the old state is deleted',
  )
  const again = await openStore(t, directory)
  t.same(again.applied, mark)
})

t.test('a store that closes just after an install deletes the old state', async t => {
  const entries = sampleEntries(60)
  const ahead = await openStore(t, temporaryDirectory(t))
  ahead.apply(entries)
  const filter = { networkId: null, ended: true }
  // Both the install and the store close the old state. An open scan makes the install come second.
  for (const isScanning of [false, true]) {
    const directory = temporaryDirectory(t)
    const warnings: unknown[] = []
    const log = { ...silentLog, warn: (details: unknown) => void warnings.push(details) }
    const behind = await openStore(t, directory, {}, { log })
    behind.apply(entries.slice(0, 20))
    await behind.checkpoint()
    if (isScanning)
      await behind.scans.allocations(filter, neverAborted)[Symbol.asyncIterator]().next()
    const { mark } = await transfer(await ahead.take(60), behind)
    await behind.install(mark)
    await behind.close()
    t.same(warnings, [])
    t.same(readdirSync(join(directory, 'state')), [`${mark.index}-${mark.term}`])
  }
})

t.test('a recent snapshot is reused, and an older one is replaced', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = sampleEntries(60)
  store.apply(entries.slice(0, 30))
  const [one, two] = await Promise.all([store.take(10), store.take(10)])
  t.equal(one?.header, two?.header)
  store.apply(entries.slice(30))
  const three = await store.take(40)
  t.equal(three.header.mark.index, 60)
  t.equal((await one?.read(0, 16))?.length, 16, 'readers of the old snapshot can continue')
  one?.release()
  two?.release()
  three.release()
  await store.close()
  t.notOk((await openStore(t, directory)) && existsSync(join(directory, 'snapshots')))
})

t.test('an interrupted transfer can resume', async t => {
  const { ahead, behind } = await aheadAndBehind(t, temporaryDirectory(t))
  const source = await ahead.take(1)
  const sink = await behind.receive(source.header)
  await sink.write(await source.read(0, 5000))
  await sink.release()
  t.equal((await behind.receive(source.header)).received, 5000)
  await transfer(source, behind)
  const other = { ...source.header, sha256: '0'.repeat(64) }
  t.equal((await behind.receive(other)).received, 0, 'a different snapshot starts from zero')
})

t.test('a partial snapshot is kept for an hour after each break, and then deleted', async t => {
  const hourMs = 3_600_000
  const clock = new SimClock()
  const directory = temporaryDirectory(t)
  const behind = await openStore(t, directory, {}, { clock: clock.node() })
  const source = await sharedSender.take(1)
  for (const offset of [0, 100, 200]) {
    const sink = await behind.receive(source.header)
    t.equal(sink.received, offset)
    await sink.write(await source.read(offset, 100))
    await sink.release()
    await clock.run(hourMs)
  }
  await clock.run(hourMs / 6)
  await until('the file is deleted', () => readdirSync(join(directory, 'receiving')).length === 0)
  t.equal((await behind.receive(source.header)).received, 0)
  await transfer(source, behind)
})

t.test('a snapshot that does not fit on the disk is refused up front', async t => {
  const entries = sampleEntries(200)
  const source = await sharedSender.take(1)
  const { bytes } = source.header
  const directory = temporaryDirectory(t)
  const spareBytes = 5_000_000
  let free = bytes + spareBytes - 1
  const room = { freeBytes: async () => free, spareBytes }
  const behind = await openStore(t, directory, {}, { room })
  const sizesPattern = `${bytes + spareBytes} bytes are needed, .* and ${free} are free`
  await t.rejects(behind.receive(source.header), {
    name: 'NoRoomError',
    message: new RegExp(`Not enough disk space for the snapshot: ${sizesPattern}`),
  })
  const partialFiles = () => readdirSync(join(directory, 'receiving'))
  t.same(partialFiles(), [], 'no partial file is left')

  free += 1
  const sink = await behind.receive(source.header)
  await sink.write(await source.read(0, CHUNK_BYTES))
  free = bytes - CHUNK_BYTES + spareBytes - 1
  const next = await source.read(CHUNK_BYTES, CHUNK_BYTES)
  await t.rejects(
    sink.write(next),
    { name: 'NoRoomError' },
    'the disk filled up during the transfer',
  )
  t.same(partialFiles(), [], 'the partial file is deleted, to leave space for the log')
  behind.apply(entries.slice(0, 50))
  free = bytes + spareBytes
  t.equal(
    (await behind.receive(source.header)).received,
    0,
    'with enough space the transfer starts over',
  )
  const { mark } = await transfer(source, behind)
  await behind.install(mark)
  t.equal(behind.appliedIndex(), mark.index)
})

t.test('a disk that fills up during a transfer fails only that transfer', async t => {
  const directory = temporaryDirectory(t)
  const size = 8 << 20
  const tmpfs = ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', directory]
  const { status, stderr, error } = spawnSync('mount', tmpfs, { encoding: 'utf8' })
  if (status !== 0) {
    const why = error?.message ?? stderr.trim()
    t.pass(`skipped: could not mount a tmpfs (${why})`, { skip: true })
    return
  }
  t.teardown(() => void spawnSync('umount', [directory]))
  const entries = sampleEntries(60)
  // The free space check is made to pass, as if another process filled the disk right after it.
  const room = { freeBytes: async () => Number.MAX_SAFE_INTEGER, spareBytes: 0 }
  const store = await openStore(t, directory, {}, { room })
  store.apply(entries.slice(0, 50))
  // A scan forces a commit, so that no write is pending while the disk is full.
  await store.scans.stateHash(new AbortController().signal)
  const freeBytes = () => {
    const { bavail, bsize } = statfsSync(directory)
    return bavail * bsize
  }
  const before = freeBytes()
  const mark = { ...store.applied, index: 1_000 }
  const sink = await store.receive({ mark, bytes: 2 * size, sha256: '0'.repeat(64) })
  const chunk = new Uint8Array(1 << 20)
  const filling = async () => {
    while (sink.received < 2 * size) await sink.write(chunk)
  }
  await t.rejects(filling(), { name: 'NoRoomError', message: /disk was full before the snapshot/ })
  await sink.release()
  t.ok(freeBytes() > before - chunk.length, 'the space is free again')
  store.apply(entries.slice(50))
  t.equal(store.appliedIndex(), 60, 'the store keeps working')
})

t.test('the same bytes with another mark are transferred again, then refused', async t => {
  for (const directory of [':memory:', temporaryDirectory(t)]) {
    const { ahead, behind } = await aheadAndBehind(t, directory)
    const source = await ahead.take(1)
    const { header } = source
    const sink = await behind.receive(header)
    await sink.write(await source.read(0, header.bytes))
    const mark = { ...header.mark, index: header.mark.index + 1 }
    const other = await behind.receive({ ...header, mark })
    t.equal(other.received, 0, 'the earlier transfer is not resumed')
    await other.write(await source.read(0, header.bytes))
    await t.rejects(other.finish(), /holds a different state/)
    await behind.install((await transfer(source, behind)).mark)
    t.equal(behind.appliedIndex(), header.mark.index)
  }
})

t.test('a snapshot that is corrupt, mislabelled or from another program is refused', async t => {
  const { ahead, behind } = await aheadAndBehind(t, temporaryDirectory(t))
  const source = await ahead.take(1)
  const { header } = source
  const bytes = await source.read(0, header.bytes)
  const send = async (announced: SnapshotHeader, sent: Uint8Array) => {
    const sink = await behind.receive(announced)
    await sink.write(sent)
    await sink.finish()
  }
  const flipped = bytes.slice()
  flipped[5000] = (flipped[5000] ?? 0) ^ 1
  await t.rejects(send(header, flipped), /damaged: its SHA-256/)
  const mark = { ...header.mark, index: header.mark.index + 1 }
  await t.rejects(send({ ...header, mark }, bytes), /holds a different state/)
  await t.rejects(send(header, Buffer.concat([bytes, bytes])), /longer than was announced/)
  const { sha256, foreign } = foreignDatabase(t)
  const announced = { ...header, bytes: foreign.length, sha256 }
  await t.rejects(send(announced, foreign), /another program/)
  t.equal(behind.appliedIndex(), 50, 'and nothing is replaced')
  source.release()
})

function foreignDatabase(t: Test): { sha256: string; foreign: Uint8Array } {
  const path = join(temporaryDirectory(t), 'foreign.db')
  const db = openDatabase(path, { mode: 'create', cacheBytes: 1 << 20 })
  db.exec('CREATE TABLE t (x); PRAGMA application_id = 7')
  db.pragma('wal_checkpoint(TRUNCATE)')
  db.close()
  const foreign = readFileSync(path)
  return { foreign, sha256: createHash('sha256').update(foreign).digest('hex') }
}

/** The steps of an install, in order. The pointer is the file that names the current state's folder. */
const steps = [
  'make-folder',
  'move-file',
  'open',
  'sync-folder',
  'write-pointer',
  'rename-pointer',
  'sync-pointer',
  'change-over',
]

t.test('a crash at any install step leaves the old or the new state intact', async t => {
  const seen: string[] = []
  const entries = sampleEntries(60)
  const ahead = await openStore(t, temporaryDirectory(t))
  ahead.apply(entries)
  for (const crashBefore of [...steps, null]) {
    const directory = temporaryDirectory(t)
    const behind = await openStore(t, directory, {}, { onInstallStep: step => die(step) })
    const die = (step: string) => {
      if (crashBefore === null) seen.push(step)
      if (step === crashBefore) throw new Error('killed')
    }
    behind.apply(entries.slice(0, 20))
    // Otherwise it would depend on timing whether these entries are committed when the process dies.
    await behind.checkpoint()
    const old = behind.reads.chainHead()
    const { mark } = await transfer(await ahead.take(60), behind)
    if (crashBefore === null) await behind.install(mark)
    else {
      await t.rejects(behind.install(mark), /killed/)
      t.throws(() => behind.reads, /The state of this node failed: /)
    }
    await behind.close()
    const again = await openStore(t, directory)
    const isInstalled =
      crashBefore === null || steps.indexOf(crashBefore) > steps.indexOf('rename-pointer')
    t.equal(again.appliedIndex(), isInstalled ? 60 : 20, `killed before ${crashBefore}`)
    t.same(again.reads.chainHead(), isInstalled ? ahead.reads.chainHead() : old)
    t.equal(readdirSync(join(directory, 'state')).length, 1, 'leftovers are gone')
    t.notOk(existsSync(join(directory, 'receiving')))
    again.apply(entries)
    t.same(again.reads.chainHead(), ahead.reads.chainHead())
  }
  t.same(seen, steps, 'every step was tried')
})

t.test('leftovers from an earlier run are removed when the store opens', async t => {
  const directory = temporaryDirectory(t)
  await (await openStore(t, directory)).close()
  for (const folder of ['state/9-1', 'snapshots', 'receiving']) {
    mkdirSync(join(directory, folder))
    writeFileSync(join(directory, folder, 'state.db'), 'half of it')
  }
  await openStore(t, directory)
  t.same(readdirSync(join(directory, 'state')), ['0-0'])
  t.notOk(existsSync(join(directory, 'snapshots')))
  t.notOk(existsSync(join(directory, 'receiving')))
})

t.test('snapshots also work with in-memory stores', async t => {
  const entries = sampleEntries(60)
  const ahead = await openStore(t, ':memory:')
  const behind = await openStore(t, ':memory:')
  ahead.apply(entries)
  const { mark } = await transfer(await ahead.take(60), behind)
  await behind.install(mark)
  t.strictSame(
    await behind.scans.stateHash(neverAborted),
    await ahead.scans.stateHash(neverAborted),
  )
})
