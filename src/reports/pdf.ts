// Streams a PDF from a child process that is started for that one report.
import { CappedProcess, type Caps } from '../lib/index.js'
import type { FromPdfWorker, PdfOutcome, PdfWork, ToPdfWorker } from './pdf-messages.js'
import type { Row } from './report.js'

export type PdfRequest = PdfWork & {
  /** Batches of at most a few hundred rows, as each is copied to the process synchronously. */
  readonly rows: AsyncIterable<readonly Row[]>
  readonly signal: AbortSignal
  readonly onDone: (outcome: PdfOutcome) => void
}

const WORKER_URL = new URL('./pdf-worker.js', import.meta.url)
/** One font and 10,000 rows need about a quarter of the heap. */
export const PDF_CAPS: Caps = { memoryMb: 1024, timeMs: 300_000 }

/** @throws CapExceeded, whatever `rows` throws, the signal's reason, or an Error if the worker fails */
export async function* makePdf(request: PdfRequest): AsyncGenerator<Uint8Array, void, void> {
  const { document, fontPath, signal, onDone } = request
  const work: PdfWork = { document, fontPath }
  const writer = new CappedProcess<ToPdfWorker, FromPdfWorker>(WORKER_URL, work, PDF_CAPS, signal)
  try {
    for await (const rows of request.rows) await writer.ask({ rows })
    for (;;) {
      const answer = await writer.ask('next')
      if (answer.type === 'done') return onDone(answer.outcome)
      if (answer.type === 'piece') yield answer.bytes
    }
  } finally {
    await writer.close()
  }
}
