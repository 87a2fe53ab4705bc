// Limits how often something happens in a minute, for each of a few names.

const MINUTE_MS = 60_000

export class MinuteCounts {
  readonly #counts = new Map<string, number>()
  #endMs = 0

  constructor(private readonly max: number) {}

  /** @returns false if the name has had its share of this minute */
  take(name: string, nowMs: number): boolean {
    if (nowMs >= this.#endMs) {
      this.#counts.clear()
      this.#endMs = nowMs + MINUTE_MS
    }
    const count = this.#counts.get(name) ?? 0
    this.#counts.set(name, count + 1)
    return count < this.max
  }
}
