// A shared address is permanent while one holder needs it for good. Meanwhile, the other holders keep the length of
// their leases, which start again when the last permanent holder leaves. Unlike a time, a length needs no clock correction.

import { HOLDER_REQUEST_VERSION } from '../../declarations/command-versions.js'
import { TIME_MS_MAX } from '../../declarations/iso-time.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import { correctedExpiryMs } from './expiry-shift.js'
import { type HolderRow, holdersOf } from './holder.js'
import { holderRowsOf } from './holder-requests.js'

/** Call after a holder has requested a lifetime for an existing allocation. @param ttlMs null if it is permanent */
export function noteLease(
  context: CommandContext,
  { before, after }: { readonly before: Allocation; readonly after: Allocation },
  name: string,
  ttlMs: number | null,
): void {
  if (context.version < HOLDER_REQUEST_VERSION || after.expiresMs !== null) return
  if (before.expiresMs !== null) {
    const leftMs = Math.max(1, correctedExpiryMs(context, before) - context.timeMs)
    for (const row of holderRowsOf(context, after))
      saveLease(context, row, row.name === name ? null : leftMs)
    return
  }
  // The first holder of a permanent address counts as permanent, and no holder can shorten its own lease.
  const joinsOthers = holdersOf(before).length > 0 && !holdersOf(before).includes(name)
  for (const row of holderRowsOf(context, after, [name])) {
    const isLease = ttlMs !== null && (joinsOthers || row.leaseMs !== undefined)
    saveLease(context, row, isLease ? Math.max(ttlMs, row.leaseMs ?? 0) : null)
  }
}

/** Call when the allocation itself is made permanent, which then no longer depends on any one holder. */
export function forgetLeases(context: CommandContext, allocation: Allocation): void {
  for (const row of holderRowsOf(context, allocation)) saveLease(context, row, null)
}

/** The expiry of a shared address once only these holders remain. */
export function expiryFor(
  context: CommandContext,
  allocation: Allocation,
  holders: readonly string[],
): number | null {
  if (allocation.expiresMs !== null) return allocation.expiresMs
  const leases = holderRowsOf(context, allocation, holders).flatMap(row => row.leaseMs ?? [])
  if (leases.length < holders.length) return null
  return Math.min(TIME_MS_MAX, context.timeMs + Math.max(...leases))
}

function saveLease({ rows }: CommandContext, row: HolderRow, leaseMs: number | null): void {
  const { leaseMs: old = null, ...others } = row
  if (leaseMs !== old) rows.holders.update(leaseMs === null ? others : { ...others, leaseMs })
}
