// Prints the rows of an import, with its notes and what it leaves behind.
import type { Answer, Client } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import type { ProcessIo } from '../../context.js'
import { type Column, isHumanReadable, type Output, showList } from '../../output/output.js'
import type { Paint } from '../../output/terminal.js'
import { leftBehindText } from '../dhcp/left-behind.js'
import { keptText, readKept } from './import-kept.js'
import { type Import, unreadLineText } from './import-run.js'
import type { Run } from './import-source.js'
import { UPLOAD_TIMEOUT_MS } from './import-upload.js'
import { plainSentence } from './import-wording.js'

export const ROWS_PATH = '/api/v1/imports/{id}/rows'
/** Row limit for table output; other formats include every row. */
export const SHOWN_ROWS_MAX = 200

export type Row = Answer<'GET', typeof ROWS_PATH>[number]

const COLOURS: Readonly<Record<Row['result'], keyof Paint | null>> = {
  add: 'good',
  change: 'good',
  same: 'faint',
  'left-out': 'faint',
  refused: 'bad',
  missing: null,
  remove: 'bad',
}

export const columns: readonly Column<Row>[] = [
  { title: 'ROW', value: row => row.row },
  { title: 'SHEET', value: row => row.sheet, wide: true, text: true },
  {
    title: 'RESULT',
    value: row => row.result,
    colour: ({ result }) => COLOURS[result],
  },
  { title: 'TYPE', value: row => row.type },
  { title: 'VALUE', value: row => row.value },
  { title: 'REASON', value: row => row.reason, text: true },
]

/** A missing or removed entry has no row in the listing. */
export const sourceColumns: readonly Column<Row>[] = columns.map(column =>
  column.title === 'ROW' ? { ...column, value: row => row.row || null, wide: true } : column,
)

/** In a DHCP server's configuration or a zone file, a row's sheet is the included file. A copy has no lines. */
function columnsFor(
  kind: string,
  { hasSheets, isHuman }: { readonly hasSheets: boolean; readonly isHuman: boolean },
): readonly Column<Row>[] {
  if (kind === 'copy' && isHuman) return columns.filter(({ title }) => title !== 'ROW')
  if (!hasSheets) return columns
  const hasIncludes = /^(?:dhcpd|dnsmasq|kea|zone-file)/.test(kind)
  if (!hasIncludes && !isHuman) return columns
  const title = hasIncludes ? 'FILE' : 'SHEET'
  return columns.map(column => (column.title === 'SHEET' ? { title, value: column.value } : column))
}

export async function readLeftBehind(client: Client, { id, left_behind: count }: Import) {
  return count > 0 ? client.fetchAllPages('/api/v1/imports/{id}/left-behind', {}, { id }) : []
}

/** @param run the response that the import came with, if it was just uploaded for a source */
export async function showRows(
  client: Client,
  io: ProcessIo,
  output: Output,
  shown: Import,
  run: Run | null = null,
) {
  const { id, kind, summary, notes, unread_lines, source } = shown
  const isHuman = isHumanReadable(output)
  const rows = isHuman
    ? await previewRows(client, shown)
    : await client.call({
        method: 'GET',
        path: ROWS_PATH,
        params: { id },
        timeoutMs: UPLOAD_TIMEOUT_MS,
      })
  const hasSheets = rows.some(({ sheet }) => sheet !== null)
  const kept_addresses = await readKept(client, shown, isHuman)
  if (isHuman) output.write(keptText(shown, kept_addresses))
  const left_behind = await readLeftBehind(client, shown)
  const ofSource = source ? { source, differs: run?.differs, import_id: id } : {}
  const usualColumns = source ? sourceColumns : columnsFor(kind, { hasSheets, isHuman })
  await showList(output, {
    answer: { kind, summary, notes, unread_lines, rows, left_behind, kept_addresses, ...ofSource },
    rows: isHuman ? rows.map(withPlainReason) : rows,
    rowsField: 'rows',
    columns: output.choice === null ? usualColumns : columns,
    emptyText: 'Nothing in the file is new.',
  })
  if (output.format === 'csv')
    io.stderr(keptText(shown, kept_addresses) + leftBehindText(left_behind))
  if (!isHuman) return
  const hiddenCount = notableCount(summary) - rows.length
  if (hiddenCount > 0) output.write(`… and ${hiddenCount} more rows; -o csv shows all.\n`)
  output.write(notesText(shown))
  showUnread(output, shown)
  if (left_behind.length > 0) output.write(`\n${leftBehindText(left_behind)}`)
  output.write(source ? summaryLine(source, inSourceOrder(summary)) : summaryLine(kind, summary))
}

