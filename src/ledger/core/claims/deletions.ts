// Handles a deleted pool that has more allocations ("claims") than one command may release.
// The background `sweep` command releases the rest, but readers see them as gone at once.

import { assert } from '../../../lib/index.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation, PendingPoolDeletion } from '../entities.js'
import { replaceAllocation } from './allocation-changes.js'
import { requireMayEnd } from './ending.js'

/** Leaves the deleted pool's remaining claims to `sweep`. */
export function deferToSweep(context: CommandContext, deletion: PendingPoolDeletion): void {
  context.rows.saveDeletion(deletion)
  context.state.deletions.add(deletion)
}

/** Marks a deleted pool's block as released, with no hold. Only its row changes; it is already gone from memory. */
export function endDeletedBlock(
  context: CommandContext,
  block: Allocation,
  { timeMs: releasedMs }: PendingPoolDeletion,
): void {
  requireMayEnd(context, { allocation: block }, 'pool-deleted')
  const { revision } = context
  const after = { ...block, status: 'released', releasedMs, heldUntilMs: null, revision } as const
  replaceAllocation(context, 'allocation.released', block, after)
}

/** Ends a deleted pool's lease that expired before `sweep` reached it. It counts as released at the deletion time. */
export function endOverdueBlock(context: CommandContext, block: Allocation): void {
  const deletion = context.state.deletions.ofNetwork(block.networkId)
  assert(deletion !== null, `live allocation ${block.id} lies in no network`)
  endDeletedBlock(context, block, deletion)
}
