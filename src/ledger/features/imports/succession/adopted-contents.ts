// When the undo of a run shrinks an enlarged network again, what the network had adopted returns to where it came from.

import { recordAllocationChange } from '../../../core/claims/allocation-history.js'
import { ContentsReader } from '../../../core/claims/contents-reader.js'
import { claimWithKeptMask, withKeptMask } from '../../../core/claims/kept-masks.js'
import { hiddenNode, storedNode } from '../../../core/claims/outside.js'
import type { Range } from '../../../core/claims/range.js'
import { checkRangeCount, moveRange } from '../../../core/claims/range-places.js'
import type { Reservation } from '../../../core/claims/reservation.js'
import { moveReservation } from '../../../core/claims/reservation-life.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Decision } from '../../../core/decision.js'
import { checkNotServed } from '../../../core/dhcp/dhcp-guards.js'
import type { Allocation } from '../../../core/entities.js'
import type { LastIds } from '../../../core/taken.js'
import { COMMAND_ROWS_MAX } from '../../../declarations/limits.js'
import {
  type AddressRange,
  type Cidr,
  networkRange,
  rangeContains,
} from '../../../space/address/range.js'
import type { NetworkNode } from '../../../space/networks/network-node.js'
import { checkClaimsMayMeet } from '../../networks/holder-clashes.js'
import { enclosingBlockStateOf } from '../../networks/networks.js'
import { fitsAround } from '../../networks/passing-holds.js'
import { mayReserve } from '../../networks/reshape-contents.js'

/** The former CIDR of an enlarged network, and the last ids at the time of the enlargement. */
type Enlargement = { readonly former: Cidr; readonly lastIds: LastIds }

type Adopted = {
  readonly claims: readonly Allocation[]
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
}

/**
 * Gives the older entries outside the former CIDR to the parent or, without one, leaves them outside all networks. Any
 * newer entry stays, so that `shrink` refuses and names it. Call it tentatively.
 */
export function shrinkWithoutAdopted(
  context: CommandContext,
  node: NetworkNode,
  enlargement: Enlargement,
  shrink: () => Decision,
): Decision {
  // The parent has allocated all these addresses as a block since.
  if (enclosingBlockStateOf(context, node) !== 'none') return shrink()
  const { rows, space, revision } = context
  const { network, parent } = node
  const { claims, reservations, ranges } = findAdopted(context, node, enlargement)
  const around = parent ?? hiddenNode(context, network.vrfId, network.family)
  const heir =
    parent === null && claims.length + ranges.length > 0 ? storedNode(context, around) : around
  const refused =
    checkNotServed(node, ranges) ??
    checkRangeCount(heir.network, (heir.ranges?.count ?? 0) + ranges.length) ??
    checkClaimsMayMeet(context, [node], heir.network, claims)
  if (refused !== null) return refused

  // The resize rebuilds the network from its rows, so these move first.
  const passage = { from: parent && network, to: heir.network }
  for (const claim of claims) {
    const kept = claimWithKeptMask(context, claim, passage)
    const moved = { ...kept, networkId: heir.network.id, revision }
    rows.updateAllocation(moved)
    recordAllocationChange(context, 'allocation.moved', claim, moved)
  }
  for (const one of reservations) moveReservation(context, one, parent?.network.id ?? null)
  for (const { id } of ranges) space.ranges.delete(id)
  const decision = shrink()
  if (!decision.ok) return decision

  // Only now are their addresses free in the parent.
  for (const claim of claims) {
    space.claim(heir, claim)
    if (claim.status !== 'allocated') space.endClaim(heir, claim, true)
  }
  if (parent !== null) for (const one of reservations) space.reserve(parent, networkRange(one))
  for (const range of ranges) moveRange(context, range, heir, withKeptMask(context, range, passage))
  return decision
}

function findAdopted(
  context: CommandContext,
  node: NetworkNode,
  { former, lastIds }: Enlargement,
): Adopted {
  const { network, parent } = node
  const { first, last } = networkRange(former)
  const added = [
    { first: node.range.first, last: first - 1n },
    { first: last + 1n, last: node.range.last },
  ].filter(part => part.first <= part.last)
  const isInAddedPart = (entry: AddressRange) => added.some(part => rangeContains(part, entry))
  const isAdopted = (entry: Allocation | Range) =>
    entry.id <= lastIds.allocationId && isInAddedPart(entry)
  const isAdoptedReservation = (one: Reservation) =>
    one.id <= lastIds.reservationId &&
    isInAddedPart(networkRange(one)) &&
    (parent === null || mayReserve(parent.network, one))
  const reader = new ContentsReader(context)
  // The enlargement cannot have adopted more than one command may move.
  const claims = added
    .flatMap(part => reader.claimsIn(network.id, part.first, part.last, COMMAND_ROWS_MAX))
    .filter(claim => isAdopted(claim) && fitsAround(node, claim))
  const reservations = added
    .flatMap(part => reader.reservationsIn(network.id, part.first, part.last, COMMAND_ROWS_MAX))
    .filter(isAdoptedReservation)
  const ranges = (node.ranges?.overlapping(node.range) ?? []).filter(isAdopted)
  return { claims, reservations, ranges }
}
