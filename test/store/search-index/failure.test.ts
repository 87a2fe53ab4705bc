// A failed finder (the search index) refuses queries with the cause, and recovers by itself.
import { mkdirSync, rmdirSync } from 'node:fs'
import { finderFile } from '../../../src/store/directory-layout.js'
import { FinderFailedError } from '../../../src/store/index.js'
import { StateFinder } from '../../../src/store/search-index/state-finder.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { until } from '../../system/until.js'
import { neverAborted, openStore, temporaryDirectory } from '../support.js'

const query = { networkId: null, fromDay: 0, toDay: 1 }
const noop = () => undefined

t.test('an index whose file cannot be made says why, and is built once it can', async t => {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  mkdirSync(finderFile(directory))
  await t.rejects(store.finder.days(query, neverAborted), {
    name: 'FinderFailedError',
    message: /is a directory.*finder\.db/,
  })
  t.match(store.finderFailure(), /is a directory/)
  rmdirSync(finderFile(directory))
  await until('the index works', () => store.finderFailure() === null)
  t.same(await store.finder.days(query, neverAborted), [])
})

t.test('attempts become rare, and queries start none', async t => {
  const clock = new SimClock()
  let attempts = 0
  const call = async () => {
    attempts++
    throw new FinderFailedError('the disk is full')
  }
  const finder = new StateFinder({
    port: { call, close: async () => undefined },
    whileReading: work => work(),
    progress: () => ({ appliedIndex: 1, changeCount: 0 }),
    clock: clock.node(),
    log: { debug: noop, info: noop, warn: noop, error: noop },
  })
  for (let count = 0; count < 3; count++)
    await t.rejects(finder.days(query, neverAborted), /the disk is full/)
  t.equal(attempts, 1)
  await clock.run(600_000)
  t.equal(attempts, 10, 'after pauses of 1 to 256 seconds')
  await clock.run(3_000_000)
  t.equal(attempts, 20, 'then every five minutes')
  await finder.close(new Error('over'))
})
