// Checks where a reservation may go. It must not overlap anything taken, except that one holder may reserve both a CIDR
// and addresses inside it, in either order.

import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  type Cidr,
  isSingleAddress,
  networkRange,
} from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress, relatedNetworksOf } from '../../space/networks/tree-queries.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { claimText } from '../history/images.js'
import type { ClaimHolder } from '../outcomes.js'
import {
  addressReservedRefusal,
  addressTaken,
  checkAddressInNetwork,
  gatewayHolder,
  holderOf,
  isHeldByCaller,
  reservationHolderOf,
} from './address-holders.js'
import { isKept, keptIn } from './import-reservations.js'
import type { Reservation } from './reservation.js'
import { reservationText } from './reservation-text.js'

export type ReservationTarget = {
  readonly vrfId: number
  readonly cidr: Cidr
  /** Whether the reservation may lie outside all networks, waiting for one to be created around it. */
  readonly allowOutsideNetworks: boolean
}

/** `node` is the most specific containing network, or null. */
type Place = { readonly node: NetworkNode | null }
/** The `kept` addresses there must end first. */
type FoundPlace = Place & { readonly kept?: readonly Reservation[] }

/**
 * Checks that the caller may reserve `site.cidr`, and finds the network it belongs in; writes nothing. A single address
 * may belong in a /32 or /128 network, whereas a larger CIDR must not equal or contain a network.
 */
export function findReservationPlace(
  context: CommandContext,
  site: ReservationTarget,
): FoundPlace | Refused {
  const { vrfId, cidr } = site
  if (isSingleAddress(cidr)) return placeOfAddress(context, site)
  const refused = checkNetworksInside(context, vrfId, cidr)
  if (refused !== null) return refused
  const { parent: node } = context.space.locate(vrfId, cidr)
  const withClaims = node ?? context.space.outside.of(vrfId, cidr.family)
  const kept = node === null ? [] : keptIn(context, node, networkRange(cidr))
  return (
    (withClaims === null ? null : checkClaims(context, withClaims, cidr)) ??
    checkReservations(context, { node, vrfId, cidr }, kept.length) ?? { node, kept }
  )
}

/**
 * Active reservations that overlap the CIDR, directly in `node` or, if it is null, outside all networks.
 * A CIDR comes before the addresses in it.
 */
export function reservationsAt(
  { rows }: CommandContext,
  { node, vrfId, cidr }: Place & { readonly vrfId: number; readonly cidr: Cidr },
  limit: number,
): Reservation[] {
  const { first, last } = networkRange(cidr)
  if (node === null) {
    return rows.reservationsOutside({ vrfId, family: cidr.family, first, last }, limit)
  }
  return node.reservations === 0 ? [] : rows.reservationsIn(node.network.id, first, last, limit)
}

function placeOfAddress(
  context: CommandContext,
  { vrfId, cidr, allowOutsideNetworks }: ReservationTarget,
): FoundPlace | Refused {
  const { family, first: value } = cidr
  const node = nodeAtAddress(context.space, vrfId, { family, value })
  if (node === null && !allowOutsideNetworks) {
    return refuse({ code: 'address-in-no-network', ip: formatAddress(family, value) })
  }
  // The address must be one that this network can give to a host.
  const refused =
    node === null ? null : checkAddressInNetwork(context, node.network, { family, value })
  if (refused !== null) return refused
  if (node?.space.isFree(value, value)) return { node }
  const outside = node === null ? context.space.outside.of(vrfId, family) : null
  if (outside?.space.isFree(value, value) === false) return addressTaken(context, outside, value)
  // At most two can match: an enclosing CIDR, then the address itself.
  const [covering, other] = reservationsAt(context, { node, vrfId, cidr }, 2)
  if (covering !== undefined && isKept(covering)) return { node, kept: [covering] }
  const isInCallersCidr =
    covering !== undefined && !isSingleAddress(covering) && isHeldByCaller(context, covering)
  if (isInCallersCidr && other === undefined) return { node }
  if (node !== null) return addressTaken(context, node, value)
  const conflicting = other ?? covering
  return conflicting === undefined ? { node } : addressReservedRefusal(conflicting, value)
}

function checkNetworksInside(context: CommandContext, vrfId: number, cidr: Cidr): Refused | null {
  const { exact, inside } = relatedNetworksOf(context.space, vrfId, cidr, 1)
  const network = exact ?? inside[0]
  if (network === undefined) return null
  const obstacle = { networkId: network.id, network: formatCidr(network) }
  return refuse({ code: 'network-in-the-way', cidr: formatCidr(cidr), ...obstacle })
}

function checkClaims(context: CommandContext, node: NetworkNode, cidr: Cidr): Refused | null {
  const { network } = node
  const range = networkRange(cidr)
  const [claim] = context.rows.claimsIn(network.id, range.first, range.last, 1)
  if (claim !== undefined) return rangeTaken(cidr, claimText(claim), holderOf(claim))
  // The gateway counts as an occupant only while no claim has its address.
  const gateway = node.gatewayCountsAsAllocated ? gatewayOf(network) : null
  if (gateway === null || !covers(range, gateway)) return null
  return rangeTaken(cidr, formatAddress(network.family, gateway), gatewayHolder(network))
}

/** The caller's own address reservations may stay inside the CIDR. Their number is limited, as all must be read. */
function checkReservations(
  context: CommandContext,
  place: Place & { readonly vrfId: number; readonly cidr: Cidr },
  keptCount: number,
): Refused | null {
  const { cidr } = place
  const all = reservationsAt(context, place, COMMAND_ROWS_MAX + 1 + keptCount)
  const reservations = all.filter(reservation => !isKept(reservation))
  const other = reservations.find(
    reservation => !isSingleAddress(reservation) || !isHeldByCaller(context, reservation),
  )
  if (other !== undefined)
    return rangeTaken(cidr, reservationText(other), reservationHolderOf(other))
  const rows = reservations.length
  if (rows <= COMMAND_ROWS_MAX) return null
  return refuse({ code: 'too-many-rows', rows, rowsMax: COMMAND_ROWS_MAX })
}

function rangeTaken(cidr: Cidr, taken: string, holder: ClaimHolder): Refused {
  return refuse({ code: 'range-taken', cidr: formatCidr(cidr), taken, holder })
}

function covers({ first, last }: AddressRange, address: bigint): boolean {
  return first <= address && address <= last
}
