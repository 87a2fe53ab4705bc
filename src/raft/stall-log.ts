// Logs and measures the stalls of either thread once they are over. For the main thread, it names the work that caused them.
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

/** Returns the `onStall` of the Raft thread's ticker, which must start now. */
export function raftThreadStallLog({
  clock,
  log,
  metrics,
}: StallLogDependencies): TickerDependencies['onStall'] {
  const levelOf = stallLevels(clock)
  return stallMs => {
    log[levelOf(stallMs)]({ stallMs: Math.round(stallMs) }, 'the Raft thread stalled')
    metrics.threadStallSeconds?.(stallMs / 1000)
  }
}

/** Returns the callbacks for the main thread's ticker, which must start now. */
export function stallLog(
  dependencies: StallLogDependencies,
): Required<Pick<TickerDependencies, 'onLag' | 'onStall'>> {
  const { clock, log, metrics, activities = ofThisThread } = dependencies
  const levelOf = stallLevels(clock)
  let longest: LongestActivity | null = null
  return {
    onLag(lagMs) {
      metrics.loopLagSeconds?.(lagMs / 1000)
      longest = activities.takeLongest()
    },
    onStall(stallMs) {
      const cause = longest !== null &&
        longest.ms >= CAUSE_SHARE_MIN * stallMs && {
          running: longest.name,
          runningMs: Math.round(longest.ms),
        }
      log[levelOf(stallMs)]({ stallMs: Math.round(stallMs), ...cause }, 'this process stalled')
      metrics.loopStallSeconds?.(stallMs / 1000)
    },
  }
}

function stallLevels(clock: Clock): (stallMs: number) => 'info' | 'warn' {
  const startedMs = clock.monotonicMs()
  return stallMs => {
    const wasStarting = clock.monotonicMs() - stallMs - startedMs < STARTING_MS
    return wasStarting && stallMs < STARTING_STALL_MS_MAX ? 'info' : 'warn'
  }
}
