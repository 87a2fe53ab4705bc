// Moves misplaced claims (allocations, live or on hold) to the VRF of their network. Before command version 9, an
// allocation that was restored after its network had moved kept the old VRF.

import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, refuse } from '../../core/decision.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'

/**
 * Skips the ids that need no move, since anything may have happened after the leader found them. Only rows change: the
 * address space has always counted a claim in its network.
 */
export function repairAllocations(
  context: CommandContext,
  { ids }: Command<'allocations.repair'>,
): Decision {
  if (ids.length > COMMAND_ROWS_MAX)
    return refuse({ code: 'too-many-rows', rows: ids.length, rowsMax: COMMAND_ROWS_MAX })
  let rows = 0
  for (const id of ids) if (moveToNetworkVrf(context, id)) rows++
  return answer({ type: 'slice', rows, more: false })
}

/** @returns whether the allocation was a misplaced claim */
function moveToNetworkVrf(context: CommandContext, id: number): boolean {
  const claim = context.rows.allocation(id)
  if (claim === null || (claim.status !== 'allocated' && claim.heldUntilMs === null)) return false
  const vrfId = context.space.node(claim.networkId)?.network.vrfId
  if (vrfId === undefined || vrfId === claim.vrfId) return false
  const moved = { ...claim, vrfId, revision: context.revision }
  context.rows.updateAllocation(moved)
  recordAllocationChange(context, 'allocation.moved', claim, moved)
  return true
}
