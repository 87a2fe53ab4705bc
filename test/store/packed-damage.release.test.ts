// Damaged blocks of history, and the packing of what an older program wrote.
import { cpSync, existsSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { deflateSync, inflateSync } from 'node:zlib'
import type { Test } from 'tap'
import { checkState } from '../../src/store/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { ChangePacker } from '../../src/store/tables/change-packer.js'
import { readState } from '../../src/store/tables/state-row.js'
import { t } from '../support/tap.js'
import { assertDamageFound, dataDirectoryAfter, STATE_FILE } from './check/damaged-state.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  neverAborted,
  openStore,
  temporaryDirectory,
  unpackHistory,
} from './support.js'

const REVISIONS = 1350
const valid = await dataDirectoryAfter(t, [
  genesis,
  createNetwork('10.0.0.0/16'),
  ...Array.from({ length: REVISIONS - 2 }, () => createAllocation(1)),
])
const { stateHash } = checkState(valid)
/** Genesis makes two changes, so this block has revisions 100 to 199. */
const SECOND_BLOCK = 'WHERE last = 199 * 4096'

function withState<T>(directory: string, work: (db: Database) => T): T {
  const db = openDatabase(join(directory, STATE_FILE), { mode: 'write', cacheBytes: 1 << 20 })
  try {
    return work(db)
  } finally {
    db.close()
  }
}

function editedCopy(t: Test, edit: (db: Database) => void): string {
  const directory = temporaryDirectory(t)
  cpSync(valid, directory, { recursive: true })
  withState(directory, edit)
  return directory
}

function editBlock(t: Test, edit: (lines: Buffer) => Buffer): string {
  return editedCopy(t, db => {
    const lines = db.prepare(`SELECT lines FROM change_blocks ${SECOND_BLOCK}`).pluck().get()
    db.prepare(`UPDATE change_blocks SET lines = ? ${SECOND_BLOCK}`).run(edit(lines as Buffer))
  })
}

const looseCountOf = (directory: string) =>
  withState(directory, db => db.prepare('SELECT count(*) FROM changes').pluck().get())

t.test('a damaged block is named by readers and by the check, and the rest works', async t => {
  const directory = editBlock(t, lines => lines.fill(7, 200, 201))
  const message = 'The block of Changes 100.0 to 199.0 is damaged.'
  t.match(checkState(directory), { ok: false, findings: [{ area: 'chain', message }] })
  const store = await openStore(t, directory)
  const after = (revision: number) => store.reads.changesAfter({ revision, n: 0 }, 10)
  t.throws(() => after(150), { name: 'DamagedHistoryError', message })
  t.equal(after(89).length, 10)
  t.equal(after(199).length, 10)
  t.equal(store.historyAt(150), null)
  t.not((await store.scans.stateHash(neverAborted)).hash, stateHash)
  store.apply([new EntryMaker(REVISIONS, 2).command(createAllocation(1))])
  t.equal(after(REVISIONS).length, 1)
})

t.test('the figures for the status and the metrics survive damage in the oldest block', async t => {
  const directory = editedCopy(t, db => db.exec("UPDATE change_blocks SET lines = x'00'"))
  const store = await openStore(t, directory)
  t.same(store.reads.retentionStats().changes, { count: REVISIONS + 1, oldestMs: null })
})

t.test('the check finds a block whose lines were edited', async t => {
  const directory = editBlock(t, lines =>
    deflateSync(inflateSync(lines).toString().replace('alice', 'mallory')),
  )
  t.match(checkState(directory).findings, [{ message: /100\.0 to 199\.0 does not match its hash/ }])
})

t.test('the check finds edits of what is kept beside the lines', async t => {
  const update = (set: string) => `UPDATE change_blocks SET ${set} ${SECOND_BLOCK}`
  for (const [sql, message] of [
    [update('hash = zeroblob(32)'), /100\.0 to 199\.0 does not match its hash/],
    [update('previous_hash = zeroblob(32)'), /^Change 100\.0 does not follow/],
    [update('first = first + 1'), /100\.1 to 199\.0 holds other lines/],
    [update('line_count = 99'), /100\.0 to 199\.0 holds other lines/],
    [update('first_ms = 0'), /100\.0 to 199\.0 lists other times/],
    [update(`times = '{}'`), /100\.0 to 199\.0 lists other times/],
    [`DELETE FROM change_blocks ${SECOND_BLOCK}`, /^Change 200\.0 does not follow .* \(99\.0\)/],
    ['DELETE FROM network_changes', /network_changes is wrong about Change 2\.0/],
    ['INSERT INTO network_changes VALUES (9, 1)', /network_changes is wrong about Change 0\.9/],
  ] as const)
    assertDamageFound(t, valid, { sql, area: 'chain', message })
})

t.test('loose history is packed at the start, and the file shrinks', async t => {
  const directory = editedCopy(t, unpackHistory)
  const bytes = statSync(join(directory, STATE_FILE)).size
  await (await openStore(t, directory)).close()
  t.equal(looseCountOf(directory), 51)
  t.ok(statSync(join(directory, STATE_FILE)).size < bytes * 0.75)
  t.match(checkState(directory), { ok: true, stateHash })
})

t.test('packing that was cut off is sound, and goes on at the next start', async t => {
  const directory = editedCopy(t, db => {
    unpackHistory(db)
    new ChangePacker(db, readState(db)).packLooseAfter(-1, 250)
  })
  const halfCopy = join(directory, `${STATE_FILE}.packed`)
  writeFileSync(halfCopy, 'half')
  t.equal(looseCountOf(directory), 1151)
  t.match(checkState(directory), { ok: true, stateHash })
  await (await openStore(t, directory)).close()
  t.equal(looseCountOf(directory), 51)
  t.notOk(existsSync(halfCopy))
  t.match(checkState(directory), { ok: true, stateHash })
})

t.test('a chain that was broken before opens, and the check says the same of it', async t => {
  for (const revision of [1, 100, 150, REVISIONS - 3, REVISIONS]) {
    for (const edit of [
      `UPDATE changes SET line = replace(line, '.created', '.updated')`,
      `UPDATE changes SET line = 'x' || char(10)`,
      'UPDATE changes SET hash = zeroblob(32)',
      'UPDATE changes SET position = position + 9',
      'DELETE FROM changes',
    ]) {
      const sql = `${edit} WHERE position = ${revision} * 4096 + ${revision === 1 ? 1 : 0}`
      const directory = editedCopy(t, db => {
        unpackHistory(db)
        db.exec(sql)
      })
      const before = checkState(directory)
      await (await openStore(t, directory)).close()
      t.equal(before.ok, false, sql)
      t.strictSame(checkState(directory), before, sql)
      t.ok(Number(looseCountOf(directory)) < 200, sql)
    }
  }
})
