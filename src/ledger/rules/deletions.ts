// Pools deleted with more claims than one command may end. `sweep` ends the rest; readers see them as gone at once.
import { assert } from '../../lib/index.js'
import type { Allocation, Deletion } from '../entities.js'
import { replaceAllocation } from './allocations.js'
import type { CommandContext } from './command-context.js'

/** Claims ended by the delete command itself. Leaves room for its own rows within the command's row limit. */
export const ENDED_AT_ONCE_MAX = 900

/** Leaves the deleted pool's remaining claims to `sweep`. */
export function waitForSweep(context: CommandContext, deletion: Deletion): void {
  context.rows.saveDeletion(deletion)
  context.state.deletions.add(deletion)
}

/** Updates only the row, as the block is already gone from memory. No hold applies. */
export function endDeletedBlock(
  context: CommandContext,
  block: Allocation,
  { timeMs: releasedMs }: Deletion,
): void {
  const { revision } = context
  const after = { ...block, status: 'released', releasedMs, heldUntilMs: null, revision } as const
  replaceAllocation(context, 'allocation.released', block, after)
}

/** If a deleted pool's lease expires before `sweep` reaches it, it counts as released at the deletion. */
export function endOverdueBlock(context: CommandContext, block: Allocation): void {
  const deletion = context.state.deletions.ofNetwork(block.networkId)
  assert(deletion !== null, `live allocation ${block.id} lies in no network`)
  endDeletedBlock(context, block, deletion)
}
