// Runs the log store contract tests against the in-memory store, and tests its simulated crashes.

import { testLogStore } from '../support/log-store-suite.js'
import { MemoryDisk } from '../support/memory-log-store.js'
import { t } from '../support/tap.js'

testLogStore(t, () => {
  const disk = new MemoryDisk()
  return { open: async () => disk.open() }
})

t.test('a crash loses the write in progress and any hard state that was not synced', async t => {
  // Each disk operation completes only when the test calls its callback.
  const pendingIo: (() => void)[] = []
  const disk = new MemoryDisk(callback => pendingIo.push(callback))
  const { store } = disk.open()
  const synced = store.append({
    hardState: { term: 1, vote: 1, commit: 0 },
    entries: [],
    sync: true,
  })
  pendingIo.shift()?.()
  await synced
  const unsynced = store.append({
    hardState: { term: 1, vote: 1, commit: 4 },
    entries: [],
    sync: false,
  })
  pendingIo.shift()?.()
  await unsynced
  void store.append({ hardState: { term: 2, vote: 0, commit: 4 }, entries: [], sync: true })
  disk.crash()
  for (const complete of pendingIo) complete()
  t.same(disk.open().loaded.hardState, { term: 1, vote: 1, commit: 0 })
})

t.test('overlapping calls throw', async t => {
  const disk = new MemoryDisk(() => {})
  const { store } = disk.open()
  void store.read(1, 1)
  t.throws(() => store.read(1, 1), { message: 'calls to the log store never overlap' })
})
