// Limits how many transfers run at once. The others wait, as a secondary that starts asks for all its zones together.

export class Turns {
  /** As many as there may be connections. */
  readonly #waiting = new Set<() => void>()
  readonly #waitMs: number
  #free: number

  constructor(runningMax: number, waitMs: number) {
    this.#free = runningMax
    this.#waitMs = waitMs
  }

  /** @throws if no turn comes in time */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free -= 1
    else await this.#wait()
    try {
      return await work()
    } finally {
      const [next] = this.#waiting
      if (next === undefined) this.#free += 1
      else next()
    }
  }

  #wait(): Promise<void> {
    return new Promise((resolve, reject) => {
      const begin = (): void => {
        this.#waiting.delete(begin)
        clearTimeout(timer)
        resolve()
      }
      const timer = setTimeout(() => {
        this.#waiting.delete(begin)
        reject(new Error('Other transfers took too long.'))
      }, this.#waitMs).unref()
      this.#waiting.add(begin)
    })
  }
}
