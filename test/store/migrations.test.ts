// A state that an older program wrote becomes what this one would have written, whole, and goes on from there.
import { copyFileSync, cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { checkState } from '../../src/store/index.js'
import { migrate, SCHEMA_VERSION } from '../../src/store/migrations/index.js'
import { type Database, openDatabase } from '../../src/store/open.js'
import { readGoldenLog } from '../support/golden-log.js'
import { createNetwork, EntryMaker, never, openStore, temporaryDirectory } from './support.js'

const FILE = join('state', '0-0', 'state.db')

/** A state with a long history in it. */
async function replayed(log: 1 | 2): Promise<string> {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  store.apply(readGoldenLog(log).entries)
  await store.close()
  return directory
}

const [firstLog, secondLog] = [await replayed(1), await replayed(2)]

/** It holds only what there was when that schema was written. */
function makeState(t: Test, schema: number): string {
  const directory = temporaryDirectory(t)
  cpSync(schema < 3 ? firstLog : secondLog, directory, { recursive: true })
  return directory
}

/** Writes the state as a program of that schema would have. */
function writeAs(schema: number, from: string, to: string): void {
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

/** Every definition and every row. */
function contentOf(path: string): unknown {
  const db = openDatabase(path, { mode: 'read', cacheBytes: 1 << 20 })
  const schema = db.prepare('SELECT type, name, sql FROM sqlite_schema ORDER BY name').raw().all()
  const rows = tablesOf(db).map(table => db.prepare(`SELECT * FROM ${table}`).raw().all())
  const version = db.pragma('user_version')
  db.close()
  return { schema, rows, version }
}

for (let schema = 1; schema < SCHEMA_VERSION; schema += 1) {
  t.test(`a state of schema ${schema} ends with the content of one made afresh`, async t => {
    const directory = makeState(t, schema)
    const fresh = contentOf(join(directory, FILE))
    const store = await openStore(t, directory)
    const hash = await store.scans.stateHash(never)
    const kept = store.reads.kept()
    await store.close()

    const older = join(temporaryDirectory(t), 'older.db')
    writeAs(schema, join(directory, FILE), older)
    for (const suffix of ['', '-wal', '-shm']) {
      rmSync(join(directory, `${FILE}${suffix}`), { force: true })
    }
    copyFileSync(older, join(directory, FILE))
    t.throws(() => checkState(directory), /start the daemon once, then check/)
    const again = await openStore(t, directory)
    t.strictSame(await again.scans.stateHash(never), hash)
    t.strictSame(again.reads.kept(), kept)
    await again.close()
    t.strictSame(contentOf(join(directory, FILE)), fresh)
    t.strictSame(checkState(directory).findings, [])

    const onward = await openStore(t, directory)
    const { count } = kept.changes
    onward.apply([
      new EntryMaker(onward.appliedIndex(), 99).command(createNetwork('172.16.0.0/12')),
    ])
    t.equal(onward.reads.kept().changes.count, count + 1)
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
