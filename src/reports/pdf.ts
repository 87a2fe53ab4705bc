// Streams a PDF from a worker thread that is started for that one report.
import type { Worker } from 'node:worker_threads'
import { type Deferred, deferred, startWorker } from '../lib/index.js'
import type { FromPdfWorker, PdfWork, ToPdfWorker } from './pdf-messages.js'
import type { Row } from './report.js'

export type PdfOutcome = {
  /** The number of characters that no font covers. */
  readonly lost: number
  /** Why a font could not be read; null if none failed. */
  readonly fontFailure: string | null
}

export type PdfRequest = PdfWork & {
  /** Batches of at most a few hundred rows, as each is copied to the worker synchronously. */
  readonly rows: AsyncIterable<readonly Row[]>
  readonly signal: AbortSignal
  readonly onDone: (outcome: PdfOutcome) => void
}

const WORKER_URL = new URL('./pdf-worker.js', import.meta.url)
/** One font and 10,000 rows need about a quarter of this. */
const HEAP_MB_MAX = 512

/** @throws whatever `rows` throws, the signal's reason, or an Error if the worker fails */
export async function* makePdf(request: PdfRequest): AsyncGenerator<Uint8Array, void, void> {
  const { document, fontPath, rows, signal, onDone } = request
  signal.throwIfAborted()
  const worker = startWorker(WORKER_URL, { document, fontPath } satisfies PdfWork, {
    maxOldGenerationSizeMb: HEAP_MB_MAX,
  })
  const thread = new PdfThread(worker)
  const abort = () => thread.fail(new Error('The report was cancelled.'))
  signal.addEventListener('abort', abort)
  try {
    for await (const batch of rows) {
      if (signal.aborted) abort()
      await thread.layOut(batch)
    }
    yield* thread.chunks()
    onDone(thread.outcome)
  } finally {
    signal.removeEventListener('abort', abort)
    await worker.terminate()
  }
}

class PdfThread {
  outcome: PdfOutcome = { lost: 0, fontFailure: null }
  readonly #chunks: Uint8Array[] = []
  #done = false
  #failure: Error | null = null
  /** Resolved when the worker sends a message or fails. */
  #waiter: Deferred<void> | null = null
  #laidOut = true

  constructor(readonly worker: Worker) {
    worker.on('message', (message: FromPdfWorker) => this.#onMessage(message))
    worker.on('error', error => this.fail(error))
    worker.on('exit', () => {
      if (!this.#done) this.fail(new Error('The thread that makes the PDF ended too early.'))
    })
  }

  fail(error: Error): void {
    this.#failure ??= error
    this.#wake()
  }

  async layOut(rows: readonly Row[]): Promise<void> {
    this.#laidOut = false
    this.#post({ type: 'rows', rows })
    while (!this.#laidOut) await this.#nextMessage()
  }

  async *chunks(): AsyncGenerator<Uint8Array, void, void> {
    this.#post({ type: 'end' })
    for (;;) {
      const chunk = this.#chunks.shift()
      if (chunk !== undefined) yield chunk
      else if (this.#done) return
      else await this.#nextMessage()
    }
  }

  #post(message: ToPdfWorker): void {
    this.worker.postMessage(message)
  }

  async #nextMessage(): Promise<void> {
    this.#waiter = deferred<void>()
    if (this.#failure === null) await this.#waiter.promise
    if (this.#failure !== null) throw this.#failure
  }

  #wake(): void {
    this.#waiter?.resolve()
    this.#waiter = null
  }

  #onMessage(message: FromPdfWorker): void {
    switch (message.type) {
      case 'laid-out':
        this.#laidOut = true
        break
      case 'piece':
        this.#chunks.push(message.bytes)
        break
      case 'font-unreadable':
        this.outcome = { ...this.outcome, fontFailure: message.why }
        break
      case 'done':
        this.outcome = { ...this.outcome, lost: message.lost }
        this.#done = true
        break
    }
    this.#wake()
  }
}
