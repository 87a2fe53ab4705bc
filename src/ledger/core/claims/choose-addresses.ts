// Chooses an allocation's addresses: the ones requested, or free ones of the requested size.

import { isFailure } from '../../../lib/index.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type Cidr,
  isSingleAddress,
  networkRange,
  rangeContains,
} from '../../space/address/range.js'
import { childrenIn, type NetworkNode } from '../../space/networks/network-node.js'
import { readAddress } from '../checks.js'
import { chooseNextFree } from '../choice/next-free.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused, refuse } from '../decision.js'
import { equipmentIn, gapsIn, passedOver } from '../dhcp/passed-over.js'
import type { Allocation } from '../entities.js'
import {
  addressTaken,
  checkAddressInNetwork,
  checkNoEnclosingReservation,
  isAllocatable,
  isOpenToCaller,
  reservationAt,
  unheldAt,
} from './address-holders.js'
import { keptIn, lowestTaken } from './import-reservations.js'
import { nodeForAddress } from './outside.js'
import type { Reservation } from './reservation.js'

/** The chosen addresses: usable ones in a network, or a block of its pool. */
export type ChosenAddresses = Pick<Allocation, 'first' | 'last' | 'kind' | 'prefixLength'> & {
  /** The reservation that the allocation converts: the caller's own, or one that a scan or an import created. */
  readonly reservation?: Reservation
  /** The import reservations inside a run that the caller specified. They end when the run is allocated. */
  readonly kept?: readonly Reservation[]
  /** Set before command version 21 if a DNS record or DHCP setting refers to an automatically chosen address. */
  readonly isReferenced?: boolean
}

/**
 * The network that the command allocates in. For an address outside every network, this may be a placeholder for a
 * hidden network that does not exist yet; see `nodeForAddress`.
 */
export function chooseNetwork(
  context: CommandContext,
  { networkId: id, place }: Pick<CreateAllocationCommand, 'networkId' | 'place'>,
): NetworkNode | Refused {
  const { space } = context
  if ('rangeId' in place) {
    const { rangeId } = place
    return space.ranges.get(rangeId)?.node ?? refuse({ code: 'range-not-found', id: rangeId })
  }
  if (!('address' in place))
    return space.nodeOfClaims(id) ?? refuse({ code: 'network-not-found', id })
  const address = readAddress('ip', place.address)
  return isFailure(address) ? address : nodeForAddress(context, place, address)
}

/** The single-address reservation of the specific address that the command requests, regardless of who holds it. */
export function reservationNamedBy(
  context: CommandContext,
  node: NetworkNode,
  place: CreateAllocationCommand['place'],
): Reservation | null {
  const address = addressNamedBy(node, place)
  const reservation = address === null ? null : reservationAt(context, node, address)
  return reservation !== null && isSingleAddress(reservation) ? reservation : null
}

/** The specific address that the command requests; null unless it is a valid address of the network's family. */
export function addressNamedBy(
  node: NetworkNode,
  place: CreateAllocationCommand['place'],
): bigint | null {
  const text = namedAddress(place)
  const address = text === null ? null : readAddress('ip', text)
  if (address === null || isFailure(address) || address.family !== node.network.family) return null
  return address.value
}

export function namedAddress(place: CreateAllocationCommand['place']): string | null {
  if ('ip' in place) return place.ip
  return 'address' in place ? place.address : null
}

/**
 * Chooses the addresses for a request, without allocating them. The search for free addresses skips those that are free
 * in the ledger but in use, and the ranges whose leases may have been lost in a restore.
 */
export function chooseAddresses(
  context: CommandContext,
  node: NetworkNode,
  place: CreateAllocationCommand['place'],
): ChosenAddresses | Refused {
  if ('ip' in place) return chooseAddress(context, node, place.ip)
  if ('address' in place) return chooseAddress(context, node, place.address)
  if (node.network.isOutside && !('rangeId' in place))
    return invalid('ip', '', 'must be given: outside every network there is no next free address')
  if ('first' in place) return chooseRange(context, node, place)
  const chosen = chooseNextFree(context, node, place, passedOver(context, node))
  if (context.state.cluster?.lostLeases === undefined || !isFailure(chosen)) return chosen
  // After a restore, the only free addresses may be in ranges that may have lost leases. Choosing one of them makes
  // `checkNoLostLease` refuse with `scope-unsure`, which explains the problem better than `no-space` would.
  return chooseNextFree(context, node, place, equipmentIn(context, node))
}

/**
 * Picks exactly the requested block, if it is free.
 * @param mayHaveNetworks allows the block to contain child networks, provided that they lie entirely inside it
 */
export function chooseNamedBlock(
  node: NetworkNode,
  cidr: Cidr,
  mayHaveNetworks = false,
): ChosenAddresses | Refused {
  const range = networkRange(cidr)
  const { first, last } = range
  const isInside = cidr.family === node.network.family && rangeContains(node.range, range)
  const inner = mayHaveNetworks ? childrenIn(node, range).map(child => child.range) : []
  const isFree = (): boolean =>
    inner.every(one => rangeContains(range, one)) &&
    gapsIn(range, inner).every(gap => node.space.isFree(gap.first, gap.last))
  if (isInside && isFree()) return { first, last, kind: 'block', prefixLength: cidr.prefixLength }
  return invalid('block', formatCidr(cidr), `is not free in ${formatCidr(node.network)}`)
}

/** `checkAddressInNetwork` refuses an address that is outside the network, in a child network, or unusable by hosts. */
function chooseAddress(
  context: CommandContext,
  node: NetworkNode,
  text: string,
): ChosenAddresses | Refused {
  const address = readAddress('ip', text)
  if (isFailure(address)) return address
  const refused = checkAddressInNetwork(context, node.network, address)
  if (refused !== null) return refused
  const { value } = address
  const chosen = { first: value, last: value, kind: 'address', prefixLength: null } as const
  if (isAllocatable(context, node, value)) return chosen
  const reservation = reservationAt(context, node, value)
  if (
    reservation === null ||
    !isSingleAddress(reservation) ||
    !isOpenToCaller(context, reservation)
  )
    return addressTaken(context, node, value)
  // While an enclosing CIDR is also reserved, even the user who reserved the address may not allocate it.
  return checkNoEnclosingReservation(context, reservation) ?? { ...chosen, reservation }
}

/** The whole range must be free, which also rules out child networks inside it. */
function chooseRange(
  context: CommandContext,
  node: NetworkNode,
  place: { readonly first: string; readonly last: string },
): ChosenAddresses | Refused {
  const from = readAddress('first', place.first)
  if (isFailure(from)) return from
  const to = readAddress('last', place.last)
  if (isFailure(to)) return to
  const refused =
    checkAddressInNetwork(context, node.network, from) ??
    checkAddressInNetwork(context, node.network, to)
  if (refused !== null) return refused
  const [first, last] = [from.value, to.value]
  if (last < first) return invalid('last', place.last, 'must not be below first')
  if (first === last && unheldAt(context, node, first) !== null)
    return chooseAddress(context, node, place.first)
  const kind = first === last ? 'address' : 'run'
  if (node.space.isFree(first, last)) return { first, last, kind, prefixLength: null }
  const kept = keptIn(context, node, { first, last })
  const value = lowestTaken(node, { first, last }, kept)
  if (value === null) return { first, last, kind, prefixLength: null, kept }
  const address = { family: from.family, value }
  return checkAddressInNetwork(context, node.network, address) ?? addressTaken(context, node, value)
}
