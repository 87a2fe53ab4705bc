// Zones on SQLite: their commands and results survive the encodings, and names are found as a scan finds them.

import { type Command, Ledger } from '../../src/ledger/index.js'
import { decodeCommand, encodeCommand } from '../../src/store/codec/command-codec.js'
import { decodeOutcome, encodeOutcome } from '../../src/store/codec/outcome-codec.js'
import { migrate } from '../../src/store/migrations/index.js'
import { openDatabase } from '../../src/store/open.js'
import { openSqliteRows } from '../ledger/open-sqlite-rows.js'
import { allocate, GENESIS, network, release, restore, World } from '../ledger/world.js'
import {
  deleteRecord,
  deleteZone,
  editZone,
  record,
  rename,
  zone,
} from '../ledger/zone-commands.js'
import { t } from '../support/tap.js'

t.test('names are found across pages, in the order of key and id', async t => {
  const names = [
    'A.corp.example',
    'x.a.corp.example',
    'b.corp.example.',
    'corp.example',
    'a.corp-x.example',
  ]
  const commands: Command[] = [
    GENESIS,
    network('10.0.0.0/16', { holdHours: 1 }),
    zone('corp.example', { networks: ['10.0.0.0/8'], tsigKey: 'k', tsigSecret: 's' }),
    editZone('corp.example', { secondaries: ['[::1]:54'] }),
    { type: 'transaction', steps: [zone('x'), deleteZone('x'), record('www', 'CNAME', 'a')] },
    ...Array.from({ length: 200 }, (_, n) => [
      allocate(1, { count: 1 }, { hostname: names[n % names.length] ?? null }),
      record(`n${n % 3}`, 'TXT', `${n}`),
    ]).flat(),
    ...[release(1), release(2), restore(2), rename(3, 'web'), rename(4, null), deleteRecord(5)],
    { ...record('split', 'TXT', ''), strings: '"a" "\\000b"', ttl: 0 },
  ]
  const [world, sqlite] = [new World(false), openSqliteRows()]
  const ledger = new Ledger(sqlite.rows)
  const outcomes = commands.map(command => {
    const request = world.request(command)
    world.apply(request)
    return ledger.execute(request, world)
  })
  t.ok(outcomes.every(({ ok }) => ok))
  t.strictSame(
    commands.map(command => decodeCommand(encodeCommand(command))),
    commands,
  )
  t.strictSame(
    outcomes.map(outcome => decodeOutcome(encodeOutcome(outcome))),
    outcomes,
  )
  t.strictSame(sqlite.image().zones, world.ledger.zones().all())
  const [actual, expected] = [sqlite.rows.names, world.rows.names]
  const ids = (rows: Iterable<{ id: number }>) => Array.from(rows, ({ id }) => id).join()
  for (const read of ['claimsNamed', 'claimsBelow', 'recordsNamed', 'recordsBelow'] as const)
    for (const key of ['example', 'example.corp', 'example.corp.a', 'example.corp.n1', 'web'])
      t.equal(ids(actual[read](key)), ids(expected[read](key)), `${read} ${key}`)
  const briefs = (names: typeof expected, key: string) =>
    names.briefsNamed(key).map(({ id, type, data, strings, ttl }) => [id, type, data, strings, ttl])
  for (const key of ['example.corp.n1', 'example.corp.www', 'example.corp.split', 'web'])
    t.strictSame(briefs(actual, key), briefs(expected, key), `briefsNamed ${key}`)
  t.equal([...actual.claimsNamed('example.corp.a')].length, 39)
  t.equal(ids(actual.recordPage(1, { afterId: 3, limit: 2 })), '4,6')
  t.equal(actual.recordCount(1), 201)
  t.strictSame(['www.corp.example', 'n1.corp.example'].map(actual.hasCname), [true, false])
  sqlite.close()
})

t.test('the migration gives the valid host names of an older state their key', async t => {
  const db = openDatabase(':memory:', { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db, 12)
  const insert = db.prepare(
    `INSERT INTO claims (network_id, vrf_id, family, first, last, kind, hostname, tags, status, allocated_ms, revision)
     VALUES (1, 1, 4, @ip, @ip, 0, @hostname, '[]', 0, 0, 1)`,
  )
  for (const [n, hostname] of ['Web.Corp.Example.', 'db', 'a b', '', null].entries())
    insert.run({ ip: Buffer.alloc(16, n), hostname })
  migrate(db)
  const keys = db.prepare('SELECT name_key FROM claims ORDER BY id').pluck().all()
  t.strictSame(keys, ['example.corp.web', 'db', null, null, null])
  db.close()
})
