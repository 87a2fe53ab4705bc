// Ends one holder's share of an address. The address itself is released only with its last holder.

import { isFailure } from '../../../lib/index.js'
import type { ReleaseAllocationCommand } from '../../features/allocations/commands.js'
import type { CommandContext } from '../command-context.js'
import { answer, type Decision, invalid } from '../decision.js'
import { withExpiry } from '../dhcp/dhcp-guards.js'
import { claimText } from '../history/images.js'
import { liveAllocation, releaseAllocation, replaceAllocation } from './allocation-changes.js'
import { requireMayEnd } from './ending.js'
import { holdersOf } from './holder.js'
import { expiryFor } from './holder-leases.js'

/** The rule of `allocation.release`, and of every other release of a holder's allocation. */
export function releaseShare(context: CommandContext, command: ReleaseAllocationCommand): Decision {
  const { holder } = command
  if (holder === undefined) return releaseAllocation(context, command)
  const before = liveAllocation(context, command)
  if (isFailure(before)) return before
  if (!holdersOf(before).includes(holder))
    return invalid('holder', holder, `does not hold ${claimText(before)}`)
  const holders = holdersOf(before).filter(other => other !== holder)
  if (holders.length === 0) return releaseAllocation(context, command)
  requireMayEnd(context, { shares: [holder], of: before }, 'named')
  const expiresMs = expiryFor(context, before, holders)
  const timed = expiresMs === before.expiresMs ? before : withExpiry(context, before, expiresMs)
  const after = { ...timed, holders, revision: context.revision }
  const allocation = replaceAllocation(context, 'allocation.updated', before, after)
  return answer({ type: 'allocation', allocation })
}
