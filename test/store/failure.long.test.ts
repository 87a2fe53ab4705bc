// After an error that may have ended the store's transaction, whoever met it, nothing more is written or answered.
import type { Test } from 'tap'
import { checkState, type Store } from '../../src/store/index.js'
import { connect, type Database } from '../../src/store/open.js'
import { SimClock } from '../support/sim-clock.js'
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

/** A store with a network on disk and an allocation in its open transaction, and the connection that it writes on. */
async function storeWithOpenTransaction(t: Test) {
  const directory = temporaryDirectory(t)
  const failures: string[] = []
  const clock = new SimClock()
  const driver: Database = Object.getPrototypeOf(connect(':memory:').close())
  const { prepare } = driver
  const connections: Database[] = []
  const spy = t.capture(driver, 'prepare', function (this: Database, sql: string) {
    connections.push(this)
    return prepare.call(this, sql)
  } as Database['prepare'])
  const onFailure = ({ message }: Error) => failures.push(message)
  const store = await openStore(t, directory, {}, { onFailure, clock: clock.node() })
  spy.restore()
  const db = connections.at(-1) as Database
  const maker = new EntryMaker()
  store.apply([maker.command(genesis), maker.command(createNetwork('10.0.0.0/16'))])
  await clock.run(1000)
  const open = [maker.command(createAllocation(1))]
  store.apply(open)
  return { directory, store, db, maker, open, failures, clock }
}

/** As SQLite does when a page cannot be read. */
function failARead(db: Database, method: 'get' | 'all' | 'iterate'): void {
  db.function('unreadable', () => {
    throw Object.assign(new Error('disk I/O error'), { code: 'SQLITE_IOERR_READ' })
  })
  try {
    Array.from(db.prepare('SELECT unreadable()')[method]() as Iterable<unknown>)
  } catch {
    db.exec('ROLLBACK')
  }
}

function refuseCommits(db: Database): void {
  db.exec(
    `CREATE TEMP TRIGGER full BEFORE UPDATE ON state BEGIN SELECT RAISE(FAIL, 'disk is full'); END`,
  )
}

type Meeting = (store: Store, db: Database, clock: SimClock) => unknown
const query = { networkId: null, fromDay: 0, toDay: 1 }
const committing =
  (commit: Meeting): Meeting =>
  (store, db, clock) => {
    refuseCommits(db)
    return Promise.allSettled([commit(store, db, clock)])
  }
const meetings: readonly [who: string, cause: RegExp, meet: Meeting][] = [
  ['a read of one row', /disk I\/O error/, (_, db) => failARead(db, 'get')],
  ['a read of many rows', /disk I\/O error/, (_, db) => failARead(db, 'all')],
  ['a walk over rows', /disk I\/O error/, (_, db) => failARead(db, 'iterate')],
  ['nobody', /rolled back/, (_, db) => db.exec('ROLLBACK')],
  ['a search', /full/, committing(store => store.searchIndex.days(query, neverAborted))],
  ['a snapshot', /full/, committing(store => store.take(1))],
  ['a hash', /full/, committing(store => store.hashAt(store.appliedIndex()))],
  ['a checkpoint', /full/, committing(store => store.checkpoint())],
  ['the timer', /full/, committing((_, __, clock) => clock.run(1000))],
]

for (const [who, cause, meet] of meetings)
  t.test(`the store fails if ${who} meets the error`, async t => {
    const { directory, store, db, maker, open, failures, clock } = await storeWithOpenTransaction(t)
    const { reads } = store
    await meet(store, db, clock)

    t.throws(() => store.reads, cause)
    t.throws(() => reads.allocation(1), cause, 'also for a request that was under way')
    t.throws(() => store.apply([maker.command(createAllocation(1))]), cause)
    await clock.run(1000)
    await store.close()
    t.equal(failures.length, 1, 'it is reported once')
    t.match(failures[0], cause)

    t.match(checkState(directory), { ok: true, appliedIndex: 2 })
    const reopened = await openStore(t, directory)
    reopened.apply(open)
    t.ok(reopened.reads.allocation(1), 'the log brings the entry back')
  })

t.test('a wrong statement, which leaves the transaction open, fails nothing', async t => {
  const { store, db, failures } = await storeWithOpenTransaction(t)
  t.throws(() => db.prepare("SELECT json('{')").get(), /malformed JSON/)
  t.ok(store.reads.allocation(1))
  t.same(failures, [])
})
