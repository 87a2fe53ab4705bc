// Recognises networks that exist only to group subnets or blocks. An address directly in one lies on no link.

import { isMadeAsAggregate } from '../../../lib/index.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import type { Network } from '../entities.js'

/** Loopback addresses often share a network with point-to-point subnets of up to this size. */
const POINT_TO_POINT_SIZE = 4n
const SUBNETS_EXAMINED_MAX = 64

/** Whether the network is a pool, an aggregate or the parent of subnets for hosts, and nothing marks it as a link. */
export function onlyGroupsOthers(node: NetworkNode): boolean {
  const { network } = node
  if (hasGatewayOrVlan(network) || network.dhcp !== undefined) return false
  return (
    network.pool !== null || isMadeAsAggregate(network.subnet?.customFields) || hasHostSubnets(node)
  )
}

export function hasGatewayOrVlan({ subnet }: Network): boolean {
  return subnet !== null && (subnet.vlanId !== null || subnet.gateway !== null)
}

export function hasHostSubnets({ children }: NetworkNode): boolean {
  return children.slice(0, SUBNETS_EXAMINED_MAX).some(({ size }) => size > POINT_TO_POINT_SIZE)
}
