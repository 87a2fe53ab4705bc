// Decides which rows of this cluster's own export are planned at all. Each row's stamp is compared with its cells, to
// find the user's edits, and with its object, to find what has changed since the export.
import { type Entry, type EntryField, fieldsByEntryKind, isAsExported } from '../../export/index.js'
import { DEFAULT_VRF_NAME } from '../../ledger/index.js'
import { excerptOf } from '../cells/field-limits.js'
import { type EditedCell, isReformatted } from '../cells/reformatted.js'
import { type Clause, clause, uncoded } from '../clauses/clause.js'
import { PackedRows, RowPacker } from '../packed-rows.js'
import type { Item, ItemRow, OwnRow, ParsedRow, SkippedRow } from '../rows.js'
import { fieldBits } from '../tables/export-row-fields.js'
import { entryFields } from './entry-fields.js'
import type { PlanningState } from './types.js'
import { plannedRow, unchangedVerdict } from './verdict.js'

type RowStamp = NonNullable<OwnRow['stamp']>

const GONE = clause('row-export-gone')
const NOT_EDITED = clause('row-export-not-edited')
const EXPORT_AGAIN = clause('row-export-again')
const NOT_EXPORTED = [clause('row-export-other-entry'), EXPORT_AGAIN]
const NO_VRF = uncoded(
  'it has no VRF, and was not exported from the default one; fill in its vrf, or choose the VRF (--vrf)',
)

/**
 * A row that must not be planned gets its result here, so that it cannot create a VRF or network either.
 * @param vrf that of the rows without one
 * @returns the same rows if none has a stamp. Yields null so that other work can run.
 */
export function* keepEditedRows(
  rows: PackedRows,
  state: PlanningState,
  vrf: string,
): Generator<null, PackedRows> {
  if (!rows.hasStamps) return rows
  const packer = new RowPacker()
  for (const [, row] of rows.all()) {
    packer.add('item' in row && row.item.own ? judge(row, row.item.own, state, vrf) : row)
    yield null
  }
  return new PackedRows(packer.finish())
}

function judge(
  row: ItemRow,
  { stamp, ...own }: OwnRow,
  state: PlanningState,
  vrf: string,
): ParsedRow {
  const { item } = row
  const { kind } = own
  // The user has not seen what a new row may meet, so such a row may only add.
  const asNewRow = (): ItemRow => withOwn(row, { ...own, conflict: NOT_EXPORTED })
  if (stamp === undefined) return asNewRow()
  const lacksVrf = 'vrf' in item && item.vrf === null && item.type !== 'zone'
  if (lacksVrf && !isAsExported(stamp, kind, 'vrf', vrf))
    return vrf === DEFAULT_VRF_NAME ? skipped(row, 'refused', NO_VRF) : asNewRow()

  const stored = state.exportedObject(kind, stamp.id, item)
  const changed = stored === null ? [] : changedFields(stamp, stored.entry)
  const reformatted = new Map<EntryField, Clause>()
  const edited: EntryField[] = []
  for (const { field, ...cell } of stamp.edits) {
    const note = changed.includes(field) ? null : reformattedNote(field, stored?.entry, cell)
    if (note !== null) reformatted.set(field, note)
    else if (field !== 'vrf' || !lacksVrf) edited.push(field)
  }
  const notes = [...reformatted.values()]
  const isKey = (field: EntryField): boolean => isKeyField(item, own, field)
  if (edited.some(isKey)) return asNewRow()

  const change =
    stored === null
      ? GONE
      : changed.length > 0 && clause('row-export-changed', { fields: changed.join(', ') })
  if (edited.length === 0 && change) return skipped(row, 'left-out', NOT_EDITED, change)
  if (edited.length === 0) return skipped(row, notes.length > 0 ? 'left-out' : 'same', ...notes)
  // If only edited fields have changed, the file may have been imported before. The row's comparison then tells.
  const mayBeApplied = stored !== null && changed.every(field => edited.includes(field))
  if (!mayBeApplied) return skipped(row, 'refused', change || GONE, EXPORT_AGAIN)
  if ([...reformatted.keys()].some(isKey))
    return skipped(row, 'refused', ...notes, uncoded('format the cell as text, and correct it'))
  const given = own.given & ~fieldBits(kind, field => reformatted.has(field))
  const guard = change ? { conflict: [change, EXPORT_AGAIN] } : { revision: stored.revision }
  return withOwn({ ...row, notes: [...row.notes, ...notes] }, { ...own, given, ...guard })
}

function changedFields(stamp: RowStamp, entry: Entry): EntryField[] {
  const kind = entry.entry
  return fieldsByEntryKind[kind].filter(field => !isAsExported(stamp, kind, field, entry[field]))
}

/** @returns null if the cell is a real edit of the entry */
function reformattedNote(
  field: EntryField,
  entry: Entry | undefined,
  cell: EditedCell,
): Clause | null {
  const stored = entry?.[field]
  if (typeof stored !== 'string' || !isReformatted(stored, cell)) return null
  return clause('row-export-reformatted', { field, stored, imported: excerptOf(cell.text) })
}

/** Whether another value in this field makes the row describe another object. */
function isKeyField({ type }: Item, { kind }: OwnRow, field: EntryField): boolean {
  const { rules } = entryFields[type === 'ip-pool' ? type : kind]
  return field !== 'ttl' && Reflect.get(rules, field) === 'key'
}

function withOwn(row: ItemRow, own: OwnRow): ItemRow {
  return { ...row, item: { ...row.item, own } }
}

function skipped(parsed: ItemRow, result: SkippedRow['result'], ...reason: Clause[]): ParsedRow {
  const { row, sheet, type, value, cells } = plannedRow(parsed, unchangedVerdict())
  return { row, sheet, type, value, cells, result, reason }
}
