// A worker that loads a ledger from the state file, and answers one dry run with it.
import { parentPort, workerData } from 'node:worker_threads'
import { Ledger } from '../../ledger/index.js'
import { readLedgerImage } from '../ledger-image.js'
import { openDatabase } from '../open.js'
import { SqliteRows } from '../rows.js'
import type { PreviewJob } from './previews.js'

const CACHE_BYTES = 8 << 20

const { statePath, question } = workerData as PreviewJob
const db = openDatabase(statePath, { mode: 'read', cacheBytes: CACHE_BYTES })
try {
  // One transaction, so that the ledger's memory and the rows are of one moment.
  db.exec('BEGIN')
  const ledger = new Ledger(new SqliteRows(db))
  const loading = ledger.load(readLedgerImage(db))
  while (!loading.next().done);
  parentPort?.postMessage(ledger.plan.preview(question.command, question.principal, question.nowMs))
} finally {
  db.close()
}
