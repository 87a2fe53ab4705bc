// No statement of the state or the search index is compiled twice. SQLite itself is asked, through a small extension,
// so this holds for whichever version the driver brings.
import { execFileSync, spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import type { Test } from 'tap'
import { Store } from '../../src/store/index.js'
import { withOpaqueParameters } from '../../src/store/opaque-parameters.js'
import { connect, type Database } from '../../src/store/open.js'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { retryWhileBusy } from './search-index/retry-while-busy.js'
import { variedCommands } from './search-index/varied-commands.js'
import { EntryMaker, membership, neverAborted, silentLog, temporaryDirectory } from './support.js'

const canCompile = process.platform === 'linux' && spawnSync('cc', ['-v']).status === 0
const skip = !canCompile && 'cc is not installed'
const require = createRequire(import.meta.url)

type Prepared = { readonly db: Database; readonly sql: string }

function compileExtension(t: Test): string {
  const library = join(temporaryDirectory(t), 'compiled-again.so')
  const headers = join(dirname(require.resolve('better-sqlite3/package.json')), 'deps', 'sqlite3')
  const source = join(projectRoot(), 'test', 'store', 'compiled-again.c')
  execFileSync('cc', ['-shared', '-fPIC', '-I', headers, '-o', library, source])
  return library
}

/** Whether running the statement compiles it again. `EXPLAIN` has the same planner, and changes no row. */
function isCompiledAgain(db: Database, sql: string): boolean {
  const statement = db.prepare(`EXPLAIN ${sql}`)
  const outsideTexts = sql.replace(/'[^']*'|--.*/g, '')
  const values = [...outsideTexts.matchAll(/\?/g)].map(() => 1)
  const named = [...outsideTexts.matchAll(/[@:]([a-z]\w*)/g)].map(([, name]) => [name, 1])
  const askSqlite = db.prepare('SELECT compiled_again()').pluck()
  askSqlite.get()
  statement.get(...values, Object.fromEntries(named))
  return Boolean(askSqlite.get())
}

/** Notes what any of our connections prepares, until the test ends. */
function notePrepared(t: Test): Prepared[] {
  const sample = connect(':memory:')
  const connection: Database = Object.getPrototypeOf(sample)
  sample.close()
  const { prepare } = connection
  const prepared: Prepared[] = []
  connection.prepare = function (this: Database, sql: string) {
    prepared.push({ db: this, sql })
    return prepare.call(this, sql)
  } as Database['prepare']
  t.teardown(() => {
    connection.prepare = prepare
  })
  return prepared
}

async function search({ searchIndex }: Store): Promise<void> {
  const page = { skip: 0, limit: 10, descending: false, tags: [] }
  const anyTime = { fromMs: null, beforeMs: null }
  const address = { family: 4, value: 0x0a010005n } as const
  const web = { networkId: 1, status: 'allocated', text: 'web', fields: [], ...page } as const
  const anyRow = { vlanId: null, within: null, owner: null, field: null, after: null }
  const listed = { ...anyRow, ...page, text: 'web', vrfId: 1, states: ['used'] } as const
  const changed = { userId: 1, actions: null, entities: null, address, ...anyTime, ...page }
  const anyHost = { beginning: null, deviceType: null, owner: null, anyTag: false, total: null }
  const ranges = [{ family: 4, first: 0x0a000000n, last: 0x0affffffn }] as const
  const hosts = { ...anyHost, ...anyTime, ...page, ranges, hostname: 'web' }
  const searches: (() => Promise<unknown>)[] = [
    () => searchIndex.addresses({ ...web, order: 'hostname' }, neverAborted),
    () => searchIndex.listing({ ...listed, order: 'owner' }, neverAborted),
    () => searchIndex.changes(changed, neverAborted),
    () => searchIndex.hosts({ ...hosts, order: 'created_at' }, neverAborted),
    () => searchIndex.searchOtherVrfs({ text: 'web', networkId: null, limit: 10 }, neverAborted),
    () => searchIndex.vrfsWithChanges(address, neverAborted),
  ]
  for (const each of searches) await retryWhileBusy(each)
}

t.test('no statement is compiled again when it runs', { skip }, async t => {
  const prepared = notePrepared(t)
  const options = { directory: ':memory:', cachePagesBytes: 8 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog })
  t.teardown(() => store.close())
  const entries = new EntryMaker()
  for (const commands of [variedCommands.slice(0, 100), variedCommands.slice(100, 200)]) {
    store.apply(commands.map(command => entries.command(command)))
    await search(store)
  }
  const statements = prepared.filter(({ sql }) => /[?@:]/.test(sql))
  const connections = new Set(statements.map(({ db }) => db))
  t.equal(connections.size, 2, 'the state and the search index')
  t.ok(statements.length > 300, `${statements.length} statements have parameters`)
  const extension = compileExtension(t)
  for (const db of connections) db.loadExtension(extension)
  const again = statements.filter(({ db, sql }) => isCompiledAgain(db, sql))
  t.strictSame(
    again.map(({ sql }) => sql),
    [],
  )
})

t.test('a statement that the bare driver compiles again is found', { skip }, async t => {
  const bare: Database = new (require('better-sqlite3'))(':memory:')
  const ours = connect(':memory:')
  const extension = compileExtension(t)
  for (const db of [bare, ours]) {
    t.teardown(() => void db.close())
    db.loadExtension(extension)
    db.exec('CREATE TABLE rows (a, b); CREATE INDEX few ON rows (b) WHERE a = 0')
    for (const sql of ['SELECT * FROM rows LIMIT ?', 'SELECT * FROM rows WHERE a = @a AND b = 1'])
      t.equal(isCompiledAgain(db, sql), db === bare, sql)
  }
})

t.test('only parameters get a plus', async t => {
  t.equal(
    withOpaqueParameters(`SELECT 'a?', 'it''s @b', "c:d", e ->> '$.f' -- g's?\nWHERE h=? AND @i`),
    `SELECT 'a?', 'it''s @b', "c:d", e ->> '$.f' -- g's?\nWHERE h=+? AND +@i`,
  )
})
