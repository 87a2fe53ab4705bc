// Checks that the addresses of deleted networks are still free, so that an undo gives no address to a second owner.

import { isFailure } from '../../../lib/index.js'
import { placeOfNetwork } from '../../core/access/places.js'
import { rangeText } from '../../core/claims/range.js'
import { reservationsAt } from '../../core/claims/reservation-placement.js'
import { reservationText } from '../../core/claims/reservation-text.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import { promisesIn } from '../../core/dhcp/dhcp-guards.js'
import { isDhcpLease } from '../../core/dhcp/leases.js'
import { checkNoLostLease } from '../../core/dhcp/unsure-ranges.js'
import type { Allocation, Network } from '../../core/entities.js'
import { claimText } from '../../core/history/images.js'
import { ENDING_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import {
  type AddressRange,
  networkRange,
  rangeContains,
  rangesOverlap,
  usableRange,
} from '../../space/address/range.js'
import {
  gatewayOf,
  indexAfter,
  indexFrom,
  type NetworkNode,
} from '../../space/networks/network-node.js'
import { type Adoption, planAdoption } from '../networks/adoption.js'
import { networkExists } from '../networks/networks.js'
import { type Contents, checkManages } from './contents.js'
import { changedSince, type Deleted } from './deleted.js'

/**
 * Call it once the deleted networks inside this one are restored.
 * @returns what the network takes over from its parent, which is nothing but holds on addresses that it does not use
 */
export function planReturn(
  context: CommandContext,
  contents: Contents,
  deleted: Deleted,
): Adoption | Refused {
  const { network } = contents
  const { vrfId } = network
  const range = networkRange(network)
  const { exact, parent } = context.space.locate(vrfId, network)
  if (exact !== null) return networkExists(exact)
  const cidr = formatCidr(network)
  const takenBy = (taken: string): Refused => refuse({ code: 'taken-since-deletion', cidr, taken })
  const level = parent?.children ?? context.space.roots(vrfId, network.family)
  const children = level.slice(indexFrom(level, range.first), indexAfter(level, range.last))
  const child =
    children.find(one => isNewer(context, one.network, deleted)) ??
    childInTheWay(contents, children)
  if (child !== undefined) return takenBy(formatCidr(child.network))
  const isParentSeen =
    parent === null || (context.rights?.allows('view', placeOfNetwork(parent.network)) ?? true)
  const taken = takenInParent(context, network, parent, deleted)
  if (taken !== null) return takenBy(isParentSeen ? taken : cidr)
  const place = { vrfId, cidr: network, parent, gateway: null, converting: null }
  const adoption = checkNoLostLease(context, parent, range) ?? planAdoption(context, place)
  if (isFailure(adoption)) return isParentSeen ? adoption : takenBy(cidr)
  // The holds that the deletion passed on were the network's own.
  const foreign = adoption.moved.filter(
    ({ revision }) => revision !== deleted.revision || context.version < ENDING_VERSION,
  )
  const [hold] = foreign
  const creators = (): (number | null)[] => foreign.map(one => one.creatorId ?? null)
  const places = [placeOfNetwork(parent?.network ?? network)]
  const ungranted = checkManages(context, () => [{ places, what: () => cidr, creators }])
  if (hold !== undefined && ungranted !== null)
    return takenBy(isParentSeen ? claimText(hold) : cidr)
  const shared = firstSharedAddress(contents, adoption.moved)
  if (shared !== null) return takenBy(formatAddress(network.family, shared))
  return fitsNetwork(contents) ? adoption : changedSince(cidr)
}

/** Whether the network was created after the deletion. */
function isNewer({ revision }: CommandContext, network: Network, deleted: Deleted): boolean {
  const isChanged = network.revision > deleted.revision && network.revision !== revision
  return isChanged && network.createdMs >= deleted.timeMs
}

/** A nested network may have grown or moved over the contents. Only a block may contain networks. */
function childInTheWay(
  { network, allocations, holds, reservations, ranges }: Contents,
  children: readonly NetworkNode[],
): NetworkNode | undefined {
  const gateway = gatewayOf(network)
  const occupied: readonly (AddressRange & { readonly kind?: string })[] = [
    ...allocations,
    ...holds,
    ...reservations.map(networkRange),
    ...ranges,
    ...(gateway === null ? [] : [{ first: gateway, last: gateway }]),
  ]
  for (const one of occupied) {
    const child = children[indexAfter(children, one.last) - 1]
    if (child === undefined || !rangesOverlap(child.range, one)) continue
    if (one.kind !== 'block' || !rangeContains(one, child.range)) return child
  }
  return undefined
}

/** Describes something that uses the network's addresses in its parent, or outside every network. */
function takenInParent(
  context: CommandContext,
  network: Network,
  parent: NetworkNode | null,
  deleted: Deleted,
): string | null {
  const { vrfId, family } = network
  const { first, last } = networkRange(network)
  const around = parent ?? context.space.outside.of(vrfId, family)
  const claims =
    around === null ? [] : context.rows.claimsIn(around.network.id, first, last, COMMAND_ROWS_MAX)
  const claim = claims.find(one =>
    one.status === 'allocated'
      ? !wasAround(context, one, network, deleted)
      : isDhcpLease(one) || promisesIn(context, one).length > 0,
  )
  if (claim !== undefined) return claimText(claim)
  const [reservation] = reservationsAt(context, { node: parent, vrfId, cidr: network }, 1)
  if (reservation !== undefined) return reservationText(reservation)
  const [range] = around?.ranges?.overlapping({ first, last }, 1) ?? []
  return range === undefined ? null : rangeText(range)
}

/** Whether the allocation is the block in which the network lay when it was deleted. */
function wasAround(
  context: CommandContext,
  block: Allocation,
  network: Network,
  { revision, timeMs }: Deleted,
): boolean {
  if (block.kind !== 'block' || !rangeContains(block, networkRange(network))) return false
  if (block.revision < revision) return true
  const before = context.lastChangeOf(block)?.before
  const wasEnded = before?.status !== 'allocated' && Number(before?.revision) < revision
  return block.allocatedMs < timeMs && !wasEnded
}

/** An address that two claims, or a claim and a reservation, would both have. Reservations may nest. */
function firstSharedAddress(contents: Contents, adopted: readonly Allocation[]): bigint | null {
  const claims = [...contents.allocations, ...contents.holds, ...adopted]
  const occupied = [
    ...claims.map(({ first, last }) => ({ first, last, isReserved: false })),
    ...contents.reservations.map(one => ({ ...networkRange(one), isReserved: true })),
  ]
  let furthest = { last: -1n, isReserved: false }
  for (const one of occupied.sort((a, b) => Number(a.first - b.first))) {
    if (one.first <= furthest.last && !(one.isReserved && furthest.isReserved)) return one.first
    if (one.last > furthest.last) furthest = one
  }
  return null
}

/** The rows may not fit if the network was restored, reshaped and deleted again since. */
function fitsNetwork({ network, allocations, holds, reservations }: Contents): boolean {
  const space = network.pool === null ? usableRange(network) : networkRange(network)
  const claims = [...allocations, ...holds]
  const isInVrf = [...claims, ...reservations].every(({ vrfId }) => vrfId === network.vrfId)
  return isInVrf && claims.every(claim => rangeContains(space, claim))
}
