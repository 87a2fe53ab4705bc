// What counts as expired during the grace period after an outage.
import type { ClusterTime } from '../features/clock/entities.js'

/** Leases, holds and reservations that end by this time have expired at the cluster time `timeMs`. */
export function expiryCutoffAt(time: ClusterTime | null | undefined, timeMs: number): number {
  if (!time) return timeMs
  let cutoffMs = timeMs - time.waitingMs
  for (const { sinceMs, untilMs } of time.pauses ?? [])
    if (timeMs < untilMs + time.addedMs) cutoffMs = Math.min(cutoffMs, sinceMs + time.addedMs)
  return cutoffMs
}

/** The cluster time until which something that ends at `endMs` lasts, given the pauses of expiry. */
export function pausedEndMs(time: ClusterTime | null | undefined, endMs: number): number {
  if (time?.pauses === undefined) return endMs
  const { pauses, addedMs } = time
  const applying = pauses.filter(({ sinceMs }) => endMs > sinceMs + addedMs)
  return Math.max(endMs, ...applying.map(({ untilMs }) => untilMs + addedMs))
}
