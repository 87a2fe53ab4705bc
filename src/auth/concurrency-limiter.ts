// A concurrency limiter. Jobs are rejected if its short queue is full or they wait too long.
import { assert, type Deferred, deferred } from '../lib/index.js'

export type ConcurrencyLimiterOptions = {
  readonly runningMax: number
  readonly waitingMax: number
  /** Maximum time in the queue. Running jobs are never interrupted. */
  readonly waitMs: number
}

/** The part of a clock that deadlines need. */
export interface Timer {
  /** Calls once after about `delayMs`; returns a function that cancels. */
  after(delayMs: number, callback: () => void): () => void
}

/** Rejected only because of load; a retry may succeed. */
export class TooBusyError extends Error {
  override readonly name = 'TooBusyError'

  constructor(
    readonly code: 'queue-full' | 'waited-too-long',
    /** The number of other jobs in the queue. */
    readonly waitingCount: number,
  ) {
    super('Too many jobs are waiting; try again later.')
  }
}

type Waiter = { readonly slot: Deferred<void>; readonly cancelDeadline: () => void }

export class ConcurrencyLimiter {
  readonly #options: ConcurrencyLimiterOptions
  readonly #timer: Timer
  /** At most `runningMax`. Jobs are queued only while it is at that limit. */
  #running = 0
  /** In arrival order. */
  readonly #waiting = new Set<Waiter>()

  constructor(options: ConcurrencyLimiterOptions, dependencies: { readonly timer: Timer }) {
    assert(options.runningMax >= 1, 'at least one job may run at a time')
    this.#options = options
    this.#timer = dependencies.timer
  }

  get waitingCount(): number {
    return this.#waiting.size
  }

  /** Runs the job once a slot is free. @throws TooBusyError before the job starts, or whatever the job throws */
  async run<T>(job: () => Promise<T>): Promise<T> {
    await this.#acquire()
    try {
      return await job()
    } finally {
      this.#release()
    }
  }

  async #acquire(): Promise<void> {
    if (this.#running < this.#options.runningMax) {
      this.#running += 1
      return
    }
    if (this.#waiting.size >= this.#options.waitingMax) {
      throw new TooBusyError('queue-full', this.#waiting.size)
    }
    await this.#enqueue()
  }

  #enqueue(): Promise<void> {
    const slot = deferred<void>()
    const cancelDeadline = this.#timer.after(this.#options.waitMs, () => {
      this.#waiting.delete(waiter)
      slot.reject(new TooBusyError('waited-too-long', this.#waiting.size))
    })
    const waiter: Waiter = { slot, cancelDeadline }
    this.#waiting.add(waiter)
    return slot.promise
  }

  /** Hands the slot directly to the next waiter, so a new job cannot jump the queue. */
  #release(): void {
    const [next] = this.#waiting
    if (next === undefined) {
      this.#running -= 1
      return
    }
    this.#waiting.delete(next)
    next.cancelDeadline()
    next.slot.resolve()
  }
}
