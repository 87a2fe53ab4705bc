// Remembers what kept this thread busy for the longest, so that the log can name the cause of a stall. Requests,
// commands and jobs say when they begin or resume, which costs one reading of the clock. Work that does not say so counts
// for the activity before it, until that ends.

export type LongestActivity = { readonly name: string; readonly ms: number }

export class Activities {
  #current: string | null = null
  #sinceMs = 0
  #longest: LongestActivity | null = null

  constructor(private readonly nowMs: () => number) {}

  get current(): string | null {
    return this.#current
  }

  /** @param name appears in the log, so it must contain nothing that a client sent; null if no known work is running */
  switchTo(name: string | null): void {
    const nowMs = this.nowMs()
    const ms = nowMs - this.#sinceMs
    if (this.#current !== null && ms > (this.#longest?.ms ?? 0))
      this.#longest = { name: this.#current, ms }
    this.#current = name
    this.#sinceMs = nowMs
  }

  /** The longest activity since the last call. Call it from a timer, when nothing else can be running. */
  takeLongest(): LongestActivity | null {
    this.switchTo(null)
    const longest = this.#longest
    this.#longest = null
    return longest
  }
}

export const activities: Activities = new Activities(() => performance.now())
