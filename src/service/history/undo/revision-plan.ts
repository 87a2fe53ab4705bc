// Plans the steps that undo one revision, object by object.

import {
  type Change,
  imageOf,
  isSignedInAdmin,
  NOT_SIGNED_IN,
  permissionOfStep,
  Reservation,
  type TransactionStep,
} from '../../../ledger/index.js'
import type { Why } from '../../../lib/index.js'
import type { Access } from '../../access.js'
import { Refused, ServiceRefused } from '../../refusals.js'
import type { View } from '../../view.js'
import { changedFields, reservationChanges } from './edits.js'
import { reservationLocator } from './reads.js'
import { SCANS_DECIDE, vrfLocator } from './reservations.js'
import { undoReshaping } from './reshaping.js'
import { type NetChange, type UndoStep, undoStepsOf } from './steps.js'
import { isEditedRecord, namer } from './zones.js'

/**
 * An allocation's creator may release it without a hold period for ten minutes. One minute less leaves time for the
 * undo to be applied.
 */
const RECENT_MS = 9 * 60_000

export type Obstacle =
  | { readonly code: 'changed-since'; readonly revision: number }
  | { readonly code: 'not-undoable'; readonly why: Why }

export type PlannedStep = {
  readonly command: TransactionStep
  /** null for a step that undoes a reshaping, which concerns all objects of the revision. */
  readonly change: NetChange | null
}

export type RevisionPlan = {
  /** In the order in which they must run. */
  readonly steps: readonly PlannedStep[]
  /** The objects that cannot be undone. */
  readonly obstacles: readonly { readonly change: NetChange; readonly obstacle: Obstacle }[]
}

/**
 * @param changes those of one revision, without the grant cuts
 * @param isChangedAgain whether the same undo first takes back a later change of the object, so that the object's
 * present state says nothing about this change
 * @throws ServiceRefused if no part of the revision can be undone; Refused
 */
export function planRevision(
  { caller, rights, service }: Access,
  changes: readonly Change[],
  isChangedAgain: (change: NetChange) => boolean = () => false,
): RevisionPlan {
  // The whole state: all that the steps touch is shown to the caller, and the ledger checks each step.
  const view = service.internal.store
  const [userId, nowMs] = [caller?.user.id ?? null, service.nowMs()]
  const [first] = changes
  const isCallersChange = (first?.origin.userId ?? null) === userId
  // Undoing one's own recent allocation skips the hold period.
  const isFresh = isCallersChange && nowMs - (first?.timeMs ?? 0) < RECENT_MS
  const { steps: opposites, rest } = undoReshaping(view.reads, netChangesOf(changes))
  const lookups = {
    networkIdOf: reservationLocator(view),
    vrfOf: vrfLocator(view),
    nameOf: namer(view, rest),
  }
  const context = {
    userId,
    nowMs,
    isFresh,
    restoresRights: isCallersChange || (rights?.permits('update') ?? true),
    ...lookups,
  }
  const reopened = reopenedRunsOf(rest)
  const renumbered = rest.filter(
    ({ entity, before, after }) =>
      entity === 'number' && before !== null && before.value !== after?.value,
  )
  const stepsOf = (change: NetChange): readonly UndoStep[] | Obstacle => {
    const { entity, id, revision } = change
    if (entity === 'range' && reopened.has(id)) return []
    if (entity === 'allocation' && reopened.has(id))
      return [{ command: { type: 'range.open', id, ifRevision: revision }, frees: true }]
    if (renumbered.some(vlan => hasFollowed(change, vlan))) return []
    // Undoing a reservation cancels by address, so it could hit a newer reservation of the same address, or an edited one.
    const differsNow = isReservationGoneOrReplaced(view, change) || isEditedRecord(view, change)
    if (differsNow && !isChangedAgain(change)) return { code: 'changed-since', revision }
    const stepsOrReason = undoStepsOf(change, context)
    if (typeof stepsOrReason !== 'string' && !('text' in stepsOrReason)) return stepsOrReason
    return { code: 'not-undoable', why: stepsOrReason }
  }
  const steps: (UndoStep & PlannedStep)[] = []
  const obstacles: RevisionPlan['obstacles'][number][] = []
  for (const change of rest) {
    const planned = stepsOf(change)
    if ('code' in planned) obstacles.push({ change, obstacle: planned })
    else steps.push(...planned.map(step => ({ ...step, change })))
  }
  if (
    steps.some(
      ({ command, change }) => change?.entity !== 'grant' && permissionOfStep(command) === 'admin',
    )
  )
    requireSignedInAdmin(view, caller)
  const isEmpty = steps.length + opposites.length + obstacles.length === 0
  if (isEmpty && rest.some(({ after }) => after?.discovered))
    throw new ServiceRefused({ code: 'not-undoable', why: SCANS_DECIDE })
  // Steps that free something run first, as the others may need it.
  const ordered = [...steps.filter(({ frees }) => frees), ...steps.filter(({ frees }) => !frees)]
  return {
    steps: [...ordered, ...opposites.map(command => ({ command, change: null }))],
    obstacles,
  }
}

/** Also where anybody may undo, only an admin changes users, teams and settings. */
function requireSignedInAdmin({ reads }: View, caller: Access['caller']): void {
  if (caller === null) throw new Refused(NOT_SIGNED_IN)
  if (!isSignedInAdmin(reads.identities(), { ...caller.principal, permission: 'read' }))
    throw new Refused({ code: 'not-permitted', permission: 'admin', userId: caller.user.id })
}

/** The ids of runs that took their ranges' place. Opening them again gives each range its id back. */
function reopenedRunsOf(changes: readonly NetChange[]): ReadonlySet<number> {
  const idsOf = (matches: (change: NetChange) => boolean) =>
    changes.filter(matches).map(({ id }) => id)
  const deleted = new Set(idsOf(({ entity, after }) => entity === 'range' && after === null))
  return new Set(
    idsOf(
      ({ entity, id, after }) =>
        entity === 'allocation' && after?.status === 'allocated' && deleted.has(id),
    ),
  )
}

/** Whether a network only followed its VLAN to a new number. It follows it back too. */
function hasFollowed({ entity, before, after }: NetChange, vlan: NetChange): boolean {
  if (entity !== 'network' || String(before?.vlan_id) !== vlan.before?.value) return false
  return changedFields(before, after).every(field =>
    ['vlan_id', 'revision', 'updated_at'].includes(field),
  )
}

function isReservationGoneOrReplaced({ reads }: View, { entity, id, after }: NetChange): boolean {
  if (entity !== 'reservation' || after?.status !== 'active') return false
  const current = reads.reservation(id)
  if (current === null) return true
  return current.status === 'active'
    ? Object.keys(reservationChanges(after, imageOf(Reservation, current))).length > 0
    : reads.exactReservation(current.vrfId, current) !== null
}

/** Collapses the changes to one per entity, latest first. */
export function netChangesOf(changes: readonly Change[]): NetChange[] {
  const netChanges = new Map<string, NetChange>()
  for (const { entity, entityId: id, revision, action, before, after } of changes) {
    const key = `${entity} ${id}`
    const first = netChanges.get(key)
    netChanges.set(key, {
      entity,
      id,
      revision,
      action,
      before: first ? first.before : before,
      after,
    })
  }
  return [...netChanges.values()].reverse()
}
