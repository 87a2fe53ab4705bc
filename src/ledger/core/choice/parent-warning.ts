// Warns when a filter takes a host's address from a network that seems to exist only to group its subnets. From command
// version 21, filters skip such networks.

import {
  PARENT_WARNING_VERSION,
  UNUSED_CHOICE_VERSION,
} from '../../declarations/command-versions.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { warnOnce } from '../claims/allocation-warnings.js'
import type { CommandContext } from '../command-context.js'
import type { Decision } from '../decision.js'
import { hasGatewayOrVlan, hasHostSubnets } from './grouping.js'

export function warnOfChosenParent(
  context: CommandContext,
  { among, place }: CreateAllocationCommand,
  decision: Decision,
): void {
  const { version } = context
  if (version < PARENT_WARNING_VERSION || version >= UNUSED_CHOICE_VERSION || !decision.ok) return
  const { result } = decision
  // A list of networks, or a filter with a CIDR, names the network deliberately.
  const isHostByFilter = among?.filter?.cidr === null && 'count' in place
  if (!isHostByFilter || result.type !== 'allocation' || result.repeated) return
  const node = context.space.node(result.allocation.networkId)
  if (node !== null && looksLikeContainer(node))
    warnOnce(context, { code: 'network-has-subnets', cidr: formatCidr(node.network) })
}

function looksLikeContainer(node: NetworkNode): boolean {
  return !hasGatewayOrVlan(node.network) && node.network.pool === null && hasHostSubnets(node)
}
