// Tests that a serial, which waits in memory for the commit, is stored as if it had been written at once.
import type { Test } from 'tap'
import type { Command } from '../../src/ledger/index.js'
import { plantBugFor } from '../support/planted-bug.js'
import { t } from '../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  releaseAllocation,
  temporaryDirectory,
} from './support.js'

const zone = 'lab.example'
const named = (hostname: string): Command => createAllocation(1, { hostname })
const create: Command = { type: 'zone.create', name: zone, set: { networks: ['10.0.0.0/24'] } }
const refused = { type: 'transaction', steps: [named('b'), releaseAllocation(99)] } as Command
const edit = { type: 'zone.update', name: zone, set: { ttl: 77 }, ifRevision: null } as Command

/** The first of the commands has revision 4. */
async function serialAfterRestart(t: Test, commands: readonly Command[]) {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const log = new EntryMaker()
  const all = [genesis, createNetwork('10.0.0.0/24'), create, ...commands]
  await store.apply(all.map(command => log.command(command)))
  const inMemory = store.reads.zones().all()
  await store.close()
  const stored = (await openStore(t, directory)).reads.zones().all()
  t.strictSame(stored, inMemory)
  return stored[0]?.changed
}

t.test('the serial of the last change that stands is stored', async t => {
  plantBugFor(t, 'boom')
  const throwing = { type: 'bulk', steps: [named('b'), named('boom')] } as Command
  t.equal(await serialAfterRestart(t, [named('a'), named('b')]), 5)
  t.equal(await serialAfterRestart(t, [named('a'), refused]), 4)
  t.equal(await serialAfterRestart(t, [refused]), 3)
  t.equal(await serialAfterRestart(t, [named('a'), throwing]), 4)
  t.equal(await serialAfterRestart(t, [named('a'), edit]), 5)
})
