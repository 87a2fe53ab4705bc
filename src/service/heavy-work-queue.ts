// Lets heavy pieces of work run one per turn of the event loop. If hundreds ran in the same turn, the node would accept
// no connection, answer no small request and miss its heartbeats for seconds.
import type { ServiceClock } from './ports.js'

/** After a turn of this length, other work gets as much time again before the next piece runs. */
const LONG_TURN_MS = 10
const PAUSE_MS_MAX = 250

export class HeavyWorkQueue {
  readonly #waiting: (() => void)[] = []
  #isRunning = false

  constructor(readonly clock: Pick<ServiceClock, 'after' | 'monotonicMs'>) {}

  /** Calls `work` in a later turn, after all work that was added before it. `work` must not throw. */
  add(work: () => void): void {
    this.#waiting.push(work)
    if (this.#isRunning) return
    this.#isRunning = true
    setImmediate(() => this.#runNext())
  }

  #runNext(): void {
    const work = this.#waiting.shift()
    this.#isRunning = work !== undefined
    if (work === undefined) return
    const startedMs = this.clock.monotonicMs()
    work()
    // The time is taken in the next turn, so that it includes the promises that `work` has resolved.
    setImmediate(() => {
      const turnMs = this.clock.monotonicMs() - startedMs
      if (turnMs < LONG_TURN_MS || this.#waiting.length === 0) this.#runNext()
      else this.clock.after(Math.min(turnMs, PAUSE_MS_MAX), () => this.#runNext())
    })
  }
}
