// What other rules must observe, so that no address goes to a second DHCP client while the first may still use it.
import { type Guarded, knownPlaceOf, refuseTouches } from '../access/touch.js'
import { formatCidr } from '../address/cidr-text.js'
import type { NetworkNode } from '../address-space/network-node.js'
import { claimText } from '../changes/images.js'
import { isoTime } from '../changes/iso-time.js'
import { DHCP_HOLDER_PREFIX, IMPORTED_TAG, isDhcpLease, isInScope } from '../dhcp/leases.js'
import { dhcpOf, leaseMsOf } from '../dhcp/scope.js'
import type { Allocation, Network } from '../entities.js'
import { holdersOf } from '../holders/entities.js'
import type { Range } from '../ranges/entities.js'
import type { CommandContext } from './command-context.js'
import { invalid, type Refused, refuse } from './decision.js'
import { claimExpiryMs, correctedExpiryMs } from './expiry-shift.js'
import { namedRange } from './range-places.js'

export function isServed({ space }: CommandContext, network: Network, address: bigint): boolean {
  return isInScope(network, address, id => space.ranges.get(id)?.range ?? null)
}

/** Until when a client may use the address, if the allocation ends without its knowing; null if there is no client. */
export function usedUntilMs(context: CommandContext, claim: Allocation): number | null {
  if (isDhcpLease(claim)) return correctedExpiryMs(context, claim)
  if (claim.kind !== 'address' || !claim.details?.mac) return null
  // A static address is promised without an entry in the log. In a range, the next client would get it at once.
  const network = context.space.node(claim.networkId)?.network
  const scope = network && dhcpOf(network)
  if (!scope || !isServed(context, network, claim.first)) return null
  const promisedMs = context.timeMs + leaseMsOf(scope)
  return claim.expiresMs === null
    ? promisedMs
    : Math.min(promisedMs, correctedExpiryMs(context, claim))
}

/** The allocation with a new expiry, which is not before its client's time is over. A lease becomes static by that. */
export function withExpiry(
  context: CommandContext,
  claim: Allocation,
  askedMs: number | null,
): Allocation {
  const expiresMs = askedMs && Math.max(askedMs, usedUntilMs(context, claim) ?? askedMs)
  if (claim.details?.dhcp !== true) return { ...claim, expiresMs }
  const { dhcp: _, ...details } = claim.details
  const tags = claim.tags.filter(tag => tag !== IMPORTED_TAG)
  return { ...withoutClient(claim), tags, details, expiresMs }
}

export function withoutClient(claim: Allocation): Allocation {
  const { holders: _, ...unheld } = claim
  const holders = holdersOf(claim).filter(name => !name.startsWith(DHCP_HOLDER_PREFIX))
  return holders.length === 0 ? unheld : { ...unheld, holders }
}

/** A lease has one client, which tells its MAC. */
export function checkLeaseEdit(old: Allocation, { details }: Allocation): Refused | null {
  if (!isDhcpLease(old)) return null
  const reason = `cannot change while ${claimText(old)} is a DHCP lease; make it static first`
  if (details?.mac !== old.details?.mac) return invalid('mac_address', details?.mac, reason)
  return details?.shared ? invalid('shared', true, reason) : null
}

/** Under `own_only`, another's MAC would draw that client to the caller's address. */
export function checkMayUseMac(
  context: CommandContext,
  node: NetworkNode,
  mac: string | null | undefined,
): Refused | null {
  if (context.rights === null || !mac || node.network.dhcp === undefined) return null
  const creators = () =>
    context.rows.dhcp.withMac(node.network.id, mac).map(({ creatorId = null }) => creatorId)
  const touch = {
    places: [knownPlaceOf(node.network)],
    what: () => `the MAC address ${mac}`,
    creators,
  }
  return refuseTouches(context as Guarded, 'allocate', [touch])
}

export function checkDhcpOff({ network }: NetworkNode): Refused | null {
  if (network.dhcp === undefined) return null
  return refuse({ code: 'dhcp-is-on', cidr: formatCidr(network) })
}

/** For a network that leaves its VRF or is deleted: a new one in its place would know nothing of the clients. */
export function checkNoClients({ rows }: CommandContext, node: NetworkNode): Refused | null {
  const lease = node.network.dhcp === undefined ? rows.dhcp.firstLease(node.network.id) : null
  if (lease === null) return checkDhcpOff(node)
  const [cidr, until] = [formatCidr(node.network), isoTime(claimExpiryMs(lease) ?? 0)]
  return refuse({ code: 'lease-in-the-way', cidr, ip: claimText(lease), until })
}

/** For ranges that would be deleted, or leave the network. */
export function checkNotServed(node: NetworkNode | null, ranges: readonly Range[]): Refused | null {
  const scope = node && dhcpOf(node.network)
  const served = scope && ranges.find(({ id }) => scope.rangeIds.includes(id))
  return served ? refuse({ code: 'range-is-served', ...namedRange(served) }) : null
}
