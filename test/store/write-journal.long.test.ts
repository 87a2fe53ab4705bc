// Tests that taking back a command leaves exactly what the commands before it wrote, however the log is cut.

import type { Test } from 'tap'
import type { ApplyEntry } from '../../src/raft/index.js'
import { connect } from '../../src/store/open.js'
import { WriteJournal } from '../../src/store/write-journal.js'
import { isDeep } from '../support/depth.js'
import { goldenLogs, readGoldenLog } from '../support/golden-log.js'
import { plantBug } from '../support/planted-bug.js'
import { t } from '../support/tap.js'
import { neverAborted, openStore, temporaryDirectory } from './support.js'

/** A multiple of no batch size here, and long enough for a savepoint to be renewed between two throws. */
const THROW_EVERY = 101
/** Each throw loads the memory again, which takes long in a large state. */
const ENTRIES_MAX = 420

t.setTimeout(600_000)

/** @param throwsMax how often each chosen entry throws; after two it is refused */
async function replay(
  t: Test,
  entries: readonly ApplyEntry[],
  batch: number,
  throwsMax: number,
  directory = ':memory:',
) {
  const store = await openStore(t, directory)
  const throws = new Map<number, number>()
  const removeBug = plantBug(t, () => {
    const index = store.appliedIndex()
    const count = throws.get(index) ?? 0
    if (index % THROW_EVERY < THROW_EVERY - 3 || count === throwsMax) return null
    throws.set(index, count + 1)
    return new Error('planted')
  })
  const refused: number[] = []
  store.onApplied(requests => {
    for (const { outcome } of requests)
      if (!outcome.ok && outcome.refusal.code === 'internal-error') refused.push(outcome.revision)
  })
  for (let at = 0; at < entries.length; at += batch)
    await store.apply(entries.slice(at, at + batch))
  removeBug()
  const { hash } = await store.scans.stateHash(neverAborted)
  await store.close()
  return { hash, refused, thrownCount: throws.size }
}

// The logs are only workloads here, and golden-log.long.test.ts replays each of them in CI.
for (const number of isDeep ? goldenLogs : goldenLogs.slice(-1))
  t.test(`planted throws leave equal states whatever the batches, in log ${number}`, async t => {
    const entries = readGoldenLog(number).entries.slice(0, ENTRIES_MAX)
    const unharmed = await replay(t, entries, 64, 0)
    const healed = await replay(t, entries, 64, 1)
    t.ok(healed.thrownCount > 0)
    t.equal(healed.hash, unharmed.hash, 'a command that throws once leaves no trace')
    const single = await replay(t, entries, 1, 2)
    t.ok(single.refused.length > healed.refused.length)
    for (const batch of [7, 1000])
      t.strictSame(await replay(t, entries, batch, 2), single, `batches of ${batch}`)
  })

t.test('so they do on disk, where a savepoint outlasts its batch', async t => {
  const { entries } = readGoldenLog(9)
  const onDisk = await replay(t, entries, 7, 2, temporaryDirectory(t))
  t.strictSame(onDisk, await replay(t, entries, 1, 2))
})

t.test('a command with more writes than are recorded is kept or undone whole', async t => {
  const db = connect(':memory:')
  t.teardown(() => db.close())
  db.exec('CREATE TABLE items (command INTEGER); BEGIN')
  const journal = new WriteJournal(db)
  const insert = db.prepare('INSERT INTO items VALUES (?)')
  const commands = [3, 500, 3, 500, 3]
  for (const [command, writes] of commands.entries()) {
    journal.begin()
    for (let count = 0; count < writes; count++) insert.run(command)
    if (command === 1 || command === 4) journal.undo()
  }
  const counts = db.prepare('SELECT command, count(*) FROM items GROUP BY command').raw().all()
  t.strictSame(counts, [
    [0, 3],
    [2, 3],
    [3, 500],
  ])
})
