// Lists the steps that a stored import or its undo would run.
import {
  type Command,
  type ImportCommand,
  parseSteps,
  parseUndoRecords,
  type UndoRecord,
} from '../../../ledger/index.js'
import type { Reads } from '../../../store/index.js'

/** No command restores a single reservation, but an undo does so with each one that a source has removed. */
type Restore = { readonly type: 'allocation.restore' | 'reservation.restore'; readonly id: number }

export type Step = ImportCommand | Restore
export type ImportRun = Command<'import.apply'> | Command<'import.undo'>

export function runsImport(command: Command): command is ImportRun {
  return command.type === 'import.apply' || command.type === 'import.undo'
}

/**
 * Yields null where the caller may pause.
 * @param userId an import of any other user has no steps here, because the ledger refuses the command
 */
export function stepsOf(
  { type, uid }: ImportRun,
  reads: Reads,
  userId: number,
): Iterable<Step | null> {
  return type === 'import.apply'
    ? stepsOfImport(uid, reads, userId)
    : stepsOfImportUndo(uid, reads, userId)
}

/** The preview has checked them too, but it may be outdated. */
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

function restoreStep(id: number): Step {
  return { type: 'allocation.restore', id }
}
