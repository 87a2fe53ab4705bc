// Exactly the stored idempotency keys are found, whatever is pruned, capped, rolled back, migrated or half loaded.

import { checkKeys } from '../../src/store/check/check-keys.js'
import { Findings } from '../../src/store/check/findings.js'
import { encodeOutcome } from '../../src/store/codec/outcome-codec.js'
import { fingerprintOf } from '../../src/store/keys/key-entries.js'
import { migrate } from '../../src/store/migrations/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { IdempotencyRows } from '../../src/store/tables/idempotency-rows.js'
import { readState } from '../../src/store/tables/state-row.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'

const refusal = { code: 'idempotency-key-reused' } as const
const outcome = { revision: 1, originalRevision: 1, ok: false, refusal } as const
const rowsOf = (db: Database) => new IdempotencyRows(db, readState(db))

/** As 1.2 stored them: `old-N` at the time N. */
function withOldKeys(count: number): Database {
  const db = openDatabase(':memory:', { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db, 15)
  db.prepare(
    `WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?)
     INSERT INTO idempotency SELECT 'old-' || n, 'r', n, ? FROM numbers`,
  ).run(count, encodeOutcome(outcome))
  migrate(db)
  return db
}

function findingsOf(db: Database): string[] {
  const findings = new Findings()
  checkKeys(db, findings)
  return findings.list.map(({ message }) => message)
}

t.test(
  'a key of an earlier release is found by the first request, however much is loaded',
  async t => {
    const db = withOldKeys(90_000)
    for (const slices of [0, 1, 3])
      for (const n of [1, 45_000, 90_000, 90_001]) {
        const rows = rowsOf(db)
        for (let slice = 0; slice < slices; slice++) t.equal(rows.index.loadSlice(), slice < 2)
        t.equal(rows.record(`old-${n}`)?.timeMs, n > 90_000 ? undefined : n)
      }
  },
)

t.test('the index agrees with the table, and is pruned with it', async t => {
  const random = seededRandom(1)
  const below = (limit: number) => Math.floor(random() * limit)
  const db = withOldKeys(500)
  const stored = db
    .prepare<[], [string, number]>('SELECT scope_hash, time_ms FROM idempotency')
    .raw()
  const keys = Array.from({ length: 4000 }, (_, n) => `old-${n}`)
  let [rows, timeMs] = [rowsOf(db), 10_000]
  for (let round = 0; round < 40; round++) {
    db.exec('BEGIN; SAVEPOINT command')
    if (below(3) === 0) rows.prune({ beforeMs: timeMs - 100, excess: 0, limit: below(2000) })
    if (below(6) === 0) {
      timeMs -= below(500)
      rows.capTimes(timeMs)
    }
    for (let count = below(900); count > 0; count--) {
      const scopeHash = keys[below(keys.length)] as string
      timeMs += below(2)
      if (rows.record(scopeHash) === null)
        rows.save({ scopeHash, requestHash: 'r', timeMs, outcome })
    }
    if (below(4) === 0) db.exec('ROLLBACK TO command')
    rows.flush()
    const isKilled = below(8) === 0
    db.exec(isKilled ? 'ROLLBACK' : 'COMMIT')
    if (isKilled) rows = rowsOf(db)
    const times = new Map(stored.all())
    const wrong = keys.filter(key => rows.record(key)?.timeMs !== times.get(key))
    t.same([...wrong, ...findingsOf(db)], [], `round ${round}`)
  }
  rows.prune({ beforeMs: timeMs * 2, excess: 0, limit: keys.length })
  rows.flush()
  t.equal(db.prepare('SELECT count(*) FROM key_blocks').pluck().get(), 0)
})

t.test('keys with one fingerprint are told apart', async t => {
  const rows = rowsOf(withOldKeys(1))
  t.equal(fingerprintOf('costarring'), fingerprintOf('liquid'))
  rows.save({ scopeHash: 'liquid', requestHash: 'r', timeMs: 5, outcome })
  t.equal(rows.record('costarring'), null)
  rows.save({ scopeHash: 'costarring', requestHash: 'r', timeMs: 6, outcome })
  t.same([rows.record('liquid')?.timeMs, rows.record('costarring')?.timeMs], [5, 6])
})

t.test('the check finds a key that is stored twice, or not indexed', async t => {
  const db = withOldKeys(1)
  db.exec(`INSERT INTO idempotency VALUES ('old-1', 'r', 7, x'00')`)
  t.match(findingsOf(db), [/missing from its index/, /stored twice/])
})
