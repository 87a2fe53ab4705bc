// Lifecycle of finder.db, the search index derived from the state: creation, restarts, corruption, snapshot installs
// and closing.
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { parseAddress } from '../../../src/ledger/index.js'
import type { AddressQuery, Store } from '../../../src/store/index.js'
import { connect, type Database } from '../../../src/store/open.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  releaseAllocation,
  temporaryDirectory,
} from '../support.js'
import { installSnapshot } from './install-snapshot.js'
import { retryWhileBusy } from './retry-while-busy.js'

const everything: AddressQuery = {
  networkId: null,
  status: null,
  text: null,
  fields: [],
  tags: [],
  order: 'ip_address',
  descending: false,
  skip: 0,
  limit: 1000,
}

function addAllocations(store: Store, entries: EntryMaker, count: number): void {
  const claims = Array.from({ length: count }, () => entries.command(createAllocation(1)))
  store.apply(claims)
}

async function countMatches(store: Store, set: Partial<AddressQuery> = {}): Promise<number> {
  const { signal } = new AbortController()
  return (
    await retryWhileBusy(() => store.searchIndex.addresses({ ...everything, ...set }, signal))
  ).total
}

async function initialize(store: Store, entries: EntryMaker, count: number): Promise<void> {
  store.apply([entries.command(genesis), entries.command(createNetwork('10.0.0.0/8'))])
  addAllocations(store, entries, count)
}

t.test('the index of a small state is not created until the first query', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  await initialize(store, new EntryMaker(), 3)
  t.notOk(existsSync(join(directory, 'finder.db')))
  t.equal(await countMatches(store), 3)
  for (const suffix of ['', '-wal', '-shm']) {
    const { mode } = statSync(join(directory, `finder.db${suffix}`))
    t.equal(mode & 0o777, 0o600, 'readable by the owner only')
  }
})

t.test('a query sees everything applied before it', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  await initialize(store, entries, 0)
  for (let count = 1; count <= 30; count++) {
    addAllocations(store, entries, 1)
    t.equal(await countMatches(store), count)
  }
  store.apply([entries.command(releaseAllocation(7))])
  t.equal(await countMatches(store), 29)
  t.equal(await countMatches(store, { text: '10.0.0.7' }), 0)
})

t.test('concurrent queries during writes are all answered', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  await initialize(store, entries, 100)
  const totals: Promise<number>[] = []
  for (let round = 0; round < 20; round++) {
    addAllocations(store, entries, 10)
    totals.push(countMatches(store))
    await setTimeout(1)
  }
  const found = await Promise.all(totals)
  found.forEach((total, round) => {
    t.ok(total >= 110 + 10 * round && total <= 300, `${total} in round ${round}`)
  })
})

t.test('a restarted node reuses the index file, or rebuilds a missing one', async t => {
  const directory = temporaryDirectory(t)
  const entries = new EntryMaker()
  const first = await openStore(t, directory)
  await initialize(first, entries, 10)
  t.equal(await countMatches(first), 10)
  addAllocations(first, entries, 5)
  await first.close()
  const inode = statSync(join(directory, 'finder.db')).ino
  const second = await openStore(t, directory)
  t.equal(await countMatches(second), 15)
  t.equal(statSync(join(directory, 'finder.db')).ino, inode, 'it is the same file')
  await second.close()
  rmSync(join(directory, 'finder.db'))
  const third = await openStore(t, directory)
  t.equal(await countMatches(third), 15)
})

/** Waits, without running a query, until the index has `count` addresses. */
async function waitUntilIndexed(directory: string, count: number): Promise<void> {
  while (occupantsIn(directory) !== count) await setTimeout(50)
}

/** The number of indexed addresses; null while the file is being created. */
function occupantsIn(directory: string): unknown {
  let db: Database | null = null
  try {
    db = connect(join(directory, 'finder.db'), { readonly: true })
    return db.prepare('SELECT count(*) FROM occupants').pluck().get()
  } catch (error) {
    if ((error as Error).name === 'SqliteError') return null
    throw error
  } finally {
    db?.close()
  }
}

t.test('an existing index is updated without a query, after a restart or a snapshot', async t => {
  const directory = temporaryDirectory(t)
  const entries = new EntryMaker()
  const first = await openStore(t, directory)
  await initialize(first, entries, 10)
  t.equal(await countMatches(first), 10)
  await first.close()
  const second = await openStore(t, directory)
  addAllocations(second, entries, 5)
  await waitUntilIndexed(directory, 15)
  const source = await openStore(t, temporaryDirectory(t))
  const others = new EntryMaker()
  await initialize(source, others, 40)
  await installSnapshot(source, second)
  await waitUntilIndexed(directory, 40)
  t.equal(await countMatches(second), 40)
})

