// The main thread's client for the search index's worker thread. The worker starts on the first call. Its death is not
// fatal to the node: the next call starts a new one.
import type { Worker } from 'node:worker_threads'
import { DamagedHistoryError } from '../../ledger/index.js'
import { type Deferred, deferred } from '../../lib/index.js'
import { SMALL_HEAP, startWorker } from '../worker-thread.js'
import { FinderFailedError } from './finder-failed-error.js'
import type {
  FinderPaths,
  FinderPort,
  FinderRequest,
  FromFinder,
  Reply,
  ToFinder,
} from './messages.js'
import { packScope } from './packed-scope.js'

type Thread = { readonly worker: Worker; readonly ended: Promise<void> }

export class WorkerPort implements FinderPort {
  readonly #paths: FinderPaths
  readonly #pendingCalls = new Map<number, Deferred<Reply>>()
  #thread: Thread | null = null
  #nextCallId = 1

  constructor(paths: FinderPaths) {
    this.#paths = paths
  }

  call(request: FinderRequest): Promise<Reply> {
    this.#thread ??= this.#start()
    const call = this.#nextCallId++
    const reply = deferred<Reply>()
    this.#pendingCalls.set(call, reply)
    this.#thread.worker.postMessage({
      type: 'call',
      call,
      request: packScope(request),
    } satisfies ToFinder)
    return reply.promise
  }

  /** Waits for the worker to close its files. A running query delays this by at most the query timeout. */
  async close(): Promise<void> {
    const thread = this.#thread
    if (thread === null) return
    thread.worker.postMessage({ type: 'stop' } satisfies ToFinder)
    await thread.ended
  }

  #start(): Thread {
    const worker = startWorker(
      new URL('./finder-worker.js', import.meta.url),
      this.#paths,
      SMALL_HEAP,
    )
    const ended = deferred<void>()
    const end = (error: Error) => {
      ended.resolve()
      if (this.#thread?.worker !== worker) return
      this.#thread = null
      for (const call of this.#pendingCalls.values())
        call.reject(new FinderFailedError(error.message))
      this.#pendingCalls.clear()
    }
    worker.on('message', (message: FromFinder) => this.#onMessage(message))
    worker.on('error', end)
    worker.on('exit', code => end(new Error(`its thread exited with code ${code}`)))
    return { worker, ended: ended.promise }
  }

  #onMessage(message: FromFinder): void {
    const call = this.#pendingCalls.get(message.call)
    this.#pendingCalls.delete(message.call)
    if ('error' in message) call?.reject(message.error)
    else if ('damage' in message) call?.reject(new DamagedHistoryError(message.damage))
    else if ('failure' in message) call?.reject(new FinderFailedError(message.failure))
    else call?.resolve(message.reply)
  }
}
