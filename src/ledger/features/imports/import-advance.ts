// Applies or undoes the next batch of an import's steps, as proposed by the leader.
// An import is stored in parts. A part's `done` holds its undo records. Its `news` lists the rows that did not go as
// planned: those that were `refused`, that already existed (`same`), or that an undo could not revert (`kept`).
// The first part's `news` also has the warnings of all steps.

import { lossOf } from '../../core/access/lost-access.js'
import type { Rights } from '../../core/access/rights.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision } from '../../core/decision.js'
import type { Refusal } from '../../core/outcomes.js'
import { readsSpent } from '../../core/read-budget.js'
import { isBatchFull } from '../../core/size-limit.js'
import {
  BATCH_READS_VERSION,
  FOLLOW_VERSION,
  PROMISE_VERSION,
  UNDO_DEPENDENTS_VERSION,
  WISH_VERSION,
} from '../../declarations/command-versions.js'
import { hasReadEnoughContents } from '../sources/removal.js'
import { countRefusedSteps } from '../sources/sources.js'
import { isChangedBack, subjectOf } from './changed-back.js'
import { PART_STEPS_MAX } from './commands.js'
import { type Import, type ImportPart, partId } from './entities.js'
import type { ImportExceptions } from './exceptions.js'
import { actionOfImport } from './import-action.js'
import { runImportStep } from './import-steps.js'
import { undoImportStep } from './import-undo.js'
import { parseSteps, parseUndoRecords, undoRecordsText } from './part-text.js'
import { RowWarnings, storeWarnings } from './row-warnings.js'
import type { ImportStep, RowUndoRecord, UndoRecord } from './steps.js'
import {
  Deferrals,
  reservationRecords,
  standsForReservations,
  whyNetworkStays,
} from './undo-dependents.js'

/** A batch stops early after this many changes, since creating a network also moves its contents. */
const BATCH_CHANGES = 500
/** Or after reading so many records and hosts by name. Above the records of a zone, or a crowded name would allow one step. */
const BATCH_READS = 12_000
/** Or after reading so many changes from the history, to compare entities with their imported state. */
const BATCH_IMAGES = 5_000
/** These refusals mean that someone else has created the entity in the meantime. */
const alreadyExists: ReadonlySet<Refusal['code']> = new Set([
  'tag-exists',
  'custom-field-exists',
  'vrf-exists',
  'network-exists',
  'subnet-exists',
  'pool-exists',
  'zone-exists',
  'record-exists',
])

/** Returns a `slice` (batch) result: `rows` is 1 if a batch ran, else 0; `more` means the import is not finished. */
export function advanceImport(
  context: CommandContext,
  command: Command<'import.advance'>,
): Decision {
  const { imports, parts } = context.rows.imports
  const current = imports.byKey(command.uid)
  const isUnderWay = current?.state === 'applying' || current?.state === 'undoing'
  if (current === null || !isUnderWay) return answer({ type: 'slice', rows: 0, more: false })
  // Ignore a duplicate or outdated command.
  if (current.part !== command.part || current.step !== command.step)
    return answer({ type: 'slice', rows: 0, more: true })
  const rights =
    current.actorId === null
      ? null
      : context.identities.rightsOf(current.actorId, current.narrowing)
  const author = confinedAuthorOf(context, current)
  const isActorBarred = rights !== null && !mayImport(context, rights, current)
  if (isActorBarred || (author !== null && author.levelMax !== 'manage')) {
    imports.save({ ...current, state: 'stopped', revision: context.revision })
    return answer({ type: 'slice', rows: 0, more: false })
  }
  const { actor, actorId, clientAddress, name, uid } = current
  const file = name === null ? '' : ` of ${name}`
  const userAgent = `${current.state === 'undoing' ? 'undo of ' : ''}import ${uid}${file}`
  const userIdField = actorId === null ? {} : { userId: actorId }
  context.actFor({ actor, clientAddress, userAgent, ...userIdField })
  context.backgroundAction = actionOfImport(context, current)
  if (rights?.permits('update') === false) context.rights = rights
  if (author !== null) {
    context.rights = author
    context.authorId = author.userId
  }
  // During an undo, `part` is the number of parts left.
  const partIndex = current.state === 'applying' ? current.part : current.part - 1
  const part = parts.byKey(partId(uid, partIndex))
  const warnings = new RowWarnings(current.source?.id ?? null)
  const after =
    part === null
      ? { ...current, part: current.part + (current.state === 'applying' ? 1 : -1), step: 0 }
      : current.state === 'applying'
        ? apply(context, current, part, warnings)
        : undo(context, current, part, warnings)
  const isFinished = current.state === 'applying' ? after.part >= after.partCount : after.part <= 0
  storeWarnings(context, current, warnings.rows, isFinished)
  if (after.state === 'stopped') {
    imports.save({ ...after, revision: context.revision })
    return answer({ type: 'slice', rows: 1, more: false })
  }
  const ended = { endedMs: context.timeMs, revision: context.revision }
  const state = after.state === 'applying' ? 'applied' : 'undone'
  imports.save(isFinished ? { ...after, state, ...ended } : after)
  return answer({ type: 'slice', rows: 1, more: !isFinished })
}

