// Logs and measures the stalls of the main thread once they are over, and names the work that caused them.
import { type Activities, type LongestActivity, activities as ofThisThread } from '../lib/index.js'
import type { RaftMetrics } from './metrics.js'
import type { Clock, Log } from './ports.js'
import type { TickerDependencies } from './ticker.js'

/** A node is still loading its other parts when the ticks begin, so a short stall is usual then. */
const STARTING_MS = 5_000
const STARTING_STALL_MS_MAX = 1_000
/** An activity that took a smaller share of a stall is not named. */
const CAUSE_SHARE_MIN = 0.25

export type StallLogDependencies = {
  readonly clock: Clock
  readonly log: Log
  readonly metrics: RaftMetrics
  /** By default those of this thread. */
  readonly activities?: Activities
}

/** Returns the callbacks for the main thread's ticker, which must start now. */
export function stallLog(
  dependencies: StallLogDependencies,
): Required<Pick<TickerDependencies, 'onLag' | 'onStall'>> {
  const { clock, log, metrics, activities = ofThisThread } = dependencies
  const startedMs = clock.monotonicMs()
  let longest: LongestActivity | null = null
  return {
    onLag(lagMs) {
      metrics.loopLagSeconds?.(lagMs / 1000)
      longest = activities.takeLongest()
    },
    onStall(stallMs) {
      const wasStarting = clock.monotonicMs() - stallMs - startedMs < STARTING_MS
      const isUsual = wasStarting && stallMs < STARTING_STALL_MS_MAX
      const cause = longest !== null &&
        longest.ms >= CAUSE_SHARE_MIN * stallMs && {
          running: longest.name,
          runningMs: Math.round(longest.ms),
        }
      log[isUsual ? 'info' : 'warn'](
        { stallMs: Math.round(stallMs), ...cause },
        'this process stalled',
      )
      metrics.loopStallSeconds?.(stallMs / 1000)
    },
  }
}
