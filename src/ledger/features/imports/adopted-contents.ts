// When the undo of an import shrinks or deletes a network, what the network had adopted returns to where it came from.

import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { ContentsReader } from '../../core/claims/contents-reader.js'
import { claimWithKeptMask, withKeptMask } from '../../core/claims/kept-masks.js'
import { hiddenNode, storedNode } from '../../core/claims/outside.js'
import type { Range } from '../../core/claims/range.js'
import { checkRangeCount, moveRange } from '../../core/claims/range-places.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { freeReserved, moveReservation } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Decision } from '../../core/decision.js'
import { checkNotServed } from '../../core/dhcp/dhcp-guards.js'
import type { Allocation } from '../../core/entities.js'
import type { LastIds } from '../../core/taken.js'
import { COMMAND_ROWS_MAX } from '../../declarations/limits.js'
import {
  type AddressRange,
  type Cidr,
  networkRange,
  rangeContains,
} from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkClaimsMayMeet } from '../networks/holder-clashes.js'
import { enclosingBlockStateOf } from '../networks/networks.js'
import { fitsAround } from '../networks/passing-holds.js'
import { mayReserve } from '../networks/reshape-contents.js'

/** The step that is undone. `former` is the network's CIDR before it, or null if the step created the network. */
type AdoptingStep = { readonly former: Cidr | null; readonly lastIds: LastIds }

type Adopted = {
  readonly claims: readonly Allocation[]
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
}

/**
 * Gives the older entries outside the former CIDR to the parent or, without one, leaves them outside all networks. Any
 * newer entry stays, so that `undo` refuses. The caller must roll back after a refusal.
 * @param undo shrinks or deletes the network
 */
export function returnAdopted(
  context: CommandContext,
  node: NetworkNode,
  step: AdoptingStep,
  undo: () => Decision,
): Decision {
  const isInBlock = enclosingBlockStateOf(context, node) !== 'none'
  if (isInBlock || !hasHeir(node, step.lastIds)) return undo()
  const { rows, space, revision } = context
  const { network, parent } = node
  const { claims, reservations, ranges } = findAdopted(context, node, step)
  const around = parent ?? hiddenNode(context, network.vrfId, network.family)
  const heir =
    parent === null && claims.length + ranges.length > 0 ? storedNode(context, around) : around
  const refused =
    checkNotServed(node, ranges) ??
    checkRangeCount(heir.network, (heir.ranges?.count ?? 0) + ranges.length) ??
    checkClaimsMayMeet(context, [node], heir.network, claims)
  if (refused !== null) return refused

  const passage = { from: parent && network, to: heir.network }
  for (const claim of claims) {
    if (claim.status === 'allocated') space.endClaim(node, claim, false)
    else space.endHold(node, claim)
    const kept = claimWithKeptMask(context, claim, passage)
    const moved = { ...kept, networkId: heir.network.id, revision }
    rows.updateAllocation(moved)
    recordAllocationChange(context, 'allocation.moved', claim, moved)
  }
  for (const one of reservations) {
    freeReserved(context, one)
    moveReservation(context, one, parent?.network.id ?? null)
  }
  for (const { id } of ranges) space.ranges.delete(id)
  const decision = undo()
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

/** Whether what the network adopted can return to a parent, or to being outside all networks. */
export function hasHeir({ parent }: NetworkNode, { wereOutside }: LastIds): boolean {
  return parent !== null || wereOutside === true
}

function partsOutside(range: AddressRange, { first, last }: AddressRange): AddressRange[] {
  return [
    { first: range.first, last: first - 1n },
    { first: last + 1n, last: range.last },
  ].filter(part => part.first <= part.last)
}

function findAdopted(
  context: CommandContext,
  node: NetworkNode,
  { former, lastIds }: AdoptingStep,
): Adopted {
  const { network, parent } = node
  const added = former === null ? [node.range] : partsOutside(node.range, networkRange(former))
  const isInAddedPart = (entry: AddressRange) => added.some(part => rangeContains(part, entry))
  const isAdopted = (entry: Allocation | Range) =>
    entry.id <= lastIds.allocationId && isInAddedPart(entry)
  const isAdoptedReservation = (one: Reservation) =>
    one.id <= lastIds.reservationId &&
    isInAddedPart(networkRange(one)) &&
    (parent === null || mayReserve(parent.network, one))
  const reader = new ContentsReader(context)
  // The step cannot have adopted more than one command may move.
  const claims = added
    .flatMap(part => reader.claimsIn(network.id, part.first, part.last, COMMAND_ROWS_MAX))
    .filter(claim => isAdopted(claim) && fitsAround(node, claim))
  const reservations = added
    .flatMap(part => reader.reservationsIn(network.id, part.first, part.last, COMMAND_ROWS_MAX))
    .filter(isAdoptedReservation)
  const ranges = (node.ranges?.overlapping(node.range) ?? []).filter(isAdopted)
  return { claims, reservations, ranges }
}
