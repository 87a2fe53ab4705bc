// The search index writes its own files and no temporary ones, with either version of SQLite.
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { RowInserter } from '../../../src/store/search-index/indexing/row-inserter.js'
import { ScopeTable } from '../../../src/store/search-index/indexing/scope-table.js'
import {
  openSearchIndexDatabase,
  writeInTransaction,
} from '../../../src/store/search-index/search-index-database.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../support.js'

const COUNTERS = '/proc/thread-self/io'
const TEMP_STORE_FILE = 1
const skip = !existsSync(COUNTERS) && 'this system does not count the bytes that a thread writes'

const bytesWritten = (): number =>
  Number(/^wchar: (\d+)/m.exec(readFileSync(COUNTERS, 'utf8'))?.[1])

t.test('rows that are scattered over an index are written once', { skip }, async t => {
  const db = openSearchIndexDatabase(join(temporaryDirectory(t), 'finder.db'))
  t.teardown(() => void db.close())
  new ScopeTable(db)
  const audit = new RowInserter(db, 'audit')
  const insert = (first: number, count: number) => {
    const positions = Array.from({ length: count }, (_, n) => first + n)
    const scattered = (position: number) => (position * 7919) % 100_003
    audit.insert(positions.map(position => [position, null, 1, 1, scattered(position), null, null]))
  }
  writeInTransaction(db, () => insert(1, 20_000))
  db.pragma('wal_checkpoint(TRUNCATE)')
  const before = bytesWritten()
  writeInTransaction(db, () => {
    insert(20_001, 2000)
    t.equal(db.pragma('temp_store', { simple: true }), TEMP_STORE_FILE, 'a sort may spill to disk')
  })
  const written = bytesWritten() - before
  const logged = statSync(`${db.name}-wal`).size
  t.ok(written < 1.1 * logged, `${written} bytes were written, ${logged} of them to the log`)
})
