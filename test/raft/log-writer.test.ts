// What the log writer leaves on disk.
import type { Write } from '../../src/raft/core/index.js'
import { DiskWatch } from '../../src/raft/disk-watch.js'
import { LogWriter } from '../../src/raft/log-writer.js'
import type { LoadedLog, SnapshotStore } from '../../src/raft/ports.js'
import { silentLog } from '../store/support.js'
import { MemoryDisk } from '../support/memory-log-store.js'
import { SimClock } from '../support/sim-clock.js'
import { t } from '../support/tap.js'
import { membershipOf } from './core/core-node.js'
import { entriesOf } from './core/messages.js'

t.test('an installed snapshot replaces the log before the install counts as complete', async t => {
  const disk = new MemoryDisk()
  const { store: logStore } = disk.open()
  const hardState = { term: 2, vote: 0, commit: 1 }
  await logStore.append({ hardState, entries: entriesOf([1, 1]), sync: true })
  const watch = new DiskWatch(
    { tickMs: 10, diskStallMs: 1_000 },
    { log: silentLog, metrics: {}, onChange: () => {} },
  )
  const clock = new SimClock().node()
  const writer = new LogWriter({ logStore, clock, metrics: {}, watch, onError: t.error })
  const logs: LoadedLog[] = []
  const noteLog = async (): Promise<void> => void logs.push(disk.loaded())
  const unused = () => Promise.reject(new Error('not used'))
  const store: SnapshotStore = {
    take: unused,
    receive: unused,
    install: noteLog,
    installed: noteLog,
  }
  const mark = { index: 9, term: 2, timeMs: 5 }
  const write: Write = {
    hardState: { ...hardState, commit: mark.index },
    snapshot: { ...mark, membership: membershipOf([1, 2, 3]) },
    entries: [],
    messages: [],
    mustSync: true,
    sequence: 1,
  }
  writer.install(write, { store, commit: hardState.commit }, () => {})
  await writer.settled()
  const [atInstall, atCompletion] = logs
  t.equal(atInstall?.entries.length, 2, 'the old log is kept until the state is replaced')
  t.same(atCompletion?.compacted, mark)
  t.same(atCompletion?.entries, [])
})
