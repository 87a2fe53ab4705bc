// The check reads the history newest first and forgets each entity at its creation. These histories have a valid hash
// chain, as if a faulty program had written them, so only the comparison of their contents can find the fault.
import type { Change, Image } from '../../../src/ledger/index.js'
import { checkHistory } from '../../../src/store/check/check-history.js'
import { Findings } from '../../../src/store/check/findings.js'
import { IdSet } from '../../../src/store/check/id-set.js'
import { digestOf } from '../../../src/store/check/image-digest.js'
import { openSerializedDatabase } from '../../../src/store/open.js'
import { emptyImage } from '../../../src/store/open-state.js'
import { ChangeRows } from '../../../src/store/tables/change-rows.js'
import { readState } from '../../../src/store/tables/state-row.js'
import { t } from '../../support/tap.js'

type Step = readonly [id: number, before: Image | null, after: Image | null]

const A = { name: 'a' }
const B = { name: 'b' }
const GAP = 'does not begin where the one before it ended.'

function changeOf([entityId, before, after]: Step, revision: number): Change {
  const origin = { actor: 'alice', clientAddress: null, userAgent: null }
  return {
    revision,
    n: 0,
    timeMs: revision,
    origin,
    action: 'network.updated',
    entity: 'network',
    entityId,
    before,
    after,
  }
}

/** The steps become changes of networks, with revisions from 1. No network has a row. */
function findingsOf(steps: readonly Step[], { pruned = 0, sql = '' } = {}): string[] {
  const db = openSerializedDatabase(emptyImage(), 1 << 20)
  const state = readState(db)
  const changes = new ChangeRows(db, state)
  for (const step of steps) changes.add(changeOf(step, ++state.appliedIndex))
  changes.flush()
  changes.prune({ beforeMs: 0, excess: pruned, limit: pruned })
  db.exec(sql)
  const findings = new Findings()
  checkHistory(db, state, findings)
  db.close()
  return findings.list.map(({ message }) => message)
}

const lifeOf = (id: number): Step[] => [
  [id, null, A],
  [id, A, null],
]
/** 400 changes, which fill four blocks. */
const others = Array.from({ length: 200 }, (_, index) => lifeOf(100 + index)).flat()

t.test('an entity may be deleted and created again', async t => {
  t.strictSame(findingsOf([...lifeOf(1), ...others, ...lifeOf(1)]), [])
})

for (const pruned of [0, 1]) {
  t.test(`gaps are found across blocks, with ${pruned} changes pruned`, async t => {
    const between = (last: Image | null, next: Image | null) =>
      findingsOf([[1, null, A], [1, A, last], ...others, [1, next, A], [1, A, null]], { pruned })
    t.strictSame(between(B, B), [])
    t.strictSame(between(A, B), [`Change 403.0 of network 1 ${GAP}`])
    t.strictSame(between(null, A), [`Change 403.0 of network 1 ${GAP}`], 'changed after deletion')
    t.strictSame(
      between(A, null),
      [`The change of network 1 after Change 2.0 ${GAP}`],
      'created twice',
    )
  })
}

t.test('a creation may be missing only after pruning', async t => {
  const steps: Step[] = [...others, [1, A, null]]
  t.strictSame(findingsOf(steps), [`Change 401.0 of network 1 ${GAP}`])
  t.strictSame(findingsOf(steps, { pruned: 150 }), [])
})

t.test('a row is compared with its newest change only', async t => {
  t.strictSame(findingsOf([[1, null, A], [1, A, B], ...others]), [
    'network 1 is missing; Change 2.0 left it.',
  ])
})

t.test('of too many findings, the oldest are listed, in order', async t => {
  const ids = Array.from({ length: 150 }, (_, index) => index + 1)
  t.strictSame(
    findingsOf(ids.map(id => [id, null, A])),
    ids.slice(0, 100).map(id => `network ${id} is missing; Change ${id}.0 left it.`),
  )
})

t.test('missing, wrong and extra rows of network_changes are found', async t => {
  const sql = `DELETE FROM network_changes WHERE position = 5 * 4096;
    UPDATE network_changes SET network_id = 1 WHERE position = 7 * 4096;
    INSERT INTO network_changes VALUES (1, 1), (9 * 4096 + 1, 1), (500 * 4096, 1)`
  t.strictSame(
    findingsOf(others, { sql }),
    ['0.1', '5.0', '7.0', '9.1', '500.0'].map(
      at => `Table network_changes is wrong about Change ${at}.`,
    ),
  )
})

t.test('damage is found in the first, a middle and the last block', async t => {
  const damages = [
    ['DELETE FROM change_blocks', /does not follow|history ends with/],
    ['UPDATE change_blocks SET previous_hash = hash', /does not follow/],
    ['UPDATE change_blocks SET hash = previous_hash', /does not match its hash/],
    ['UPDATE change_blocks SET first_ms = 0', /lists other times/],
    ['UPDATE change_blocks SET line_count = 99', /holds other lines/],
    ['UPDATE change_blocks SET lines = substr(lines, 2)', /is damaged/],
  ] as const
  for (const [statement, message] of damages) {
    for (const last of [100, 200, 400]) {
      const sql = `${statement} WHERE last = ${last} * 4096`
      t.match(findingsOf(others, { sql }).join('\n'), message, sql)
    }
  }
})

t.test('similar values have different digests', async t => {
  const scalars = [
    null,
    true,
    false,
    0,
    1,
    -1,
    0.5,
    2 ** 32,
    '',
    '1',
    '0.5',
    'a',
    'a\0',
    'ab',
    'ba',
    'abc',
    'š',
  ]
  const values = [...scalars, [], {}, [[]]].flatMap(a =>
    scalars.flatMap(b => [
      [a, b],
      [[a, b]],
      { a, b },
      { b, a },
      { a, c: b },
      { a: { a }, b },
      { a: { a, b } },
    ]),
  )
  t.equal(new Set(values.map(digestOf)).size, values.length)
  t.equal(digestOf(JSON.parse(JSON.stringify(values))), digestOf(values))
})

t.test('an IdSet tells all ids apart, including invalid ones', async t => {
  const ids = [...Array(20_000).keys(), 2 ** 24, 2 ** 32, 2 ** 53, -1, 0.5]
  const set = new IdSet()
  t.ok(ids.every(id => set.add(id)))
  t.notOk(ids.some(id => set.add(id)))
})
