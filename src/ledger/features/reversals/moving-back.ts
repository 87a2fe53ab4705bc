// Moves the contents of a removed network to the homes that `findHomes` has chosen.

import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { claimWithKeptMask, type Passage, withKeptMask } from '../../core/claims/kept-masks.js'
import { hiddenNode, storedNode } from '../../core/claims/outside.js'
import { moveRange } from '../../core/claims/range-places.js'
import { replaceReservation } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Refused, refuse } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import { TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { networkRange } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { type Homes, itemsFor, type Placed } from './homes.js'

/** Rolls back what `write` has done if it refuses, or if it changes more rows than a transaction may. */
export function writeOrRollBack(
  context: CommandContext,
  write: () => Refused | null,
): Refused | null {
  let refused: Refused | null = null
  context.atomically(() => {
    refused = write()
    const rows = context.changesMade
    if (rows > TRANSACTION_ROWS_MAX)
      refused ??= refuse({ code: 'too-many-rows', rows, rowsMax: TRANSACTION_ROWS_MAX })
    return refused === null
  })
  return refused
}

/** Call it while the network exists, because its deletion would end some kinds of reservation. */
export function moveReservations(
  context: CommandContext,
  homes: Homes,
  home: Network | null,
): void {
  const networkId = (home ?? homes.parent?.network)?.id ?? null
  for (const one of itemsFor(homes.reservations, home)) {
    const moved = { ...one, networkId, revision: context.revision }
    if (one.networkId !== networkId) replaceReservation(context, 'reservation.moved', one, moved)
  }
}

/** Call it once the network has left the address space, and `moveReservations` has changed the reservations' rows. */
export function giveBackToParent(context: CommandContext, network: Network, homes: Homes): void {
  const { space } = context
  const { parent } = homes
  if (parent !== null)
    for (const one of itemsFor(homes.reservations, null)) space.reserve(parent, networkRange(one))
  const claims = itemsFor(homes.claims, null)
  if (claims.length + itemsFor(homes.ranges, null).length === 0) return
  const heir = parent ?? storedNode(context, hiddenNode(context, network.vrfId, network.family))
  for (const claim of claims) {
    space.claim(heir, claim)
    if (claim.status !== 'allocated') space.endClaim(heir, claim, true)
  }
  moveClaimsAndRanges(context, { from: network, to: heir }, homes, null)
}

/** The free space of `to` must already have the claims' addresses marked as taken. */
export function moveClaimsAndRanges(
  context: CommandContext,
  { from, to }: { readonly from: Network; readonly to: NetworkNode },
  homes: Homes,
  home: Network | null,
): void {
  const networkId = to.network.id
  const passage: Passage = { from, to: to.network }
  for (const placed of homes.claims) {
    const { item } = placed
    if (placed.home !== home || item.networkId === networkId) continue
    const masked = hasOtherMask(placed) ? claimWithKeptMask(context, item, passage) : item
    const moved = { ...masked, networkId, revision: context.revision }
    context.rows.updateAllocation(moved)
    recordAllocationChange(context, 'allocation.moved', item, moved)
  }
  for (const placed of homes.ranges) {
    const { item } = placed
    if (placed.home !== home) continue
    moveRange(context, item, to, hasOtherMask(placed) ? withKeptMask(context, item, passage) : item)
  }
}

/** Whether the item got or lost a kept mask when it arrived. The way back then has the opposite effect. */
function hasOtherMask({ arrival }: Placed<unknown>): boolean {
  return arrival?.before?.kept_mask !== arrival?.after?.kept_mask
}
