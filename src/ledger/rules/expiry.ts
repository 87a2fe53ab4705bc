// Ends whatever is due, in batches: leases, then holds on released addresses, then reservations.
import { COMMAND_ROWS_MAX, type Command } from '../commands.js'
import type { Allocation } from '../entities.js'
import { endAllocation, endHold } from './allocations.js'
import { checkRowsMax } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision } from './decision.js'
import { endOverdueBlock } from './deletions.js'
import { expireReservation } from './reservations.js'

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
  const limit = rowsMax + 1
  const actions: (() => void)[] = []
  for (const lease of rows.expiredClaims(timeMs, limit))
    actions.push(() => endLease(context, lease))
  if (actions.length < limit) {
    const holds = rows.endedHolds(timeMs, limit - actions.length)
    for (const hold of holds) actions.push(() => endHold(context, hold))
  }
  if (actions.length < limit) {
    const reservations = rows.dueReservations(timeMs, limit - actions.length)
    for (const reservation of reservations)
      actions.push(() => expireReservation(context, reservation))
  }
  const dueCount = actions.length
  for (const action of actions.slice(0, rowsMax)) action()
  return answer({ type: 'slice', rows: Math.min(dueCount, rowsMax), more: dueCount > rowsMax })
}

/** A lease in a deleted pool is recorded as released at the time of the deletion, not as expired. */
function endLease(context: CommandContext, lease: Allocation): void {
  if (context.space.node(lease.networkId) === null) endOverdueBlock(context, lease)
  else endAllocation(context, lease, 'expired')
}
