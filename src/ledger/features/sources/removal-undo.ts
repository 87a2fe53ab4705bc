// Brings back what a source's import removed, with its id, its fields and its source.

import { isFailure } from '../../../lib/index.js'
import { refuseUngranted } from '../../core/access/command-scopes.js'
import { endKept } from '../../core/claims/import-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { findReservationPlace } from '../../core/claims/reservation-placement.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import { Network } from '../../core/entities.js'
import { imageOf } from '../../declarations/record.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { networkRange } from '../../space/address/range.js'
import { gatewayOf } from '../../space/networks/network-node.js'
import { restoreAllocation } from '../allocations/restoring.js'
import { checkManages, ofContents } from '../deletion/contents.js'
import { changedSince, readHolds } from '../deletion/deleted.js'
import { networkFromImage } from '../deletion/from-images.js'
import { restoreDeleted, restoreReservation } from '../deletion/restoring.js'
import { adopt } from '../networks/adoption.js'
import { planNetwork } from '../networks/networks.js'
import { bringBack } from '../restoring/bring-back.js'
import { refuseUngrantedReservation } from './grants.js'
import type { RemovalUndo } from './steps.js'

type Removal = RemovalUndo & { readonly revision: number }
type NetworkRemoval = Extract<Removal, { readonly removed: 'network' }>

/** An entry that somebody has brought back already needs no undo. */
export function undoRemoval(context: CommandContext, removal: Removal): Refused | null {
  let refused: Refused | null = null
  context.tentatively(() => {
    if (removal.removed === 'network') refused = bringBackNetwork(context, removal)
    else if (removal.removed === 'allocation') refused = bringBackAllocation(context, removal)
    else refused = bringBackReservation(context, removal.id, removal)
    return refused === null
  })
  return refused
}

/** The revision cannot tell whether the release is still the last change, because the end of a hold raises it. */
function bringBackAllocation(
  context: CommandContext,
  { id, timeMs, revision }: Removal,
): Refused | null {
  const ended = context.rows.allocation(id)
  if (ended === null) return changedSince(`allocation ${id}`)
  if (ended.status === 'allocated') return null
  const ifRevision = ended.releasedMs === timeMs ? null : revision
  const command = { type: 'allocation.restore', id, ifRevision } as const
  const decision = refuseUngranted(context, command) ?? restoreAllocation(context, command)
  return decision.ok ? null : decision
}

/** It returns into the network that contains its address now. */
function bringBackReservation(
  context: CommandContext,
  id: number,
  removal: Removal,
): Refused | null {
  const ended = context.rows.reservation(id)
  if (ended === null) return changedSince(`reservation ${id}`)
  if (ended.status === 'active') return null
  if (!wasEndedBy(ended, removal)) return changedSince(reservationText(ended))
  const { vrfId, family, first, prefixLength, uid, holder, holderId } = ended
  const vrf = context.vrfs.get(vrfId)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: `vrf-${vrfId}` })
  const cidr = { family, first, prefixLength }
  const step = { type: 'reservation.add', uid, vrf: vrf.name, cidr: formatCidr(cidr) } as const
  const ungranted = refuseUngrantedReservation(context, step)
  if (ungranted !== null) return ungranted
  // The place is checked as the holder, since only one holder's reservations may nest.
  const caller = context.origin
  const user = holderId !== null && { userId: holderId }
  context.actFor({ actor: holder, clientAddress: null, userAgent: null, ...user })
  const place = findReservationPlace(context, { vrfId, cidr, allowOutsideNetworks: true })
  context.actFor(caller)
  if (isFailure(place)) return place
  const { node, kept } = place
  const unsure = checkNoLostLease(context, node, networkRange(cidr))
  if (unsure !== null) return unsure
  endKept(context, kept)
  const refused = restoreReservation(context, ended, removal, node?.network.id ?? null)
  if (refused === null && node !== null) context.space.reserve(node, networkRange(cidr))
  return refused
}

function wasEndedBy({ status, endedMs }: Reservation, { timeMs }: Removal): boolean {
  return status === 'cancelled' && endedMs === timeMs
}

function bringBackNetwork(context: CommandContext, removal: NetworkRemoval): Refused | null {
  const { id, image, creatorId, reservationIds, revision, timeMs } = removal
  if (context.space.node(id) !== null) return null
  const network = networkFromImage(image, context.revision, creatorId)
  if (context.vrfs.get(network.vrfId) === null)
    return refuse({ code: 'vrf-not-found', vrf: `vrf-${network.vrfId}` })
  const holds = readHolds(context, network, [])
  if (isFailure(holds)) return holds
  const reservations = reservationIds.flatMap(one => context.rows.reservation(one) ?? [])
  const isAsLeft =
    context.state.deletions.ofNetwork(id) === null &&
    reservations.every(one => one.networkId === id && wasEndedBy(one, removal))
  if (!isAsLeft || (removal.isHandedOver && holds.length > 0))
    return changedSince(formatCidr(network))
  const contents = { network, allocations: [], holds, reservations, ranges: [] }
  const ungranted = checkManages(context, () => [ofContents(contents)])
  if (ungranted !== null) return ungranted
  if (removal.isHandedOver) return takeBackContents(context, network, removal)
  const deleted = { revision, timeMs, userId: context.origin.userId, networks: [contents] }
  const nothingElse = { vlans: [], vlanPools: [], idsWithoutDetails: new Set<number>() }
  return restoreDeleted(context, { ...deleted, ...nothingElse }, new Map())
}

/** Like a new network, the restored one adopts what lies in its range. */
function takeBackContents(
  context: CommandContext,
  stored: Network,
  removal: NetworkRemoval,
): Refused | null {
  const network = bringBack(context, 'absorbed-network', stored, removal)
  if (isFailure(network)) return network
  const { id, vrfId } = network
  const plan =
    refuseUngranted(context, creationOf(context, network)) ??
    planNetwork(context, { vrfId, cidr: network }, gatewayOf(network))
  if (isFailure(plan)) return plan
  endKept(context, plan.adoption.displaced)
  context.rows.networks.save(network)
  context.record('network.created', 'network', id, null, imageOf(Network, network))
  adopt(context, network, plan.adoption)
  for (const reservationId of removal.reservationIds) {
    const refused = bringBackReservation(context, reservationId, removal)
    if (refused !== null) return refused
  }
  return null
}

/** The command whose grant check covers taking addresses from the parent. */
function creationOf({ vrfs }: CommandContext, network: Network) {
  const subnet = { gateway: null, vlanId: null, location: null, customFields: {} }
  const place = { vrf: vrfs.get(network.vrfId)?.name ?? '', cidr: formatCidr(network) }
  return { type: 'subnet.create', ...place, description: null, tags: [], subnet } as const
}
