// Builds the steps that undo a change. Most apply only if the entity still has that change's revision, so later changes
// are not overwritten. An `Image` is an entity's fields as the history stores them.

import type {
  Change,
  Command,
  CustomFields,
  DetailChanges,
  Image,
  TransactionStep,
} from '../../../ledger/index.js'
import { isGrantCut } from '../../../ledger/index.js'
import { because, becauseIt, isMarkedHidden, routeValuesIn, type Why } from '../../../lib/index.js'
import { createdKindOf, undoCreation } from './creations.js'
import { undoDefinition } from './definitions.js'
import { leaseObstacleOf, undoScopeAndEdit } from './dhcp.js'
import {
  changedFields,
  reservationChanges,
  undoNumberEdit,
  undoRangeEdit,
  undoVrfEdit,
  wasMarkedByImport,
} from './edits.js'
import { undoGrant } from './grants.js'
import { holdersIn, rejoins, releasesOf, undoHoldersAndEdit } from './holders.js'
import { undoReservation } from './reservations.js'
import { type NameOf, obstacleOf, undoRecord, undoZone } from './zones.js'

/** The net effect of one log entry on one entity. */
export type NetChange = {
  readonly entity: Change['entity']
  readonly id: number
  readonly revision: number
  /** That of the entity's last change in the entry. */
  readonly action: Change['action']
  /** null if the entity did not exist. */
  readonly before: Image | null
  readonly after: Image | null
  /** Whether the same entry created a network, pool or VRF. */
  readonly isWithCreation?: boolean
}

export type UndoStep = {
  readonly command: TransactionStep
  /** Whether the step frees an address or number. Such steps run first, as other steps may need what they free. */
  readonly frees: boolean
}

/** `userId` is null for an anonymous caller. */
export type UndoContext = {
  readonly userId: number | null
  readonly nowMs: number
  /** Whether the same caller made the change within the last few minutes. */
  readonly isFresh: boolean
  /** False if the caller depends on grants and undoes another's change: she must not bring back what that took away. */
  readonly restoresRights?: boolean
  /** The network that contains the reservation's address now; null if that cannot be told. */
  readonly networkIdOf: (reservation: NetChange) => number | null
  readonly nameOf: NameOf
  /** The name of the VRF in which an ended reservation lies now; undefined if that cannot be told. */
  readonly vrfOf: (reservation: NetChange) => string | undefined
}

/** @returns the undo steps, or a phrase explaining why the change cannot be undone */
export function undoStepsOf(change: NetChange, context: UndoContext): readonly UndoStep[] | Why {
  if (wasMarkedByImport(change)) return 'an import changed its source or marks: undo that import'
  // The pool was only created to hold the request's number, and does no harm when it is empty.
  if (isNewHiddenPool(change)) return []
  const reversal = reversalOf(change)
  if (reversal !== null) return [reversal]
  switch (change.entity) {
    case 'allocation':
      return undoAllocation(change, context)
    case 'network':
      return undoNetwork(change)
    case 'range':
      return undoRange(change)
    case 'reservation':
      return undoReservation(change, context)
    case 'number':
      return undoNumber(change)
    case 'zone':
      return undoZone(change, context.nameOf)
    case 'record':
      return undoRecord(change, context.nameOf)
    default:
      if (isVrfEdit(change))
        return [{ command: undoVrfEdit(change), frees: addsRouteValue(change) }]
      return because('undo-kind', { entity: change.entity })
  }
}

/** Whether a transaction step can undo the change; later changes may still prevent the undo. */
export function mayBeUndone(change: Change): boolean {
  const { entity, before, after } = change
  if (wasMarkedByImport(change)) return false
  if (reversalOf({ ...change, id: change.entityId }) !== null) return true
  if (entity === 'network' && changesFacet(change)) return false
  if (entity === 'network') return before !== null && after !== null
  if (entity === 'allocation' && leaseObstacleOf(before, after) !== null) return false
  if (entity === 'allocation') return isAllocated(before) || isAllocated(after)
  if (entity === 'number') return isAllocated(before) || isAllocated(after)
  if (entity === 'zone') return before === null || obstacleOf(before, after) === null
  if (entity === 'record' || isVrfEdit({ entity, before, after })) return true
  if (entity === 'range') return !hasMoved({ before, after })
  if (entity === 'reservation' && before?.status === 'active' && after?.status === 'active')
    return Object.keys(reservationChanges(before, after)).length > 0
  if (entity !== 'reservation' || after?.discovered) return false
  return after?.status === 'active' || after?.status === 'cancelled'
}

/** The undos that consist of one step. null for any other change. */
function reversalOf(change: NetChange): UndoStep | null {
  const { entity, action, before, after } = change
  if (isVrfEdit(change)) return null
  const created = createdKindOf(change)
  if (created !== null) return undoCreation(change, created)
  if (entity === 'grant')
    return isGrantCut(change) ? null : { command: undoGrant(change), frees: before === null }
  // The history does not keep the former password, and a sign-in is an event.
  if (entity === 'user' && action !== 'user.updated') return null
  const command = undoDefinition(change)
  // A definition returns before the objects that use it, and is deleted after them.
  return command && { command, frees: after === null }
}

/** Whether the change added, edited or removed the network's pool or region. */
function changesFacet({ before, after }: Change): boolean {
  return changedFields(before, after).some(field => /^(pool|region)_/.test(field))
}

