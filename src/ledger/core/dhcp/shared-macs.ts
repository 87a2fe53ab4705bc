// Devices behind a repeater have one MAC and several leases. A static address for that MAC would go to them all.

import { HINT_VERSION } from '../../records/command-versions.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { isDhcpLease, WITH_MAC_MAX } from './leases.js'
import { dhcpOf } from './scope.js'
import { servingNode } from './served.js'

const NAMED_MAX = 10
/**
 * A host may have thousands of addresses on one MAC, and each new one asks for the warning. The oldest are enough, as a
 * MAC with a static address gets no new leases.
 */
const WARNING_READS_MAX = 16

/** For a claim that gets an expiry of its own, by which a lease becomes static. */
export function checkMayBeStatic(context: CommandContext, claim: Allocation): Refused | null {
  if (!isDhcpLease(claim)) return null
  const rows = readsSpent(context, 'leases')
  if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  const others = otherLeases(context, claim, WITH_MAC_MAX)
  return others.length === 0 ? null : refuse({ code: 'mac-has-leases', ...factsOf(claim, others) })
}

/** For a static address that has got its MAC. A single lease is that of the device, which moves to it. */
export function warnOfSharedMac(context: CommandContext, claim: Allocation): void {
  if (!claim.details?.mac || isDhcpLease(claim) || claim.kind !== 'address') return
  if (readsSpent(context, 'leases') > READS_MAX) return
  const others = otherLeases(context, claim, WARNING_READS_MAX)
  if (others.length > 1) context.warn({ code: 'mac-is-shared', ...factsOf(claim, others) })
}

/** The running ones with its MAC. What a machine's firmware has leased is no other device's. */
function otherLeases(
  context: CommandContext,
  { id, networkId, details }: Allocation,
  readsMax: number,
): Allocation[] {
  const network = servingNode(context.space.node(networkId))?.network
  if (
    context.version < HINT_VERSION ||
    !details?.mac ||
    !network ||
    dhcpOf(network)?.ignoreClientId
  )
    return []
  // A caller with a grant on an inner network may not see the leases around it.
  if (network.id !== networkId && context.rights !== null) return []
  const claims = context.rows.dhcp.withMac(network.id, details.mac, readsMax)
  spendReads(context, 'leases', claims.length)
  return claims.filter(
    one =>
      one.id !== id &&
      isDhcpLease(one) &&
      !one.details?.isPxe &&
      Number(one.expiresMs) > context.expiryCutoffMs,
  )
}

function factsOf(
  claim: Allocation,
  others: readonly Allocation[],
): Record<'ip' | 'mac' | 'leases', string> {
  const named = others.slice(0, NAMED_MAX).map(claimText).join(', ')
  return {
    ip: claimText(claim),
    mac: claim.details?.mac ?? '',
    leases: others.length > NAMED_MAX ? `${named} …` : named,
  }
}
