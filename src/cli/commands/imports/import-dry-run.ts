// Previews `ipam import --undo` and `--free`. They send only GET requests, so no server of any release writes.
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { counted } from '../../confirm.js'
import { CommandError, exitCodes } from '../../errors.js'
import {
  type Column,
  formatCell,
  isHumanReadable,
  type Output,
  showList,
} from '../../output/output.js'
import { withRangesJoined } from '../addresses/reservation-ranges.js'
import { stayingReservationsNote } from './import-kept.js'
import { columns, ROWS_PATH, type Row, SHOWN_ROWS_MAX, sourceColumns } from './import-rows.js'
import type { Import } from './import-run.js'
import { UPLOAD_TIMEOUT_MS } from './import-upload.js'
import { plainSentence } from './import-wording.js'

const UNDOABLE_STATES: readonly string[] = ['applied', 'stopped', 'undoing', 'undone']

const undoColumnsOf = ({ source }: Import): readonly Column<Row>[] => [
  { title: 'UNDO', value: row => (row.result === 'add' ? 'remove' : 'restore') },
  ...(source ? sourceColumns : columns).filter(
    ({ title }) => title !== 'RESULT' && title !== 'REASON',
  ),
]

const keptColumns: readonly Column<Api.Reservation>[] = [
  { title: 'ID', value: row => row.id },
  { title: 'IP', value: row => row.ip },
  { title: 'REASON', value: row => row.reason, text: true },
]

/** Lists what the import added or changed. @throws CommandError if it cannot be undone in its current state */
export async function previewUndo(client: Client, output: Output, id: string): Promise<void> {
  const stored = await readImport(client, id)
  const { kind, state, summary, made } = stored
  if (!UNDOABLE_STATES.includes(state))
    throw new CommandError(`import ${id} cannot be undone while it is ${state}`, exitCodes.refused)
  const affected = made === 0 ? [] : await readAffectedRows(client, output, stored)
  const staying = made === 0 ? [] : await readStayingRows(client, id)
  const stayingKeys = new Set(staying?.map(keyOf))
  const rows = affected.filter(row => !stayingKeys.has(keyOf(row)))
  await showList(output, {
    answer: { dry_run: true, kind, state, summary, rows, staying },
    rows,
    rowsField: 'rows',
    columns: output.choice === null ? undoColumnsOf(stored) : columns,
    emptyText: staying?.length ? 'Rows that would stay:' : `Import ${id} has no rows left to undo.`,
  })
  if (!isHumanReadable(output)) return
  const notes = made === 0 ? [] : undoNotes(stored, rows.length, staying)
  output.write([...notes, 'Nothing was changed.\n'].join('\n'))
}

async function readAffectedRows(
  client: Client,
  output: Output,
  { id, summary }: Import,
): Promise<Row[]> {
  const read = (result: Row['result']): Promise<readonly Row[]> => {
    if (!isHumanReadable(output)) return client.fetchAllPages(ROWS_PATH, { result }, { id })
    const query = { result, limit: SHOWN_ROWS_MAX }
    return client.call({ method: 'GET', path: ROWS_PATH, params: { id }, query })
  }
  const removed = summary.remove ? await read('remove') : []
  return [...(await read('add')), ...(await read('change')), ...removed]
}

/** @returns null if the server cannot tell, because it is busy or short of disk space */
function readStayingRows(client: Client, id: string): Promise<readonly Row[] | null> {
  // Without a limit, all rows arrive in one response. Each page would rehearse the undo again.
  const query = { would_stay: true }
  return client
    .call({ method: 'GET', path: ROWS_PATH, params: { id }, query, timeoutMs: UPLOAD_TIMEOUT_MS })
    .catch(error => {
      if (error instanceof RefusedError && [429, 507].includes(error.status)) return null
      throw error
    })
}

function keyOf({ sheet, row, type, value }: Row): string {
  return JSON.stringify([sheet, row, type, value])
}

function stayingLine({ type, value, reason, reason_parts: parts }: Row): string {
  return `${type} ${formatCell(value)}: ${formatCell(plainSentence(reason, parts))}`
}

function undoNotes(stored: Import, shownCount: number, staying: readonly Row[] | null): string[] {
  const { add, change, remove = 0, missing = 0 } = stored.summary
  const undoneCount = add + change + remove - (staying?.length ?? 0)
  const hiddenCount = undoneCount - shownCount
  const notes = hiddenCount > 0 ? [`… and ${hiddenCount} more rows; -o csv shows all.`] : []
  if (staying === null)
    notes.push(
      `This would undo up to ${counted(add, 'addition')} and ${counted(change + remove, 'change')}.`,
      'Anything changed or used since the import would stay; the server could not check for that.',
    )
  else {
    notes.push(...staying.slice(0, SHOWN_ROWS_MAX).map(stayingLine))
    if (staying.length > SHOWN_ROWS_MAX) notes.push('… and more rows that stay; --json shows all.')
    notes.push(
      `This would undo ${counted(undoneCount, 'row')}, and leave ${staying.length} in place.`,
    )
  }
  if (missing > 0) notes.push('Entries that this run marked as missing would lose that mark.')
  if (stored.kept_addresses > 0) notes.push(reservationsNote(stored.id, staying))
  if (stored.state !== 'applied')
    notes.push(`The import is ${stored.state}, so some of these rows may not be in effect.`)
  return notes
}

function reservationsNote(id: string, staying: readonly Row[] | null): string {
  if (staying === null)
    return `Import reservations may stay with them. To free them: ipam import --free ${id}`
  const note = stayingReservationsNote(id, staying)
  if (note === null) return 'Any remaining import reservations would be freed.'
  return `${note}\nAny other import reservations would be freed.`
}

/** Lists the addresses that the import still keeps. They outlive its record, so they are read from the reservations. */
export async function previewFree(client: Client, output: Output, id: string): Promise<void> {
  const active = await client.fetchAllPages('/api/v1/reservations')
  const rows = active.filter(row => row.kept && row.reserved_by === `import ${id}`)
  // An unknown id is refused, as it is without --dry-run.
  if (rows.length === 0) await readImport(client, id)
  await showList(
    // --columns names the columns of an import's rows, which this list does not have.
    { ...output, choice: null },
    {
      answer: { dry_run: true, reservations: rows },
      rows: withRangesJoined(output, rows),
      rowsField: 'reservations',
      columns: keptColumns,
      emptyText: `Import ${id} has no import reservations.`,
    },
  )
  if (!isHumanReadable(output)) return
  if (rows.length > 0)
    output.write('This would free these addresses, except any that you may not release.\n')
  output.write('Nothing was changed.\n')
}

function readImport(client: Client, id: string): Promise<Import> {
  return client.call({ method: 'GET', path: '/api/v1/imports/{id}', params: { id } })
}
