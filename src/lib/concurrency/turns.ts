// Limits how many pieces of work run at once. The others wait, in the order of their arrival.

export class Turns {
  /** As many as there may be connections. */
  readonly #waiting = new Set<() => void>()
  readonly #waitMs: number | null
  #free: number

  /** @param waitMs null lets work wait for as long as it takes */
  constructor(runningMax: number, waitMs: number | null = null) {
    this.#free = runningMax
    this.#waitMs = waitMs
  }

  /** The work must not wait for another of these turns, which might never come. @throws if no turn comes in time */
  async run<T>(work: () => Promise<T>): Promise<T> {
    const endTurn = await this.take()
    try {
      return await work()
    } finally {
      endTurn()
    }
  }

  /** @returns a function that ends the turn, and must be called once @throws if no turn comes in time */
  async take(): Promise<() => void> {
    if (this.#free > 0) this.#free -= 1
    else await this.#wait()
    return () => {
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
      const giveUp = (): void => {
        this.#waiting.delete(begin)
        reject(new Error('Other work took too long.'))
      }
      const timer = this.#waitMs === null ? undefined : setTimeout(giveUp, this.#waitMs).unref()
      this.#waiting.add(begin)
    })
  }
}
