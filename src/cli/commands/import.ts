// ipam import: previews a file's changes and applies them after confirmation, or undoes an import.
import { setTimeout as wait } from 'node:timers/promises'
import { Command, Option } from 'commander'
import { type Answer, type Client, RefusedError } from '../../client/index.js'
import { chooseColumns } from '../columns.js'
import { caForOthers } from '../connection.js'
import { contextOf, type ProcessIo, withColumnsOption } from '../context.js'
import { CommandError, exitCodes, UsageError } from '../errors.js'
import { readNetBox } from '../netbox.js'
import { type Column, formatCell, isHumanReadable, type Output, showList } from '../output.js'
import { promptLine } from '../password.js'
import { freeKept, keptText, readKept } from './import-kept.js'
import {
  readSource,
  UPLOAD_TIMEOUT_MS,
  type UploadOptions,
  unlistedFilesText,
  upload,
} from './import-upload.js'
import { leftBehindText } from './left-behind.js'

const ROWS_PATH = '/api/v1/imports/{id}/rows'
const POLL_MS = 200
/** Row limit for table output; other formats include every row. */
const SHOWN_ROWS_MAX = 200
const PROGRESS_BAR_WIDTH = 30

type Import = Answer<'GET', '/api/v1/imports/{id}'>
type Row = Answer<'GET', typeof ROWS_PATH>[number]
type Options = UploadOptions & {
  readonly dryRun?: boolean
  readonly yes?: boolean
  readonly undo?: string
  readonly free?: string
  readonly fromNetbox?: string
  readonly token?: string
}

const columns: readonly Column<Row>[] = [
  { title: 'ROW', value: row => row.row },
  { title: 'SHEET', value: row => row.sheet, wide: true, text: true },
  {
    title: 'RESULT',
    value: row => row.result,
    colour: ({ result }) =>
      result === 'refused' ? 'bad' : result === 'add' || result === 'change' ? 'good' : 'faint',
  },
  { title: 'TYPE', value: row => row.type },
  { title: 'VALUE', value: row => row.value },
  { title: 'REASON', value: row => row.reason, text: true },
]

/** In a DHCP server's configuration or a zone file, a row's sheet is the included file. */
function columnsWithSheet(kind: string, isHuman: boolean): readonly Column<Row>[] {
  const hasIncludes = /^(?:dhcpd|dnsmasq|kea|zone-file)/.test(kind)
  if (!hasIncludes && !isHuman) return columns
  const title = hasIncludes ? 'FILE' : 'SHEET'
  return columns.map(column => (column.title === 'SHEET' ? { title, value: column.value } : column))
}

