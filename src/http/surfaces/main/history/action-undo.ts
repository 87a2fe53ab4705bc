// POST /api/v1/actions/{revision}/undo: undoes everything that one action did.

import { type Static, Type } from '@sinclair/typebox'
import type { Import, Refusal, WhyKept } from '../../../../ledger/index.js'
import { asReason } from '../../../../lib/index.js'
import {
  type Conflict,
  cancelMovedCloudReservations,
  countImportUndo,
  importOfAction,
  isChangedSince,
  Refused,
  rehearseUndo,
  resultOf,
  ServiceRefused,
  stayingRowsOf,
  totalOf,
  UNDO_CHANGES_MAX,
  type UndoCounts,
  type UndoReport,
  undoAction,
} from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { toApiError } from '../../../answer/fail.js'
import { noExtraFields } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { whenClientGone } from '../../../call-signal.js'
import { replay, storedOutcome, submit } from '../../../commands/submit.js'
import { resourceOf, subjectOf } from '../../../history/events.js'
import { type Answer, defineRoute } from '../../../route.js'
import { withParseSlot } from '../imports/imports-parse.js'
import { whyNotUndone } from '../imports/imports-view.js'
import { ErrorBody } from '../schemas.js'
import { revisionOf } from './revision-parameter.js'

const CONFLICTS_LISTED_MAX = 100
/** How often a request with one Idempotency-Key may be tried again after the ledger has refused it. */
const ATTEMPTS_MAX = 8

/** The kinds of object that a conflict names besides those of the audit log. A site's rename belongs to the cluster. */
const NAMED_KINDS: ReadonlySet<string> = new Set(['cluster', 'tag', 'custom-field'])

const causeFields = {
  code: Type.String({ description: '`row-changed-since`, or the code of an error.' }),
  message: Type.String(),
  details: Type.Object({}, { additionalProperties: true, description: "The error's fields." }),
}

const UndoConflict = Type.Object(
  {
    resource: Type.Unsafe<string | null>(
      Type.String({ nullable: true, description: 'Its id; null for a row of an import.' }),
    ),
    subject: Type.String({ description: 'Its address, CIDR or name.' }),
    ...causeFields,
  },
  { title: 'UndoConflict', ...noExtraFields },
)
type UndoConflict = Static<typeof UndoConflict>

const byKind = Type.Record(Type.String(), Type.Integer())

const ActionUndone = Type.Object(
  {
    state: Type.Unsafe<'undone' | 'interrupted' | 'running'>(
      Type.String({
        enum: ['undone', 'interrupted', 'running'],
        description:
          'interrupted: send the request again to continue. running: read the import for its progress.',
      }),
    ),
    counts: Type.Object(
      { released: byKind, restored: byKind, reverted: byKind, deleted: byKind },
      {
        description: 'What this request undoes, by kind of object, such as allocation or network.',
        ...noExtraFields,
      },
    ),
    undone_count: Type.Integer({ description: 'The sum of `counts`.' }),
    remaining_count: Type.Integer({ description: 'Objects that an interruption has left.' }),
    skipped: Type.Array(UndoConflict, { description: `The first ${CONFLICTS_LISTED_MAX}.` }),
    skipped_count: Type.Integer({
      description: 'Objects that conflict or belong to one that does.',
    }),
    import_id: Type.Optional(Type.String()),
    error: Type.Optional(
      Type.Object(causeFields, { description: 'What interrupted the undo.', ...noExtraFields }),
    ),
    dry_run: Type.Optional(Type.Boolean({ description: 'true under /dry-run.' })),
  },
  { title: 'ActionUndone', ...noExtraFields },
)
type ActionUndone = Static<typeof ActionUndone>

const ActionUndo = Type.Object(
  {
    skip_conflicts: Type.Optional(
      Type.Boolean({ description: 'true: leave the objects that conflict, and undo the others.' }),
    ),
  },
  { title: 'ActionUndo', ...noExtraFields },
)
type Body = Static<typeof ActionUndo>

