// Keeps automatic choice away from an address that is no longer a network's gateway, because the router may still use it.
// The address gets the same kind of reservation as one that an imported file mentions: whoever names the address gets
// it, and it ends with its network. A router that is allocated as a host needs no reservation.

import { keep } from '../../core/claims/import-reservations.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Network } from '../../core/entities.js'
import { FORMER_GATEWAY_VERSION } from '../../declarations/command-versions.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { gatewayOf } from '../../space/networks/network-node.js'

/** No username has a blank. */
const HOLDER = 'former gateway'

/**
 * Call it after the change has been written. An undo reserves nothing, because it returns to a state in which the
 * address was free.
 * @param former the network as it was
 * @param heirId the network that now has the address
 */
export function keepFormerGateway(context: CommandContext, former: Network, heirId: number): void {
  if (context.version < FORMER_GATEWAY_VERSION || context.isUndo || context.isReverting) return
  const gateway = gatewayOf(former)
  const node = context.space.node(heirId)
  if (gateway === null || node === null) return
  const reason = `It was the gateway of ${formatCidr(former)}.`
  // This does nothing if the address is not free, such as when it is still the gateway.
  keep(context, node, gateway, {
    holder: HOLDER,
    reason,
    mentionedAs: 'address',
    isFormerGateway: true,
    discovered: false,
  })
}
