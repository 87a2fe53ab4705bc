// Long work on the main thread, a few milliseconds at a time.
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { HttpClock } from '../ports.js'

const TIME_SLICE_MS = 3

export class TimeSlicer {
  #begunMs: number

  constructor(
    readonly clock: HttpClock,
    readonly signal: AbortSignal,
  ) {
    this.#begunMs = clock.monotonicMs()
  }

  /** @returns null while the time slice lasts, otherwise a promise to await @throws the signal's reason */
  over(): Promise<void> | null {
    if (this.clock.monotonicMs() - this.#begunMs < TIME_SLICE_MS) return null
    return this.#next()
  }

  async #next(): Promise<void> {
    await nextTurn()
    this.signal.throwIfAborted()
    this.#begunMs = this.clock.monotonicMs()
  }
}
