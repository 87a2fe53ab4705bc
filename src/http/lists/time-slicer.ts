// Splits long work on the main thread into time slices, so that other requests are served in between.

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ServiceClock } from '../../service/index.js'

const TIME_SLICE_MS = 3

export class TimeSlicer {
  #sliceStartMs: number

  constructor(
    readonly clock: ServiceClock,
    readonly signal: AbortSignal,
  ) {
    this.#sliceStartMs = clock.monotonicMs()
  }

  /** @returns null while the time slice lasts, otherwise a promise to await @throws the signal's reason */
  pauseIfDue(): Promise<void> | null {
    if (this.clock.monotonicMs() - this.#sliceStartMs < TIME_SLICE_MS) return null
    return this.#startNextSlice()
  }

  async #startNextSlice(): Promise<void> {
    await nextTurn()
    this.signal.throwIfAborted()
    this.#sliceStartMs = this.clock.monotonicMs()
  }
}
