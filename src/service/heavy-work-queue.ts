// Lets heavy pieces of work run one at a time, with pauses. Node accepts only one connection per turn of the event loop,
// so back-to-back long turns would keep new clients and health checks waiting for many seconds.
import { valueAt } from '../lib/index.js'
import type { ServiceClock } from './ports.js'

/** After a turn of this length, other work gets as much time again before the next piece runs. */
const LONG_TURN_MS = 10
const PAUSE_MS_MAX = 250

/** The kinds alternate, so that a watcher does not wait behind every large page. */
export type HeavyWork = 'page' | 'watch' | 'preview'

export class HeavyWorkQueue {
  /** The kinds are in the order in which they will be served. */
  readonly #waiting = new Map<HeavyWork, (() => void)[]>()
  #isRunning = false

  constructor(readonly clock: Pick<ServiceClock, 'after' | 'monotonicMs'>) {}

  /** Calls `work` in a later turn, after all earlier work of its kind. `work` must not throw. */
  add(kind: HeavyWork, work: () => void): void {
    valueAt(this.#waiting, kind, []).push(work)
    if (this.#isRunning) return
    this.#isRunning = true
    setImmediate(() => this.#runNext())
  }

  /** Resolves when the caller may do its work, which must begin without waiting for anything else. */
  turn(kind: HeavyWork): Promise<void> {
    return new Promise(resolve => this.add(kind, resolve))
  }

  #takeNext(): (() => void) | undefined {
    for (const [kind, works] of this.#waiting) {
      this.#waiting.delete(kind)
      if (works.length > 1) this.#waiting.set(kind, works)
      return works.shift()
    }
    return undefined
  }

  #runNext(): void {
    const work = this.#takeNext()
    this.#isRunning = work !== undefined
    if (work === undefined) return
    const startedMs = this.clock.monotonicMs()
    work()
    // The time is taken in the next turn, so that it includes the promises that `work` has resolved.
    setImmediate(() => {
      const turnMs = this.clock.monotonicMs() - startedMs
      if (turnMs < LONG_TURN_MS || this.#waiting.size === 0) this.#runNext()
      else this.clock.after(Math.min(turnMs, PAUSE_MS_MAX), () => this.#runNext())
    })
  }
}
