// Expands a command into the steps that it would run, so that an undo is checked like the edits that it consists of.
import {
  type Command,
  type ImportCommand,
  parseSteps,
  parseUndoRecords,
  type TransactionStep,
  type UndoRecord,
} from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'
import { iterateChangesOf } from '../../history/undo/reads.js'
import type { View } from '../../view.js'

/** No command restores a single reservation, but the undo of a deletion does so with each one. */
type ReservationRestore = { readonly type: 'reservation.restore'; readonly id: number }

export type Step = Command | TransactionStep | ImportCommand | ReservationRestore

/** Whether the command's steps must be read from the stored state. */
export function hasStoredSteps({ type }: Step): boolean {
  return type === 'import.apply' || type === 'import.undo' || type === 'deletion.undo'
}

/**
 * Yields null where the caller may pause.
 * @param view the unscoped view
 * @param userId an import of any other user has no steps here, because the ledger refuses the command
 */
export function stepsOf(command: Command, view: View, userId: number): Iterable<Step | null> {
  switch (command.type) {
    case 'bulk':
    case 'transaction':
      return command.steps
    case 'import.apply':
      return stepsOfImport(command.uid, view.reads, userId)
    case 'import.undo':
      return stepsOfImportUndo(command.uid, view.reads, userId)
    case 'deletion.undo':
      return stepsOfDeletionUndo(command.revision, view)
    default:
      return [command]
  }
}

/** The preview has checked them too, but it may be outdated or come from an earlier release. */
function* stepsOfImport(uid: string, reads: Reads, userId: number): Generator<Step> {
  const stored = reads.imports.import(uid)
  if (stored?.userId !== userId || !['planned', 'stopped'].includes(stored.state)) return
  const version = reads.cluster()?.commandVersion ?? 1
  for (let part = 0; part < stored.partCount; part++) {
    const steps = reads.imports.part(uid, part)?.steps ?? '[]'
    for (const { command } of parseSteps(steps, version)) yield command
  }
}

function* stepsOfImportUndo(uid: string, reads: Reads, userId: number): Generator<Step | null> {
  const stored = reads.imports.import(uid)
  if (stored?.userId !== userId || !['applied', 'stopped'].includes(stored.state)) return
  for (let part = stored.partCount - 1; part >= 0; part--) {
    const records = parseUndoRecords(reads.imports.part(uid, part)?.done ?? '[]')
    for (const record of records.reverse()) yield* stepsOfUndoRecord(record)
  }
}

function* stepsOfUndoRecord(record: UndoRecord): Generator<Step | null> {
  yield null
  if ('back' in record) yield record.back
  if ('released' in record) yield restoreStep(record.released)
  if ('removed' in record) {
    if (record.removed === 'allocation') yield restoreStep(record.id)
    else
      for (const id of record.removed === 'network' ? record.reservationIds : [record.id])
        yield { type: 'reservation.restore', id }
  }
  for (const taken of record.took ?? []) if (taken.kind === 'lease') yield restoreStep(taken.id)
}

function* stepsOfDeletionUndo(revision: number, view: View): Generator<Step | null> {
  for (const { entity, entityId: id } of iterateChangesOf(view, revision)) {
    if (entity === 'allocation') yield restoreStep(id)
    else yield entity === 'reservation' ? { type: 'reservation.restore', id } : null
  }
}

function restoreStep(id: number): Step {
  return { type: 'allocation.restore', id, ifRevision: null }
}
