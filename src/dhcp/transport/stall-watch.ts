// Notices that the process stood still. Node gives a packet no time of arrival, so those that are read just afterwards
// may have lain in the socket all the while.

const TICK_MS = 250
/** A client takes about this long from its RELEASE to its next lease. */
export const STALL_MS = 1000
/** Enough to read a full socket. */
const DRAIN_MS = 2000

export class StallWatch {
  #awakeMs = performance.now()
  /** The monotonic clock may stop while a machine is suspended. */
  #awakeWallMs = Date.now()
  #suspectUntilMs = -Infinity
  readonly #timer = setInterval(() => this.mayHaveWaited(), TICK_MS).unref()

  /** Of a packet that is read now. */
  mayHaveWaited(nowMs = performance.now()): boolean {
    const wallMs = Date.now()
    if (Math.max(nowMs - this.#awakeMs, wallMs - this.#awakeWallMs) > STALL_MS)
      this.#suspectUntilMs = nowMs + DRAIN_MS
    this.#awakeMs = nowMs
    this.#awakeWallMs = wallMs
    return nowMs < this.#suspectUntilMs
  }

  close(): void {
    clearInterval(this.#timer)
  }
}
