// Releases, in batches, the blocks and numbers ("claims") that deleted pools still had.

import { checkRowsMax } from '../../core/checks.js'
import { endDeletedBlock } from '../../core/claims/deletions.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision } from '../../core/decision.js'
import type { Allocation, PendingPoolDeletion } from '../../core/entities.js'
import { isBatchFull, untilBatchIsFull } from '../../core/size-limit.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { PendingRows } from '../failures/pending-rows.js'
import { endNumberClaim } from '../numbers/end-number-claim.js'

/**
 * Handles one batch (a `slice`), oldest deletions first. A `PendingPoolDeletion` records a deleted pool that still has to be
 * emptied; removing that record also counts towards `rowsMax`.
 */
export function decideSweep(context: CommandContext, { rowsMax }: Command<'sweep'>): Decision {
  const refused = checkRowsMax(rowsMax, COMMAND_ROWS_MAX)
  if (refused !== null) return refused
  const { rows, state } = context
  const pending = new PendingRows(rows, state.cluster)
  let remaining = rowsMax
  // Deletions that cannot end yet, because one of their claims was set aside.
  let waiting = 0
  for (const deletion of pending.deletions(rowsMax)) {
    const ended = endClaims(context, pending, deletion, remaining)
    remaining -= ended.rows.length
    if (remaining === 0 || isBatchFull(context)) break
    if (ended.hasSetAside) {
      waiting += 1
      continue
    }
    rows.endDeletion(deletion)
    state.deletions.delete(deletion)
    remaining -= 1
    if (remaining === 0) break
  }
  return answer({ type: 'slice', rows: rowsMax - remaining, more: state.deletions.size > waiting })
}

/** @returns the claims that were ended, at most `limit`. */
function endClaims(
  context: CommandContext,
  pending: PendingRows,
  deletion: PendingPoolDeletion,
  limit: number,
): { readonly rows: readonly unknown[]; readonly hasSetAside: boolean } {
  if (deletion.kind === 'network') {
    const blocks = pending.blocks(deletion.networkId, limit)
    const end = (block: Allocation): void => endDeletedBlock(context, block, deletion)
    return { ...blocks, rows: untilBatchIsFull(context, blocks.rows, end) }
  }
  const claims = pending.numbers(deletion.pool.id, limit)
  const rows = untilBatchIsFull(context, claims.rows, claim =>
    endNumberClaim(context, claim, deletion.pool, 'with-contents', deletion.timeMs),
  )
  return { ...claims, rows }
}
