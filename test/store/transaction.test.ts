// Tests when the write transaction, which several batches of entries share, is committed.
import { ConnectionGuard } from '../../src/store/connection-guard.js'
import { readOfflineState } from '../../src/store/index.js'
import { connect } from '../../src/store/open.js'
import { Transaction } from '../../src/store/transaction.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'
import { EntryMaker, genesis, openStoreAsItIs, temporaryDirectory } from './support.js'

type Batch = { readonly entries: number; readonly workMs: number; readonly pauseMs: number }

/** @returns how many equal batches the first transaction holds */
async function batchesInTransaction({ entries, workMs, pauseMs }: Batch): Promise<number> {
  const db = connect(':memory:')
  const clock = new SimClock()
  const guard = new ConnectionGuard(db, () => {})
  const transaction = new Transaction(db, { clock: clock.node(), beforeCommit: () => {}, guard })
  let count = 0
  do {
    transaction.open()
    clock.nowMs += workMs
    transaction.countEntries(entries)
    count++
    await clock.run(pauseMs)
  } while (db.inTransaction)
  db.close()
  return count
}

t.test('a quiet node commits after 250 ms, and a busy one after a second', async t => {
  t.equal(await batchesInTransaction({ entries: 1, workMs: 1, pauseMs: 49 }), 5)
  t.equal(await batchesInTransaction({ entries: 10, workMs: 1, pauseMs: 49 }), 20)
})

t.test('very many entries are committed sooner', async t => {
  t.equal(await batchesInTransaction({ entries: 256, workMs: 1, pauseMs: 0 }), 8)
})

t.test('so are a few entries that take long to apply', async t => {
  t.equal(await batchesInTransaction({ entries: 1, workMs: 100, pauseMs: 0 }), 3)
})

t.test(
  'the first entry of a cluster is committed at once, so that it can be recovered',
  async t => {
    const directory = temporaryDirectory(t)
    const store = await openStoreAsItIs(t, directory)
    await store.apply([new EntryMaker().command(genesis)])
    t.match(readOfflineState(directory), { cluster: { clusterUuid: String } })
  },
)
