// The main thread's promise-based client for the worker thread that runs long reads, hashes and checkpoints.
import type { Worker } from 'node:worker_threads'
import { type Deferred, deferred, SMALL_HEAP, startWorker } from '../../lib/index.js'
import type {
  FromWorker,
  ToWorker,
  WorkerAnswers,
  WorkerOptions,
  WorkerRequest,
} from './messages.js'

type Answer = WorkerAnswers[keyof WorkerAnswers]

export type StateWorkerDependencies = {
  /** Commits the open SQLite transaction, so that other connections see all applied entries. @throws on failure */
  readonly publish: () => void
  /** Called once if the worker dies unexpectedly. */
  readonly onFailure: (error: Error) => void
}

/**
 * Whether a request must see all applied entries, and so needs a commit first. A periodic checkpoint, which may skip the
 * copy, settles for those that are committed, because every further commit writes the busiest pages again.
 */
function needsCommit(request: WorkerRequest): boolean {
  if (request.type === 'checkpoint') return request.pagesMin === 0
  return request.type === 'open' || request.type === 'hash'
}

export class StateWorker {
  readonly #options: WorkerOptions
  readonly #dependencies: StateWorkerDependencies
  readonly #calls = new Map<number, Deferred<Answer>>()
  /** Started lazily, because a thread costs memory. */
  #worker: Worker | null = null
  #nextCall = 1
  #failure: Error | null = null
  #closed: Promise<void> | null = null

  constructor(options: WorkerOptions, dependencies: StateWorkerDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  get isStarted(): boolean {
    return this.#worker !== null
  }

  /** @throws the request's error from the worker, or the reason why the worker is gone */
  call<R extends WorkerRequest>(request: R): Promise<WorkerAnswers[R['type']]> {
    try {
      if (needsCommit(request)) this.#dependencies.publish()
    } catch (error) {
      return Promise.reject(error)
    }
    if (this.#failure !== null) return Promise.reject(this.#failure)
    this.#worker ??= this.#start()
    const call = this.#nextCall++
    const answer = deferred<Answer>()
    this.#calls.set(call, answer)
    this.#worker.postMessage({ call, request } satisfies ToWorker)
    return answer.promise as Promise<WorkerAnswers[R['type']]>
  }

  /**
   * Closes the worker's connections and rejects pending calls. Later callers wait for the first, because the worker
   * answers only one `stop`.
   */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    try {
      if (this.#failure === null && this.#worker !== null) await this.call({ type: 'stop' })
    } finally {
      this.#end(new Error('The state worker was stopped.'))
      await this.#worker?.terminate()
    }
  }

  #start(): Worker {
    const worker = startWorker(
      new URL('./state-worker.js', import.meta.url),
      this.#options,
      SMALL_HEAP,
    )
    worker.on('message', (message: FromWorker) => this.#onMessage(message))
    worker.on('error', (error: Error) => this.#fail(error))
    worker.on('exit', code => this.#fail(new Error(`The state worker exited with code ${code}.`)))
    return worker
  }

  #fail(error: Error): void {
    if (this.#failure !== null) return
    this.#end(error)
    // A worker that was told to stop may exit before its last answer is handled.
    if (this.#closed === null) this.#dependencies.onFailure(error)
  }

  #onMessage(message: FromWorker): void {
    const call = this.#calls.get(message.call)
    this.#calls.delete(message.call)
    if ('error' in message) call?.reject(message.error)
    else call?.resolve(message.answer)
  }

  #end(error: Error): void {
    this.#failure ??= error
    for (const call of this.#calls.values()) call.reject(error)
    this.#calls.clear()
  }
}
