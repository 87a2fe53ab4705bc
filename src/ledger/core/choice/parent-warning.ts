// Warns when a filter takes a host's address from a network that seems to exist only to group its subnets.

import { PARENT_WARNING_VERSION } from '../../declarations/command-versions.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { warnOnce } from '../claims/allocation-warnings.js'
import type { CommandContext } from '../command-context.js'
import type { Decision } from '../decision.js'

/** Loopback addresses often share a network with point-to-point subnets of up to this size. */
const POINT_TO_POINT_SIZE = 4n
const SUBNETS_EXAMINED_MAX = 64

export function warnOfChosenParent(
  context: CommandContext,
  { among, place }: CreateAllocationCommand,
  decision: Decision,
): void {
  if (context.version < PARENT_WARNING_VERSION || !decision.ok) return
  const { result } = decision
  // A list of networks, or a filter with a CIDR, names the network deliberately.
  const isHostByFilter = among?.filter?.cidr === null && 'count' in place
  if (!isHostByFilter || result.type !== 'allocation' || result.repeated) return
  const node = context.space.node(result.allocation.networkId)
  if (node !== null && looksLikeContainer(node))
    warnOnce(context, { code: 'network-has-subnets', cidr: formatCidr(node.network) })
}

function looksLikeContainer({ network: { subnet, pool }, children }: NetworkNode): boolean {
  const isLink = subnet !== null && (subnet.vlanId !== null || subnet.gateway !== null)
  if (isLink || pool !== null) return false
  return children.slice(0, SUBNETS_EXAMINED_MAX).some(({ size }) => size > POINT_TO_POINT_SIZE)
}
