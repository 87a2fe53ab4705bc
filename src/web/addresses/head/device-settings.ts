// What a device on a network is configured with, as far as it follows from the network itself.
import { formatAddress, sizeOf } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'

/** A /31 (RFC 3021) and a /32 have no broadcast address. */
const BROADCAST_LENGTH_MAX = 30

/** null for IPv6, which is configured with the prefix length. */
export function netmaskOf({ version, length }: Network): string | null {
  return version === 4 ? formatAddress(4, sizeOf(4, 0) - sizeOf(4, length)) : null
}

/** null if there is none, which includes a network whose last address may be given to a host. */
export function broadcastOf({ version, length, end, isAllUsable }: Network): string | null {
  const hasBroadcast = version === 4 && length <= BROADCAST_LENGTH_MAX && !isAllUsable
  return hasBroadcast ? formatAddress(4, end - 1n) : null
}

/** Sites reuse VLAN numbers, so a number alone identifies a VLAN only within one VRF and site, or else location. */
export function areOnSameVlan(a: Network, b: Network): boolean {
  if (a.vlanRef && b.vlanRef) return a.vlanRef === b.vlanRef
  const isSamePlace = (a.labels.site ?? a.place) === (b.labels.site ?? b.place)
  return a.vlan !== null && a.vlan === b.vlan && a.vrf === b.vrf && isSamePlace
}
