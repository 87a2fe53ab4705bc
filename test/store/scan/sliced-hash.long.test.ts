// The hash that nodes compare reads one slice of the history, and a pass over all slices finds damage anywhere.
import { deflateSync, inflateSync } from 'node:zlib'
import type { StateSlice } from '../../../src/lib/index.js'
import { type Database, openSerializedDatabase } from '../../../src/store/open.js'
import { IN_MEMORY } from '../../../src/store/open-state.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { hashState, type StateHash } from '../../../src/store/scan/state-hash.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStoreAsItIs,
  releaseAllocation,
  unpackHistory,
} from '../support.js'

const ROWS = 35
const LEASES = 160

function hashOf(db: Database, before: StateSlice['before']): Required<StateHash> {
  const hashing = hashState(db, { rows: ROWS, before })
  for (;;) {
    const step = hashing.next()
    if (step.done) return step.value as Required<StateHash>
  }
}

function startsOfPass(db: Database): StateSlice['before'][] {
  const starts: StateSlice['before'][] = []
  let before: StateSlice['before'] = {}
  do {
    starts.push(before)
    before = hashOf(db, before).slice.next
  } while (before.changes !== undefined)
  return starts
}

t.test('slices of a history with three blocks and a loose tail', async t => {
  const store = await openStoreAsItIs(t, IN_MEMORY)
  const log = new EntryMaker()
  const commands = [genesis, createNetwork('10.0.0.0/16')]
  for (let id = 1; id <= LEASES; id++) commands.push(createAllocation(1), releaseAllocation(id))
  await store.apply(commands.map(command => log.command(command)))
  const image = store.serialize()
  const copy = (): Database => {
    const db = openSerializedDatabase(image, 1 << 20)
    t.teardown(() => void db.close())
    db.function('edited', (lines: Buffer) =>
      deflateSync(inflateSync(lines).toString().replace('allocation', 'allocatioN')),
    )
    return db
  }
  const starts = startsOfPass(copy())
  const passOf = (db: Database) => starts.map(before => hashOf(db, before))
  const intact = passOf(copy())
  const differing = (db: Database) => passOf(db).filter(({ hash }, at) => hash !== intact[at]?.hash)
  const isDamaged = ({ slice }: Required<StateHash>) => slice.damagedPosition !== null
  t.equal(starts.length, Math.ceil(LEASES / ROWS))
  t.notOk(intact.some(isDamaged))

  const unpacked = copy()
  unpackHistory(unpacked)
  t.same(differing(unpacked), [], 'the packing of blocks makes no difference')
  unpacked.exec(
    "UPDATE changes SET line = line || ' ' WHERE position = (SELECT min(position) FROM changes)",
  )
  t.equal(differing(unpacked).length, 1, 'only one slice reads the oldest line')

  for (const id of [1, LEASES - ROWS, LEASES - ROWS + 1, LEASES]) {
    const db = copy().exec(`UPDATE past_allocations SET hostname = 'other' WHERE id = ${id}`)
    t.equal(differing(db).length, 1, `exactly one slice reads past allocation ${id}`)
  }
  t.equal(
    differing(copy().exec('UPDATE networks SET revision = 9')).length,
    starts.length,
    'every slice covers live data',
  )
  t.not(differing(copy().exec('UPDATE network_changes SET network_id = 9')).length, 0)

  const blockEdits = [
    'lines = edited(lines)',
    "lines = x'00'",
    'hash = zeroblob(32)',
    'previous_hash = hash',
    'first_ms = 1',
  ]
  const lineEdits = ["line = line || ' '", 'hash = zeroblob(32)', 'position = position + 1']
  for (const [table, key, edits] of [
    ['change_blocks', 'last', blockEdits],
    ['changes', 'position', lineEdits],
  ] as const)
    for (const statement of [
      `DELETE FROM ${table}`,
      ...edits.map(edit => `UPDATE ${table} SET ${edit}`),
    ])
      for (const end of ['min', 'max']) {
        const sql = `${statement} WHERE ${key} = (SELECT ${end}(${key}) FROM ${table})`
        t.ok(differing(copy().exec(sql)).some(isDamaged), sql)
      }

  for (const limit of [150, 1000]) {
    const db = copy().exec('BEGIN')
    const rows = new SqliteRows(db)
    rows.pruneChanges({ beforeMs: 0, excess: limit, limit })
    rows.flush()
    const pass = passOf(db)
    t.notOk(pass.some(isDamaged), `pruning up to ${limit} changes is not damage`)
    t.equal(pass[3]?.slice.next.changes, undefined, 'a pruned slice ends the pass')
  }
})
