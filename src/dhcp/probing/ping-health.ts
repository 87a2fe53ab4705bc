// Tracks whether this node can receive ping replies at all. If it cannot, for example because of a firewall, the node
// is called "deaf", and an unanswered ping does not show that an address is unused.

const LOOPBACK = '127.0.0.1'
/** If the node does not answer its own pings, a reply from another host shows for this long that pings work. */
const REPLY_VALID_MS = 600_000
/** Once pings have worked, it takes this many failed runs in a row to be deaf, because one may fail under load. */
const MISSES_MIN = 2

export class PingHealth {
  #loopbackReplies = false
  #lastReplyMs = -Infinity
  #missCount = 0
  /** The address that answered last, and the client that was acknowledged last. */
  readonly #controls = { answered: LOOPBACK, client: LOOPBACK }

  /** Control addresses that are expected to reply. Every run of fping includes them, to test that pings work. */
  get witnesses(): string[] {
    return this.#loopbackReplies ? [LOOPBACK] : [LOOPBACK, ...Object.values(this.#controls)]
  }

  get isDeaf(): boolean {
    return this.#missCount >= (this.#lastReplyMs === -Infinity ? 1 : MISSES_MIN)
  }

  noteClient(ip: string): void {
    this.#controls.client = ip
  }

  /**
   * Records a run of fping.
   * @returns whether pings work, so that a missing reply in this run is meaningful
   */
  noteRun(answered: ReadonlySet<string>, nowMs: number): boolean {
    const pingsWork =
      answered.size > 0 ||
      (!this.#loopbackReplies &&
        this.#missCount === 0 &&
        nowMs < this.#lastReplyMs + REPLY_VALID_MS)
    if (answered.size > 0) this.#lastReplyMs = nowMs
    for (const ip of answered) if (ip !== LOOPBACK) this.#controls.answered = ip
    this.#loopbackReplies = answered.has(LOOPBACK)
    this.#missCount = pingsWork ? 0 : this.#missCount + 1
    return pingsWork
  }
}
