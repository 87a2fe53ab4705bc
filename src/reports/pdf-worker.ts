// Renders one PDF, in a child process. Laying out thousands of rows takes seconds and would block other requests.
import { parentPort, workerData } from 'node:worker_threads'
import { PIECE_BYTES } from '../lib/index.js'
import { Composer } from './compose.js'
import type { FromPdfWorker, PdfWork, ToPdfWorker } from './pdf-messages.js'

const chunks: Uint8Array[] = []
let fontFailure: string | null = null
const composer = new Composer(
  workerData as PdfWork,
  chunk => chunks.push(chunk),
  reason => {
    fontFailure = reason
  },
)

async function* finish(): AsyncGenerator<FromPdfWorker> {
  const lost = await new Promise<number>(resolve => composer.end(resolve))
  const file = Buffer.concat(chunks.splice(0))
  // A copy, as a view would be sent with the whole file behind it.
  for (let at = 0; at < file.length; at += PIECE_BYTES)
    yield { type: 'piece', bytes: new Uint8Array(file.subarray(at, at + PIECE_BYTES)) }
  yield { type: 'done', outcome: { lost, fontFailure } }
}

const answers = finish()
parentPort?.on('message', async (message: ToPdfWorker) => {
  if (message !== 'next') composer.add(message.rows)
  parentPort?.postMessage(message === 'next' ? (await answers.next()).value : { type: 'laid-out' })
})
