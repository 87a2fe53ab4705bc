// The reservations that do not prevent the deletion of their network, and end with it.

import type { NetworkNode } from '../../space/networks/network-node.js'
import type { CommandContext } from '../command-context.js'
import { isKept, KEPT_PER_NETWORK_MAX } from './import-reservations.js'
import type { Reservation } from './reservation.js'
import { sourceOf } from './source-marks.js'

/** Stored as the release reason of allocations, and as the cancel reason of reservations. */
export const DELETED_WITH_NETWORK = 'Its network was deleted.'

/** True for an import reservation, that of a cloud, and one that a source owns. */
export function endsWithNetwork(context: CommandContext, reservation: Reservation): boolean {
  return (
    isKept(reservation) || reservation.isCloud === true || sourceOf(context, reservation) !== null
  )
}

/** In address order. */
export function endingWithNetwork(context: CommandContext, node: NetworkNode): Reservation[] {
  if (node.reservations === 0) return []
  const { first, last } = node.range
  return context.rows
    .reservationsIn(node.network.id, first, last, KEPT_PER_NETWORK_MAX)
    .filter(one => endsWithNetwork(context, one))
}
