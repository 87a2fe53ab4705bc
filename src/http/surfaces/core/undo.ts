// POST /api/v1/changes/{revision}/undo: atomically undoes everything that one request did.

import { Type } from '@sinclair/typebox'
import type { Change } from '../../../ledger/index.js'
import { expectResult, Refused } from '../../../service/index.js'
import { requirePermission } from '../../access/authorize.js'
import { ApiError, invalidValueError } from '../../answer/api-error.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { type CommandResult, submit } from '../../commands/submit.js'
import { defineRoute, type Route } from '../../route.js'
import { ErrorBody } from './schemas.js'
import { TransactionResult } from './transaction-schemas.js'
import { presentResult } from './transactions.js'
import { reservationLocator, retainedChangesOf } from './undo-reads.js'
import { type NetChange, type UndoStep, undoStepsOf } from './undo-steps.js'

/**
 * An allocation's creator may release it without a hold period for ten minutes. One minute less leaves time for the
 * undo to be applied.
 */
const RECENT_MS = 9 * 60_000

const undo = defineRoute({
  method: 'POST',
  paths: ['/api/v1/changes/:revision/undo'],
  id: 'undoChanges',
  tag: 'Transactions',
  summary: "Undo one request's changes",
  description:
    "Undoes the revision's allocations, reservations, numbers and edits, all or nothing. 409 `changed-since` if any has changed since, `not-undoable` for other kinds of change. The token needs each step's permission: release, allocate or update.",
  permission: 'read',
  body: Type.Object({}, { title: 'Undo', ...noExtraFields }),
  bodyOptional: true,
  example: {},
  answers: {
    200: { description: 'One result per undo step.', schema: TransactionResult },
    404: { description: 'Revision not found.', schema: ErrorBody },
    409: { description: 'Nothing was undone.', schema: ErrorBody },
    410: { description: 'History has lost a part of the revision.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    const revision = revisionOf(call.param('revision'))
    await call.awaitLinearizableRead()
    const planned = stepsFor(call, changesOf(call, revision))
    for (const permission of new Set(planned.map(step => step.permission)))
      await requirePermission(call, permission)
    const steps = planned.map(({ command }) => command)
    const { result, headers } = await submit(call, { type: 'transaction', steps }, body).catch(
      error => rethrowAsConflict(error, revision),
    )
    const rendered = expectResult(result, 'transaction').results.map(stepResult =>
      presentResult(call, stepResult),
    )
    return { status: 200, body: `{"results":[${rendered.join(',')}]}`, headers }
  },
})

/** @throws ApiError 400 */
function revisionOf(text: string): number {
  if (/^[1-9]\d{0,14}$/.test(text)) return Number(text)
  throw invalidValueError('revision', text, 'it must be a whole number')
}

/** All changes of the revision. @throws ApiError 404, or 410 if only a part of them is left */
function changesOf(call: Call, revision: number): readonly Change[] {
  const changes = retainedChangesOf(call, revision)
  const [first] = changes
  if (first === undefined)
    throw new ApiError(404, 'change-not-found', `No change was found at ${revision}.`)
  // Retention deletes the oldest changes first, and may stop in the middle of a revision.
  if (first.n === 0) return changes
  throw new ApiError(
    410,
    'history-pruned',
    `A part of revision ${revision} is no longer kept, so nothing was undone.`,
    { oldest_revision: call.view.reads.oldestRevision() },
  )
}

/** @throws ApiError 409 */
function stepsFor(call: Call, changes: readonly Change[]): readonly UndoStep[] {
  const [userId, nowMs] = [call.caller?.user.id ?? null, call.app.nowMs()]
  const [first] = changes
  const isCallersChange = (first?.origin.userId ?? null) === userId
  // Undoing one's own recent allocation skips the hold period.
  const isFresh = isCallersChange && nowMs - (first?.timeMs ?? 0) < RECENT_MS
  const context = { userId, nowMs, isFresh, networkIdOf: reservationLocator(call) }
  const steps = netChangesOf(changes).flatMap(change => {
    // Undoing a reservation cancels by address, so it could hit a newer reservation of the same address.
    if (isReservationGoneOrReplaced(call, change)) throw changedSinceError(change.revision)
    const stepsOrReason = undoStepsOf(change, context)
    if (typeof stepsOrReason !== 'string') return stepsOrReason
    throw new ApiError(409, 'not-undoable', `This cannot be undone: ${stepsOrReason}.`)
  })
  // Steps that free something run first, as the others may need it.
  return [...steps.filter(({ frees }) => frees), ...steps.filter(({ frees }) => !frees)]
}

function isReservationGoneOrReplaced({ view }: Call, { entity, id, after }: NetChange): boolean {
  if (entity !== 'reservation' || after?.status !== 'active') return false
  const current = view.reads.reservation(id)
  return (
    current === null ||
    (current.status !== 'active' && view.reads.hasExactReservation(current.vrfId, current))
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

/** @throws ApiError 409 if the entity has changed since; otherwise rethrows the error */
function rethrowAsConflict(error: unknown, revision: number): CommandResult {
  if (!(error instanceof Refused)) throw error
  const { refusal } = error
  const code = refusal.code === 'step-refused' ? refusal.refusal.code : refusal.code
  if (code !== 'revision-mismatch' && code !== 'allocation-ended') throw error
  throw changedSinceError(revision)
}

function changedSinceError(revision: number): ApiError {
  return new ApiError(
    409,
    'changed-since',
    `Somebody has changed some of it since revision ${revision}, so nothing was undone.`,
  )
}

export const undoRoutes: readonly Route[] = [undo]
