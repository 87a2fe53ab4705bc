// Long dry runs: each in a worker of its own, so that the node goes on answering, and all its memory comes back afterwards.
import type { Worker } from 'node:worker_threads'
import type { NetworkCommand, NetworkEffects, Principal, Refusal } from '../../ledger/index.js'
import { deferred, startWorker } from '../../lib/index.js'
import type { WhileReading } from './rehearsals.js'

export type PreviewQuestion = {
  readonly command: NetworkCommand
  readonly principal: Principal | null
  /** Cluster time. */
  readonly nowMs: number
}
export type Preview = NetworkEffects | { readonly refusal: Refusal }
export type PreviewJob = { readonly statePath: string; readonly question: PreviewQuestion }

export class FilePreviews {
  readonly #workers = new Set<Worker>()

  constructor(private readonly whileReading: WhileReading) {}

  run(question: PreviewQuestion, signal: AbortSignal): Promise<Preview> {
    return this.whileReading(statePath => this.#inWorker({ statePath, question }, signal), signal)
  }

  async close(): Promise<void> {
    await Promise.all([...this.#workers].map(worker => worker.terminate()))
  }

  async #inWorker(job: PreviewJob, signal: AbortSignal): Promise<Preview> {
    signal.throwIfAborted()
    const worker = startWorker(new URL('./preview-worker.js', import.meta.url), job)
    this.#workers.add(worker)
    const { promise, resolve, reject } = deferred<Preview>()
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort)
    worker.on('message', resolve)
    worker.on('error', reject)
    worker.on('exit', () => reject(new Error('The worker of a dry run has ended.')))
    try {
      return await promise
    } finally {
      signal.removeEventListener('abort', onAbort)
      await worker.terminate()
      this.#workers.delete(worker)
    }
  }
}