/** The rights of whoever uploaded it, if somebody else applies it and they depend on grants. */
function confinedAuthorOf({ identities, version }: CommandContext, stored: Import): Rights | null {
  const { userId, actorId, state, narrowing } = stored
  if (version < WISH_VERSION || state !== 'applying' || userId === actorId) return null
  if (userId === null || identities.user(userId) === null) return null
  const rights = identities.rightsOf(userId, narrowing)
  return rights.permits('update') ? null : rights
}

function mayImport(context: CommandContext, rights: Rights, { apiTokenId }: Import): boolean {
  const { identities, standingMs: timeMs, version } = context
  const isRevoked =
    version >= PROMISE_VERSION && apiTokenId !== null && identities.apiToken(apiTokenId) === null
  const needs = { right: 'manage', of: rights } as const
  return lossOf(identities.user(rights.userId), { timeMs, isRevoked, needs }) === null
}

/** Whether a step found its work done, by what `runImportStep` returned. */
export function isDoneAlready(decision: Decision, undoRecord: UndoRecord | null): boolean {
  return undoRecord === null && (decision.ok || alreadyExists.has(decision.refusal.code))
}

function hasRoom(context: CommandContext): boolean {
  if (context.changesMade >= BATCH_CHANGES || isBatchFull(context)) return false
  if (readsSpent(context, 'images') >= BATCH_IMAGES) return false
  if (hasReadEnoughContents(context)) return false
  return context.version < BATCH_READS_VERSION || readsSpent(context, 'names') < BATCH_READS
}

function apply(
  context: CommandContext,
  current: Import,
  part: ImportPart,
  warnings: RowWarnings,
): Import {
  const steps = parseSteps(part.steps, context.version)
  const undoRecords = parseUndoRecords(part.done)
  const exceptions = JSON.parse(part.news) as ImportExceptions
  const [refused, same] = [[...exceptions.refused], [...exceptions.same]]
  const recordCountBefore = undoRecords.length
  const sourceId = current.source?.id ?? null
  let next = current.step
  let stopped: ImportExceptions['stopped']
  const last = Math.min(steps.length, next + PART_STEPS_MAX)
  for (; next < last && hasRoom(context); next++) {
    const { row, command } = steps[next] as ImportStep
    const { decision, undoRecord } = runImportStep(context, command, current.uid, sourceId)
    warnings.collect(context, row, undoRecord !== null)
    if ('isCopyTarget' in command && undoRecord === null && !decision.ok) {
      stopped = [row, decision.refusal]
      break
    }
    if (undoRecord !== null) undoRecords.push({ row, ...undoRecord })
    if (isDoneAlready(decision, undoRecord)) same.push([row, command.type])
    else if (!decision.ok) refused.push([row, command.type, decision.refusal])
  }
  if (sourceId !== null)
    countRefusedSteps(context, sourceId, refused.length - exceptions.refused.length)
  const isFinished = next >= steps.length
  context.rows.imports.parts.save({
    ...part,
    steps: isFinished ? '[]' : part.steps,
    done: undoRecordsText(undoRecords, context.version),
    news: JSON.stringify({ ...exceptions, refused, same, stopped }),
  })
  return {
    ...current,
    ...(isFinished ? { part: current.part + 1, step: 0 } : { step: next }),
    ...(stopped && { state: 'stopped' }),
    // `taken` counts the steps run, and `made` the entities created or changed.
    taken: current.taken + next - current.step,
    refused: current.refused + refused.length - exceptions.refused.length,
    made: current.made + undoRecords.length - recordCountBefore,
  }
}

