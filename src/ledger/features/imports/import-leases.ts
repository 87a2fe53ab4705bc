// Makes room for an imported lease.

import { releaseClaim } from '../../core/claims/allocations.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isImportedLease, isImportedScope } from '../../core/dhcp/leases.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkRangePlace, openClaim } from '../ranges/ranges.js'
import { refuseUngrantedStep } from './grants.js'

/** A scope becomes a range, so that it stays whole however its leases come and go. An earlier import's lease ends. */
export function makeRoomForLease(
  context: CommandContext,
  node: NetworkNode,
  value: bigint,
): Refused | null {
  const [claim] = context.rows.claimsIn(node.network.id, value, value, 1)
  if (claim?.status !== 'allocated') return null
  const target = { id: claim.id, ifRevision: null }
  if (isImportedLease(claim)) {
    const decision =
      refuseUngrantedStep(context, { type: 'allocation.release', ...target }) ??
      releaseClaim(context, claim, claim.details, 0)
    return decision.ok ? null : decision
  }
  if (!isImportedScope(claim) || promisesIn(context, claim).length > 0) return null
  const refused =
    refuseUngrantedStep(context, { type: 'range.open', ...target }) ??
    checkRangePlace(context, node, claim, null)
  if (refused === null) openClaim(context, node, claim)
  return refused
}
