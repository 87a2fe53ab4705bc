// A failed search index refuses queries with the cause, and recovers by itself.
import { mkdirSync, rmdirSync } from 'node:fs'
import { searchIndexFile } from '../../../src/store/directory-layout.js'
import { SearchIndexFailedError } from '../../../src/store/index.js'
import { StateSearchIndex } from '../../../src/store/search-index/state-search-index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { neverAborted, openStore, temporaryDirectory } from '../support.js'

const query = { networkId: null, fromDay: 0, toDay: 1 }
const noop = () => undefined

t.test('an index whose file cannot be made says why, and is built once it can', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  mkdirSync(searchIndexFile(directory))
  await t.rejects(store.searchIndex.days(query, neverAborted), {
    name: 'SearchIndexFailedError',
    message: /is a directory.*finder\.db/,
  })
  t.match(store.searchIndexFailure(), /is a directory/)
  rmdirSync(searchIndexFile(directory))
  await until('the index works', () => store.searchIndexFailure() === null)
  t.same(await store.searchIndex.days(query, neverAborted), [])
})

t.test('attempts become rare, and queries start none', async t => {
  const clock = new SimClock()
  let attempts = 0
  const call = async () => {
    attempts++
    throw new SearchIndexFailedError('the disk is full')
  }
  const searchIndex = new StateSearchIndex({
    port: { call, close: async () => undefined },
    whileReading: work => work(),
    progress: () => ({ appliedIndex: 1, changeCount: 0 }),
    clock: clock.node(),
    log: { debug: noop, info: noop, warn: noop, error: noop },
  })
  for (let count = 0; count < 3; count++)
    await t.rejects(searchIndex.days(query, neverAborted), /the disk is full/)
  t.equal(attempts, 1)
  await clock.run(600_000)
  t.equal(attempts, 10, 'after pauses of 1 to 256 seconds')
  await clock.run(3_000_000)
  t.equal(attempts, 20, 'then every five minutes')
  await searchIndex.close(new Error('over'))
})
