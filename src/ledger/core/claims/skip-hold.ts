// Checks whether an allocation may be released without a hold: only if the caller created it within the last ten
// minutes and it has not changed since.

import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'

const NEW_ALLOCATION_MS = 10 * 60_000

/** @param hours the network's hold period; 0 means there is no hold to skip */
export function checkMaySkipHold(
  context: CommandContext,
  allocation: Allocation,
  hours: number,
): Refused | null {
  const { id, allocatedMs } = allocation
  if (hours === 0) return null
  const change =
    context.timeMs - allocatedMs <= NEW_ALLOCATION_MS ? context.lastChangeOf(allocation) : null
  const isCreatedByCaller =
    change?.action === 'allocation.created' && isCaller(context, change.origin)
  return isCreatedByCaller ? null : refuse({ code: 'hold-due', id, hours })
}

/** Signed-in users are compared by id, as names can be reused. */
function isCaller({ origin }: CommandContext, creator: CommandContext['origin']): boolean {
  return (
    creator.userId === origin.userId &&
    (creator.userId !== undefined || creator.actor === origin.actor)
  )
}
