// Runs the LedgerRows contract tests, which the SQLite store also passes, against the in-memory rows.

import { testLedgerRows } from './ledger-rows-suite.js'
import { MemoryRows } from './memory-rows.js'
import { t } from './tap.js'

testLedgerRows(t, () => {
  const rows = new MemoryRows()
  // `image` returns the data that a ledger loads at startup.
  return { rows, image: () => rows.image(), changes: () => rows.changes(), close: () => {} }
})
