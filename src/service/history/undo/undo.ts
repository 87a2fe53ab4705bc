// Undoes everything that one request did, all or nothing, by one transaction planned from its history.
// The ledger restores deleted networks and number pools by itself.

import {
  type Change,
  type Command,
  imageOf,
  isGrantCut,
  isRestorableDeletion,
  isSignedInAdmin,
  permissionOfStep,
  Reservation,
  type TransactionStep,
} from '../../../ledger/index.js'
import type { Why } from '../../../lib/index.js'
import type { Access } from '../../access.js'
import { Refused, ServiceRefused } from '../../refusals.js'
import type { View } from '../../view.js'
import { changedFields, reservationChanges } from './edits.js'
import { readChangesToUndo } from './large-revisions.js'
import { type NatUndo, undoNatLinks } from './nat.js'
import { reservationLocator } from './reads.js'
import { undoReshaping } from './reshaping.js'
import { type NetChange, SCANS_DECIDE, type UndoStep, undoStepsOf } from './steps.js'
import { isEditedRecord, namer } from './zones.js'

/**
 * An allocation's creator may release it without a hold period for ten minutes. One minute less leaves time for the
 * undo to be applied.
 */
const RECENT_MS = 9 * 60_000

const PARTLY_HIDDEN = 'it also changed something that you may not see, so ask a manager to undo it'

const CHANGED_SINCE: ReadonlySet<string> = new Set([
  'revision-mismatch',
  'allocation-ended',
  'range-not-found',
  'zone-not-found',
  'record-not-found',
  'grant-not-found',
  'grant-exists',
])

export type UndoRefusal =
  | { readonly code: 'change-not-found'; readonly revision: number }
  | { readonly code: 'changed-since'; readonly revision: number }
  | { readonly code: 'partly-pruned'; readonly revision: number; readonly oldestRevision: number }
  | { readonly code: 'not-undoable'; readonly why: Why }

/**
 * @param submit submits the command with the request's idempotency key, and throws Refused if it is refused
 * @throws ServiceRefused, Refused, GatewayError
 */
export async function undoRevision<Answer>(
  access: Access,
  revision: number,
  submit: (command: Command<'transaction' | 'deletion.undo'>) => Promise<Answer>,
): Promise<Answer> {
  await access.read()
  // The whole state: all that the steps touch is shown to the caller, and the ledger checks each step.
  const { store } = access.service.internal
  const { rest: all, steps: natSteps } = await changesOf(access, store, revision)
  const checksRole = !access.rights?.isConfined
  if (isRestorableDeletion(all)) {
    if (checksRole) await access.require('update')
    return submit({ type: 'deletion.undo', revision })
  }
  // The ledger brings back the grants that ended or shrank with a network, whoever undoes the change.
  const changes = all.filter(change => !isGrantCut(change))
  const steps = [...stepsFor(access, store, changes), ...natSteps]
  // Also where anybody may undo, only an admin changes grants.
  const principal = access.caller && { ...access.caller.principal, permission: 'read' as const }
  if (
    changes.some(({ entity }) => entity === 'grant') &&
    !isSignedInAdmin(store.reads.identities(), principal)
  )
    throw new Refused({ code: 'carry-not-permitted', what: 'grants' })
  // Refuses early what the ledger would refuse. Only the ledger knows what a grant allows.
  if (checksRole)
    for (const permission of new Set(steps.map(permissionOfStep))) await access.require(permission)
  try {
    return await submit({ type: 'transaction', steps, undoes: revision })
  } catch (error) {
    throw isChangedSince(error) ? new ServiceRefused({ code: 'changed-since', revision }) : error
  }
}

/** All changes of the revision. One that is not wholly shown to the caller does not exist, unless it is her own. */
async function changesOf(access: Access, view: View, revision: number): Promise<NatUndo> {
  const { changes, seen: seenByChange, isComplete } = await readChangesToUndo(access, revision)
  const { caller, rights } = access
  const isHidden = (change: Change) => {
    const seen = seenByChange.get(change) ?? null
    // All that an allocation's image may lack is its host's other address, which no undo sets.
    if (change.entity !== 'allocation' || seen === null) return seen !== change
    return !seen.before !== !change.before || !seen.after !== !change.after
  }
  const needsGrants = rights !== null && !rights.permits('update')
  const planned = needsGrants ? undoNatLinks(changes) : { steps: [], rest: changes }
  if (planned.rest.some(change => !isGrantCut(change) && isHidden(change)))
    throw new ServiceRefused(
      changes[0]?.origin.userId === caller?.user.id
        ? { code: 'not-undoable', why: PARTLY_HIDDEN }
        : { code: 'change-not-found', revision },
    )
  if (isComplete) return planned
  const oldestRevision = view.reads.oldestRevision()
  throw new ServiceRefused({ code: 'partly-pruned', revision, oldestRevision })
}

function stepsFor(
  { caller, rights, service }: Access,
  view: View,
  changes: readonly Change[],
): readonly TransactionStep[] {
  const [userId, nowMs] = [caller?.user.id ?? null, service.nowMs()]
  const [first] = changes
  const isCallersChange = (first?.origin.userId ?? null) === userId
  // Undoing one's own recent allocation skips the hold period.
  const isFresh = isCallersChange && nowMs - (first?.timeMs ?? 0) < RECENT_MS
  const { steps: opposites, rest } = undoReshaping(view.reads, netChangesOf(changes))
  const lookups = { networkIdOf: reservationLocator(view), nameOf: namer(view, rest) }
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
  const steps = rest.flatMap((change): readonly UndoStep[] => {
    const { entity, id, revision } = change
    if (entity === 'range' && reopened.has(id)) return []
    if (entity === 'allocation' && reopened.has(id))
      return [{ command: { type: 'range.open', id, ifRevision: revision }, frees: true }]
    if (renumbered.some(vlan => hasFollowed(change, vlan))) return []
    // Undoing a reservation cancels by address, so it could hit a newer reservation of the same address, or an edited one.
    if (isReservationGoneOrReplaced(view, change) || isEditedRecord(view, change))
      throw new ServiceRefused({ code: 'changed-since', revision })
    const stepsOrReason = undoStepsOf(change, context)
    if (typeof stepsOrReason !== 'string' && !('text' in stepsOrReason)) return stepsOrReason
    throw new ServiceRefused({ code: 'not-undoable', why: stepsOrReason })
  })
  if (steps.length + opposites.length === 0 && rest.some(({ after }) => after?.discovered))
    throw new ServiceRefused({ code: 'not-undoable', why: SCANS_DECIDE })
  // Steps that free something run first, as the others may need it.
  const ordered = [...steps.filter(({ frees }) => frees), ...steps.filter(({ frees }) => !frees)]
  return [...ordered.map(({ command }) => command), ...opposites]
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
function netChangesOf(changes: readonly Change[]): NetChange[] {
  const netChanges = new Map<string, NetChange>()
  for (const { entity, entityId: id, revision, before, after } of changes) {
    const key = `${entity} ${id}`
    const first = netChanges.get(key)
    netChanges.set(key, { entity, id, revision, before: first ? first.before : before, after })
  }
  return [...netChanges.values()].reverse()
}

function isChangedSince(error: unknown): boolean {
  if (!(error instanceof Refused)) return false
  const { refusal } = error
  const code = refusal.code === 'step-refused' ? refusal.refusal.code : refusal.code
  return CHANGED_SINCE.has(code)
}
