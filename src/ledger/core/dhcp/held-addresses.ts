// Decides when the hold on a DHCP client's address may end early: for that same client, or for another by force.

import type { NetworkNode } from '../../space/networks/network-node.js'
import { type GrantCheckContext, knownPlaceOf, refuseTouches } from '../access/touch.js'
import type { CommandContext } from '../command-context.js'
import type { Refused } from '../decision.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { promisesIn } from './dhcp-guards.js'
import { isDhcpLease } from './leases.js'
import { deviceAt } from './promises.js'

const HOUR_MS = 3_600_000

export function networkHoldEndMs({ network }: NetworkNode, claim: Allocation): number {
  if (network.holdHours === 0 || isDhcpLease(claim)) return 0
  return Math.min((claim.releasedMs ?? 0) + network.holdHours * HOUR_MS, claim.heldUntilMs ?? 0)
}

/**
 * Returns the allocation that is on hold at the address for a DHCP client, if the requester may end that hold. The
 * client's own device may always end it. Others need `force`, which asserts that the device is gone, and the network's
 * own hold period must have passed.
 */
export function holdThatYields(
  context: CommandContext,
  node: NetworkNode,
  address: bigint,
  {
    macs,
    force = false,
  }: { readonly macs: readonly string[]; readonly force?: boolean | undefined },
): Allocation | null {
  if ((macs.length === 0 && !force) || node.space.isFree(address, address)) return null
  const [held] = context.rows.claimsIn(node.network.id, address, address, 1)
  if (held === undefined || held.status === 'allocated') return null
  const promises = promisesIn(context, held)
  if (promises.length === 0) return null
  const device = deviceAt(held, macs)
  if (promises.every(({ mac }) => device.includes(mac))) return held
  return force && networkHoldEndMs(node, held) <= context.expiryCutoffMs ? held : null
}

/**
 * Anybody can learn a MAC address, so with an `own_only` grant, knowing it is not enough to end another user's hold.
 */
export function checkMayEndHold(
  context: CommandContext,
  node: NetworkNode,
  held: Allocation | null,
): Refused | null {
  if (held === null || context.rights === null) return null
  const places = [knownPlaceOf(node.network)]
  const touch = { places, what: () => claimText(held), creators: () => [held.creatorId ?? null] }
  return refuseTouches(context as GrantCheckContext, 'allocate', [touch])
}
