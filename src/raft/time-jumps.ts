// Notices when cluster time gains on the monotonic clock: after a suspend, a correction, or enough slewing. A timer
// that was set for a moment of cluster time would then fire late.

/** The most that such a timer may be late. */
const GAIN_MS_MAX = 50

export class TimeJumps {
  readonly #listeners = new Set<() => void>()
  /** The lowest difference between the two clocks since the listeners were last called. */
  #lowestOffsetMs = Number.NEGATIVE_INFINITY

  /** Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** @param offsetMs cluster time minus monotonic time */
  observe(offsetMs: number): void {
    this.#lowestOffsetMs = Math.min(this.#lowestOffsetMs, offsetMs)
    if (offsetMs - this.#lowestOffsetMs <= GAIN_MS_MAX) return
    this.#lowestOffsetMs = offsetMs
    for (const listener of this.#listeners) listener()
  }
}