export function importCommand(io: ProcessIo): Command {
  const command = withColumnsOption(new Command('import'))
    .argument('[file]', 'CSV, XLSX, XLS, or a file written by another program')
    .option(
      '--from-netbox <url>',
      'read a running NetBox instead of a file; --token is then the NetBox token, and the ipam token comes from ipam login or IPAM_API_TOKEN',
    )
    .option('--dry-run', 'only show what would be done')
    .option('-y, --yes', 'import without asking')
    .option('--vrf <name>', 'VRF for rows that do not name one (default: default)')
    .addOption(
      new Option(
        '--existing <how>',
        'if an entry exists and differs: fill its empty fields (default), overwrite it, or keep it',
      ).choices(['fill', 'overwrite', 'keep']),
    )
    .option(
      '--clear-empty',
      'with --existing overwrite, in our own format: an empty cell clears its field',
    )
    .option(
      '--column <header=meaning>',
      'what a column is: hostname, owner, field (a custom field), none …; may be repeated',
      (mapping: string, previous: readonly string[]) => [...previous, mapping],
      [],
    )
    .option('--outside', 'import addresses that have no mask and lie in no network without one')
    .option('--zones', 'create the zone of a DNS zone file, and import its records')
    .option('--origin <zone>', "the name of a zone file's zone, if the file does not say it")
    .option(
      '--old-server <address/length>',
      'for dnsmasq: an address of the machine that it ran on, such as 10.0.0.1/24 or eth1=10.0.0.1/24; may be repeated',
      (address: string, previous?: string) => (previous ? `${previous},${address}` : address),
    )
    .option(
      '--root <folder>',
      "also follow includes under this folder: a copy of the old machine's tree, or / on that machine",
    )
    .option('--leases', "also import a DHCP server's current leases")
    .addOption(
      new Option('--day-order <order>', 'how to read dates such as 5/4/2030').choices([
        'day-first',
        'month-first',
      ]),
    )
    .option('--encoding <name>', 'such as windows-1252, if it was guessed wrong')
    .option('--undo <id>', 'undo the import with this id')
    .addOption(
      new Option('--free <id>', 'free the addresses that this import keeps').conflicts('undo'),
    )
  return command.action(async (file: string | undefined, options: Options) => {
    const { fromNetbox: url, token = null } = options
    // With --from-netbox, --token is NetBox's token and must not be sent to the ipam server.
    if (url !== undefined) command.setOptionValue('token', undefined)
    const { client, output, ...connection } = contextOf(command, io)
    // With --yes the rows are printed last, which is too late to refuse a column.
    if (output.choice !== null)
      chooseColumns(output.choice, [{} as never], isHumanReadable(output) ? columns : [])
    if (options.undo !== undefined) {
      await undoImport(client, io, output, options.undo)
      return
    }
    if (options.free !== undefined) return freeKept(client, output, options.free)
    if ((file === undefined) === (url === undefined))
      throw new UsageError('name a file, or --from-netbox, or an import with --undo')
    const source =
      url === undefined
        ? await readSource(file ?? '', options, io)
        : await readNetBox({ url, token, ca: await caForOthers(connection) }, text =>
            showStatus(io, text),
          )
    const planned = await upload(client, source, options, io)
    io.stderr(unlistedFilesText(source, output.format === 'csv' ? [] : planned.note_parts))
    const isPreview = options.dryRun === true
    const showsPlan = options.yes !== true || isPreview || planned.steps === 0
    if (showsPlan) await showRows(client, io, output, planned)
    // A corrected file may change nothing but the list that the take-over shows.
    if (!isPreview && planned.steps === 0 && planned.configures_dhcp)
      await runToCompletion(client, io, planned.id, 'apply')
    const hasWork = !isPreview && planned.steps > 0
    if (hasWork && (options.yes === true || (await confirm(io, planned.steps)))) {
      const applied = await runToCompletion(client, io, planned.id, 'apply')
      const hasNewRefusals = applied.summary.refused > planned.summary.refused
      if (!showsPlan || (hasNewRefusals && isHumanReadable(output)))
        await showRows(client, io, output, applied)
      else if (applied.left_behind > planned.left_behind)
        io.stderr(
          leftBehindText((await readLeftBehind(client, applied)).slice(planned.left_behind)),
        )
      if (isHumanReadable(output))
        output.write(`Imported; to undo: ipam import --undo ${applied.id}\n`)
      throwIfIncomplete(applied)
    } else throwIfIncomplete(planned)
  })
}

async function undoImport(
  client: Client,
  io: ProcessIo,
  output: Output,
  id: string,
): Promise<void> {
  const undone = await runToCompletion(client, io, id, 'undo')
  const { kept } = undone
  if (!isHumanReadable(output)) await showRows(client, io, output, undone)
  else if (kept === 0) output.write('The import was undone.\n')
  else output.write(`${await stayingText(client, id)}The rest was undone.\n`)
  if (kept > 0)
    throw new CommandError(
      `${kept} ${kept === 1 ? 'thing stays' : 'things stay'}`,
      exitCodes.refused,
    )
}

/** A server of an earlier release does not know the filter. */
async function stayingText(client: Client, id: string): Promise<string> {
  const query = { stayed: true, limit: SHOWN_ROWS_MAX }
  const rows = await client
    .call({ method: 'GET', path: ROWS_PATH, params: { id }, query })
    .catch(error => {
      if (error instanceof RefusedError && error.status === 400) return []
      throw error
    })
  return rows
    .filter(({ reason_parts: parts }) => parts?.[0]?.code === 'row-stays')
    .map(({ type, value, reason }) => `${type} ${formatCell(value)}: ${formatCell(reason)}\n`)
    .join('')
}

/** A server of an earlier release has neither the count nor the list. */
async function readLeftBehind(client: Client, { id, left_behind: count }: Import) {
  return count > 0 ? client.fetchAllPages('/api/v1/imports/{id}/left-behind', {}, { id }) : []
}

