// The main thread's client for the search index's worker thread. The worker starts on the first call. Its death is not
// fatal to the node: the next call starts a new one.
import type { Worker } from 'node:worker_threads'
import { DamagedHistoryError } from '../../ledger/index.js'
import { type Deferred, deferred, SMALL_HEAP, startWorker } from '../../lib/index.js'
import { SearchIndexFailedError } from './errors.js'
import type {
  FromSearchIndex,
  Reply,
  SearchIndexPaths,
  SearchIndexPort,
  SearchIndexRequest,
  ToSearchIndex,
} from './messages.js'
import { packScope } from './packed-scope.js'

type Thread = { readonly worker: Worker; readonly ended: Promise<void> }

export class WorkerPort implements SearchIndexPort {
  readonly #paths: SearchIndexPaths
  readonly #pendingCalls = new Map<number, Deferred<Reply>>()
  #thread: Thread | null = null
  #nextCallId = 1

  constructor(paths: SearchIndexPaths) {
    this.#paths = paths
  }

  call(request: SearchIndexRequest): Promise<Reply> {
    this.#thread ??= this.#start()
    const call = this.#nextCallId++
    const reply = deferred<Reply>()
    this.#pendingCalls.set(call, reply)
    this.#thread.worker.postMessage({
      type: 'call',
      call,
      request: packScope(request),
    } satisfies ToSearchIndex)
    return reply.promise
  }

  /** Waits for the worker to close its files. A running query delays this by at most the query timeout. */
  async close(): Promise<void> {
    const thread = this.#thread
    if (thread === null) return
    thread.worker.postMessage({ type: 'stop' } satisfies ToSearchIndex)
    await thread.ended
  }

  #start(): Thread {
    const worker = startWorker(
      new URL('./search-index-worker.js', import.meta.url),
      this.#paths,
      SMALL_HEAP,
    )
    const ended = deferred<void>()
    const end = (error: Error) => {
      ended.resolve()
      if (this.#thread?.worker !== worker) return
      this.#thread = null
      for (const call of this.#pendingCalls.values())
        call.reject(new SearchIndexFailedError(error.message))
      this.#pendingCalls.clear()
    }
    worker.on('message', (message: FromSearchIndex) => this.#onMessage(message))
    worker.on('error', end)
    worker.on('exit', code => end(new Error(`its thread exited with code ${code}`)))
    return { worker, ended: ended.promise }
  }

  #onMessage(message: FromSearchIndex): void {
    const call = this.#pendingCalls.get(message.call)
    this.#pendingCalls.delete(message.call)
    if ('error' in message) call?.reject(message.error)
    else if ('damage' in message) call?.reject(new DamagedHistoryError(message.damage))
    else if ('failure' in message) call?.reject(new SearchIndexFailedError(message.failure))
    else call?.resolve(message.reply)
  }
}
