// What rules that read or change an expiry time must observe while the clock is being corrected.

import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import type { ClusterTime, Expiry } from '../../features/clock/entities.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'

/** When the claim's lease or hold expires. */
export function claimExpiryMs({ status, expiresMs, heldUntilMs }: Allocation): number | null {
  return status === 'allocated' ? expiresMs : heldUntilMs
}

/** The expiry of a claim that has one, with the shift that a clock correction still owes it. */
export function correctedExpiryMs({ rows, state }: CommandContext, claim: Allocation): number {
  const movingMs = state.cluster?.time?.movingMs ?? 0
  const isOwed = movingMs !== 0 && rows.ends.has('moving', { kind: 'claim', id: claim.id })
  return Math.min(TIME_MS_MAX, (claim.expiresMs ?? 0) + (isOwed ? movingMs : 0))
}

/**
 * Call whenever an expiry time changes. The new time is already correct, so while a shift is under way (`movingMs`),
 * the entity leaves the `moving` list of those still to be shifted. During the grace period after cluster downtime
 * (`waitingMs`), it joins the `recent` list of those whose expiry was set after the downtime.
 * It always leaves the `kept` list.
 */
export function noteExpiryChange(
  { rows, state }: CommandContext,
  end: Expiry,
  { before, after }: { readonly before: number | null; readonly after: number | null },
): void {
  const time = state.cluster?.time
  if (time === undefined || before === after) return
  if (time.movingMs !== 0) rows.ends.remove('moving', end)
  if (time.keptMs) rows.ends.remove('kept', end)
  if (time.waitingMs === 0) return
  if (after === null) rows.ends.remove('recent', end)
  else rows.ends.add('recent', end)
}

/** Empties the `kept` list: what downtime gave its leases can no longer be taken back. */
export function withoutKept({ rows }: CommandContext, time: ClusterTime): ClusterTime {
  if (time.keptMs === undefined) return time
  rows.ends.clear('kept')
  const { keptMs: _, ...others } = time
  return time.waitingMs === 0 ? others : { ...others, keptMs: 0 }
}

/** Call after leases were renewed or have expired: the list costs each of them a statement. */
export function forgetKeptLeases(context: CommandContext): void {
  const { rows, state } = context
  const time = state.cluster?.time
  if (state.cluster === null || time?.keptMs === undefined) return
  if (rows.ends.list('kept', 1).length > 0) return
  state.cluster = { ...state.cluster, time: withoutKept(context, time) }
  rows.saveCluster(state.cluster)
}
