// The search index of a large state is built without a query; that of a small one is not.
import { existsSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import type { Test } from 'tap'
import type { Command } from '../../../src/ledger/index.js'
import { searchIndexFile } from '../../../src/store/directory-layout.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  temporaryDirectory,
} from '../support.js'
import { installSnapshot } from './install-snapshot.js'

const LARGE = 20_000
const uid = '5f0c1a2b3c4d'
const step = { type: 'allocation.create', vrf: 'default', place: { ip: '10.200.0.1' } }
const anImport: readonly Command[] = [
  {
    ...{ type: 'import.create', uid, name: null, about: '{}', partCount: 1, stepCount: 1 },
    ...{ rows: '', steps: JSON.stringify([{ row: 0, command: step }]) },
  },
  { type: 'import.apply', uid },
  { type: 'import.advance', uid, part: 0, step: 0 },
]

async function openNode(t: Test, directory = temporaryDirectory(t)) {
  const clock = new SimClock()
  const store = await openStore(t, directory, {}, { clock: clock.node() })
  const hasIndex = () => existsSync(searchIndexFile(directory))
  return {
    store,
    directory,
    /** The index is on disk by the time that the store has closed, if its thread was given any work. */
    async beginsIndex(): Promise<boolean> {
      // The search index sets its timer from a promise.
      await setImmediate()
      await clock.run(5000)
      await store.close()
      return hasIndex()
    },
  }
}

async function filledNode(t: Test, count: number, last: readonly Command[] = []) {
  const node = await openNode(t)
  const entries = new EntryMaker()
  const allocations = Array.from({ length: count }, () => createAllocation(1))
  const commands = [genesis, createNetwork('10.0.0.0/8'), ...allocations, ...last]
  node.store.apply(commands.map(command => entries.command(command)))
  return node
}

for (const count of [10, LARGE]) {
  const isLarge = count === LARGE
  t.test(`with ${count} addresses the index ${isLarge ? 'begins by itself' : 'waits'}`, async t => {
    const source = await filledNode(t, count)
    const follower = await openNode(t)
    await installSnapshot(source.store, follower.store)
    t.equal(await follower.beginsIndex(), isLarge, 'after a snapshot')
    t.equal(await source.beginsIndex(), false, 'single allocations never pay for it unasked')
    t.equal(await (await openNode(t, source.directory)).beginsIndex(), isLarge, 'after a start')
    const importer = await filledNode(t, count, anImport)
    t.equal(await importer.beginsIndex(), isLarge, 'after an import')
  })
}
