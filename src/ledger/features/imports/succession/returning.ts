// Brings back the entries that a step of a source has replaced or moved, once the step's own entry is gone.

import { refuseUngranted } from '../../../core/access/command-scopes.js'
import { endHold, releaseClaim } from '../../../core/claims/allocation-changes.js'
import type { CommandContext } from '../../../core/command-context.js'
import type { Refused } from '../../../core/decision.js'
import { promisesIn } from '../../../core/dhcp/dhcp-guards.js'
import type { Allocation } from '../../../core/entities.js'
import { claimText } from '../../../core/history/images.js'
import { isPredecessor, type Predecessor } from '../../../core/taken.js'
import { relinkNat } from '../../allocations/moving.js'
import { restoreAllocation } from '../../allocations/restoring.js'
import { changedSince } from '../../deletion/deleted.js'
import { refuseUngrantedRemoval } from '../../sources/grants.js'
import { undoRemoval } from '../../sources/removal-undo.js'
import { isChangedBack } from '../changed-back.js'
import type { UndoRecord } from '../steps.js'
import { isPlaceholder } from './placeholders.js'

/** Call it tentatively, because it may have written before it refuses. */
export function returnPredecessors(context: CommandContext, record: UndoRecord): Refused | null {
  for (const taken of (record.took ?? []).filter(isPredecessor).toReversed()) {
    const refused = returnOne(context, taken, record.revision)
    if (refused !== null) return refused
  }
  return null
}

function returnOne(
  context: CommandContext,
  { kind, id }: Predecessor,
  revision: number,
): Refused | null {
  if (kind === 'own-reservation') {
    const timeMs = context.rows.reservation(id)?.endedMs ?? 0
    return undoRemoval(context, { removed: 'reservation', id, timeMs, revision })
  }
  const claim = context.rows.allocation(id)
  if (claim === null) return changedSince(`allocation ${id}`)
  if (kind === 'placeholder') return endPlaceholder(context, claim)
  if (kind === 'own-hold') return holdAgain(context, claim)
  const successorId = claim.details?.movedTo?.id
  // The host would otherwise have two addresses.
  if (hasMovedOn(context, successorId)) return changedSince(claimText(claim))
  const refused =
    kind === 'replaced-host' ? checkPlaceReturns(context, claim, revision) : restore(context, claim)
  if (refused !== null || kind === 'own-allocation' || successorId === undefined) return refused
  return relinkNat(context, successorId, id)
}

function hasMovedOn({ rows }: CommandContext, successorId: number | undefined): boolean {
  const successor = successorId === undefined ? null : rows.allocation(successorId)
  return successor?.status === 'allocated' || successor?.details?.movedTo !== undefined
}

/**
 * The undo of the earlier step, which gave the host's address to another row, will restore the host. That undo would
 * be refused if the other row's entry has changed, and the host would then have no address at all.
 */
function checkPlaceReturns(
  context: CommandContext,
  { networkId, first }: Allocation,
  stepRevision: number,
): Refused | null {
  const [heir] = context.rows.claimsIn(networkId, first, first, 1)
  if (heir?.status !== 'allocated' || heir.revision <= stepRevision) return null
  const revisions = { expected: stepRevision, actual: heir.revision }
  const isUnchanged =
    isPlaceholder(heir) ||
    isChangedBack(context, { entity: 'allocation', entityId: heir.id }, revisions)
  return isUnchanged ? null : changedSince(claimText(heir))
}

function restore(context: CommandContext, { id }: Allocation): Refused | null {
  const command = { type: 'allocation.restore', id, ifRevision: null } as const
  const decision = refuseUngranted(context, command) ?? restoreAllocation(context, command)
  return decision.ok ? null : decision
}

function endPlaceholder(context: CommandContext, claim: Allocation): Refused | null {
  if (claim.status !== 'allocated') {
    // Its hold only stands for the entry that now returns.
    const isHeld = claim.heldUntilMs !== null && promisesIn(context, claim).length === 0
    if (isHeld) endHold(context, claim, 'undone')
    return null
  }
  if (!isPlaceholder(claim)) return changedSince(claimText(claim))
  const decision =
    refuseUngrantedRemoval(context, { kind: 'allocation', id: claim.id }) ??
    releaseClaim(context, claim, 'undone', claim.details, 0)
  return decision.ok ? null : decision
}

/** The hold begins anew. If the allocation cannot be restored for that, its addresses stay free. */
function holdAgain(context: CommandContext, ended: Allocation): null {
  context.tentatively(() => {
    const live = ended.status !== 'allocated' && restore(context, ended) === null
    const restored = live ? context.rows.allocation(ended.id) : null
    return restored !== null && releaseClaim(context, restored, 'undone').ok
  })
  return null
}
