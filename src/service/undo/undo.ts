// Undoes everything that one request did, all or nothing, by one transaction planned from its history.
import { type Change, permissionOfStep, type TransactionCommand } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { Refused, ServiceRefused } from '../refusals.js'
import type { View } from '../view.js'
import { reservationLocator, retainedChangesOf } from './reads.js'
import { type NetChange, type UndoStep, undoStepsOf } from './steps.js'

/**
 * An allocation's creator may release it without a hold period for ten minutes. One minute less leaves time for the
 * undo to be applied.
 */
const RECENT_MS = 9 * 60_000

export type UndoRefusal =
  | { readonly code: 'change-not-found'; readonly revision: number }
  | { readonly code: 'changed-since'; readonly revision: number }
  | { readonly code: 'partly-pruned'; readonly revision: number; readonly oldestRevision: number }
  | { readonly code: 'not-undoable'; readonly why: string }

/**
 * @param submit submits the transaction with the request's idempotency key, and throws Refused if it is refused
 * @throws ServiceRefused, Refused, GatewayError
 */
export async function undoRevision<Answer>(
  access: Access,
  revision: number,
  submit: (command: TransactionCommand) => Promise<Answer>,
): Promise<Answer> {
  const changes = changesOf(await access.read(), revision)
  const steps = stepsFor(access, changes).map(({ command }) => command)
  // Refuses early what the ledger would refuse.
  if (!access.isOpen)
    for (const permission of new Set(steps.map(permissionOfStep))) await access.require(permission)
  try {
    return await submit({ type: 'transaction', steps })
  } catch (error) {
    throw isChangedSince(error) ? new ServiceRefused({ code: 'changed-since', revision }) : error
  }
}

/** All changes of the revision. */
function changesOf(view: View, revision: number): readonly Change[] {
  const changes = retainedChangesOf(view, revision)
  const [first] = changes
  if (first === undefined) throw new ServiceRefused({ code: 'change-not-found', revision })
  // Retention deletes the oldest changes first, and may stop in the middle of a revision.
  if (first.n === 0) return changes
  const oldestRevision = view.reads.oldestRevision()
  throw new ServiceRefused({ code: 'partly-pruned', revision, oldestRevision })
}

function stepsFor(
  { caller, service, view }: Access,
  changes: readonly Change[],
): readonly UndoStep[] {
  const [userId, nowMs] = [caller?.user.id ?? null, service.nowMs()]
  const [first] = changes
  const isCallersChange = (first?.origin.userId ?? null) === userId
  // Undoing one's own recent allocation skips the hold period.
  const isFresh = isCallersChange && nowMs - (first?.timeMs ?? 0) < RECENT_MS
  const context = { userId, nowMs, isFresh, networkIdOf: reservationLocator(view) }
  const steps = netChangesOf(changes).flatMap(change => {
    // Undoing a reservation cancels by address, so it could hit a newer reservation of the same address.
    if (isReservationGoneOrReplaced(view, change))
      throw new ServiceRefused({ code: 'changed-since', revision: change.revision })
    const stepsOrReason = undoStepsOf(change, context)
    if (typeof stepsOrReason !== 'string') return stepsOrReason
    throw new ServiceRefused({ code: 'not-undoable', why: stepsOrReason })
  })
  // Steps that free something run first, as the others may need it.
  return [...steps.filter(({ frees }) => frees), ...steps.filter(({ frees }) => !frees)]
}

function isReservationGoneOrReplaced({ reads }: View, { entity, id, after }: NetChange): boolean {
  if (entity !== 'reservation' || after?.status !== 'active') return false
  const current = reads.reservation(id)
  return (
    current === null ||
    (current.status !== 'active' && reads.hasExactReservation(current.vrfId, current))
  )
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
  return code === 'revision-mismatch' || code === 'allocation-ended'
}
