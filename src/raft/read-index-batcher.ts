// Batches ReadIndex requests. Callers in one event loop turn share a request, which is retried until their deadlines
// pass.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index, NodeId, ReadState } from './core/index.js'
import { Deadlines } from './deadlines.js'
import { RaftError } from './driver.js'
import type { Clock, Random } from './ports.js'

export type ReadIndexBatcherOptions = {
  /** An unanswered request is retried under a new id after this long. */
  readonly retryMs: number
  /** Maximum number of waiting callers. */
  readonly callersMax: number
  /** Maximum requests in flight per kind of read. Further callers wait for the next request. */
  readonly requestsMax: number
}

export type ReadIndexBatcherDependencies = {
  /** Sends a ReadIndex request with the id `context`. With `quorum`, the leader first confirms that it still leads. */
  readonly requestReadIndex: (context: number, quorum: boolean) => void
  readonly clock: Clock
  readonly random: Random
}

type Caller = Deferred<Index> & { readonly deadlineMs: number }
type ReadRequest = {
  readonly callers: Caller[]
  readonly sentMs: number
  readonly queue: ReadQueue
}

/**
 * The queue for one kind of read: with or without a quorum check. A response is valid only for callers that arrived
 * before the request was sent.
 */
type ReadQueue = {
  readonly quorum: boolean
  queued: Caller[]
  inFlight: number
  /** After a refusal, no request is sent before this time. */
  notBeforeMs: number
}

/**
 * Request ids ("contexts") start at a random multiple of this, so that a late response from before a restart matches
 * none.
 */
const CONTEXTS_PER_RUN = 2 ** 32
const CONTEXT_RANGES = 2 ** 20

export class ReadIndexBatcher {
  readonly #options: ReadIndexBatcherOptions
  readonly #dependencies: ReadIndexBatcherDependencies
  readonly #queues: readonly [ReadQueue, ReadQueue]
  readonly #requests = new Map<number, ReadRequest>()
  readonly #deadlines = new Deadlines()
  /** 0 while no leader is known. */
  #leaderId: NodeId = 0
  #nextContext: number
  #callerCount = 0

  constructor(options: ReadIndexBatcherOptions, dependencies: ReadIndexBatcherDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#queues = [newQueue(false), newQueue(true)]
    this.#nextContext = 1 + Math.floor(dependencies.random() * CONTEXT_RANGES) * CONTEXTS_PER_RUN
  }

  /** @throws RaftError overloaded, deadline, no-leader, stopped */
  wait(quorum: boolean, deadlineMs: number): Promise<Index> {
    if (this.#callerCount >= this.#options.callersMax)
      return Promise.reject(
        new RaftError('overloaded', 'too many reads are waiting for the leader'),
      )
    const { promise, resolve, reject } = deferred<Index>()
    this.#queues[quorum ? 1 : 0].queued.push({ promise, resolve, reject, deadlineMs })
    this.#callerCount += 1
    this.#deadlines.add(deadlineMs)
    return promise
  }

  /** Sends a request for all callers that arrived since the last one. Called once per event loop turn. */
  flush(): void {
    const nowMs = this.#dependencies.clock.monotonicMs()
    for (const queue of this.#queues) {
      const due = queue.queued.length > 0 && nowMs >= queue.notBeforeMs && this.#leaderId !== 0
      if (!due || queue.inFlight >= this.#options.requestsMax) continue
      const context = this.#nextContext++
      this.#requests.set(context, { callers: queue.queued, sentMs: nowMs, queue })
      queue.queued = []
      queue.inFlight += 1
      this.#dependencies.requestReadIndex(context, queue.quorum)
    }
  }

  /** Handles the core's response, where index 0 means refused. Responses to abandoned requests are ignored. */
  handleReadState({ context, index }: ReadState): void {
    const request = this.#requests.get(context)
    if (request === undefined) return
    if (index === 0) {
      this.#requeue(context, request)
      request.queue.notBeforeMs = this.#dependencies.clock.monotonicMs() + this.#options.retryMs
      return
    }
    this.#remove(context, request)
    this.#callerCount -= request.callers.length
    for (const caller of request.callers) caller.resolve(index)
  }

  /** Requeues the requests in flight for the new leader. */
  leaderChanged(leaderId: NodeId): void {
    this.#leaderId = leaderId
    for (const [context, request] of this.#requests) this.#requeue(context, request)
    for (const queue of this.#queues) queue.notBeforeMs = 0
  }

  /** Requeues unanswered requests, and rejects callers whose deadline has passed. */
  expire(nowMs: number): void {
    for (const [context, request] of this.#requests)
      if (nowMs - request.sentMs >= this.#options.retryMs) this.#requeue(context, request)
    if (!this.#deadlines.isDue(nowMs)) return
    this.#deadlines.reset()
    const error = () =>
      this.#leaderId === 0
        ? new RaftError('no-leader', 'the cluster had no leader before the deadline')
        : new RaftError('deadline', 'the leader gave no read index before the deadline')
    for (const queue of this.#queues) {
      const countBefore = queue.queued.length
      queue.queued = this.#deadlines.expire(queue.queued, nowMs, error)
      this.#callerCount -= countBefore - queue.queued.length
    }
    for (const [context, request] of this.#requests) {
      const callers = this.#deadlines.expire(request.callers, nowMs, error)
      this.#callerCount -= request.callers.length - callers.length
      this.#requests.set(context, { ...request, callers })
    }
  }

  rejectAll(error: Error): void {
    for (const [context, request] of this.#requests) this.#requeue(context, request)
    for (const queue of this.#queues)
      for (const caller of queue.queued.splice(0)) caller.reject(error)
    this.#callerCount = 0
  }

  #requeue(context: number, request: ReadRequest): void {
    this.#remove(context, request)
    request.queue.queued.unshift(...request.callers)
  }

  #remove(context: number, request: ReadRequest): void {
    this.#requests.delete(context)
    request.queue.inFlight -= 1
  }
}

function newQueue(quorum: boolean): ReadQueue {
  return { quorum, queued: [], inFlight: 0, notBeforeMs: 0 }
}
