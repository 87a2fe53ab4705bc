// Queues requests for the next window if it has room for them.
import type { HttpClock } from '../ports.js'
import type { LimitStatus, Windows } from './windows.js'

/** Timers may fire up to this much before the window ends. */
const TIMER_SLACK_MS = 2

type Line = { readonly opensMs: number; readonly waiting: ((turn: Promise<LimitStatus>) => void)[] }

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
  readonly #lines = new Map<string, Line>()

  constructor(
    readonly windows: Windows,
    readonly room: WaitingRoom,
    readonly clock: Pick<HttpClock, 'monotonicMs' | 'after'>,
  ) {}

  /** @returns allowed, immediately or after queueing; refused if the wait would exceed `patienceMs` */
  async take(key: string, patienceMs: number): Promise<LimitStatus> {
    const line = this.#lines.get(key)
    if (line !== undefined) return this.#join(line, patienceMs)
    const standing = await this.windows.take(key)
    if (standing.allowed) return standing
    const begunMeanwhile = this.#lines.get(key)
    if (begunMeanwhile !== undefined) return this.#join(begunMeanwhile, patienceMs)
    return this.#begin(key, standing, patienceMs)
  }

  #begin(
    key: string,
    standing: LimitStatus,
    patienceMs: number,
  ): LimitStatus | Promise<LimitStatus> {
    if (standing.resetMs > patienceMs || this.room.isFull) return standing
    const line = { opensMs: this.clock.monotonicMs() + standing.resetMs, waiting: [] }
    this.#lines.set(key, line)
    this.clock.after(standing.resetMs + TIMER_SLACK_MS, () => this.#open(key, line))
    return this.#join(line, patienceMs)
  }

  #join(line: Line, patienceMs: number): LimitStatus | Promise<LimitStatus> {
    const { points } = this.windows.allowance
    const resetMs = Math.max(line.opensMs - this.clock.monotonicMs(), 0)
    if (line.waiting.length >= points || this.room.isFull || resetMs > patienceMs)
      return { allowed: false, points, remaining: 0, resetMs }
    this.room.enter()
    return new Promise(resolve => line.waiting.push(resolve))
  }

  /** Releases the whole queue, which never exceeds one window's allowance. */
  #open(key: string, line: Line): void {
    this.#lines.delete(key)
    for (const resolve of line.waiting) {
      this.room.leave()
      resolve(this.windows.take(key))
    }
  }
}
