// Batches ReadIndex requests. Callers in one event loop turn share a request, which is retried until their deadlines
// pass.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index, NodeId, ReadState } from './core/index.js'
import { Deadlines } from './deadlines.js'
import { RaftError } from './driver.js'
import type { Clock, Random } from './ports.js'
import type { Question } from './state-age.js'

export type ReadIndexBatcherOptions = {
  /** An unanswered request is retried under a new id after this long. A late reply to it still counts. */
  readonly retryMs: number
  /** Maximum number of waiting callers. */
  readonly callersMax: number
  /** Maximum requests in flight per kind of read. Further callers wait for the next request. */
  readonly requestsMax: number
}

export type ReadIndexBatcherDependencies = {
  /** Sends a ReadIndex request with the id `context`. With `quorum`, the leader first confirms that it still leads. */
  readonly requestReadIndex: (context: number, quorum: boolean) => void
  /** Called with each read index that a quorum has confirmed, and the newest question that it answers. */
  readonly onConfirmed?: (question: Question, index: Index) => void
  readonly clock: Clock
  readonly random: Random
}

type Caller = Deferred<Index> &
  Question & {
    readonly deadlineMs: number
    /** The id of the first request that is sent after this caller arrived. */
    readonly firstContext: number
  }

/** The callers and requests of one kind of read: with or without a quorum check. */
type ReadQueue = {
  readonly quorum: boolean
  /** In order of arrival, and therefore sorted by `firstContext`. */
  callers: Caller[]
  /** When each request was sent, by id. A request is removed once it is answered, refused or due for a retry. */
  readonly inFlight: Map<number, number>
  nextContext: number
  /** After a refusal, no request is sent before this time. */
  notBeforeMs: number
}

/**
 * Request ids ("contexts") start at a random multiple of this, so that a late response from before a restart matches
 * none.
 */
const CONTEXTS_PER_RUN = 2 ** 32
const CONTEXT_RANGES = 2 ** 20
/**
 * Requests with a quorum check have odd ids and the others even ids. The id alone thus tells which callers a reply may
 * release, and nothing has to be remembered about a request that was retried.
 */
const CONTEXT_STEP = 2

export class ReadIndexBatcher {
  readonly #options: ReadIndexBatcherOptions
  readonly #dependencies: ReadIndexBatcherDependencies
  readonly #queues: readonly [ReadQueue, ReadQueue]
  readonly #deadlines = new Deadlines()
  /** 0 while no leader is known. */
  #leaderId: NodeId = 0

  constructor(options: ReadIndexBatcherOptions, dependencies: ReadIndexBatcherDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const base = Math.floor(dependencies.random() * CONTEXT_RANGES) * CONTEXTS_PER_RUN
    this.#queues = [newQueue(false, base + 2), newQueue(true, base + 1)]
  }

  /** @throws RaftError overloaded, deadline, no-leader, stopped */
  wait(quorum: boolean, deadlineMs: number): Promise<Index> {
    const callerCount = this.#queues[0].callers.length + this.#queues[1].callers.length
    if (callerCount >= this.#options.callersMax)
      return Promise.reject(
        new RaftError('overloaded', 'too many reads are waiting for the leader'),
      )
    const { promise, resolve, reject } = deferred<Index>()
    const queue = this.#queueOf(quorum)
    const askedMs = this.#dependencies.clock.monotonicMs()
    const askedWallMs = this.#dependencies.clock.wallMs()
    const firstContext = queue.nextContext
    queue.callers.push({ promise, resolve, reject, askedMs, askedWallMs, deadlineMs, firstContext })
    this.#deadlines.add(deadlineMs)
    return promise
  }

  /** Sends a request for the callers that no request in flight covers. Called once per event loop turn. */
  flush(): void {
    if (this.#leaderId === 0) return
    const nowMs = this.#dependencies.clock.monotonicMs()
    for (const queue of this.#queues) {
      const maySend = nowMs >= queue.notBeforeMs && queue.inFlight.size < this.#options.requestsMax
      if (!maySend || !needsRequest(queue)) continue
      const context = queue.nextContext
      queue.nextContext += CONTEXT_STEP
      queue.inFlight.set(context, nowMs)
      this.#dependencies.requestReadIndex(context, queue.quorum)
    }
  }

  /**
   * Handles the core's reply, where index 0 means refused.
   *
   * However late a reply is, it releases the callers who were waiting when its request was sent, and no others. For
   * example, A arrives and request 1 is sent; B arrives, and request 3 is sent. The reply to 3 releases both. The reply
   * to 1 releases only A, because a write may have been acknowledged after the leader replied and before B arrived.
   */
  handleReadState({ context, index }: ReadState): void {
    const queue = this.#queueOf(context % CONTEXT_STEP === 1)
    // This process has not sent such an id, so the reply is to a request from before a restart.
    if (context >= queue.nextContext) return
    const wasInFlight = queue.inFlight.delete(context)
    if (index === 0) {
      if (wasInFlight)
        queue.notBeforeMs = this.#dependencies.clock.monotonicMs() + this.#options.retryMs
      return
    }
    const coveredCount = queue.callers.findLastIndex(caller => caller.firstContext <= context) + 1
    const newest = queue.callers[coveredCount - 1]
    if (queue.quorum && newest !== undefined) this.#dependencies.onConfirmed?.(newest, index)
    for (const caller of queue.callers.splice(0, coveredCount)) caller.resolve(index)
  }

  /** Makes the next flush ask the new leader on behalf of all waiting callers. */
  leaderChanged(leaderId: NodeId): void {
    this.#leaderId = leaderId
    for (const queue of this.#queues) {
      queue.inFlight.clear()
      queue.notBeforeMs = 0
    }
  }

  /** Makes unanswered requests due for a retry, and rejects callers whose deadline has passed. */
  expire(nowMs: number): void {
    for (const { inFlight } of this.#queues)
      for (const [context, sentMs] of inFlight)
        if (nowMs - sentMs >= this.#options.retryMs) inFlight.delete(context)
    if (!this.#deadlines.isDue(nowMs)) return
    this.#deadlines.reset()
    const error = () =>
      this.#leaderId === 0
        ? new RaftError('no-leader', 'the cluster had no leader before the deadline')
        : new RaftError('deadline', 'the leader gave no read index before the deadline')
    for (const queue of this.#queues)
      queue.callers = this.#deadlines.expire(queue.callers, nowMs, error)
  }

  rejectAll(error: Error): void {
    for (const queue of this.#queues) {
      queue.inFlight.clear()
      for (const caller of queue.callers.splice(0)) caller.reject(error)
    }
  }

  #queueOf(quorum: boolean): ReadQueue {
    return this.#queues[quorum ? 1 : 0]
  }
}

function newQueue(quorum: boolean, nextContext: number): ReadQueue {
  return { quorum, callers: [], inFlight: new Map(), nextContext, notBeforeMs: 0 }
}

/** A request that covers the newest caller also covers all earlier ones. */
function needsRequest({ callers, inFlight }: ReadQueue): boolean {
  const newest = callers.at(-1)
  if (newest === undefined) return false
  for (const context of inFlight.keys()) if (context >= newest.firstContext) return false
  return true
}
