// The undo of a deletion rebuilds networks from the history, so it must understand what every older release recorded.
import { COMMAND_VERSION, imageOf, Network } from '../../src/ledger/index.js'
import { checkState } from '../../src/store/index.js'
import { goldenLogs, readGoldenLog } from '../support/golden-log.js'
import { t } from '../support/tap.js'
import { EntryMaker, openStore, temporaryDirectory } from './support.js'

/** Higher than that of any process in the recorded logs. */
const PROCESS_START = 1000

t.test('a deletion in a recorded log is undone exactly, or the undo is refused', async t => {
  let restoredCount = 0
  for (const number of goldenLogs) {
    const { entries } = readGoldenLog(number)
    const directory = temporaryDirectory(t)
    const store = await openStore(t, directory)
    await store.apply(entries)
    const maker = new EntryMaker(store.appliedIndex(), PROCESS_START)
    const { term = 1, timeMs = 0 } = entries.at(-1) ?? {}
    const newestFirst = store.reads.changesBefore(null, 100_000)
    for (const { action, revision, entityId } of newestFirst) {
      if (action !== 'network.deleted' || store.reads.network(entityId) !== null) continue
      const undo = maker.command(
        { type: 'deletion.undo', revision },
        { version: COMMAND_VERSION, timeMs },
      )
      await store.apply([{ ...undo, term }])
      const network = store.reads.network(entityId)
      if (network === null) continue
      restoredCount += 1
      // The same revision may have removed the network's pool or DHCP scope first.
      const first = newestFirst.findLast(
        one => one.revision === revision && one.entity === 'network' && one.entityId === entityId,
      )
      t.same(
        { ...imageOf(Network, network), revision },
        { ...first?.before, revision },
        `log ${number}, revision ${revision}`,
      )
    }
    await store.close()
    t.same(checkState(directory).findings, [], `the state after log ${number} is consistent`)
  }
  t.ok(restoredCount >= 10, `${restoredCount} networks were restored`)
})