/** A run that changes nothing stores no import, so its response has the rows. */
export async function showRunWithoutImport(io: ProcessIo, output: Output, run: Run) {
  const { source, differs, summary, notes, unread_lines } = run
  const isHuman = isHumanReadable(output)
  const rows = isHuman ? mostNotable(run.rows).map(withPlainReason) : run.rows
  await showList(output, {
    answer: { summary, notes, unread_lines, rows, source, differs, import_id: null },
    rows,
    rowsField: 'rows',
    columns: output.choice === null ? sourceColumns : columns,
    emptyText: 'Nothing has changed.',
  })
  const hiddenCount = notableCount(summary) - rows.length
  const hiddenText = hiddenCount > 0 ? `… and ${hiddenCount} more rows.\n` : ''
  // These rows lack the unchanged ones, whose unreadable values only the notes report. CSV has no place for notes.
  if (!isHuman) return io.stderr(hiddenText + (output.format === 'csv' ? notesText(run) : ''))
  output.write(hiddenText + notesText(run))
  showUnread(output, run)
  output.write(summaryLine(source, inSourceOrder(summary)))
}

function mostNotable(rows: readonly Row[]): readonly Row[] {
  return rows.length <= SHOWN_ROWS_MAX ? rows : byPriority(rows)
}

/** The rows that a long table shows. */
function byPriority(rows: readonly Row[]): Row[] {
  const sorted = RESULTS_BY_PRIORITY.flatMap(result => rows.filter(row => row.result === result))
  const isUrgent = (row: Row): boolean => row.result === 'refused' || hasWarning(row)
  const others = sorted.filter(row => !isUrgent(row))
  return [...sorted.filter(isUrgent), ...others].slice(0, SHOWN_ROWS_MAX)
}

/** The number of rows whose result is not `same`. */
function notableCount(summary: Import['summary']): number {
  return RESULTS_BY_PRIORITY.reduce((sum, result) => sum + (summary[result] ?? 0), 0)
}

function notesText({ notes, note_parts: parts }: Pick<Import, 'notes' | 'note_parts'>): string {
  return notes
    .map((note, index) => `${escapeControls(plainSentence(note, parts[index]))}\n`)
    .join('')
}

/** Puts what a run does before what it leaves alone. */
function inSourceOrder({
  add,
  change,
  missing,
  remove,
  refused,
  same,
  ...others
}: Import['summary']) {
  return { add, change, missing, remove, refused, ...others, same }
}

function summaryLine(title: string, summary: object): string {
  const counts = Object.entries(summary).filter(([, count]) => count > 0)
  return `${title}: ${counts.map(([name, count]) => `${count} ${name}`).join(', ')}\n`
}

function withPlainReason(row: Row): Row {
  return { ...row, reason: plainSentence(row.reason, row.reason_parts) }
}

function showUnread(
  output: Output,
  { summary: { unread = 0 }, unread_lines: lines }: Pick<Import, 'summary' | 'unread_lines'>,
): void {
  if (unread === 0) return
  output.write('Not imported, though these lines or cells may hold addresses:\n')
  for (const line of lines) output.write(`  ${unreadLineText(line)}\n`)
  if (unread > lines.length) output.write(`  … and ${unread - lines.length} more.\n`)
}

const RESULTS_BY_PRIORITY: readonly Row['result'][] = [
  'refused',
  'remove',
  'missing',
  'change',
  'add',
  'left-out',
]

/** Keeps file order for a short file. For a long one, refused rows come first, and then those with warnings. */
async function previewRows(client: Client, shown: Import): Promise<Row[]> {
  const { id, summary } = shown
  const request = { method: 'GET', path: ROWS_PATH, params: { id } } as const
  if (notableCount(summary) + summary.same <= SHOWN_ROWS_MAX) {
    const all = await client.call(request)
    return all.filter(({ result }) => result !== 'same')
  }
  const rows: Row[] = []
  for (const result of RESULTS_BY_PRIORITY) {
    const limit = Math.min(summary[result] ?? 0, SHOWN_ROWS_MAX - rows.length)
    if (limit > 0) rows.push(...(await client.call({ ...request, query: { result, limit } })))
  }
  const warned = await readWarnedRows(client, shown)
  return byPriority([...rows.filter(row => !hasWarning(row)), ...warned])
}

function hasWarning({ reason_parts: parts }: Row): boolean {
  return parts.some(isWarning)
}

function isWarning({ code }: Row['reason_parts'][number]): boolean {
  return code?.startsWith('warning.') ?? false
}

async function readWarnedRows(client: Client, { id, note_parts: notes }: Import): Promise<Row[]> {
  const hasAny = notes.flat().some(({ code }) => code === 'row-warned')
  return hasAny ? [...(await client.fetchAllPages(ROWS_PATH, { warned: true }, { id }))] : []
}

/** One line for each warning of the import in its current state, for when its rows are not printed. */
export async function readWarningLines(client: Client, stored: Import): Promise<string[]> {
  return (await readWarnedRows(client, stored)).flatMap(({ type, value, reason_parts: parts }) =>
    parts
      .filter(isWarning)
      .map(({ text }) => `${escapeControls(`warning: ${type} ${value}: ${text}.`)}\n`),
  )
}
