// A new network adopts its parent's claims (allocations, live or on hold) and reservations within its range, unless it
// lies inside a block (a CIDR allocated in the parent). If the parent's gateway is in that range, the new network must
// have the same gateway, and takes it over from the parent.
// Ranges move like claims. Without a parent, it adopts what was outside all networks.

import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { ContentsReader } from '../../core/claims/contents-reader.js'
import { isKept } from '../../core/claims/import-reservations.js'
import { claimWithKeptMask, withKeptMask } from '../../core/claims/kept-masks.js'
import { RANGES_MAX, type Range } from '../../core/claims/range.js'
import { checkRangeCount, moveRange, rangeInTheWay } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { moveReservation } from '../../core/claims/reservation-life.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { checkNotServed } from '../../core/dhcp/dhcp-guards.js'
import { type Allocation, Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import type { ClaimStretch } from '../../core/ports.js'
import { RETURN_OUTSIDE_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { imageOf } from '../../declarations/record.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  type Cidr,
  type HostCidr,
  isSingleAddress,
  networkRange,
  rangeContains,
  usableRange,
} from '../../space/address/range.js'
import { gatewayOf, type NetworkNode } from '../../space/networks/network-node.js'
import { type ClaimRange, inAddressOrder } from '../../space/networks/space-filler.js'

export type Adoption = {
  /** Claims of the parent, live or held, that move to the new network, in address order. */
  readonly moved: readonly Allocation[]
  /**
   * Active reservations that move from the parent or from outside all networks.
   * In address order, with a CIDR before the addresses in it.
   */
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
  /** Kept addresses that have no place afterwards. The caller ends them first. */
  readonly displaced?: readonly Reservation[]
  /** `live`: the network is created inside a live block, which stays with the parent. */
  readonly enclosure: 'none' | 'live'
}

const IN_A_BLOCK: Adoption = { moved: [], reservations: [], ranges: [], enclosure: 'live' }

/** Where the new network will go. */
type Place = {
  readonly vrfId: number
  readonly cidr: HostCidr
  readonly parent: NetworkNode | null
  readonly gateway: bigint | null
  /** The reservation being converted into this network, if any. */
  readonly converting: Reservation | null
}

/** Returns what a new network at this place would adopt, or a refusal if it cannot be created. Writes nothing. */
export function planAdoption(context: CommandContext, place: Place): Adoption | Refused {
  const { vrfId, cidr, parent, gateway, converting } = place
  const refused = parent === null ? null : checkParentGateway(parent.network, cidr, gateway)
  if (refused !== null) return refused
  const { first, last } = networkRange(cidr)
  // Reads one row more than a command may move, to detect when there are too many.
  const limit = COMMAND_ROWS_MAX + 1
  const from = parent ?? context.space.outside.of(vrfId, cidr.family)
  const reader = new ContentsReader(context)
  const claims = from === null ? [] : reader.claimsIn(from.network.id, first, last, limit)
  const [lowest] = claims
  const isInBlock =
    lowest !== undefined && isLiveBlock(lowest) && rangeContains(lowest, { first, last })
  const ranges = from?.ranges?.overlapping({ first, last }, RANGES_MAX + 1) ?? []
  const cut = ranges.find(range => isInBlock || !rangeContains({ first, last }, range))
  if (cut !== undefined) return rangeInTheWay(formatCidr(cidr), cut)
  if (isInBlock) return IN_A_BLOCK
  const served = checkNotServed(from, ranges)
  if (served !== null) return served
  const overlapping = reservationsAt(context, { node: parent, vrfId, cidr }, limit)
  const displaced = overlapping.filter(one => isKept(one) && !mayAdopt(cidr, one))
  const reservations = overlapping.filter(
    one => one.id !== converting?.id && !displaced.includes(one),
  )
  const rows = Math.min(claims.length + reservations.length, limit)
  if (rows > COMMAND_ROWS_MAX) {
    return refuse({ code: 'too-many-rows', rows, rowsMax: COMMAND_ROWS_MAX })
  }
  // Such a pool counts on a block's row to stay: the block's next release makes up for an earlier one that was restored
  // or pruned. Without that, restarted nodes would choose other blocks than the rest.
  const keepsBlocks =
    context.version >= 9 && parent?.network.pool?.strategy === 'least_recently_released'
  const obstacle = checkAdoptable(cidr, claims, reservations, keepsBlocks)
  const adoption = { moved: claims, reservations, ranges, displaced, enclosure: 'none' } as const
  return obstacle ?? checkRangeCount(cidr, ranges.length) ?? adoption
}

/** Refuses if a claim would be unusable in the new network, or a reservation covers all of it. */
function checkAdoptable(
  cidr: HostCidr,
  claims: readonly Allocation[],
  reservations: readonly Reservation[],
  keepsBlocks: boolean,
): Refused | null {
  const usable = usableRange(cidr)
  const text = formatCidr(cidr)
  const claim = claims.find(
    candidate => !mayMove(candidate, usable) || (keepsBlocks && candidate.kind === 'block'),
  )
  if (claim !== undefined) {
    const { id: allocationId } = claim
    return refuse({ code: 'claim-in-the-way', cidr: text, allocationId, claim: claimText(claim) })
  }
  const reservation = reservations.find(candidate => !mayAdopt(cidr, candidate))
  if (reservation === undefined) return null
  const { id: reservationId } = reservation
  const ip = reservationText(reservation)
  return refuse({ code: 'reservation-in-the-way', cidr: text, reservationId, ip })
}

/** A reserved CIDR may include the first and last address of the network, a claim may not. */
function mayAdopt(cidr: HostCidr, reservation: Reservation): boolean {
  if (reservation.prefixLength <= cidr.prefixLength) return false
  return (
    !isSingleAddress(reservation) || rangeContains(usableRange(cidr), networkRange(reservation))
  )
}

/** If the parent's gateway lies in the new network, both must have the same gateway. */
function checkParentGateway(
  parent: Network,
  cidr: Cidr,
  newGateway: bigint | null,
): Refused | null {
  const gateway = gatewayIn(parent, cidr)
  if (gateway === null || gateway === newGateway) return null
  return refuse({
    code: 'gateway-in-the-way',
    cidr: formatCidr(cidr),
    networkId: parent.id,
    gateway: formatAddress(parent.family, gateway),
  })
}

export type NetworkContents = Pick<Adoption, 'reservations' | 'ranges'> & {
  readonly stretches: readonly ClaimStretch[]
}

/**
 * Adds the network to the address space and moves the planned claims and reservations to it.
 * The parent loses its gateway if that is in the new network.
 * @param inherited contents inherited from removed networks; the caller updates the rows of claims and reservations
 * @param deleted the inner network that gives its contents to this one
 */
export function adopt(
  context: CommandContext,
  network: Network,
  plan: Adoption,
  inherited: NetworkContents = { stretches: [], reservations: [], ranges: [] },
  deleted: Network | null = null,
): void {
  const parent = context.space.locate(network.vrfId, network).parent?.network ?? null
  if (parent !== null && gatewayIn(parent, network) !== null) clearGateway(context, parent)
  context.space.addNetwork(
    network,
    rangesOf(plan.moved, plan.reservations),
    plan.enclosure,
    rangesOf(inherited.stretches, inherited.reservations),
  )
  if (plan.moved.length + plan.reservations.length + plan.ranges.length > 0)
    context.taken?.push({
      kind: 'contents',
      allocationId: context.rows.lastId('allocation'),
      reservationId: context.rows.lastId('reservation'),
      ...(parent === null && context.version >= RETURN_OUTSIDE_VERSION && { wereOutside: true }),
    })
  const passage = { from: parent, to: network }
  for (const claim of plan.moved) {
    const kept = claimWithKeptMask(context, claim, passage)
    const moved = { ...kept, networkId: network.id, revision: context.revision }
    context.rows.updateAllocation(moved)
    recordAllocationChange(context, 'allocation.moved', claim, moved)
  }
  for (const reservation of plan.reservations) moveReservation(context, reservation, network.id)
  const node = context.space.node(network.id) as NetworkNode
  for (const range of plan.ranges)
    moveRange(context, range, node, withKeptMask(context, range, passage))
  for (const range of inherited.ranges) {
    const passes = deleted?.id === range.networkId
    const after = passes ? withKeptMask(context, range, { from: deleted, to: network }) : range
    moveRange(context, range, node, after)
  }
}

function rangesOf(
  stretches: readonly (Omit<ClaimStretch, 'count'> & { readonly count?: number })[],
  reservations: readonly Reservation[],
): ClaimRange[] {
  const claims = stretches.map(({ first, last, status, kind, count = 1 }): ClaimRange => {
    const state = status === 'allocated' ? 'live' : 'held'
    return { first, last, state, block: kind === 'block', count }
  })
  const reserved = reservations.map((reservation): ClaimRange => {
    return { ...networkRange(reservation), state: 'reserved', block: false }
  })
  return [...claims, ...reserved].sort(inAddressOrder)
}

function clearGateway(context: CommandContext, network: Network): void {
  const { id: networkId, family, subnet } = network
  const ip = formatAddress(family, subnet?.gateway ?? 0n)
  context.taken?.push({ kind: 'gateway', networkId, ip })
  const { timeMs: updatedMs, revision } = context
  const after = { ...network, subnet: subnet && { ...subnet, gateway: null }, updatedMs, revision }
  context.rows.networks.save(after)
  context.space.replaceNetwork(after)
  const images = [imageOf(Network, network), imageOf(Network, after)] as const
  context.record('network.updated', 'network', network.id, ...images)
}

/** The network's gateway, if that lies in the CIDR. */
function gatewayIn(network: Network, cidr: Cidr): bigint | null {
  const gateway = gatewayOf(network)
  if (gateway === null) return null
  return rangeContains(networkRange(cidr), { first: gateway, last: gateway }) ? gateway : null
}

function isLiveBlock(claim: Allocation): boolean {
  return claim.kind === 'block' && claim.status === 'allocated'
}

/** A live block stays in its network. Other claims can move if they are usable in the new one. */
function mayMove(claim: Allocation, usable: AddressRange): boolean {
  return !isLiveBlock(claim) && rangeContains(usable, claim)
}
