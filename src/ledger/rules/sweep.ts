// Releases, in batches, the blocks and numbers ("claims") that deleted pools still had.
import { COMMAND_ROWS_MAX, type Command } from '../commands.js'
import type { PendingPoolDeletion } from '../entities.js'
import { checkRowsMax } from './checks.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision } from './decision.js'
import { endDeletedBlock } from './deletions.js'
import { endNumberClaim } from './number-claims.js'

/**
 * Handles one batch (a `slice`), oldest deletions first. A `PendingPoolDeletion` records a deleted pool that still has to be
 * emptied; removing that record also counts towards `rowsMax`.
 */
export function decideSweep(context: CommandContext, { rowsMax }: Command<'sweep'>): Decision {
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX)
  if (refused !== null) return refused
  const { rows, state } = context
  let remaining = rowsMax
  for (const deletion of rows.deletions(rowsMax)) {
    remaining -= endClaims(context, deletion, remaining)
    if (remaining === 0) break
    rows.endDeletion(deletion)
    state.deletions.delete(deletion)
    remaining -= 1
    if (remaining === 0) break
  }
  return answer({ type: 'slice', rows: rowsMax - remaining, more: state.deletions.size > 0 })
}

/** @returns how many were ended, at most `limit`. */
function endClaims(context: CommandContext, deletion: PendingPoolDeletion, limit: number): number {
  const { rows } = context
  if (deletion.kind === 'network') {
    const blocks = rows.liveBlocks(deletion.networkId, limit)
    for (const block of blocks) endDeletedBlock(context, block, deletion)
    return blocks.length
  }
  const claims = rows.numberClaims(deletion.pool.id, limit)
  for (const claim of claims) endNumberClaim(context, claim, deletion.pool, deletion.timeMs)
  return claims.length
}