function isVrfEdit({
  entity,
  before,
  after,
}: Pick<Change, 'entity' | 'before' | 'after'>): boolean {
  return entity === 'vrf' && before !== null && after !== null
}

const customFieldsIn = (image: Image | null) => image?.custom_fields as CustomFields | undefined

/** The VRF must lose such a value before its number is released, or the release would warn that it is in use. */
function addsRouteValue({ before, after }: NetChange): boolean {
  return (['rd', 'rt'] as const).some(kind => {
    const old = routeValuesIn(customFieldsIn(before), kind)
    return routeValuesIn(customFieldsIn(after), kind).some(value => !old.includes(value))
  })
}

function isNewHiddenPool({ entity, before, after }: NetChange): boolean {
  return entity === 'number-pool' && before === null && isMarkedHidden(customFieldsIn(after))
}

function undoNetwork(change: NetChange): readonly UndoStep[] | Why {
  const { before, after } = change
  if (before === null) return 'it created a network or pool; delete that instead'
  // No step restores a network. The ledger has its own command for the deletions that can be undone.
  if (after === null) return because('undo-deleted', { cidr: String(before.cidr) })
  const steps = undoScopeAndEdit(change)
  // An edit without values or a revision does nothing, but would fail once a new network has been removed.
  const isEmptyEdit = ({ command }: UndoStep): boolean =>
    command.type === 'network.update' &&
    command.ifRevision === null &&
    Object.keys(command.set).length === 0
  return typeof steps === 'string' ? steps : steps.filter(step => !isEmptyEdit(step))
}

function undoAllocation(change: NetChange, context: UndoContext): readonly UndoStep[] | Why {
  const { id, revision, before, after } = change
  const obstacle = leaseObstacleOf(before, after)
  if (obstacle !== null) return obstacle
  if (isAllocated(before) && isAllocated(after)) {
    if (before?.network_id !== after?.network_id) return becauseIt('undo-moved')
    return asUpdateSteps(undoHoldersAndEdit(change, context))
  }
  if (isAllocated(after)) {
    // Undoing one's own recent allocation skips the hold period, so the address is free at once.
    const hold = before === null && context.isFresh ? ({ hold: false } as const) : {}
    const release = { type: 'allocation.release', id, ifRevision: revision, ...hold } as const
    return releasesOf(change, release).map(command => ({ command, frees: true }))
  }
  if (!isAllocated(before)) return 'it was not in use before or after the change'
  // No revision check, as the end of the address's hold period may have changed the revision since.
  const command = { type: 'allocation.restore', id, ifRevision: null } as const
  return asUpdateSteps([command, ...rejoins(change)])
}

function hasMoved({ before, after }: Pick<NetChange, 'before' | 'after'>): boolean {
  return (
    before !== null &&
    after !== null &&
    (before.network_id !== after.network_id || before.vrf_id !== after.vrf_id)
  )
}

/** A run that was opened returns by its own change, once its range is deleted. */
function undoRange(change: NetChange): readonly UndoStep[] | Why {
  const { id, revision, before, after } = change
  if (before === null)
    return after === null
      ? []
      : [{ command: { type: 'range.delete', id, ifRevision: revision }, frees: true }]
  if (hasMoved(change)) return becauseIt('undo-moved')
  if (after !== null) return asUpdateSteps([undoRangeEdit(change)])
  const { name, description, tags, kept_mask: keptMask } = before
  // The new range would otherwise get the mask of its network, which NetBox clients would see as a change.
  const mask = keptMask !== undefined && { mask_length: keptMask }
  const customFields = { ...customFieldsIn(before), ...mask }
  const command = {
    type: 'range.create',
    ...{ networkId: Number(before.network_id), vrf: '', outside: false },
    ...{ first: String(before.first), last: String(before.last) },
    details: { name, description, tags, customFields } as Command<'range.create'>['details'],
  } as const
  return [{ command, frees: false }]
}

function undoNumber(change: NetChange): readonly UndoStep[] | Why {
  const { revision, before, after } = change
  if (isAllocated(before) && isAllocated(after)) return asUpdateSteps([undoNumberEdit(change)])
  if (isAllocated(before) === isAllocated(after))
    return 'the number was neither allocated nor released'
  const [pool, value] = [String(after?.pool_name), String(after?.value)]
  if (after?.status === 'allocated') {
    // A VLAN that came with a new network must stay if other networks have joined it.
    const terms = { pool, value, ...(change.isWithCreation && { unlessUsed: true }) }
    const command = { type: 'number.release', ...terms, ifRevision: revision } as const
    return [{ command, frees: true }]
  }
  const text = (field: string) => (typeof after?.[field] === 'string' ? after[field] : null)
  const fields = { description: text('description'), owner: text('owner') }
  const name = text('name')
  const { title, tags, custom_fields: customFields } = after ?? {}
  const [holder] = holdersIn(before)
  const optionalFields = {
    ...(holder !== undefined && { holder: String(holder) }),
    ...(name !== null && { name }),
    formerId: change.id,
    ...(tags !== undefined && { details: { title, tags, customFields } as DetailChanges }),
  }
  const command = { type: 'number.allocate', pool, value, ...fields, ...optionalFields } as const
  return [{ command, frees: false }]
}

function asUpdateSteps(commands: readonly TransactionStep[] | string): readonly UndoStep[] | Why {
  if (typeof commands === 'string') return commands
  return commands.map(command => ({ command, frees: false }))
}

function isAllocated(image: Image | null): boolean {
  return image?.status === 'allocated'
}
