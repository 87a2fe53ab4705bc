// Stopping the worker thread that runs scans and checkpoints.
import { join } from 'node:path'
import { StateWorker } from '../../../src/store/scan/state-worker-client.js'
import { t } from '../../support/tap.js'
import { openStore, temporaryDirectory } from '../support.js'

t.test('two callers can stop the worker at once', async t => {
  const directory = temporaryDirectory(t)
  await (await openStore(t, directory)).close()
  const failures: Error[] = []
  const worker = new StateWorker(
    { databasePath: join(directory, 'state', '0-0', 'state.db'), cacheBytes: 1 << 20 },
    { publish: () => {}, onFailure: error => failures.push(error) },
  )
  await worker.call({ type: 'checkpoint', pagesMin: 0 })
  await t.resolves(Promise.all([worker.close(), worker.close()]))
  t.same(failures, [])
  await t.rejects(worker.call({ type: 'checkpoint', pagesMin: 0 }), /was stopped/)
})
