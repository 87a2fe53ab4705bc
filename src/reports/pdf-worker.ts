// The worker thread that renders one PDF. Laying out thousands of rows takes seconds and would block heartbeats.
import { parentPort, workerData } from 'node:worker_threads'
import { Composer } from './compose.js'
import type { FromPdfWorker, PdfWork, ToPdfWorker } from './pdf-messages.js'

function post(message: FromPdfWorker, transferred: ArrayBuffer[] = []): void {
  parentPort?.postMessage(message, transferred)
}

const composer = new Composer(
  workerData as PdfWork,
  chunk => {
    const bytes = Uint8Array.from(chunk)
    post({ type: 'piece', bytes }, [bytes.buffer])
  },
  reason => post({ type: 'font-unreadable', why: reason }),
)

parentPort?.on('message', (message: ToPdfWorker) => {
  if (message.type === 'rows') {
    composer.add(message.rows)
    post({ type: 'laid-out' })
    return
  }
  composer.end(missingGlyphs => {
    post({ type: 'done', lost: missingGlyphs })
    parentPort?.close()
  })
})
