// Ends whatever is due, in batches: leases, then holds on released addresses, then reservations.

import { checkRowsMax } from '../../core/checks.js'
import { endAllocation, endHold, replaceAllocation } from '../../core/claims/allocation-changes.js'
import { endOverdueBlock } from '../../core/claims/deletions.js'
import { forgetKeptLeases } from '../../core/claims/expiry-shift.js'
import { sourceOf } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isImportedLease } from '../../core/dhcp/leases.js'
import type { Allocation } from '../../core/entities.js'
import { untilBatchIsFull } from '../../core/size-limit.js'
import { FOLLOW_VERSION, OUTAGE_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { PendingRows } from '../failures/pending-rows.js'
import { leavePlaceholder } from '../imports/succession/placeholders.js'
import { expireReservation } from '../reservations/reservations.js'

/**
 * Nothing ends while the cluster's time is being corrected. A hold that begins in this batch does not end in it.
 * The result, a `slice`, says how many items ended and whether another batch is needed.
 */
export function decideExpire(context: CommandContext, command: Command<'expire'>): Decision {
  const { rowsMax } = command
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX)
  if (refused !== null) return refused
  const { rows, expiryCutoffMs: timeMs, state } = context
  // After a clock correction, `movingMs` is the shift that some expiry times have yet to receive.
  const isCorrectingTime = (state.cluster?.time?.movingMs ?? 0) !== 0
  if (isCorrectingTime) return answer({ type: 'slice', rows: 0, more: false })
  // Read one extra row to find out whether another batch is needed.
  const due = new PendingRows(rows, state.cluster).due(timeMs, rowsMax + 1)
  const ended = untilBatchIsFull(context, due.slice(0, rowsMax), ({ what, row }) => {
    if (what === 'reservation') expireReservation(context, row)
    else if (what === 'hold') endDueHold(context, row)
    else endLease(context, row)
  })
  forgetKeptLeases(context)
  return answer({ type: 'slice', rows: ended.length, more: due.length > ended.length })
}

/** Downtime extends the promises of a static address, and not its hold. */
function endDueHold(context: CommandContext, held: Allocation): void {
  const [promise] = context.version < OUTAGE_VERSION ? [] : promisesIn(context, held)
  if (promise === undefined) endHold(context, held, 'due')
  else {
    const after = { ...held, heldUntilMs: promise.untilMs, revision: context.revision }
    replaceAllocation(context, 'allocation.updated', held, after)
  }
}

/** A lease in a deleted pool is recorded as released at the time of the deletion, not as expired. */
function endLease(context: CommandContext, lease: Allocation): void {
  if (context.space.nodeOfClaims(lease.networkId) === null) endOverdueBlock(context, lease)
  else if (isFollowedLease(context, lease))
    leavePlaceholder(context, endAllocation(context, lease, 'due', lease.details, 0))
  else endAllocation(context, lease, 'due')
}

/** A source has imported the lease from a DHCP server, which may renew it or hand out its address again. */
function isFollowedLease(context: CommandContext, lease: Allocation): boolean {
  if (context.version < FOLLOW_VERSION || lease.sourceId === undefined) return false
  return isImportedLease(lease) && sourceOf(context, lease) !== null
}
