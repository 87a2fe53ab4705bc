// Detects that the process has stalled. Node.js does not timestamp incoming packets, so a packet that is read just
// after a stall may have been in the socket buffer for the whole stall.

const TICK_MS = 250
/** A shorter delay is harmless, because a client needs about this long to get a new lease after its RELEASE. */
export const STALL_MS = 1000
/** Packets count as delayed for this long after a stall, which is enough to drain a full socket buffer. */
const DRAIN_MS = 2000

export class StallWatch {
  #awakeMs = performance.now()
  /** The wall clock is checked too, because the monotonic clock may stop while the machine is suspended. */
  #awakeWallMs = Date.now()
  #suspectUntilMs = -Infinity
  readonly #timer = setInterval(() => this.mayHaveWaited(), TICK_MS).unref()

  /** Whether a packet that is read now may have been delayed by a stall. */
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
