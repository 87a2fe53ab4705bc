// The holder of a reserved CIDR can create a network in it. The reservation is then converted, and what the network
// does not cover is reserved again, as the fewest CIDRs that make it up.

import { isHeldByCaller } from '../../core/claims/address-holders.js'
import { uidFromNextId } from '../../core/claims/import-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { endReservation, reserve } from '../../core/claims/reservation-life.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import { CLOUD_REASON_PREFIX } from '../../core/claims/reservation-text.js'
import { sourceOf } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { gapsIn } from '../../core/dhcp/passed-over.js'
import type { Network } from '../../core/entities.js'
import type { VrfCidr } from '../../core/vrf-cidr.js'
import { RESERVED_NETWORK_VERSION } from '../../declarations/command-versions.js'
import { cidrContains, isSingleAddress, networkRange } from '../../space/address/range.js'
import { blocksOf } from '../../space/networks/free-blocks.js'

/**
 * The reservation that a new network at the site takes over, if any. An import or an undo takes over none, because
 * its caller has not named the CIDR.
 */
export function reservationToTakeOver(context: CommandContext, site: VrfCidr): Reservation | null {
  const { vrfId, cidr } = site
  if (context.version < RESERVED_NETWORK_VERSION || context.isUndoOrImport) return null
  // A network of one address would leave a single address reserved, which may be one that no host can use.
  if (isSingleAddress(cidr)) return null
  const { parent: node } = context.space.locate(vrfId, cidr)
  const [reservation] = reservationsAt(context, { node, vrfId, cidr }, 1)
  if (reservation === undefined || !cidrContains(reservation, cidr)) return null
  const isOwn = isHeldByCaller(context, reservation) && !isUsedElsewhere(context, reservation)
  return isOwn ? reservation : null
}

/** Call `freeReserved` before the network is made, and this function afterwards. */
export function convertToNetwork(
  context: CommandContext,
  reservation: Reservation,
  network: Network,
): void {
  const end = { status: 'converted', madeNetworkId: network.id } as const
  endReservation(context, reservation, end, 'converted')
  const { networkId, vrfId, family, prefixLength, reason, expiresMs, details } = reservation
  const node = networkId === null ? null : context.space.node(networkId)
  for (const gap of gapsIn(networkRange(reservation), [networkRange(network)]))
    for (const cidr of blocksOf(family, gap, prefixLength)) {
      const facts = { uid: uidFromNextId(context), reason, expiresMs, details }
      reserve(context, { node, vrfId, cidr }, facts)
    }
}

/** Such a reservation has the importing user as its holder, but stands for addresses that another system uses. */
function isUsedElsewhere(context: CommandContext, reservation: Reservation): boolean {
  const isOfCloud = reservation.isCloud || reservation.reason?.startsWith(CLOUD_REASON_PREFIX)
  return isOfCloud === true || sourceOf(context, reservation) !== null
}
