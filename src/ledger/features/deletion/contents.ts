// A network with its contents, and the grants that it takes to delete or restore them.
import { placeOfNetwork } from '../../core/access/places.js'
import { type GrantCheckContext, refuseTouches, type Touch } from '../../core/access/touch.js'
import { isKept } from '../../core/claims/import-reservations.js'
import type { Range } from '../../core/claims/range.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import { dhcpOf } from '../../core/dhcp/scope.js'
import { ofWirePlace } from '../../core/dhcp/wire-touches.js'
import type { Allocation, Network } from '../../core/entities.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { Vlan } from '../networks/vlan-links.js'

/** What lies directly in one network. */
export type Contents = {
  readonly network: Network
  readonly allocations: readonly Allocation[]
  readonly holds: readonly Allocation[]
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
}

export function checkManages(
  context: CommandContext,
  touches: (context: GrantCheckContext) => readonly Touch[],
): Refused | null {
  if (context.rights === null) return null
  return refuseTouches(
    context as GrantCheckContext,
    'manage',
    touches(context as GrantCheckContext),
  )
}

export function ofContents({ network, allocations, holds, reservations }: Contents): Touch {
  return {
    places: [placeOfNetwork(network)],
    what: () => formatCidr(network),
    creators: () => [
      network.creatorId,
      ...[...allocations, ...holds].map(({ creatorId = null }) => creatorId),
      ...reservations.filter(one => !isKept(one)).map(({ holderId }) => holderId),
    ],
  }
}

export function ofVlan({ claim, pool }: Vlan): Touch {
  return {
    places: [{ poolId: pool.id }],
    what: () => `the pool ${pool.name}`,
    creators: () => [claim.creatorId],
  }
}

/** A DHCP scope also answers the clients of the places that share its link. */
export function ofSharedLink(context: GrantCheckContext, network: Network): readonly Touch[] {
  return dhcpOf(network)?.sharesWireWith?.flatMap(text => ofWirePlace(context, text)) ?? []
}