async function showRows(client: Client, io: ProcessIo, output: Output, shown: Import) {
  const { id, kind, summary, notes, unread_lines } = shown
  const isHuman = isHumanReadable(output)
  const rows = isHuman
    ? await previewRows(client, id, summary)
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
  await showList(output, {
    answer: { kind, summary, notes, unread_lines, rows, left_behind, kept_addresses },
    rows,
    rowsField: 'rows',
    columns: hasSheets && output.choice === null ? columnsWithSheet(kind, isHuman) : columns,
    emptyText: 'Nothing in the file is new.',
  })
  if (output.format === 'csv')
    io.stderr(keptText(shown, kept_addresses) + leftBehindText(left_behind))
  if (!isHuman) return
  const hiddenCount = RESULTS_BY_PRIORITY.reduce(
    (sum, result) => sum + summary[result],
    -rows.length,
  )
  if (hiddenCount > 0) output.write(`… and ${hiddenCount} more rows; -o csv shows all.\n`)
  for (const note of notes) output.write(`${note}\n`)
  showUnread(output, shown)
  if (left_behind.length > 0) output.write(`\n${leftBehindText(left_behind)}`)
  const counts = Object.entries(summary).filter(([, count]) => count !== 0)
  output.write(`${kind}: ${counts.map(([name, count]) => `${count} ${name}`).join(', ')}\n`)
}

/** A server of an earlier release sends no `unread_lines`. */
function showUnread(
  output: Output,
  { summary: { unread = 0 }, unread_lines: lines }: Import,
): void {
  if (unread === 0) return
  output.write('Not imported, though these lines or cells may hold addresses:\n')
  for (const { row, sheet, text } of lines) {
    const place = [sheet, row === null ? null : `line ${row}`].filter(Boolean).join(', ')
    output.write(`  ${place === '' ? '' : `${place}: `}${text}\n`)
  }
  if (unread > lines.length) output.write(`  … and ${unread - lines.length} more.\n`)
}

const RESULTS_BY_PRIORITY: readonly Row['result'][] = ['refused', 'change', 'add', 'left-out']

/** Keeps file order for a short file. For a long one, refused rows come first. */
async function previewRows(client: Client, id: string, summary: Import['summary']): Promise<Row[]> {
  const request = { method: 'GET', path: ROWS_PATH, params: { id } } as const
  if (
    RESULTS_BY_PRIORITY.reduce((sum, result) => sum + summary[result], summary.same) <=
    SHOWN_ROWS_MAX
  ) {
    const all = await client.call(request)
    return all.filter(({ result }) => result !== 'same')
  }
  const rows: Row[] = []
  for (const result of RESULTS_BY_PRIORITY) {
    const limit = Math.min(summary[result], SHOWN_ROWS_MAX - rows.length)
    if (limit > 0) rows.push(...(await client.call({ ...request, query: { result, limit } })))
  }
  return rows
}

async function confirm(io: ProcessIo, steps: number): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(
      'nothing was written: --yes imports without asking, --dry-run only previews',
    )
  const answer = await promptLine(io, `Make ${steps} changes? yes or no`, 'no')
  return /^y(es)?$/i.test(answer)
}

/** Starts the apply or undo and polls until it finishes, even across leader changes. */
async function runToCompletion(
  client: Client,
  io: ProcessIo,
  id: string,
  action: 'apply' | 'undo',
): Promise<Import> {
  const path = '/api/v1/imports/{id}'
  const params = { id }
  let current = await client.call({ method: 'POST', path: `${path}/${action}` as const, params })
  const total = action === 'apply' ? current.steps : current.made
  while (RUNNING_STATES.has(current.state)) {
    showProgress(io, action === 'apply' ? current.done : total - current.made, total)
    await wait(POLL_MS)
    current = await client.call({ method: 'GET', path, params })
  }
  showStatus(io, '')
  return current
}

const RUNNING_STATES: ReadonlySet<string> = new Set(['applying', 'undoing'])

function showProgress(io: ProcessIo, done: number, steps: number): void {
  const filled = Math.floor((done / Math.max(1, steps)) * PROGRESS_BAR_WIDTH)
  showStatus(io, `[${'#'.repeat(filled).padEnd(PROGRESS_BAR_WIDTH)}] ${done} of ${steps} `)
}

/** Overwrites the status line, if stderr is a terminal. */
function showStatus({ isTerminal, stderr }: ProcessIo, text: string): void {
  if (isTerminal) stderr(`\r\u001b[K${text}`)
}

/** @throws CommandError if the import stopped early or any row was refused */
function throwIfIncomplete({ id, state, summary, done, steps }: Import): void {
  if (state === 'stopped')
    throw new CommandError(
      `import ${id} stopped after ${done} of ${steps} changes, because its user no longer has permission or it met a bug in the server (see ipam cluster status); import the file again`,
      exitCodes.unfinished,
    )
  if (summary.refused > 0)
    throw new CommandError(
      `${summary.refused} ${summary.refused === 1 ? 'row was' : 'rows were'} refused`,
      exitCodes.refused,
    )
}
