// Checks whether an allocation is new enough to be released without a hold.
import type { Allocation } from '../entities.js'
import type { CommandContext } from './command-context.js'
import { type Decision, refuse } from './decision.js'

const JUST_NOW_MS = 10 * 60_000

/** @param hours the network's hold period; 0 means there is no hold to skip */
export function checkJustMade(
  context: CommandContext,
  allocation: Allocation,
  hours: number,
): Decision | null {
  const { id, allocatedMs } = allocation
  if (hours === 0) return null
  const change =
    context.timeMs - allocatedMs <= JUST_NOW_MS ? context.lastChangeOf(allocation) : null
  const isOwn = change?.action === 'allocation.created' && isCaller(context, change.origin)
  return isOwn ? null : refuse({ code: 'hold-due', id, hours })
}

/** Signed-in users are compared by id, as names can be reused. */
function isCaller({ origin }: CommandContext, maker: CommandContext['origin']): boolean {
  return (
    maker.userId === origin.userId && (maker.userId !== undefined || maker.actor === origin.actor)
  )
}
