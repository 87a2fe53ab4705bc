// Tells why `allocation.release` ends its allocation.

import type { ReleaseAllocationCommand } from '../../features/allocations/commands.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import type { EndCause } from './ending.js'
import { holdersOf } from './holder.js'

/**
 * An undo may release a shared address that the undone change created, or to which it moved the holders. The undo of a
 * restore is a plain release. The causes differ only for several holders, so the history is read only then.
 */
export function releaseCauseOf(
  context: CommandContext,
  claim: Allocation,
  { force }: ReleaseAllocationCommand,
): EndCause {
  if (force) return 'forced'
  const holders = holdersOf(claim)
  if (context.undoes === null || holders.length < 2) return 'named'
  const changes = context.rows.changesOf(context.undoes).filter(one => one.entity === 'allocation')
  if (changes.some(one => one.entityId === claim.id && one.before === null)) return 'undone'
  const hasMovedHere = changes.some(
    ({ action, before }) =>
      action === 'allocation.released' && String(before?.holders) === String(holders),
  )
  return hasMovedHere ? 'moved' : 'named'
}
