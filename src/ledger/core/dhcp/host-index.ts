// Keeps the indexes of hosts' further MACs and servers in step with history, so that no rule can forget them.

import type { Image } from '../../declarations/image.js'
import type { CommandContext } from '../command-context.js'
import type { Change } from '../history/change.js'
import { hostSettingsOfImage, serversOf } from './host.js'

/** A change concerns the indexes only if one of its images has one of these. */
export const INDEXED_HOST_FIELDS = [
  'other_macs',
  'dhcp_router',
  'dhcp_routes',
  'dhcp_dns_servers',
  'dhcp_ntp_servers',
  'dhcp_boot_server',
]

export function indexHost(
  { rows, state }: CommandContext,
  { entityId: id, before, after }: Change,
): void {
  const write = (how: 'add' | 'remove', image: Image | null) => {
    if (image?.status !== 'allocated') return
    const otherMacs = Array.isArray(image.other_macs) ? image.other_macs : []
    const servers = serversOf(hostSettingsOfImage(image))
    rows.dhcp.indexHost(how, { id, networkId: Number(image.network_id) }, { otherMacs, servers })
    for (const ip of servers)
      state.references.count(Number(image.vrf_id), ip, how === 'add' ? 1 : -1)
  }
  write('remove', before)
  write('add', after)
}
