// Whether this node hears answers to its pings. If it does not, silence says nothing about an address.

const LOOPBACK = '127.0.0.1'
/** For a node that ignores its own pings, an answer from elsewhere counts that long. */
const PROOF_MS = 600_000
/** One run may miss its answers under load. */
const MISSES_MIN = 2

export class Hearing {
  #hearsItself = false
  #heardMs = -Infinity
  #missCount = 0
  /** The address that answered last, and the client that was acknowledged last. */
  readonly #others = { answered: LOOPBACK, client: LOOPBACK }

  /** They should answer, so each run pings them too. */
  get witnesses(): string[] {
    return this.#hearsItself ? [LOOPBACK] : [LOOPBACK, ...Object.values(this.#others)]
  }

  get isDeaf(): boolean {
    return this.#missCount >= (this.#heardMs === -Infinity ? 1 : MISSES_MIN)
  }

  noteClient(ip: string): void {
    this.#others.client = ip
  }

  /** @returns whether the silence of the other addresses in this run counts */
  noteRun(answered: ReadonlySet<string>, nowMs: number): boolean {
    const counts =
      answered.size > 0 ||
      (!this.#hearsItself && this.#missCount === 0 && nowMs < this.#heardMs + PROOF_MS)
    if (answered.size > 0) this.#heardMs = nowMs
    for (const ip of answered) if (ip !== LOOPBACK) this.#others.answered = ip
    this.#hearsItself = answered.has(LOOPBACK)
    this.#missCount = counts ? 0 : this.#missCount + 1
    return counts
  }
}