t.test('a corrupt or foreign index file is rebuilt', async t => {
  const directory = temporaryDirectory(t)
  const path = join(directory, 'finder.db')
  const entries = new EntryMaker()
  const first = await openStore(t, directory)
  await initialize(first, entries, 10)
  await countMatches(first)
  await first.close()
  const bytes = readFileSync(path)
  for (const damaged of [Buffer.from('not a database'), bytes.subarray(0, bytes.length / 2)]) {
    writeFileSync(path, damaged)
    const store = await openStore(t, directory)
    // Corruption that is only detected during a read may fail this one query, but no later one.
    await store.searchIndex.addresses(everything, neverAborted).catch(() => {})
    t.equal(
      await countMatches(store, { text: 'web-1' }),
      10,
      `damaged file of ${damaged.length} bytes`,
    )
    await store.close()
  }
})

t.test('an index of format 7, which lacks custom fields, is rebuilt', async t => {
  const directory = temporaryDirectory(t)
  const first = await openStore(t, directory)
  await initialize(first, new EntryMaker(), 10)
  await countMatches(first)
  await first.close()
  const db = connect(join(directory, 'finder.db'))
  db.exec('DELETE FROM places; PRAGMA user_version = 7')
  db.close()
  const { searchIndex } = await openStore(t, directory)
  const anyChange = { userId: null, actions: null, entities: null, fromMs: null, beforeMs: null }
  const query = { ...anyChange, address: parseAddress('10.0.0.1'), skip: 0, limit: 10 }
  t.match(await retryWhileBusy(() => searchIndex.changes(query, neverAborted)), { total: 1 })
})

t.test('an index file from another state is not trusted', async t => {
  const [one, two] = [temporaryDirectory(t), temporaryDirectory(t)]
  const first = await openStore(t, one)
  await initialize(first, new EntryMaker(), 10)
  await countMatches(first)
  await first.close()
  const second = await openStore(t, two)
  const entries = new EntryMaker()
  await initialize(second, entries, 3)
  writeFileSync(join(two, 'finder.db'), readFileSync(join(one, 'finder.db')))
  t.equal(await countMatches(second), 3)
  addAllocations(second, entries, 20)
  t.equal(await countMatches(second), 23)
})

for (const where of ['on disk', 'in memory']) {
  t.test(`after a snapshot is installed ${where}, queries see the new state`, async t => {
    const location = () => (where === 'on disk' ? temporaryDirectory(t) : ':memory:')
    const source = await openStore(t, location())
    const entries = new EntryMaker()
    await initialize(source, entries, 40)
    const target = await openStore(t, location())
    await initialize(target, new EntryMaker(), 5)
    t.equal(await countMatches(target), 5)
    const pending = target.searchIndex.addresses(everything, neverAborted)
    pending.catch(() => {})
    await installSnapshot(source, target)
    const { total } = await pending
    t.ok(total === 5 || total === 40, 'a query during the install sees the old or the new state')
    t.equal(await countMatches(target), 40)
    addAllocations(target, entries, 2)
    t.equal(await countMatches(target), 42)
  })
}

t.test('pruned history is removed from the index too', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  await initialize(store, entries, 50)
  const changes = () =>
    retryWhileBusy(() => {
      const query = { userId: null, actions: null, entities: null, address: null }
      return store.searchIndex.changes(
        { ...query, fromMs: null, beforeMs: null, skip: 0, limit: 1000 },
        neverAborted,
      )
    })
  await changes()
  store.apply([
    entries.command({
      type: 'prune',
      changesBeforeMs: 0,
      changesMax: 20,
      idempotencyBeforeMs: 0,
      idempotencyMax: null,
      rowsMax: 1000,
    }),
  ])
  const { rows, total } = await changes()
  t.equal(total, rows.length)
  // `n` numbers the changes within one revision.
  const positionOf = ({ revision, n }: { readonly revision: number; readonly n: number }) => [
    revision,
    n,
  ]
  t.strictSame(rows.map(positionOf), store.reads.changesBefore(null, 1000).map(positionOf))
  t.ok(total < 30)
  t.equal(await countMatches(store), 50)
})

t.test('an aborted query, or one on a closed store, is rejected', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  await initialize(store, new EntryMaker(), 1000)
  const controller = new AbortController()
  const pending = store.searchIndex.addresses(everything, controller.signal)
  controller.abort(new Error('nobody listens'))
  await t.rejects(pending, { message: 'nobody listens' })
  await t.rejects(
    store.searchIndex.addresses(everything, AbortSignal.abort(new Error('too late'))),
    {
      message: 'too late',
    },
  )
  const last = store.searchIndex.addresses(everything, neverAborted)
  last.catch(() => {})
  const { searchIndex } = store
  await store.close()
  await t.rejects(last, { message: 'The state was closed.' })
  t.throws(() => store.searchIndex)
  await t.rejects(searchIndex.addresses(everything, neverAborted))
})
