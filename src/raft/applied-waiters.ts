// Tracks callers waiting for an index to be applied locally.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index } from './core/index.js'
import { Deadlines } from './deadlines.js'
import { RaftError } from './driver.js'

type Waiter = Deferred<void> & { readonly index: Index; readonly deadlineMs: number }

export class AppliedWaiters {
  readonly #waitersMax: number
  readonly #deadlines = new Deadlines()
  /** Sorted by index, then by arrival. */
  #waiters: Waiter[] = []
  #applied: Index

  constructor(options: { readonly waitersMax: number }, applied: Index) {
    this.#waitersMax = options.waitersMax
    this.#applied = applied
  }

  get applied(): Index {
    return this.#applied
  }

  /** @throws RaftError overloaded, deadline, stopped */
  wait(index: Index, deadlineMs: number): Promise<void> {
    if (index <= this.#applied) return Promise.resolve()
    if (this.#waiters.length >= this.#waitersMax)
      return Promise.reject(
        new RaftError('overloaded', 'too many reads are waiting for entries to be applied'),
      )
    const { promise, resolve, reject } = deferred<void>()
    const waiter = { promise, resolve, reject, index, deadlineMs }
    this.#waiters.splice(this.#upperBound(index), 0, waiter)
    this.#deadlines.add(deadlineMs)
    return waiter.promise
  }

  /** Resolves all waiters up to and including `index`. */
  advance(index: Index): void {
    this.#applied = index
    const done = this.#waiters.splice(0, this.#upperBound(index))
    for (const waiter of done) waiter.resolve()
  }

  expire(nowMs: number): void {
    if (!this.#deadlines.isDue(nowMs)) return
    this.#deadlines.reset()
    this.#waiters = this.#deadlines.expire(
      this.#waiters,
      nowMs,
      () =>
        new RaftError('deadline', 'the state did not reach the wanted index before the deadline'),
    )
  }

  rejectAll(error: Error): void {
    for (const waiter of this.#waiters.splice(0)) waiter.reject(error)
  }

  /** The position after all waiters at or below `index`. Read indexes grow, so this is usually the end. */
  #upperBound(index: Index): number {
    let low = 0
    let high = this.#waiters.length
    while (low < high) {
      const middle = (low + high) >> 1
      if ((this.#waiters[middle]?.index ?? 0) <= index) low = middle + 1
      else high = middle
    }
    return low
  }
}
