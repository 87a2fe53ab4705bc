// Chooses an allocation's addresses: the ones requested, or free ones of the requested size.

import { isFailure } from '../../../lib/index.js'
import { BLOCK_REFERENCE_VERSION } from '../../declarations/command-versions.js'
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
import { type Chooser, chooseOutsideGrants } from '../access/granted-space.js'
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
  type StateAndVersion,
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
  /** The reservation that the allocation converts: the caller's own, or one that a scan or an import created. */
  readonly reservation?: Reservation
  /** The import reservations inside a run that the caller specified. They end when the run is allocated. */
  readonly kept?: readonly Reservation[]
  /** Set if a DNS record or DHCP setting refers to the automatically chosen address, or to one in the chosen block. */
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
 * in the ledger but may be in use: the addresses of DHCP equipment, such as routers, and the ranges whose leases may
 * have been lost in a restore.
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

type NextFreeRequest =
  | { readonly rangeId: number }
  | { readonly count: number }
  | { readonly prefixLength: number }

/**
 * Picks the next free address, run or block. For a single address, it prefers one that no DNS record or DHCP setting
 * refers to, because a new host at a referenced address would receive traffic that is meant for another.
 * @param skipped the addresses to avoid, sorted by first address
 */
function chooseNextFree(
  context: CommandContext,
  node: NetworkNode,
  place: NextFreeRequest,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  if ('rangeId' in place) return chooseInRange(context, place.rangeId, skipped)
  if ('prefixLength' in place) return chooseFreeBlock(context, node, place.prefixLength, skipped)
  const lowest = chooseLowest(node, place, skipped)
  if (isFailure(lowest) || lowest.kind === 'run') return lowest
  return isReferenced(context, node, lowest.first)
    ? avoidReferenced(context, choosableInNetwork(node, skipped), lowest)
    : lowest
}

/** A network that is later created in the block must not fall under somebody else's grant. */
function chooseFreeBlock(
  context: Chooser,
  node: NetworkNode,
  prefixLength: number,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  return chooseOutsideGrants(context, node, prefixLength, () => {
    const lowest = chooseLowest(node, { prefixLength }, skipped)
    return isFailure(lowest) ? lowest : respectReferences(context, node, lowest, skipped)
  })
}

/** Replaces a referenced /32 or /128 if an unreferenced one is free. A larger block is only marked for its warning. */
function respectReferences(
  context: StateAndVersion,
  node: NetworkNode,
  block: ChosenAddresses,
  skipped: readonly AddressRange[],
): ChosenAddresses {
  if (context.version < BLOCK_REFERENCE_VERSION) return block
  const { vrfId, family } = node.network
  const [referenced] = context.state.references.addresses.within(vrfId, family, block)
  if (referenced === undefined) return block
  const other = block.first === block.last ? unreferencedForBlock(context, node, skipped) : null
  return other === null ? { ...block, isReferenced: true } : { ...block, first: other, last: other }
}

function unreferencedForBlock(
  context: StateAndVersion,
  node: NetworkNode,
  skipped: readonly AddressRange[],
): bigint | null {
  const { network, space, choice } = node
  if (choice !== null)
    return context.state.references.addresses.chooseUnreferenced(network, space, choice)
  const [free] = unreferencedOf(context, choosableInNetwork(node, skipped))
  return free?.first ?? null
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

/** Picks the lowest free run or block. Only if that overlaps `skipped` does it scan the free intervals one by one. */
function chooseLowest(
  node: NetworkNode,
  place: Exclude<NextFreeRequest, { readonly rangeId: number }>,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  const lowest =
    'count' in place ? chooseRun(node, place.count) : chooseBlock(node, place.prefixLength)
  if (skipped.length === 0 || isFailure(lowest) || !skipped.some(one => rangesOverlap(one, lowest)))
    return lowest
  // In a pool, the placement strategy's choice of block is final, even if the block contains skipped addresses.
  if (lowest.kind === 'block' && node.choice !== null) return lowest
  const size = rangeSize(lowest)
  const alignment = lowest.kind === 'block' ? size : 1n
  let freeCount = 0n
  for (const interval of openStretches(node, skipped)) {
    const first = ((interval.first + alignment - 1n) / alignment) * alignment
    if (first + size - 1n <= interval.last) return { ...lowest, first, last: first + size - 1n }
    freeCount += rangeSize(interval)
  }
  return noSpace(node, 'count' in place ? String(size) : `/${place.prefixLength}`, freeCount)
}

function chooseInRange(
  context: CommandContext,
  id: number,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  const place = context.space.ranges.get(id)
  if (place === null) return refuse({ code: 'range-not-found', id })
  const choosable = choosableInRange(context, place, skipped)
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

/** The block that a pool allocates next. The refusal is `no-space` if none of that length is free. */
export function choosePoolBlock(
  context: Chooser,
  node: NetworkNode,
  prefixLength: number,
): ChosenAddresses | Refused {
  return chooseFreeBlock(context, node, prefixLength, [])
}

/** Finds a free block: by the pool's strategy (`choice`), or the lowest if there is no pool. null if there is none. */
function findFreeBlock(node: NetworkNode, prefixLength: number): ChosenAddresses | null {
  const { choice, network } = node
  const sizeLog2 = hostBits(network.family, prefixLength)
  const first = choice === null ? offeredSpace(node).firstBlock(sizeLog2) : choice.choose(sizeLog2)
  if (first === null) return null
  return { first, last: first + (1n << BigInt(sizeLog2)) - 1n, kind: 'block', prefixLength }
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

function noSpace(node: NetworkNode, wanted: string, free: bigint): Refused {
  const networkId = node.network.id
  return refuse({ code: 'no-space', networkId, wanted, free: String(free) })
}
