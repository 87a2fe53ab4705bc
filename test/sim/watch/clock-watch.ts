// Checks the timestamps of log entries: they never go back, and a single wrong clock cannot pull them ahead.
import type { ApplyEntry } from '../../../src/raft/index.js'
import { check } from '../../raft/core/invariants.js'

export type ClockWatchOptions = {
  /** True time, ms since 1970. */
  readonly nowMs: () => number
  /** The most that a node's clock has ever been ahead of true time. */
  readonly aheadMs: (nodeId: number) => number
}

export class ClockWatch {
  readonly #options: ClockWatchOptions
  #lastMs = 0
  /** How far timestamps may be ahead of true time. It never shrinks, as they cannot go back when the voters change. */
  #allowedAheadMs = 0

  constructor(options: ClockWatchOptions) {
    this.#options = options
  }

  /**
   * Checks an entry that was just applied.
   * @param voters the voters of each membership that may have timestamped the entry
   * @throws if the time is impossible
   */
  applied({ index, timeMs }: ApplyEntry, voters: readonly (readonly number[])[]): void {
    check(timeMs >= this.#lastMs, `entry ${index} is older than the one before it`)
    this.#lastMs = timeMs
    this.#allowedAheadMs = Math.max(
      this.#allowedAheadMs,
      ...voters.map(ids => this.#secondFastest(ids)),
    )
    const aheadMs = Math.floor(timeMs - this.#options.nowMs() - this.#allowedAheadMs)
    check(aheadMs <= 0, `entry ${index} is ${aheadMs} ms ahead of all clocks but one`)
  }

  /** How far the second-fastest voter's clock is ahead; with a single voter, that voter's. */
  #secondFastest(voters: readonly number[]): number {
    const [fastest = 0, second = fastest] = voters.map(this.#options.aheadMs).sort((a, b) => b - a)
    return second
  }
}
