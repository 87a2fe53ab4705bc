// Downtime cannot be told from clocks that are ahead, and DHCP clients count elapsed time. So downtime does not count
// against what they were told: leases, promises and the time in which scopes are unsure are extended by it at once.

import type { CommandContext } from '../../core/command-context.js'
import { WEEK_LEASE_MS } from '../../core/dhcp/long-leases.js'
import { shiftedMsOf } from '../../core/dhcp/promises.js'
import type { ClusterIdentity } from '../../core/ports.js'
import type { ClusterTime } from './entities.js'
import type { TimeSpan } from './rows.js'

/** Queues the leases. @returns the cluster with all else extended, to be saved */
export function extendForClients(
  context: CommandContext,
  cluster: ClusterIdentity,
  time: ClusterTime,
  byMs: number,
): ClusterIdentity & { readonly time: ClusterTime } {
  const { rows, timeMs, stampMs } = context
  rows.ends.addLeases('moving', givenSinceStart(context, byMs))
  const movingMs = rows.ends.list('moving', 1).length > 0 ? byMs : 0
  const { lostLeases: lost, unrecordedAcks: acks } = cluster
  // A restore dates these two within the downtime, so only the rest of it is added.
  const sinceMs = lost && Math.min(lost.sinceMs + byMs, stampMs)
  const lateMs = acks ? Math.max(0, acks.sinceMs + shiftedMsOf(cluster) + byMs - timeMs) : 0
  const unrecordedAcks = acks && {
    ...acks,
    sinceMs: acks.sinceMs - lateMs,
    scopes: acks.scopes.map(([id, untilMs]) => [id, untilMs - lateMs] as const),
  }
  return {
    ...cluster,
    ...(lost && sinceMs !== undefined && { lostLeases: { ...lost, sinceMs } }),
    ...(unrecordedAcks && { unrecordedAcks }),
    time: { ...time, movingMs, shiftedMs: shiftedMsOf(cluster) + byMs },
  }
}

/** A client may be answered before the downtime is recorded. No lease from before the downtime ends in this span. */
export function givenSinceStart({ timeMs, state }: CommandContext, downtimeMs: number): TimeSpan {
  const untilMs = timeMs + (state.cluster?.longestLeaseMs ?? WEEK_LEASE_MS)
  return { afterMs: Math.max(timeMs, untilMs - downtimeMs), untilMs }
}
