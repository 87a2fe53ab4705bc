// Batches ReadIndex requests. Callers in one turn share a request, which is retried until their deadlines pass.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index, NodeId, ReadState } from './core/index.js'
import { Deadlines } from './deadlines.js'
import { RaftError } from './driver.js'
import type { Clock, Random } from './ports.js'

export type ReadsOptions = {
  /** An unanswered request is retried with a new context after this long. */
  readonly retryMs: number
  /** Maximum number of waiting callers. */
  readonly callersMax: number
  /** Maximum requests in flight per kind of read. Further callers wait for the next request. */
  readonly questionsMax: number
}

export type ReadsDependencies = {
  readonly ask: (context: number, quorum: boolean) => void
  readonly clock: Clock
  readonly random: Random
}

type Caller = Deferred<Index> & { readonly deadlineMs: number }
type Question = { readonly callers: Caller[]; readonly askedMs: number; readonly lane: Lane }

/** The queue for one kind of read. A response is valid only for callers that arrived before the request was sent. */
type Lane = {
  readonly quorum: boolean
  gathered: Caller[]
  questions: number
  /** After a refusal, no request is sent before this time. */
  notBeforeMs: number
}

/** Contexts start at a random multiple of this, so that a late response from before a restart matches none. */
const CONTEXTS_PER_LIFE = 2 ** 32
const LIVES = 2 ** 20

export class Reads {
  readonly #options: ReadsOptions
  readonly #dependencies: ReadsDependencies
  readonly #lanes: readonly [Lane, Lane]
  readonly #questions = new Map<number, Question>()
  readonly #deadlines = new Deadlines()
  #leaderId: NodeId = 0
  #nextContext: number
  #callerCount = 0

  constructor(options: ReadsOptions, dependencies: ReadsDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#lanes = [newLane(false), newLane(true)]
    this.#nextContext = 1 + Math.floor(dependencies.random() * LIVES) * CONTEXTS_PER_LIFE
  }

  /** @throws RaftError overloaded, deadline, no-leader, stopped */
  wait(quorum: boolean, deadlineMs: number): Promise<Index> {
    if (this.#callerCount >= this.#options.callersMax)
      return Promise.reject(new RaftError('overloaded', 'too many reads wait for the leader'))
    const { promise, resolve, reject } = deferred<Index>()
    this.#lanes[quorum ? 1 : 0].gathered.push({ promise, resolve, reject, deadlineMs })
    this.#callerCount += 1
    this.#deadlines.note(deadlineMs)
    return promise
  }

  /** Sends a request for all callers that arrived since the last one. Called once per turn. */
  flush(): void {
    const nowMs = this.#dependencies.clock.monotonicMs()
    for (const lane of this.#lanes) {
      const due = lane.gathered.length > 0 && nowMs >= lane.notBeforeMs && this.#leaderId !== 0
      if (!due || lane.questions >= this.#options.questionsMax) continue
      const context = this.#nextContext++
      this.#questions.set(context, { callers: lane.gathered, askedMs: nowMs, lane })
      lane.gathered = []
      lane.questions += 1
      this.#dependencies.ask(context, lane.quorum)
    }
  }

  /** Handles the core's response, where index 0 means refused. Responses to abandoned requests are ignored. */
  answer({ context, index }: ReadState): void {
    const question = this.#questions.get(context)
    if (question === undefined) return
    if (index === 0) {
      this.#requeue(context, question)
      question.lane.notBeforeMs = this.#dependencies.clock.monotonicMs() + this.#options.retryMs
      return
    }
    this.#forget(context, question)
    this.#callerCount -= question.callers.length
    for (const caller of question.callers) caller.resolve(index)
  }

  /** Requeues the requests in flight for the new leader. */
  leaderChanged(leaderId: NodeId): void {
    this.#leaderId = leaderId
    for (const [context, question] of this.#questions) this.#requeue(context, question)
    for (const lane of this.#lanes) lane.notBeforeMs = 0
  }

  /** Requeues unanswered requests, and rejects callers whose deadline has passed. */
  expire(nowMs: number): void {
    for (const [context, question] of this.#questions)
      if (nowMs - question.askedMs >= this.#options.retryMs) this.#requeue(context, question)
    if (!this.#deadlines.due(nowMs)) return
    this.#deadlines.restart()
    const error = () =>
      this.#leaderId === 0
        ? new RaftError('no-leader', 'the cluster had no leader before the deadline')
        : new RaftError('deadline', 'the leader gave no read index before the deadline')
    for (const lane of this.#lanes) {
      const before = lane.gathered.length
      lane.gathered = this.#deadlines.expire(lane.gathered, nowMs, error)
      this.#callerCount -= before - lane.gathered.length
    }
    for (const [context, question] of this.#questions) {
      const callers = this.#deadlines.expire(question.callers, nowMs, error)
      this.#callerCount -= question.callers.length - callers.length
      this.#questions.set(context, { ...question, callers })
    }
  }

  rejectAll(error: Error): void {
    for (const [context, question] of this.#questions) this.#requeue(context, question)
    for (const lane of this.#lanes)
      for (const caller of lane.gathered.splice(0)) caller.reject(error)
    this.#callerCount = 0
  }

  #requeue(context: number, question: Question): void {
    this.#forget(context, question)
    question.lane.gathered.unshift(...question.callers)
  }

  #forget(context: number, question: Question): void {
    this.#questions.delete(context)
    question.lane.questions -= 1
  }
}

function newLane(quorum: boolean): Lane {
  return { quorum, gathered: [], questions: 0, notBeforeMs: 0 }
}
