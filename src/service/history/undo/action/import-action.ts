// The action of an import, a source's run or a site's copy is undone by the import's own undo. This module finds that
// import, and counts what its undo will do.
import { PART_ROWS, unpackRows } from '../../../../import/index.js'
import {
  type Import,
  isPredecessor,
  type KeptRow,
  parseUndoRecords,
  type UndoRecord,
  type WhyKept,
} from '../../../../ledger/index.js'
import { isOwnImport } from '../../../access/ownership.js'
import type { Access } from '../../../access.js'
import { ServiceRefused } from '../../../refusals.js'
import { visitInSlices } from '../../../time-slicer.js'
import { readChangesToUndo } from '../large-revisions.js'
import { addCount, type Effect, noCounts, removalOf, type UndoCounts } from './counts.js'

export type StayingRow = { readonly subject: string; readonly why: WhyKept }

/** The kinds of object for those names in undo records that differ from them. */
const KINDS: { readonly [name: string]: string } = {
  subnet: 'network',
  pool: 'network',
  region: 'network',
}

/**
 * Call `read` first.
 * @returns null if the revision does not belong to an import @throws ServiceRefused if the caller cannot undo it
 */
export async function importOfAction(access: Access, revision: number): Promise<Import | null> {
  const { actions, imports } = access.service.internal.store.reads
  const action = actions.of(revision)
  if (action?.kind !== 'import' && action?.kind !== 'import-undo') return null
  const stored = imports.import(action.uid ?? '')
  if (action.kind === 'import' && stored !== null && isOwnImport(access, stored)) return stored
  // This refuses a caller who sees nothing of the revision.
  await readChangesToUndo(access, revision)
  const why =
    action.kind === 'import-undo'
      ? 'it is the undo of an import; import the file again instead'
      : "it is an import whose record is no longer stored, or another user's import, which only an admin can undo"
  throw new ServiceRefused({ code: 'not-undoable', why })
}

/** Counts the objects that the import's undo has yet to reach, without those that will stay. */
export async function countImportUndo(
  access: Access,
  { uid, partCount }: Import,
  kept: readonly KeptRow[],
): Promise<UndoCounts> {
  const counts = noCounts()
  const keptRows = new Set(kept.map(([row]) => row))
  const countPart = (part: number): void => {
    const done = access.view.reads.imports.part(uid, part)?.done ?? '[]'
    for (const record of parseUndoRecords(done)) {
      const counted = keptRows.has(record.row) ? null : effectOf(record)
      if (counted !== null) addCount(counts, ...counted)
    }
  }
  await visitInSlices(access, Array.from({ length: partCount }).keys(), countPart, 1)
  return counts
}

export async function stayingRowsOf(
  access: Access,
  { uid }: Import,
  kept: readonly KeptRow[],
): Promise<StayingRow[]> {
  const rows: StayingRow[] = []
  const addRow = ([row, why]: KeptRow): void => {
    const part = access.view.reads.imports.part(uid, Math.floor(row / PART_ROWS))
    const planned = part === null ? undefined : unpackRows(part.rows)[row % PART_ROWS]
    rows.push({ subject: planned?.value ?? '', why })
  }
  await visitInSlices(access, kept, addRow, 1)
  return rows
}

/** @returns null for an import reservation or a hold, which is no row of the file's own */
function effectOf(record: UndoRecord): [Effect, kind: string] | null {
  if ('marked' in record) return ['reverted', record.marked.kind]
  if ('resized' in record) return ['reverted', 'network']
  if ('cleared' in record) return ['restored', 'allocation']
  if ('removed' in record) return ['restored', record.removed]
  if ('released' in record) return ['restored', 'allocation']
  if ('deleted' in record) return ['restored', 'record']
  if ('back' in record) {
    const [name = ''] = record.back.type.split('.')
    return ['reverted', KINDS[name] ?? name]
  }
  const { made, took = [] } = record
  const hasPredecessor = took.some(taken => isPredecessor(taken) && taken.kind !== 'own-hold')
  if (hasPredecessor) return ['reverted', made]
  return made === 'kept' || made === 'hold' ? null : [removalOf(made), made]
}
