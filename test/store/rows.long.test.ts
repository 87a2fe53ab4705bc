// Runs the shared test suite for the ledger's storage interface (LedgerRows) on the SQLite implementation.

import { readLedgerImage } from '../../src/store/ledger-image.js'
import { SqliteRows } from '../../src/store/rows.js'
import { parseChangeLine } from '../../src/store/tables/change-encoding.js'
import { ChangeLines } from '../../src/store/tables/change-lines.js'
import { openEmptyDatabase } from '../support/empty-state.js'
import { testLedgerRows } from '../support/ledger-rows-suite.js'
import { t } from '../support/tap.js'

testLedgerRows(t, () => {
  const db = openEmptyDatabase()
  db.exec('BEGIN')
  const rows = new SqliteRows(db)
  return {
    rows,
    // What the ledger would load into memory at startup.
    image: () => {
      rows.state.appliedIndex += 1
      rows.flush()
      return readLedgerImage(db)
    },
    changes: () => {
      return [...new ChangeLines(db).allAfter(-1)].map(row => parseChangeLine(row.line))
    },
    close: () => {
      db.close()
    },
  }
})
