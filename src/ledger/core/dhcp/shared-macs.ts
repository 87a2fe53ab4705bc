// Devices behind a repeater have one MAC and several leases. A static address for that MAC would go to them all.

import { HINT_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import { holdersOf } from '../claims/holder.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { checkMayUseMac } from './dhcp-guards.js'
import { isDhcpLease, WITH_MAC_MAX } from './leases.js'
import { dhcpOf } from './scope.js'
import { servingNode } from './served.js'
import { nodesOnWire } from './shared-wires.js'

const NAMED_MAX = 10
/** A MAC with a static address gets no new leases, so its oldest claims are enough. It may have thousands. */
const OLDEST_MAX = 16

type Place = Pick<Allocation, 'kind' | 'first'>

/** For a claim that gets an expiry of its own, by which a lease becomes static. */
export function checkMayBeStatic(context: CommandContext, claim: Allocation): Refused | null {
  if (!isDhcpLease(claim)) return null
  const rows = readsSpent(context, 'leases')
  if (rows > READS_MAX) return refuse({ code: 'too-many-rows', rows, rowsMax: READS_MAX })
  const mac = claim.details?.mac ?? ''
  const others = runningLeases(context, claim.networkId, mac, WITH_MAC_MAX).filter(
    one => clientOf(one) !== clientOf(claim),
  )
  const node = context.space.node(claim.networkId)
  if (node === null || others.length === 0) return null
  // The caller may have no grant where the other leases are.
  return checkMayUseMac(context, node, mac) ?? macHasLeases(claim, mac, others)
}

/**
 * For a static address that gets this MAC. A single lease is that of the device, which moves to it.
 * Call `checkMayUseMac` first, as the refusal names the leases.
 */
export function checkMacNotShared(
  context: CommandContext,
  networkId: number,
  place: Place,
  mac: string,
): Refused | null {
  if (place.kind !== 'address') return null
  const leases = runningLeases(context, networkId, mac, OLDEST_MAX)
  return leases.length > 1 ? macHasLeases(place, mac, leases) : null
}

/** What a machine's firmware has leased is no other device's. */
function runningLeases(
  context: CommandContext,
  networkId: number,
  mac: string,
  readsMax: number,
): Allocation[] {
  const serving = servingNode(context.space.node(networkId))
  if (context.version < HINT_VERSION || !serving) return []
  const claims = nodesOnWire(context.space, serving)
    .filter(({ network }) => !dhcpOf(network)?.ignoreClientId)
    .flatMap(({ network }) => context.rows.dhcp.withMac(network.id, mac, readsMax))
  spendReads(context, 'leases', claims.length)
  const running = claims.filter(
    one =>
      isDhcpLease(one) && !one.details?.isPxe && Number(one.expiresMs) > context.expiryCutoffMs,
  )
  // One client may have left a lease in another network of the wire.
  return [...new Map(running.map(one => [clientOf(one), one])).values()]
}

const clientOf = (lease: Allocation): string => holdersOf(lease).join()

function macHasLeases({ first }: Place, mac: string, others: readonly Allocation[]): Refused {
  const named = others.slice(0, NAMED_MAX).map(claimText).join(', ')
  const leases = others.length > NAMED_MAX ? `${named} …` : named
  return refuse({ code: 'mac-has-leases', ip: formatAddress(4, first), mac, leases })
}
