// Makes room for what a DHCP server's files bring: leases, ranges and fixed addresses.

import { isFailure } from '../../../lib/index.js'
import { liveAllocation, releaseClaim } from '../../core/claims/allocation-changes.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, invalid, type Refused } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isImportedLease, isImportedScope } from '../../core/dhcp/leases.js'
import { isOnlyName } from '../../core/dns/name-source.js'
import { claimText } from '../../core/history/images.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkRangePlace, openClaim } from '../ranges/ranges.js'
import { refuseUngrantedStep } from './grants.js'
import type { ReleaseStep } from './steps.js'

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
      releaseClaim(context, claim, 'displaced', claim.details, 0)
    if (!decision.ok) return decision
    context.taken?.push({ kind: 'lease', id: claim.id })
    return null
  }
  if (!isImportedScope(claim) || promisesIn(context, claim).length > 0) return null
  const refused =
    refuseUngrantedStep(context, { type: 'range.open', ...target }) ??
    checkRangePlace(context, node, claim, null)
  if (refused !== null) return refused
  openClaim(context, node, claim)
  context.taken?.push({ kind: 'run', id: claim.id })
  return null
}

/** It leaves no hold, as the next step takes the address. */
export function releaseForDhcp(context: CommandContext, step: ReleaseStep): Decision {
  const claim = liveAllocation(context, step)
  if (isFailure(claim)) return claim
  return isOnlyName(claim) || isImportedLease(claim)
    ? releaseClaim(context, claim, 'displaced', claim.details, 0)
    : invalid('ip', claimText(claim), 'is in use, so an import does not release it')
}