export const undoWholeAction = defineRoute({
  method: 'POST',
  paths: ['/api/v1/actions/:revision/undo'],
  id: 'undoAction',
  tag: 'History',
  summary: 'Undo an action',
  description: `Undoes the whole action to which the revision belongs. If some objects have changed since, nothing is undone, and 409 \`undo-conflicts\` has \`conflicts\`, \`conflict_count\` and \`undoable_count\`. Except for an import, the action may have up to ${UNDO_CHANGES_MAX} changes. The token needs each step's permission: release, allocate or update. Under /dry-run, the answer says what would happen.`,
  permission: 'read',
  previewable: 'answers',
  scoped: true,
  body: ActionUndo,
  bodyOptional: true,
  example: {},
  answers: {
    200: { description: 'What was undone.', schema: ActionUndone },
    404: { description: 'Revision not found.', schema: ErrorBody },
    409: { description: 'Nothing was undone.', schema: ErrorBody },
    410: { description: 'History has lost a part of the action.', schema: ErrorBody },
  },
  handle: async (call, { body }) => {
    const revision = revisionOf(call)
    await call.awaitLinearizableRead()
    const stored = await importOfAction(call.access, revision)
    return stored === null
      ? undoChanges(call, revision, body)
      : undoImport(call, revision, stored, body)
  },
})

async function undoChanges(call: Call, revision: number, body: Body): Promise<Answer> {
  const { part, replayedFrom, headers } = earlierTryOf(call, body)
  const report = await undoAction(call.access, revision, {
    skipsConflicts: body.skip_conflicts === true,
    replayedFrom,
    // Only the last command carries the Idempotency-Key, so that a retry continues an undo that was interrupted.
    submit: isPreview(call)
      ? null
      : async (command, isLast) =>
          isLast
            ? submit(call, command, body, part)
            : resultOf(await call.access.submit(command, null)),
  })
  const { state, counts, conflicts, error } = report
  const listed = conflicts.slice(0, CONFLICTS_LISTED_MAX).map(one => presentConflict(call, one))
  if (state === 'refused') throw conflictsError(listed, conflicts.length, counts)
  return answer(call, headers, {
    state,
    counts,
    remaining_count: report.remainingCount,
    skipped: listed,
    skipped_count: report.skippedCount,
    ...(error && { error: presentInterruption(call, error) }),
  })
}

/** The import's undo is rehearsed first, because it would otherwise skip its conflicts without being asked to. */
async function undoImport(
  call: Call,
  revision: number,
  stored: Import,
  body: Body,
): Promise<Answer> {
  const { access } = call
  const { uid, state } = stored
  const { part, replayedFrom, headers } = earlierTryOf(call, body)
  const hasBegun = replayedFrom !== null || state === 'undoing'
  if (state === 'undone' && !hasBegun)
    throw new ServiceRefused({ code: 'already-undone', revision })
  if (!access.rights?.isConfined) await access.require('update')
  // A rehearsal can take minutes, and has a budget of its own.
  access.rehearsal?.endTurn()
  const rehearse = () => rehearseUndo(access, stored, whenClientGone(call))
  const kept = hasBegun ? [] : await withParseSlot(call.app, rehearse)
  const counts = await countImportUndo(access, stored, kept)
  const rows = await stayingRowsOf(access, stored, kept.slice(0, CONFLICTS_LISTED_MAX))
  const skipped = rows.map(({ subject, why }) => ({ resource: null, subject, ...word(call, why) }))
  const maySkip = body.skip_conflicts === true && totalOf(counts) > 0
  if (kept.length > 0 && !maySkip) throw conflictsError(skipped, kept.length, counts)
  if (!hasBegun && !isPreview(call)) {
    await cancelMovedCloudReservations(access, stored)
    await submit(call, { type: 'import.undo', uid }, body, part)
  }
  return answer(call, headers, {
    state: state === 'undone' ? 'undone' : 'running',
    counts,
    remaining_count: 0,
    skipped,
    skipped_count: kept.length,
    import_id: uid,
  })
}

