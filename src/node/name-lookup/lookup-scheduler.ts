// Decides where each lookup runs, so that a name whose lookup hangs delays no other name. libuv cannot cancel a
// lookup, and each occupies a thread of the pool that the Raft log needs too. So each thread of this process runs one
// lookup at a time, and a child process takes those that would have to wait for it.
import type { Clock } from '../../raft/index.js'
import type { LookupAnswer, LookupQuestion } from './system-lookup.js'

export type Resolvers = {
  /** Never rejects. */
  readonly inThisProcess: (question: LookupQuestion) => Promise<LookupAnswer>
  /** Rejects if the child process fails. */
  readonly inChildProcess: (question: LookupQuestion) => Promise<LookupAnswer>
}

type SlowLookup = { readonly answer: LookupAnswer; readonly expiresMs: number }

/** How long a lookup waits for its turn in this process. Healthy lookups are quicker, so they start no child. */
export const TURN_WAIT_MS = 200
/** A lookup that takes this long has probably waited for a name server that does not answer. */
export const SLOW_MS = 1_000
/** How long a slow lookup is remembered. This covers the pause between two attempts to connect to a peer. */
export const REMEMBER_MS = 10_000

export class LookupScheduler {
  readonly #resolvers: Resolvers
  readonly #clock: Pick<Clock, 'after' | 'monotonicMs'>
  readonly #running = new Map<string, Promise<LookupAnswer>>()
  readonly #slow = new Map<string, SlowLookup>()
  /** Each function gives the turn to one waiting lookup. The oldest comes first. */
  readonly #waiting = new Set<() => void>()
  #isTurnTaken = false

  constructor(resolvers: Resolvers, clock: Pick<Clock, 'after' | 'monotonicMs'>) {
    this.#resolvers = resolvers
    this.#clock = clock
  }

  /** Never rejects. Callers who ask the same question at the same time share one lookup. */
  async lookUp(question: LookupQuestion): Promise<LookupAnswer> {
    const key = JSON.stringify(question)
    this.#forgetExpired()
    const slowAnswer = this.#slow.get(key)?.answer
    // If the first name server is down, every lookup succeeds only after its caller has given up. Without the
    // remembered addresses, no later attempt would connect either.
    if (slowAnswer !== undefined && 'addresses' in slowAnswer) return slowAnswer
    const running = this.#running.get(key) ?? this.#run(key, question)
    this.#running.set(key, running)
    return running
  }

  async #run(key: string, question: LookupQuestion): Promise<LookupAnswer> {
    // A name that has just hung stays out of this process, which could not exit until the lookup had ended.
    const hasTurn = !this.#slow.has(key) && (await this.#takeTurn())
    const startedMs = this.#clock.monotonicMs()
    const answer = await (hasTurn ? this.#askInTurn(question) : this.#askChild(question))
    const endedMs = this.#clock.monotonicMs()
    this.#running.delete(key)
    if (endedMs - startedMs < SLOW_MS) this.#slow.delete(key)
    else this.#slow.set(key, { answer, expiresMs: endedMs + REMEMBER_MS })
    return answer
  }

  /** @returns false if the turn did not come in time */
  async #takeTurn(): Promise<boolean> {
    if (!this.#isTurnTaken) {
      this.#isTurnTaken = true
      return true
    }
    return new Promise(resolve => {
      const endWait = (hasTurn: boolean): void => {
        cancelTimer()
        this.#waiting.delete(giveTurn)
        resolve(hasTurn)
      }
      const giveTurn = (): void => endWait(true)
      const cancelTimer = this.#clock.after(TURN_WAIT_MS, () => endWait(false))
      this.#waiting.add(giveTurn)
    })
  }

  async #askInTurn(question: LookupQuestion): Promise<LookupAnswer> {
    const answer = await this.#resolvers.inThisProcess(question)
    const [giveTurn] = this.#waiting
    if (giveTurn === undefined) this.#isTurnTaken = false
    else giveTurn()
    return answer
  }

  /** A child that was killed is replaced once. Where no child can run, a late answer is better than none. */
  #askChild(question: LookupQuestion): Promise<LookupAnswer> {
    const { inChildProcess, inThisProcess } = this.#resolvers
    return inChildProcess(question)
      .catch(() => inChildProcess(question))
      .catch(() => inThisProcess(question))
  }

  #forgetExpired(): void {
    const nowMs = this.#clock.monotonicMs()
    for (const [key, { expiresMs }] of this.#slow) if (expiresMs <= nowMs) this.#slow.delete(key)
  }
}
