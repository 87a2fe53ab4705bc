// Chooses an allocation's addresses: the ones requested, or free ones of the requested size.

import { isFailure } from '../../../lib/index.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import {
  type AddressRange,
  type Cidr,
  hostBits,
  isSingleAddress,
  networkRange,
  rangeContains,
  rangeSize,
  rangesOverlap,
} from '../../space/address/range.js'
import { childrenIn, type NetworkNode, offeredSpace } from '../../space/networks/network-node.js'
import {
  countOffered,
  firstFreeHostAddress,
  firstFreeHostRange,
} from '../../space/networks/usable-space.js'
import { checkPrefixLength, readAddress } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused, refuse } from '../decision.js'
import { equipmentIn, gapsIn, openStretches, passedOver } from '../dhcp/passed-over.js'
import type { Allocation } from '../entities.js'
import {
  type Choosable,
  choosableInNetwork,
  choosableInRange,
  isChosenLast,
  unreferencedOf,
} from '../references/chosen-last.js'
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
import { namedRange } from './range-places.js'
import type { Reservation } from './reservation.js'

/** The chosen addresses: usable ones in a network, or a block of its pool. */
export type ChosenAddresses = Pick<Allocation, 'first' | 'last' | 'kind' | 'prefixLength'> & {
  /** Set if the caller had reserved the address, or it has a reservation of nobody's. */
  readonly reservation?: Reservation
  /** The kept addresses in a run that the caller named. */
  readonly kept?: readonly Reservation[]
  /** Set if automatic allocation found no unreferenced address. */
  readonly isReferenced?: boolean
}

/** The network that the command allocates in. It may stand in for a hidden one: see `nodeForAddress`. */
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

/** The reservation of the address that the command names, whoever holds it. */
export function reservationNamedBy(
  context: CommandContext,
  node: NetworkNode,
  place: CreateAllocationCommand['place'],
): Reservation | null {
  const address = addressNamedBy(node, place)
  const reservation = address === null ? null : reservationAt(context, node, address)
  return reservation !== null && isSingleAddress(reservation) ? reservation : null
}

/** null unless the command names one address of the network's family. */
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
  const chosen = chooseNext(context, node, place, passedOver(context, node))
  if (context.state.cluster?.lostLeases === undefined || !isFailure(chosen)) return chosen
  // If only closed ranges have room, the refusal of an address there tells how to open them.
  return chooseNext(context, node, place, equipmentIn(context, node))
}

type NextPlace =
  | { readonly rangeId: number }
  | { readonly count: number }
  | { readonly prefixLength: number }

function chooseNext(
  context: CommandContext,
  node: NetworkNode,
  place: NextPlace,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  if ('rangeId' in place) return chooseInRange(context, place.rangeId, passed)
  const lowest = chooseLowest(node, place, passed)
  if (isFailure(lowest) || lowest.kind !== 'address') return lowest
  return isReferenced(context, node, lowest.first)
    ? avoidReferenced(context, choosableInNetwork(node, passed), lowest)
    : lowest
}

function isReferenced(context: CommandContext, { network }: NetworkNode, value: bigint): boolean {
  return isChosenLast(context, network.vrfId, { family: network.family, value })
}

/** Replaces the lowest free address, which is referenced, with the lowest unreferenced one if there is any. */
function avoidReferenced(
  context: CommandContext,
  choosable: Choosable,
  lowest: ChosenAddresses,
): ChosenAddresses {
  const [free] = unreferencedOf(context, choosable)
  return free === undefined ? { ...lowest, isReferenced: true } : singleAddress(free.first)
}

function singleAddress(value: bigint): ChosenAddresses {
  return { first: value, last: value, kind: 'address', prefixLength: null }
}

