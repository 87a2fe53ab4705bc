// What the commands of DHCP touch.

import { DHCP_LIST_MAX, isFailure } from '../../../lib/index.js'
import { type Guarded, spanOf, type Touch, type Touches } from '../../core/access/touch.js'
import { ofNetwork, seenNetwork, using } from '../../core/access/touch-targets.js'
import type { Command } from '../../core/commands.js'
import { dhcpOf } from '../../core/dhcp/scope.js'
import { servingNode } from '../../core/dhcp/served.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { ofWholeNetwork } from '../networks/grants.js'

/** To take over is to change allocations, whoever made them. */
export function ofDhcp(context: Guarded, command: Command<'dhcp.set' | 'dhcp.off'>): Touches {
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

/** To name a place is to answer its clients, and all those of the scope that serves it. */
function ofWirePlace({ space }: Guarded, text: string): Touch[] {
  const cidr = parseCidr(text.includes('/') ? text : `${text}/32`)
  // The rule refuses it.
  if (isFailure(cidr) || cidr.family !== 4) return []
  const home = nodeAtAddress(space, DEFAULT_VRF_ID, { family: 4, value: cidr.first })
  const met = [home, servingNode(home)].flatMap(node => node ?? [])
  const what = () => text
  return [
    { places: [{ vrfId: DEFAULT_VRF_ID, span: spanOf(cidr) }], what },
    ...met.map(node => ({ ...ofNetwork(node), what })),
  ]
}

/** To resume all scopes takes `manage` on the whole VRF. */
export function ofResume(context: Guarded, { networkId }: Command<'dhcp.resume'>): Touches {
  if (networkId !== null) return using(seenNetwork(context, networkId), node => [ofNetwork(node)])
  const span = { family: 4, first: 0n, last: 0xffff_ffffn } as const
  return [{ places: [{ vrfId: DEFAULT_VRF_ID, span }], what: () => 'all scopes' }]
}
