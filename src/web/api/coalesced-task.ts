/** Coalesces many requests for a task into one run. A request made during a run schedules another. */
export class CoalescedTask {
  readonly #work: () => Promise<void>
  #timer = 0
  #dueMs = Number.POSITIVE_INFINITY
  #isRunning = false

  constructor(work: () => Promise<void>) {
    this.#work = work
  }

  /** Schedules a run within `ms`. The earliest deadline wins. */
  schedule(ms: number): void {
    const dueMs = performance.now() + ms
    if (dueMs >= this.#dueMs) return
    this.#dueMs = dueMs
    if (!this.#isRunning) this.#startTimer()
  }

  stop(): void {
    clearTimeout(this.#timer)
  }

  #startTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = window.setTimeout(() => void this.#run(), this.#dueMs - performance.now())
  }

  async #run(): Promise<void> {
    this.#dueMs = Number.POSITIVE_INFINITY
    this.#isRunning = true
    try {
      await this.#work()
    } finally {
      this.#isRunning = false
      if (this.#dueMs < Number.POSITIVE_INFINITY) this.#startTimer()
    }
  }
}