/**
 * A stored refusal is passed over, because it names the steps of a plan that may be different by now.
 * @returns the part of the Idempotency-Key to use, and the revision of a try that has succeeded
 */
function earlierTryOf(
  call: Call,
  body: Body,
): { readonly part: number; readonly replayedFrom: number | null; readonly headers: string[] } {
  for (let part = 0; ; part++) {
    const stored = storedOutcome(call, body, part)
    if (stored === null) return { part, replayedFrom: null, headers: [] }
    const isFinal =
      stored.ok || stored.refusal.code === 'idempotency-key-reused' || part === ATTEMPTS_MAX
    if (isFinal)
      return { part, replayedFrom: stored.originalRevision, headers: replay(call, stored).headers }
  }
}

function isPreview({ access }: Call): boolean {
  return access.rehearsal !== null
}

function answer(call: Call, headers: string[], result: Omit<ActionUndone, 'undone_count'>): Answer {
  const body: ActionUndone = {
    ...result,
    undone_count: totalOf(result.counts),
    ...(isPreview(call) && { dry_run: true }),
  }
  return { status: 200, body: JSON.stringify(body), headers }
}

function conflictsError(
  conflicts: readonly UndoConflict[],
  count: number,
  undoable: UndoCounts,
): ApiError {
  const undoableCount = totalOf(undoable)
  const { subject, message } = conflicts[0] as UndoConflict
  const more = count > 1 ? ` and ${count - 1} more` : ''
  const rest = undoableCount === 1 ? 'the other object' : `the other ${undoableCount} objects`
  const advice = undoableCount === 0 ? '' : ` With skip_conflicts, ${rest} can be undone.`
  return new ApiError(
    409,
    'undo-conflicts',
    `Nothing was undone, because of a conflict at ${subject} (${message})${more}.${advice}`,
    { conflicts, conflict_count: count, undoable_count: undoableCount },
  )
}

function presentConflict(call: Call, { change, cause }: Conflict): UndoConflict {
  const named = { ...change, entityId: change.id }
  const resource = resourceOf(named)
  // Other kinds of object, such as tokens, have names that not every caller may read.
  const hasPublicName = NAMED_KINDS.has(change.entity)
  const name = hasPublicName ? (change.after ?? change.before)?.name : null
  const subject = subjectOf(named).subject ?? name ?? resource
  return { resource, subject: String(subject), ...wordCause(call, cause) }
}

type Cause = Omit<UndoConflict, 'resource' | 'subject'>

function wordCause(call: Call, cause: Conflict['cause']): Cause {
  if (cause.code === 'not-undoable') {
    const why = asReason(cause.why)
    return { code: cause.code, message: why.text, details: { why } }
  }
  if (cause.code !== 'changed-since' && !isChangedSince(cause)) return word(call, cause)
  return word(call, { code: 'revision-mismatch', expected: 0, actual: 0 })
}

function word({ access }: Call, why: WhyKept): Cause {
  const { code, text, fields } = whyNotUndone(access, why)
  return { code: String(code), message: text, details: fields ?? {} }
}

function presentInterruption(call: Call, error: NonNullable<UndoReport['error']>): Cause {
  if (error instanceof Refused) return wordCause(call, withoutStep(error.refusal))
  const { reason, fields } = toApiError(call, error)
  const isUnknown = error.outcome === 'unknown'
  const message = `${error.message}${isUnknown ? '; one more part may have been undone' : ''}`
  return { code: reason, message, details: fields }
}

function withoutStep(refusal: Refusal): Refusal {
  return refusal.code === 'step-refused' ? refusal.refusal : refusal
}
