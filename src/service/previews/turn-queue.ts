// Lets callers take turns at expensive work. Each turn is followed by a pause in proportion to its length, so cheap
// turns follow each other quickly, and expensive ones leave time for everything else.
import { type Deferred, deferred, valueAt } from '../../lib/index.js'
import type { ServiceClock } from '../ports.js'
import { ServiceRefused } from '../refusals.js'

export type TurnQueueOptions = {
  /** The length of the pause, as a multiple of the turn before it. */
  readonly pauseRatio: number
  readonly waitingMax: number
  /** After this time, a turn holds up only its own caller. Without it, a turn holds up everybody until it ends. */
  readonly exclusiveMs?: number
}

/** Ends a turn. Calling it again does nothing. */
export type EndTurn = () => void

type Waiter = Deferred<EndTurn>

/** A long turn has mostly waited or run in another thread, so a longer pause would only delay the next caller. */
const PAUSE_MS_MAX = 1000

export class TurnQueue {
  readonly #options: TurnQueueOptions
  readonly #clock: Pick<ServiceClock, 'after' | 'monotonicMs'>
  /** The waiters of each caller, oldest first. The callers are in the order in which they will be served. */
  readonly #waiting = new Map<string, Waiter[]>()
  /** The callers whose turn has begun and not ended. */
  readonly #running = new Set<string>()
  #isTaken = false
  #pauseEndMs = Number.NEGATIVE_INFINITY
  #isWakeUpScheduled = false

  constructor(options: TurnQueueOptions, clock: Pick<ServiceClock, 'after' | 'monotonicMs'>) {
    this.#options = options
    this.#clock = clock
  }

  get waitingCount(): number {
    return [...this.#waiting.values()].reduce((sum, waiters) => sum + waiters.length, 0)
  }

  /** Waits for the caller's turn. @throws ServiceRefused too-many-previews, or the signal's reason */
  async take(caller: string, signal: AbortSignal): Promise<EndTurn> {
    signal.throwIfAborted()
    const waiter = deferred<EndTurn>()
    const onAbort = (): void => this.#dismiss(caller, waiter, signal.reason)
    signal.addEventListener('abort', onAbort)
    valueAt(this.#waiting, caller, []).push(waiter)
    this.#startNext()
    if (this.waitingCount > this.#options.waitingMax) this.#shed(caller)
    try {
      return await waiter.promise
    } finally {
      signal.removeEventListener('abort', onAbort)
    }
  }

  /** Runs `work` in the caller's turn. @throws as `take` and `work` */
  async run<T>(caller: string, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
    const endTurn = await this.take(caller, signal)
    try {
      return await work()
    } finally {
      endTurn()
    }
  }

  /** Refuses the newest waiter of the caller who has the most, so that one caller cannot keep the others out. */
  #shed(newcomer: string): void {
    const waitersOf = (caller: string): Waiter[] => this.#waiting.get(caller) ?? []
    let greediest = newcomer
    for (const [caller, waiters] of this.#waiting)
      if (waiters.length > waitersOf(greediest).length) greediest = caller
    const refusal = new ServiceRefused({ code: 'too-many-previews' })
    this.#dismiss(greediest, waitersOf(greediest).at(-1) as Waiter, refusal)
  }

  #dismiss(caller: string, waiter: Waiter, reason: unknown): void {
    const waiters = this.#waiting.get(caller) ?? []
    const index = waiters.indexOf(waiter)
    if (index < 0) return
    waiters.splice(index, 1)
    if (waiters.length === 0) this.#waiting.delete(caller)
    waiter.reject(reason as Error)
  }

  #startNext(): void {
    if (this.#isTaken || this.#isWakeUpScheduled) return
    const next = [...this.#waiting].find(([caller]) => !this.#running.has(caller))
    if (next === undefined) return
    const pauseMs = this.#pauseEndMs - this.#clock.monotonicMs()
    if (pauseMs > 0) {
      this.#wakeUpAfter(pauseMs)
      return
    }
    const [caller, waiters] = next
    const waiter = waiters.shift() as Waiter
    if (waiters.length === 0) this.#waiting.delete(caller)
    waiter.resolve(this.#begin(caller))
  }

  #wakeUpAfter(pauseMs: number): void {
    this.#isWakeUpScheduled = true
    this.#clock.after(Math.ceil(pauseMs), () => {
      this.#isWakeUpScheduled = false
      this.#startNext()
    })
  }

  #begin(caller: string): EndTurn {
    const { pauseRatio, exclusiveMs } = this.#options
    const startMs = this.#clock.monotonicMs()
    let isExclusive = true
    let hasEnded = false
    const letOthersGo = (): void => {
      if (isExclusive) {
        isExclusive = false
        this.#isTaken = false
        const nowMs = this.#clock.monotonicMs()
        this.#pauseEndMs = nowMs + Math.min(pauseRatio * (nowMs - startMs), PAUSE_MS_MAX)
      }
      this.#startNext()
    }
    this.#isTaken = true
    this.#running.add(caller)
    const cancelTimer =
      exclusiveMs === undefined ? null : this.#clock.after(exclusiveMs, letOthersGo)
    return () => {
      if (hasEnded) return
      hasEnded = true
      cancelTimer?.()
      this.#running.delete(caller)
      this.#moveToBack(caller)
      letOthersGo()
    }
  }

  #moveToBack(caller: string): void {
    const waiters = this.#waiting.get(caller)
    if (waiters === undefined) return
    this.#waiting.delete(caller)
    this.#waiting.set(caller, waiters)
  }
}
