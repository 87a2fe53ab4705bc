// The search index writes its own files and no temporary ones, with either version of SQLite.
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { IndexTransaction } from '../../../src/store/search-index/indexing/index-transaction.js'
import { RowInserter } from '../../../src/store/search-index/indexing/row-inserter.js'
import { ScopeTable } from '../../../src/store/search-index/indexing/scope-table.js'
import { openSearchIndexDatabase } from '../../../src/store/search-index/search-index-database.js'
import { fileSpaceOf } from '../../../src/store/vacuum/free-pages.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../support.js'

const COUNTERS = '/proc/thread-self/io'
const TEMP_STORE_FILE = 1
const skip = !existsSync(COUNTERS) && 'this system does not count the bytes that a thread writes'

const bytesWritten = (): number =>
  Number(/^wchar: (\d+)/m.exec(readFileSync(COUNTERS, 'utf8'))?.[1])

function openIndex(t: Parameters<typeof temporaryDirectory>[0]) {
  const db = openSearchIndexDatabase(join(temporaryDirectory(t), 'finder.db'))
  t.teardown(() => void db.close())
  new ScopeTable(db)
  const audit = new RowInserter(db, 'audit')
  const insert = (first: number, count: number) => {
    const positions = Array.from({ length: count }, (_, n) => first + n)
    const scattered = (position: number) => (position * 7919) % 100_003
    audit.insert(positions.map(position => [position, null, 1, 1, scattered(position), null, null]))
  }
  return { db, insert, transaction: new IndexTransaction(db, { isEager: false }) }
}

t.test('pages that many slices change are written once', { skip }, async t => {
  const { db, insert, transaction } = openIndex(t)
  transaction.write(() => insert(1, 20_000))
  transaction.commit()
  db.pragma('wal_checkpoint(TRUNCATE)')
  const before = bytesWritten()
  for (let slice = 0; slice < 10; slice++)
    transaction.write(() => insert(20_001 + slice * 200, 200))
  t.equal(db.pragma('temp_store', { simple: true }), TEMP_STORE_FILE, 'a sort may spill to disk')
  transaction.commit()
  const written = bytesWritten() - before
  const logged = statSync(`${db.name}-wal`).size
  t.ok(written < 1.1 * logged, `${written} bytes were written, ${logged} of them to the log`)
  const { bytes } = fileSpaceOf(db)
  t.ok(logged < bytes, `the log has ${logged} bytes, and the whole index ${bytes}`)
})
