// The alert about sources that were given an expected interval and have had no successful run within it.

import type { CommandContext } from '../../core/command-context.js'
import { type Decision, done } from '../../core/decision.js'
import type { Source } from '../sources/entities.js'
import { lastSuccessMs } from '../sources/failures.js'
import { reconcileNamed } from './alerts.js'

const GRACE_MS_MIN = 5 * 60_000

/**
 * The grace period lets a timer fire late and a run take its time, but is too short to hide a skipped hourly run.
 * @returns Infinity if the source has no expected interval
 */
export function overdueFromMs(source: Source): number {
  const intervalMs = source.expectedIntervalMs
  if (intervalMs === null) return Number.POSITIVE_INFINITY
  return lastSuccessMs(source) + intervalMs + Math.max(GRACE_MS_MIN, Math.floor(intervalMs / 2))
}

export function isOverdue(source: Source, timeMs: number): boolean {
  return timeMs >= overdueFromMs(source)
}

export function overdueNames(sources: readonly Source[], timeMs: number): string[] {
  return sources
    .filter(source => isOverdue(source, timeMs))
    .map(({ name }) => name)
    .sort()
}

export function reviewSources(context: CommandContext): Decision {
  reconcileNamed(
    context,
    'source-stopped',
    overdueNames(context.rows.sources.all(), context.timeMs),
  )
  return done()
}
