// The holds of a network that is deleted without its contents pass to the network around it. Without one, they pass to
// the VRF's hidden network. In both cases, a network that is later created in their place adopts them.

import { recordAllocationChange } from '../../core/claims/allocation-history.js'
import { checkMayEnd } from '../../core/claims/ending.js'
import { hiddenNode, storedNode } from '../../core/claims/outside.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import type { Allocation } from '../../core/entities.js'
import { ENDING_VERSION } from '../../declarations/command-versions.js'
import { COMMAND_ROWS_MAX, TRANSACTION_ROWS_MAX } from '../../declarations/limits.js'
import { rangeContains, usableRange } from '../../space/address/range.js'
import { childrenIn, type NetworkNode } from '../../space/networks/network-node.js'

export type PassingHolds = { readonly holds: readonly Allocation[] }

/** For a deletion whose plan has established that the holds may end. */
export const NO_HOLDS: PassingHolds = { holds: [] }

/**
 * Refuses if a hold can neither pass on nor end. Writes nothing.
 * @param isInBlock whether a block of the parent has the network's addresses, so that no hold can have them there
 */
export function planHolds(
  context: CommandContext,
  node: NetworkNode,
  isInBlock: boolean,
): PassingHolds | Refused {
  if (context.version < ENDING_VERSION) return NO_HOLDS
  const { network, range, liveBlocks } = node
  // The live blocks of a pool may be too many to read, and they are no holds.
  const claims = context.rows.claimsIn(network.id, range.first, range.last, COMMAND_ROWS_MAX + 1)
  const holds = claims.filter(
    claim => claim.status !== 'allocated' && checkHoldMayEnd(context, node, claim) !== null,
  )
  const rows =
    context.changesMade + node.reservations + holds.length + Math.min(liveBlocks, COMMAND_ROWS_MAX)
  const areTooMany =
    claims.length > COMMAND_ROWS_MAX || rows > TRANSACTION_ROWS_MAX - COMMAND_ROWS_MAX
  const [last] = holds
    .filter(hold => isInBlock || areTooMany || !fitsAround(node, hold))
    .sort((a, b) => Number(b.heldUntilMs) - Number(a.heldUntilMs))
  return (last && checkHoldMayEnd(context, node, last)) ?? { holds }
}

/** For a deletion without the contents. */
export function checkHoldMayEnd(
  context: CommandContext,
  { network }: NetworkNode,
  hold: Allocation,
): Refused | null {
  return checkMayEnd(context, { hold }, network.pool === null ? 'with-network' : 'pool-deleted')
}

/** Whether a claim of the network could pass to its parent. A hidden network has only single addresses. */
export function fitsAround(node: NetworkNode, claim: Allocation): boolean {
  if (node.parent === null) return claim.kind === 'address'
  return (
    rangeContains(usableRange(node.parent.network), claim) && childrenIn(node, claim).length === 0
  )
}

/**
 * Moves the rows. The console recognizes a deletion by its newest change, so this comes before the network's deletion.
 * @returns what to call once the network has left the address space, in order to take the addresses in their new place
 */
export function passHoldsOn(
  context: CommandContext,
  { network, parent }: NetworkNode,
  { holds }: PassingHolds,
): () => void {
  if (holds.length === 0) return () => {}
  const { rows, space, revision } = context
  const heir = parent ?? storedNode(context, hiddenNode(context, network.vrfId, network.family))
  for (const hold of holds) {
    const moved = { ...hold, networkId: heir.network.id, vrfId: network.vrfId, revision }
    rows.updateAllocation(moved)
    recordAllocationChange(context, 'allocation.moved', hold, moved)
  }
  return () => {
    for (const hold of holds) {
      space.claim(heir, hold)
      space.endClaim(heir, hold, true)
    }
  }
}
