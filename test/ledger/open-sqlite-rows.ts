// Ledger rows in SQLite, set up as the store does it, for tests that compare them with `MemoryRows`.
import { readLedgerImage } from '../../src/store/ledger-image.js'
import { SqliteRows } from '../../src/store/rows.js'
import { parseChangeLine } from '../../src/store/tables/change-encoding.js'
import { ChangeLines } from '../../src/store/tables/change-lines.js'
import { openEmptyDatabase } from '../support/empty-state.js'

/** Opens a fresh in-memory database. `image()` flushes it and returns the state that a ledger loads at startup. */
export function openSqliteRows() {
  const db = openEmptyDatabase()
  db.exec('BEGIN')
  const rows = new SqliteRows(db)
  const changes = () => {
    return [...new ChangeLines(db).allAfter(-1)].map(row => parseChangeLine(row.line))
  }
  const image = () => {
    rows.state.appliedIndex += 1
    rows.flush()
    return readLedgerImage(db)
  }
  return { rows, changes, image, close: () => db.close() }
}