function chooseLowest(
  node: NetworkNode,
  place: Exclude<NextPlace, { readonly rangeId: number }>,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  const lowest =
    'count' in place ? chooseRun(node, place.count) : chooseBlock(node, place.prefixLength)
  if (passed.length === 0 || isFailure(lowest) || !passed.some(one => rangesOverlap(one, lowest)))
    return lowest
  // A pool's strategy chooses its blocks.
  if (lowest.kind === 'block' && node.choice !== null) return lowest
  const size = rangeSize(lowest)
  const step = lowest.kind === 'block' ? size : 1n
  let free = 0n
  for (const stretch of openStretches(node, passed)) {
    const first = ((stretch.first + step - 1n) / step) * step
    if (first + size - 1n <= stretch.last) return { ...lowest, first, last: first + size - 1n }
    free += rangeSize(stretch)
  }
  return noSpace(node, 'count' in place ? String(size) : `/${place.prefixLength}`, free)
}

function chooseInRange(
  context: CommandContext,
  id: number,
  passed: readonly AddressRange[],
): ChosenAddresses | Refused {
  const place = context.space.ranges.get(id)
  if (place === null) return refuse({ code: 'range-not-found', id })
  const choosable = choosableInRange(context, place, passed)
  const [free] = choosable.from(place.range.first)
  if (free === undefined) return refuse({ code: 'range-full', ...namedRange(place.range) })
  const lowest = singleAddress(free.first)
  return isReferenced(context, place.node, free.first)
    ? avoidReferenced(context, choosable, lowest)
    : lowest
}

/** Picks the lowest `count` consecutive free addresses (a "run"). */
function chooseRun(node: NetworkNode, count: number): ChosenAddresses | Refused {
  if (count === 1) {
    const first = firstFreeHostAddress(node)
    if (first === null) return noSpace(node, '1', countOffered(node))
    return singleAddress(first)
  }
  if (!Number.isSafeInteger(count) || count < 1) {
    return invalid('count', count, 'must be a whole number above 0')
  }
  const size = BigInt(count)
  if (size > node.usableSize) {
    const figures = { wanted: String(count), size: String(node.usableSize) }
    return refuse({ code: 'larger-than-network', ...figures })
  }
  const first = firstFreeHostRange(node, size)
  if (first === null) return noSpace(node, String(count), countOffered(node))
  return { first, last: first + size - 1n, kind: 'run', prefixLength: null }
}

function chooseBlock(node: NetworkNode, prefixLength: number): ChosenAddresses | Refused {
  const { family, prefixLength: networkLength } = node.network
  const refused = checkPrefixLength(prefixLength, addressBits(family))
  if (refused !== null) return refused
  if (prefixLength < networkLength) {
    const figures = { wanted: `/${prefixLength}`, size: `/${networkLength}` }
    return refuse({ code: 'larger-than-network', ...figures })
  }
  return (
    findFreeBlock(node, prefixLength) ??
    noSpace(node, `/${prefixLength}`, offeredSpace(node).freeCount)
  )
}

/** Finds a free block: by the pool's strategy (`choice`), or the lowest if there is no pool. null if there is none. */
export function findFreeBlock(node: NetworkNode, prefixLength: number): ChosenAddresses | null {
  const { choice, network } = node
  const sizeLog2 = hostBits(network.family, prefixLength)
  const first = choice === null ? offeredSpace(node).firstBlock(sizeLog2) : choice.choose(sizeLog2)
  if (first === null) return null
  return { first, last: first + (1n << BigInt(sizeLog2)) - 1n, kind: 'block', prefixLength }
}

/** Picks exactly the requested block, if it is free. @param mayHaveNetworks those wholly inside it are no obstacle */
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

/** `checkAddressInNetwork` refuses an address that is outside the network, in a child network, or not usable by a host. */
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
  // Not even its holder may allocate the address while a CIDR around it is also reserved.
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

function noSpace(node: NetworkNode, wanted: string, free: bigint): Refused {
  const networkId = node.network.id
  return refuse({ code: 'no-space', networkId, wanted, free: String(free) })
}
