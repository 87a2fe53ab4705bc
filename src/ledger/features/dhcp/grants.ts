// What the commands of DHCP touch.

import { DHCP_LIST_MAX, isFailure } from '../../../lib/index.js'
import type { GrantCheckContext, Touches } from '../../core/access/touch.js'
import { ofNetwork, seenNetwork, using } from '../../core/access/touch-targets.js'
import type { Command } from '../../core/commands.js'
import { dhcpOf } from '../../core/dhcp/scope.js'
import { ofWirePlace } from '../../core/dhcp/wire-touches.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { ofWholeNetwork } from '../networks/grants.js'

/** To take over is to change allocations, whoever made them. */
export function ofDhcp(
  context: GrantCheckContext,
  command: Command<'dhcp.set' | 'dhcp.off'>,
): Touches {
  const { networkId: id } = command
  const own =
    'takeOver' in command && command.takeOver
      ? ofWholeNetwork(context, { id })
      : using(seenNetwork(context, id), node => [ofNetwork(node)])
  if (isFailure(own) || !('scope' in command)) return own
  const before = dhcpOf(context.space.node(id)?.network ?? {})?.sharesWireWith
  const added = command.scope.sharesWireWith?.filter(text => !before?.includes(text)) ?? []
  return [...own, ...added.slice(0, DHCP_LIST_MAX).flatMap(text => ofWirePlace(context, text))]
}

/** To resume all scopes takes `manage` on the whole VRF. */
export function ofResume(
  context: GrantCheckContext,
  { networkId }: Command<'dhcp.resume'>,
): Touches {
  if (networkId !== null) return using(seenNetwork(context, networkId), node => [ofNetwork(node)])
  const span = { family: 4, first: 0n, last: 0xffff_ffffn } as const
  return [{ places: [{ vrfId: DEFAULT_VRF_ID, span }], what: () => 'all scopes' }]
}
