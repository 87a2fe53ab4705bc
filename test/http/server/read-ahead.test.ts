// A fault of the file that holds the rest of a list must not end the node.
import { setImmediate } from 'node:timers/promises'
import { readAhead } from '../../../src/http/lists/read-ahead.js'
import { poolTurns } from '../../../src/lib/index.js'
import { systemClock } from '../../../src/raft/index.js'
import { temporaryDirectory } from '../../store/support.js'
import { t } from '../../support/tap.js'

t.test('an error on closing the file is not left unhandled', async t => {
  const { files } = poolTurns
  const { run } = files
  t.teardown(() => Reflect.deleteProperty(files, 'run'))
  async function* chunks() {
    yield 'rows'
  }
  const spillsAtOnce = {
    ...systemClock,
    after(_: number, spill: () => void) {
      spill()
      return () => {}
    },
  }
  const options = { aheadAfterMs: 0, directory: temporaryDirectory(t) }
  const list = readAhead(chunks(), options, spillsAtOnce)
  t.equal(Buffer.from((await list.next()).value ?? '').toString(), 'rows')

  // Closing is the only work that is left for the file.
  const closed = Promise.withResolvers<void>()
  files.run = async work => {
    await run.call(files, work)
    closed.resolve()
    throw new Error('EIO')
  }
  t.equal((await list.next()).done, true)
  await closed.promise
  // An unhandled rejection would fail the test by the next turn of the event loop.
  await setImmediate()
})
