// Queues requests for the next window if it has room for them.
import type { HttpClock } from '../ports.js'
import type { LimitStatus, Windows } from './windows.js'

/** Timers may fire up to this much before the window ends. */
const TIMER_SLACK_MS = 2

type Queue = {
  readonly opensMs: number
  readonly waiting: ((turn: Promise<LimitStatus>) => void)[]
}

/** Caps the number of queued requests across all rules. */
export class WaitingRoom {
  #taken = 0

  constructor(readonly places: number) {}

  get isFull(): boolean {
    return this.#taken >= this.places
  }

  enter(): void {
    this.#taken += 1
  }

  leave(): void {
    this.#taken -= 1
  }
}

export class LimitQueues {
  /** One queue per key that has waiting requests. */
  readonly #queues = new Map<string, Queue>()

  constructor(
    readonly windows: Windows,
    readonly room: WaitingRoom,
    readonly clock: Pick<HttpClock, 'monotonicMs' | 'after'>,
  ) {}

  /** @returns allowed, immediately or after queueing; refused if the wait would exceed `patienceMs` */
  async take(key: string, patienceMs: number): Promise<LimitStatus> {
    const queue = this.#queues.get(key)
    if (queue !== undefined) return this.#join(queue, patienceMs)
    const status = await this.windows.take(key)
    if (status.allowed) return status
    const begunMeanwhile = this.#queues.get(key)
    if (begunMeanwhile !== undefined) return this.#join(begunMeanwhile, patienceMs)
    return this.#begin(key, status, patienceMs)
  }

  #begin(key: string, status: LimitStatus, patienceMs: number): LimitStatus | Promise<LimitStatus> {
    if (status.resetMs > patienceMs || this.room.isFull) return status
    const queue = { opensMs: this.clock.monotonicMs() + status.resetMs, waiting: [] }
    this.#queues.set(key, queue)
    this.clock.after(status.resetMs + TIMER_SLACK_MS, () => this.#open(key, queue))
    return this.#join(queue, patienceMs)
  }

  #join(queue: Queue, patienceMs: number): LimitStatus | Promise<LimitStatus> {
    const { points } = this.windows.allowance
    const resetMs = Math.max(queue.opensMs - this.clock.monotonicMs(), 0)
    if (queue.waiting.length >= points || this.room.isFull || resetMs > patienceMs)
      return { allowed: false, points, remaining: 0, resetMs }
    this.room.enter()
    return new Promise(resolve => queue.waiting.push(resolve))
  }

  /** Releases the whole queue, which never exceeds one window's allowance. */
  #open(key: string, queue: Queue): void {
    this.#queues.delete(key)
    for (const resolve of queue.waiting) {
      this.room.leave()
      resolve(this.windows.take(key))
    }
  }
}
