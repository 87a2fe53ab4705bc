// Makes a request that exceeds its rate limit wait for the next time window, if that window has room for it.
// Requests with the same key count together, and each window allows `points` requests.
import type { ServiceClock } from '../../service/index.js'
import type { LimitStatus, WindowCounters } from './windows.js'

/** Timers may fire up to this much before the window ends. */
const TIMER_SLACK_MS = 2

type Queue = {
  /** When the next window starts, in monotonic time. */
  readonly opensMs: number
  readonly waiting: ((status: Promise<LimitStatus>) => void)[]
}

/** Caps the number of queued requests across all rate limits. */
export class QueuedRequestCap {
  #waitingCount = 0

  constructor(readonly capacity: number) {}

  get isFull(): boolean {
    return this.#waitingCount >= this.capacity
  }

  enter(): void {
    this.#waitingCount += 1
  }

  leave(): void {
    this.#waitingCount -= 1
  }
}

export class LimitQueues {
  /** One queue per key that has waiting requests. */
  readonly #queues = new Map<string, Queue>()

  constructor(
    readonly windows: WindowCounters,
    readonly room: QueuedRequestCap,
    readonly clock: Pick<ServiceClock, 'monotonicMs' | 'after'>,
  ) {}

  /**
   * Counts one request. It is allowed, at once or after queueing, or refused if the queue is full or the wait would
   * exceed `waitMaxMs`.
   */
  async take(key: string, waitMaxMs: number): Promise<LimitStatus> {
    const queue = this.#queues.get(key)
    if (queue !== undefined) return this.#join(queue, waitMaxMs)
    const status = await this.windows.take(key)
    if (status.allowed) return status
    const createdMeanwhile = this.#queues.get(key)
    if (createdMeanwhile !== undefined) return this.#join(createdMeanwhile, waitMaxMs)
    return this.#createQueue(key, status, waitMaxMs)
  }

  #createQueue(
    key: string,
    status: LimitStatus,
    waitMaxMs: number,
  ): LimitStatus | Promise<LimitStatus> {
    if (status.resetMs > waitMaxMs || this.room.isFull) return status
    const queue = { opensMs: this.clock.monotonicMs() + status.resetMs, waiting: [] }
    this.#queues.set(key, queue)
    this.clock.after(status.resetMs + TIMER_SLACK_MS, () => this.#releaseQueue(key, queue))
    return this.#join(queue, waitMaxMs)
  }

  #join(queue: Queue, waitMaxMs: number): LimitStatus | Promise<LimitStatus> {
    const { points } = this.windows.allowance
    const resetMs = Math.max(queue.opensMs - this.clock.monotonicMs(), 0)
    if (queue.waiting.length >= points || this.room.isFull || resetMs > waitMaxMs)
      return { allowed: false, points, remaining: 0, resetMs }
    this.room.enter()
    return new Promise(resolve => queue.waiting.push(resolve))
  }

  /** Releases the whole queue, which never exceeds one window's allowance. */
  #releaseQueue(key: string, queue: Queue): void {
    this.#queues.delete(key)
    for (const resolve of queue.waiting) {
      this.room.leave()
      resolve(this.windows.take(key))
    }
  }
}
