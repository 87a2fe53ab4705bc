// A worker that loads a ledger from a copy of the state, and answers one dry run with it.
import { parentPort, workerData } from 'node:worker_threads'
import { Ledger, mayReadEnded } from '../../ledger/index.js'
import { readLedgerImage } from '../ledger-image.js'
import { openDatabase } from '../open.js'
import { previewWith } from './preview.js'
import type { PreviewJob } from './previews.js'
import { copyOfState, HISTORY_CACHE_BYTES, RowsWithOriginalHistory } from './scratch-state.js'

const { statePath, bytesMax, question } = workerData as PreviewJob
const copy = copyOfState(statePath, bytesMax, { withPast: mayReadEnded(question.command) })
const original = openDatabase(statePath, { mode: 'read', cacheBytes: HISTORY_CACHE_BYTES })
try {
  const rows = new RowsWithOriginalHistory(copy, original)
  const ledger = new Ledger(rows)
  const loading = ledger.load(readLedgerImage(copy))
  while (!loading.next().done);
  parentPort?.postMessage(previewWith(ledger, 'rehearse', question, rows.state.appliedIndex))
} finally {
  original.close()
  copy.close()
}