function undo(
  context: CommandContext,
  current: Import,
  part: ImportPart,
  warnings: RowWarnings,
): Import {
  const undoRecords = parseUndoRecords(part.done)
  const exceptions = JSON.parse(part.news) as ImportExceptions
  const kept = [...exceptions.kept]
  const keepsDependents = context.version >= UNDO_DEPENDENTS_VERSION
  const deferrals = new Deferrals(context, current, { part, records: undoRecords })
  let { made } = current
  while (undoRecords.length > 0 && hasRoom(context)) {
    const undoRecord = undoRecords.pop() as RowUndoRecord
    if (keepsDependents && deferrals.defer(undoRecord)) continue
    // Reservations are counted in `made` only while each has a record of its own.
    if (deferrals.deferReservation(undoRecord)) {
      made -= 1
      continue
    }
    if (standsForReservations(undoRecord)) {
      const records = reservationRecords(context, undoRecord, current.uid)
      undoRecords.push(...records)
      made += records.length
      continue
    }
    const { dependents = [], ...own } = undoRecord
    const whyStays = keepsDependents ? whyNetworkStays(context, undoRecord, current.uid) : null
    if (whyStays === null && dependents.length > 0) {
      // The network can be deleted, so its scope and ranges are undone next, and then the network itself.
      undoRecords.push(own, ...dependents)
      continue
    }
    const why = whyStays ?? undoAsSource(context, own, current)
    warnings.collect(context, own.row, why === null)
    if (why !== null) {
      const keepsReservations =
        dependents.some(standsForReservations) || deferrals.keepReservationsBeside(own)
      kept.push(keepsReservations ? [own.row, why, true] : [own.row, why])
    }
    const dependentRows = dependents.filter(one => !standsForReservations(one))
    for (const { row } of dependentRows) kept.push([row, { code: 'network-stays' }])
    made -= 1 + dependentRows.length
  }
  deferrals.save()
  context.rows.imports.parts.save({
    ...part,
    done: undoRecordsText(undoRecords, context.version),
    news: JSON.stringify({ ...exceptions, kept }),
  })
  return {
    ...current,
    // Advancing `step` distinguishes the next command from a duplicate of this one.
    ...(undoRecords.length === 0
      ? { part: current.part - 1, step: 0 }
      : { step: current.step + 1 }),
    made,
    kept: current.kept + kept.length - exceptions.kept.length,
  }
}

/** The undo of a source's edit needs the source's right to its own reservation, as the edit did. */
function undoAsSource(
  context: CommandContext,
  record: RowUndoRecord,
  { uid, source }: Import,
): Refusal | null {
  const editsReservation = 'back' in record && record.back.type === 'reservation.update'
  if (editsReservation && context.version >= FOLLOW_VERSION) context.sourceId = source?.id ?? null
  const refusal = undoUnlessChanged(context, record, uid)
  context.sourceId = null
  return refusal
}

/** A change that was itself undone leaves a newer revision behind, but is no reason to keep the entity. */
function undoUnlessChanged(
  context: CommandContext,
  record: RowUndoRecord,
  uid: string,
): Refusal | null {
  const refusal = undoImportStep(context, record, uid)
  if (refusal?.code !== 'revision-mismatch') return refusal
  const subject = subjectOf(context, record)
  if (subject === null || !isChangedBack(context, subject, refusal)) return refusal
  return undoImportStep(context, { ...record, revision: refusal.actual }, uid, record.revision)
}
