// Long dry runs: each in a worker of its own, so that the node goes on answering, and all its memory comes back afterwards.
import { dirname } from 'node:path'
import type { Worker } from 'node:worker_threads'
import { deferred, startWorker } from '../../lib/index.js'
import { asNoRoomError, type DiskSpace, NoRoomError } from '../snapshot/no-room-error.js'
import type { Preview, PreviewQuestion } from './preview.js'
import type { WhileReading } from './rehearsals.js'

export type PreviewJob = {
  readonly statePath: string
  /** What the copy of the state may take of the disk. */
  readonly bytesMax: number
  readonly question: PreviewQuestion
}

const ENDED = 'The worker of a dry run has ended.'

export class FilePreviews {
  readonly #workers = new Set<Worker>()
  #isClosed = false

  constructor(
    private readonly whileReading: WhileReading,
    private readonly disk: DiskSpace,
  ) {}

  /** @throws NoRoomError, the signal's reason, or what a bug in a rule causes */
  run(question: PreviewQuestion, signal: AbortSignal): Promise<Preview> {
    return this.whileReading(async statePath => {
      const freeBytes = (await this.disk.freeBytes(dirname(statePath))) - this.disk.spareBytes
      if (freeBytes <= 0) throw new NoRoomError('There is no room for a copy of the state.')
      // Half is left, because the state and the rehearsals of imports grow meanwhile.
      return this.#inWorker({ statePath, bytesMax: freeBytes / 2, question }, signal)
    }, signal)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#workers].map(worker => worker.terminate()))
  }

  async #inWorker(job: PreviewJob, signal: AbortSignal): Promise<Preview> {
    signal.throwIfAborted()
    if (this.#isClosed) throw new Error(ENDED)
    const worker = startWorker(new URL('./preview-worker.js', import.meta.url), job)
    this.#workers.add(worker)
    const { promise, resolve, reject } = deferred<Preview>()
    const onAbort = () => reject(signal.reason)
    signal.addEventListener('abort', onAbort)
    worker.on('message', resolve)
    worker.on('error', error => reject(asNoRoomError(error) as Error))
    worker.on('exit', () => reject(new Error(ENDED)))
    try {
      return await promise
    } finally {
      signal.removeEventListener('abort', onAbort)
      await worker.terminate()
      this.#workers.delete(worker)
    }
  }
}
