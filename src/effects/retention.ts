// Retention of history and idempotency keys: the thresholds at which pruning starts and stops.

/** Maximum age and maximum row count. */
export type Retention = { readonly keptMs: number; readonly rowsMax: number }

/** What is currently stored. `oldestMs` is the entry time of the oldest row, or null if there are no rows. */
export type StoredRows = { readonly count: number; readonly oldestMs: number | null }

/** Pruning starts 1% above the level at which it stops, so that it does not run after every write. */
const SLACK_DIVISOR = 100
const SLACK_MS_MAX = 3_600_000

/**
 * The time from which pruning is due: when the oldest row is older than `keptMs` plus the slack. -Infinity if there
 * are too many rows, Infinity if there are none.
 */
export function pruneAtMs({ count, oldestMs }: StoredRows, { keptMs, rowsMax }: Retention): number {
  if (count > rowsMax) return Number.NEGATIVE_INFINITY
  const slackMs = Math.min(SLACK_MS_MAX, keptMs / SLACK_DIVISOR)
  return (oldestMs ?? Number.POSITIVE_INFINITY) + keptMs + Math.floor(slackMs) + 1
}

/** The pruning target: delete everything older than `beforeMs` and keep at most `rowsMax` of the rest. */
export function pruneTarget(
  { keptMs, rowsMax }: Retention,
  nowMs: number,
): { readonly beforeMs: number; readonly rowsMax: number } {
  return {
    beforeMs: Math.max(0, nowMs - keptMs),
    rowsMax: rowsMax - Math.ceil(rowsMax / SLACK_DIVISOR),
  }
}

/**
 * The age of the oldest row, if it is `rowsMax` that ends the rows' lives. null while there is room, or while they
 * last as long as `keptMs` says.
 */
export function shortenedLifeMs(
  { count, oldestMs }: StoredRows,
  retention: Retention,
  nowMs: number,
): number | null {
  const { beforeMs, rowsMax } = pruneTarget(retention, nowMs)
  if (oldestMs === null || count < rowsMax || oldestMs <= beforeMs) return null
  return Math.max(0, Math.round(nowMs - oldestMs))
}
