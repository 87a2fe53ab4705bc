// Works on several names at a time, and never twice on the same one.
import { type Deferred, deferred } from '../lib/index.js'

const PARALLEL = 8
/** A name that takes this long gives up its place, so that it does not delay the others. */
const SLOW_MS = 1000
const PARALLEL_WITH_SLOW = 32

export class NameQueue {
  /** New changes go ahead of retries and of the daily comparison. */
  readonly #urgent = new Set<string>()
  readonly #ordinary = new Set<string>()
  readonly #running = new Set<string>()
  readonly #slow = new Set<string>()
  /** Running names that have changed again. */
  readonly #repeated = new Set<string>()
  #isPaused = false
  #rest: Deferred<void> | null = null

  /** @param work must not throw */
  constructor(private readonly work: (name: string) => Promise<void>) {}

  get size(): number {
    return this.#urgent.size + this.#ordinary.size + this.#running.size
  }

  add(name: string, isUrgent: boolean): void {
    if (this.#running.has(name)) this.#repeated.add(name)
    else if (isUrgent) {
      this.#ordinary.delete(name)
      this.#urgent.add(name)
    } else if (!this.#urgent.has(name)) this.#ordinary.add(name)
    this.#startMore()
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused
    this.#startMore()
  }

  /** Resolves when nothing is running, because the queue is empty or paused. */
  atRest(): Promise<void> {
    if (this.#running.size === 0) return Promise.resolve()
    this.#rest ??= deferred()
    return this.#rest.promise
  }

  #startMore(): void {
    while (!this.#isPaused && this.#hasRoom()) {
      const source = this.#urgent.size > 0 ? this.#urgent : this.#ordinary
      const [name] = source
      if (name === undefined) return
      source.delete(name)
      void this.#run(name)
    }
  }

  #hasRoom(): boolean {
    return this.#running.size < Math.min(PARALLEL + this.#slow.size, PARALLEL_WITH_SLOW)
  }

  async #run(name: string): Promise<void> {
    this.#running.add(name)
    const timer = setTimeout(() => {
      this.#slow.add(name)
      this.#startMore()
    }, SLOW_MS)
    await this.work(name)
    clearTimeout(timer)
    this.#running.delete(name)
    this.#slow.delete(name)
    if (this.#repeated.delete(name)) this.#urgent.add(name)
    this.#startMore()
    if (this.#running.size > 0) return
    this.#rest?.resolve()
    this.#rest = null
  }
}
