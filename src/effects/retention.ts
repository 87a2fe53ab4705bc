// Retention of history and idempotency keys: the thresholds at which pruning starts and stops.

/** Maximum age and maximum row count. */
export type Retention = { readonly keptMs: number; readonly rowsMax: number }

/** What is currently stored. `oldestMs` is the entry time of the oldest row, or null if there are no rows. */
export type StoredRows = { readonly count: number; readonly oldestMs: number | null }

/** Pruning starts 1% above the level at which it stops, so that it does not run after every write. */
const SLACK_DIVISOR = 100
const SLACK_MS_MAX = 3_600_000

/** Whether pruning is due: there are too many rows, or the oldest is older than `keptMs` plus the slack. */
export function exceedsRetention(
  { count, oldestMs }: StoredRows,
  retention: Retention,
  nowMs: number,
): boolean {
  const { keptMs, rowsMax } = retention
  const slackMs = Math.min(SLACK_MS_MAX, keptMs / SLACK_DIVISOR)
  return count > rowsMax || (oldestMs !== null && oldestMs < nowMs - keptMs - slackMs)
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
