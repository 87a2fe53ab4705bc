// Schema migrations: a database from an older release ends up identical to one that this release writes, and stays
// usable.

import { copyFileSync, cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { PREVIOUS_RELEASE } from '../../src/lib/index.js'
import { checkState } from '../../src/store/index.js'
import {
  lossesOfReverse,
  migrate,
  migrateBack,
  SCHEMA_VERSION,
} from '../../src/store/migrations/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { readGoldenLog } from '../support/golden-log.js'
import { t } from '../support/tap.js'
import {
  createNetwork,
  EntryMaker,
  neverAborted,
  openStore,
  temporaryDirectory,
  unpackHistory,
} from './support.js'

const FILE = join('state', '0-0', 'state.db')

/** Replays a recorded log and returns the data directory. */
async function replayed(log: number): Promise<string> {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  store.apply(readGoldenLog(log).entries)
  await store.close()
  return directory
}

/** The data directory of a recorded log, and what a migration of its data must arrive at. */
async function sourceOf(log: number) {
  const directory = await replayed(log)
  const fresh = contentOf(join(directory, FILE))
  const store = await openStore(t, directory)
  const hash = await store.scans.stateHash(neverAborted)
  const retention = store.reads.retentionStats()
  await store.close()
  return { directory, fresh, hash, retention }
}

const [ofLog1, ofLog2, ofLog9] = [await sourceOf(1), await sourceOf(2), await sourceOf(9)]

/** Makes a new data directory, in the current schema, whose data also fits the given older schema. */
function makeState(t: Test, schema: number) {
  const source = schema < 3 ? ofLog1 : schema < 13 ? ofLog2 : ofLog9
  const directory = temporaryDirectory(t)
  cpSync(source.directory, directory, { recursive: true })
  return { ...source, directory }
}

/** Copies the data into a new database with the given older schema. */
function writeAs(schema: number, from: string, to: string): void {
  const newer = openDatabase(from, { mode: 'write', cacheBytes: 1 << 20 })
  unpackHistory(newer)
  newer.close()
  const db = openDatabase(to, { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db, schema)
  db.prepare('ATTACH ? AS newer').run(from)
  for (const table of tablesOf(db)) {
    const columns = db.prepare(`SELECT name FROM pragma_table_info('${table}')`).pluck().all()
    db.exec(`DELETE FROM main.${table};
      INSERT INTO main.${table} (${columns}) SELECT ${columns} FROM newer.${table}`)
  }
  db.close()
}

function tablesOf(db: Database): string[] {
  const sql = "SELECT name FROM main.sqlite_schema WHERE type = 'table' ORDER BY name"
  return db.prepare<[], string>(sql).pluck().all() as unknown as string[]
}

/** The schema and all rows. History counts by its lines, because pruning moves the ends of blocks. */
function contentOf(path: string): unknown {
  const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
  db.exec('BEGIN')
  unpackHistory(db)
  // An index, which keeps entries of expired keys until their block goes. checkState compares it with the keys.
  if (tablesOf(db).includes('key_blocks')) db.exec('DELETE FROM key_blocks')
  const schema = db.prepare('SELECT type, name, sql FROM sqlite_schema ORDER BY name').raw().all()
  const rows = tablesOf(db).map(table => db.prepare(`SELECT * FROM ${table}`).raw().all())
  const version = db.pragma('user_version')
  db.close()
  return { schema, rows, version }
}

for (let schema = 1; schema < SCHEMA_VERSION; schema += 1) {
  t.test(`schema ${schema} migrates to the same content as a fresh database`, async t => {
    const { directory, fresh, hash, retention } = makeState(t, schema)
    const older = join(temporaryDirectory(t), 'older.db')
    writeAs(schema, join(directory, FILE), older)
    for (const suffix of ['', '-wal', '-shm']) {
      rmSync(join(directory, `${FILE}${suffix}`), { force: true })
    }
    copyFileSync(older, join(directory, FILE))
    t.throws(() => checkState(directory), /start the daemon once, then check/)
    const migrated = await openStore(t, directory)
    t.strictSame(await migrated.scans.stateHash(neverAborted), hash)
    t.strictSame(migrated.reads.retentionStats(), retention)
    await migrated.close()
    t.strictSame(contentOf(join(directory, FILE)), fresh)
    t.strictSame(checkState(directory).findings, [])

    const reopened = await openStore(t, directory)
    const { count } = retention.changes
    // 99 is the sending node's start count: high, so that the command belongs to a new session.
    reopened.apply([
      new EntryMaker(reopened.appliedIndex(), 99).command(createNetwork('172.16.0.0/12')),
    ])
    t.equal(reopened.reads.retentionStats().changes.count, count + 1)
  })
}

t.test('migrating twice changes nothing', async t => {
  const db = openDatabase(':memory:', { mode: 'create', cacheBytes: 1 << 20 })
  migrate(db)
  const before = db.serialize()
  migrate(db)
  t.strictSame(db.serialize(), before)
  db.close()
})

// Log 19 has the previous release's command version, so its rows must fit that release's schema.
t.test('the reverse gives the older schema and the same rows', async t => {
  const { schema } = PREVIOUS_RELEASE
  const path = join(await replayed(19), FILE)
  const older = join(temporaryDirectory(t), 'older.db')
  writeAs(schema, path, older)
  const db = openDatabase(path, { mode: 'write', cacheBytes: 1 << 20 })
  t.strictSame(lossesOfReverse(db, schema), [])
  migrateBack(db, schema)
  db.close()
  t.strictSame(contentOf(path), contentOf(older))
})
