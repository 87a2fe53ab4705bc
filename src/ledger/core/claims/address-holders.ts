// Checks that an address belongs directly to a network, and finds who holds a taken address.

import { assert, becauseIt, type Reason } from '../../../lib/index.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { isoTimeOrNull } from '../../declarations/iso-time.js'
import { type Address, formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type Cidr, type HostCidr, networkRange, usableRange } from '../../space/address/range.js'
import { useInNode } from '../../space/networks/address-use.js'
import { isGatewayOnly } from '../../space/networks/gateway.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse, unusable } from '../decision.js'
import { promisesIn } from '../dhcp/dhcp-guards.js'
import type { Allocation, Network } from '../entities.js'
import type { ClaimHolder } from '../outcomes.js'
import { reservedOutside } from './outside.js'
import type { Reservation } from './reservation.js'
import { isOwnedByRun } from './source-marks.js'

/**
 * Refuses an address that is outside the network, in a child network, or not usable by a host.
 * @param network its id is 0 if it has not been created yet
 */
export function checkAddressInNetwork(
  context: CommandContext,
  network: HostCidr & Pick<Network, 'id' | 'vrfId' | 'isOutside'>,
  address: Address,
): Refused | null {
  const { id: networkId, vrfId, family, prefixLength } = network
  const { value } = address
  const range = networkRange(network)
  const ip = () => formatAddress(address.family, value)
  if (address.family !== family || value < range.first || value > range.last) {
    return refuse({ code: 'address-outside-network', ip: ip(), networkId })
  }
  const inner = nodeAtAddress(context.space, vrfId, address)?.network
  if (inner !== undefined && (inner.prefixLength > prefixLength || network.isOutside)) {
    return refuse({
      code: 'address-in-child',
      ip: ip(),
      childId: inner.id,
      cidr: formatCidr(inner),
    })
  }
  const usable = usableRange(network)
  if (value >= usable.first && value <= usable.last) return null
  return unusable(ip(), networkId, whyNotUsable(network, value))
}

/** The address's own active reservation or, failing that, that of an enclosing CIDR. */
export function reservationAt(
  context: CommandContext,
  node: NetworkNode,
  address: bigint,
): Reservation | null {
  // There are at most two, and the enclosing one comes first.
  if (node.reservations === 0)
    return reservedOutside(context, node, { first: address, last: address }, 2).at(-1) ?? null
  return context.rows.reservationsIn(node.network.id, address, address, 2).at(-1) ?? null
}

/** Whether it is nobody's: a scan has discovered the address, or an import keeps it. */
export function isUnheld({ discovered, isKept }: Reservation): boolean {
  return discovered || isKept === true
}

/** The address's reservation if that is nobody's. No reserved CIDR lies around one. */
export function unheldAt(
  context: CommandContext,
  node: NetworkNode,
  address: bigint,
): Reservation | null {
  const reservation = node.space.isFree(address, address)
    ? null
    : reservationAt(context, node, address)
  return reservation !== null && isUnheld(reservation) ? reservation : null
}

/** Whether one address can be allocated by name. From version 10 the gateway's can, to give it a name and a MAC. */
export function isAllocatable(
  context: CommandContext,
  node: NetworkNode,
  address: bigint,
): boolean {
  if (!node.space.isFree(address, address))
    return context.version >= 10 && isGatewayOnly(node, address)
  return !node.network.isOutside || reservationAt(context, node, address) === null
}

/** Refuses if an enclosing CIDR is also reserved ("covers" the address). Then not even its holder may allocate it. */
export function checkNoEnclosingReservation(
  context: CommandContext,
  reservation: Reservation,
): Refused | null {
  const { id, vrfId, family, first, networkId } = reservation
  const [covering] =
    networkId === null
      ? context.rows.reservationsOutside({ vrfId, family, first, last: first }, 1)
      : context.rows.reservationsIn(networkId, first, first, 1)
  if (covering === undefined || covering.id === id) return null
  return refuse({
    code: 'reservation-covered',
    id,
    coveringId: covering.id,
    cidr: formatCidr(covering),
  })
}

/** Whether the reservation is the caller's. Signed-in users are compared by id, as names can be reused. */
export function isHeldByCaller(context: CommandContext, reservation: Reservation): boolean {
  const { origin, version } = context
  const { holder, holderId } = reservation
  // A source acts for the holders of its own reservations, whoever ran it when they were made.
  if (version >= FOLLOW_VERSION && isOwnedByRun(context, reservation)) return true
  if (holderId !== null) return holderId === origin.userId
  return origin.userId === undefined && holder === origin.actor
}

/** Whether the caller may convert or cancel the reservation. One of nobody's is anybody's. */
export function isOpenToCaller(context: CommandContext, reservation: Reservation): boolean {
  return isUnheld(reservation) || isHeldByCaller(context, reservation)
}

/** The refusal for a taken address, naming its holder. */
export function addressTaken(context: CommandContext, node: NetworkNode, address: bigint): Refused {
  const { network } = node
  const ip = formatAddress(network.family, address)
  return refuse({ code: 'address-taken', ip, holder: holderAt(context, node, address) })
}

/** The refusal for an address that is reserved or inside a reserved CIDR. */
export function addressReservedRefusal(reservation: Reservation, address: bigint): Refused {
  const ip = formatAddress(reservation.family, address)
  return refuse({ code: 'address-taken', ip, holder: reservationHolderOf(reservation) })
}

function holderAt(context: CommandContext, node: NetworkNode, address: bigint): ClaimHolder {
  const { id } = node.network
  const { occupant } = useInNode(context.rows, node, address)
  if (occupant?.kind === 'reservation') return reservationHolderOf(occupant.reservation)
  if (occupant !== null && occupant.kind !== 'gateway') {
    const [promise] = occupant.kind === 'hold' ? promisesIn(context, occupant.allocation) : []
    return { ...holderOf(occupant.allocation), ...(promise && { mac: promise.mac }) }
  }
  assert(
    node.gatewayCountsAsAllocated,
    `nobody has the address ${address} of network ${id}, and it is not free`,
  )
  return gatewayHolder(node.network)
}

export function gatewayHolder({ id }: Network): ClaimHolder {
  return { kind: 'gateway', id, hostname: null, until: null }
}

function whyNotUsable({ family, first }: Cidr, address: bigint): Reason {
  if (family === 6) return becauseIt('anycast-address')
  return address === first ? becauseIt('network-address') : becauseIt('broadcast-address')
}

export function holderOf(claim: Allocation): ClaimHolder {
  const live = claim.status === 'allocated'
  return {
    kind: live ? 'allocation' : 'hold',
    id: claim.id,
    hostname: claim.hostname,
    until: isoTimeOrNull(live ? claim.expiresMs : claim.heldUntilMs),
  }
}

/** Describes a reservation as the holder of an address. `hostname` carries the name of whoever reserved it. */
export function reservationHolderOf({ id, holder, expiresMs }: Reservation): ClaimHolder {
  return { kind: 'reservation', id, hostname: holder, until: isoTimeOrNull(expiresMs) }
}
