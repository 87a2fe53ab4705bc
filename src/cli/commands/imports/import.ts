// ipam import: previews a file's changes and applies them after confirmation, or undoes an import.
import { Command, Option } from 'commander'
import type { Client } from '../../../client/index.js'
import { caForOthers } from '../../connection/connection.js'
import { promptLine } from '../../connection/password.js'
import { contextOf, type ProcessIo, withColumnsOption } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { readNetBox } from '../../netbox.js'
import { chooseColumns } from '../../output/columns.js'
import { formatCell, isHumanReadable, type Output } from '../../output/output.js'
import { leftBehindText } from '../dhcp/left-behind.js'
import { differenceError, previewDiffers } from './import-check.js'
import { previewFree, previewUndo } from './import-dry-run.js'
import { freeKept, stayingReservationsNote } from './import-kept.js'
import {
  columns,
  ROWS_PATH,
  readLeftBehind,
  readWarningLines,
  SHOWN_ROWS_MAX,
  showRows,
  showRunWithoutImport,
} from './import-rows.js'
import {
  type Import,
  isPartlyRead,
  runToCompletion,
  showStatus,
  throwIfFaulty,
  throwIfIncomplete,
} from './import-run.js'
import {
  type Run,
  requireSourceForItsOptions,
  type SourceOptions,
  startRun,
  withSourceOptions,
} from './import-source.js'
import { readSource, type UploadOptions, unlistedFilesText, upload } from './import-upload.js'
import { plainSentence } from './import-wording.js'
import { entriesText } from './source-support.js'

type Options = UploadOptions &
  SourceOptions & {
    readonly check?: boolean
    readonly dryRun?: boolean
    readonly yes?: boolean
    readonly undo?: string
    readonly apply?: string
    readonly free?: string
    readonly fromNetbox?: string
    readonly token?: string
  }

export function importCommand(io: ProcessIo): Command {
  const command = withColumnsOption(new Command('import'))
    .argument(
      '[file...]',
      'CSV, XLSX, XLS, or a file written by another program; several files form one listing',
    )
    .option(
      '--from-netbox <url>',
      'read a running NetBox instead of a file; --token is then the NetBox token, and the ipam token comes from ipam login or IPAM_API_TOKEN',
    )
    .option('--dry-run', 'show what would happen, and change nothing')
    .addOption(
      new Option(
        '--check',
        'like --dry-run, but exit with 5 if the address plan differs from the file',
      ).conflicts(['undo', 'free', 'apply']),
    )
    .option('-y, --yes', 'import without prompting for confirmation')
    .option('--vrf <name>', 'VRF for rows that do not name one (default: default)')
    .addOption(
      new Option(
        '--existing <how>',
        'if an entry exists and differs: fill its empty fields (default), overwrite it, or keep it',
      ).choices(['fill', 'overwrite', 'keep']),
    )
    .option(
      '--restore',
      'restore from an export: also undo what has changed since, and bring back released entries; --existing then defaults to overwrite',
    )
    .option(
      '--clear-empty',
      'with --existing overwrite, clear the fields whose cells are empty; applies only to the format of ipam export',
    )
    .option(
      '--column <header=meaning>',
      'map a column to hostname, owner, field (a custom field), none, etc. (repeatable)',
      (mapping: string, previous: readonly string[]) => [...previous, mapping],
      [],
    )
    .option(
      '--outside',
      'if an address has no mask and is in no network, import it without a network',
    )
    .option('--zones', 'create the zone of a DNS zone file, and import its records')
    .option('--origin <zone>', 'name of the zone, if the zone file does not specify it')
    .option(
      '--old-server <address/length>',
      'for dnsmasq: an address of the old server, such as 10.0.0.1/24 or eth1=10.0.0.1/24 (repeatable)',
      (address: string, previous?: string) => (previous ? `${previous},${address}` : address),
    )
    .option(
      '--root <folder>',
      "also follow includes under this directory: a copy of the old server's file system, or / on that server",
    )
    .option(
      '--leases',
      "import a DHCP server's current leases (default, except in most runs of a source)",
    )
    .option('--no-leases', "skip a DHCP server's leases")
    .addOption(
      new Option('--day-order <order>', 'how to read dates such as 5/4/2030').choices([
        'day-first',
        'month-first',
      ]),
    )
    .option('--encoding <name>', 'character encoding, such as windows-1252 (default: detected)')
    .option('--undo <id>', 'undo the import with this id')
    .addOption(
      new Option(
        '--free <id>',
        'free the import reservations of this import: addresses that its file mentioned but did not allocate',
      ).conflicts('undo'),
    )
    .addOption(
      new Option(
        '--apply <id>',
        'apply the previewed import or copy with this id, or finish one that stopped',
      ).conflicts(['undo', 'free', 'dryRun']),
    )
  return withSourceOptions(command).action(async (files: readonly string[], options: Options) => {
    const { fromNetbox: url, token = null } = options
    // With --from-netbox, --token is NetBox's token and must not be sent to the ipam server.
    if (url !== undefined) command.setOptionValue('token', undefined)
    const { client, output, ...connection } = contextOf(command, io)
    // With --yes the rows are printed last, which is too late to refuse a column.
    if (output.choice !== null)
      chooseColumns(output.choice, [{} as never], isHumanReadable(output) ? columns : [])
    const { undo, apply, free } = options
    const isPreview = options.dryRun === true || options.check === true
    if (files.length > 0 && (undo ?? apply ?? free) !== undefined)
      io.stderr('warning: the file is ignored with --undo, --apply and --free\n')
    if (undo !== undefined)
      return isPreview ? previewUndo(client, output, undo) : undoImport(client, io, output, undo)
    if (apply !== undefined) return applyImport(client, io, output, apply)
    if (free !== undefined)
      return isPreview ? previewFree(client, output, free) : freeKept(client, output, free)
    if ((files.length === 0) === (url === undefined))
      throw new UsageError('name a file, or --from-netbox, or an import with --undo')
    requireSourceForItsOptions(options)
    const listing =
      url === undefined
        ? await readSource(files, options, io)
        : await readNetBox({ url, token, ca: await caForOthers(connection) }, text =>
            showStatus(io, text),
          )
    const { source: name } = options
    // With --dry-run, the preview is stored as usual, so that it can be applied.
    const isCheck = options.check === true && options.dryRun !== true
    const run =
      name === undefined
        ? null
        : await startRun(client, listing, options, { name, isPreview, isCheck })
    const planned = run === null ? await upload(client, listing, options) : run.import
    const noteParts = (planned ?? run)?.note_parts
    io.stderr(unlistedFilesText(listing, output.format === 'csv' ? [] : noteParts))
    if (planned !== null)
      await showAndApply({ client, io, output }, planned, { run, isPreview, yes: options.yes })
    else if (run !== null) {
      await showRunWithoutImport(io, output, run)
      throwIfFaulty(run)
    }
    if (options.check !== true) return
    if (run?.differs ?? (planned !== null && (await previewDiffers(client, planned))))
      throw differenceError()
  })
}

type Terms = {
  /** null if the import has no source. */
  readonly run: Run | null
  readonly isPreview: boolean
  readonly yes: boolean | undefined
}

async function showAndApply(
  {
    client,
    io,
    output,
  }: { readonly client: Client; readonly io: ProcessIo; readonly output: Output },
  planned: Import,
  { run, isPreview, yes = false }: Terms,
): Promise<void> {
  const showsPlan = !yes || isPreview || planned.steps === 0
  if (showsPlan) await showRows(client, io, output, planned, run)
  // A corrected file may change nothing but the list that the take-over shows.
  if (!isPreview && planned.steps === 0 && planned.configures_dhcp)
    await runToCompletion(client, io, planned.id, 'apply')
  const hasWork = !isPreview && planned.steps > 0
  if (!hasWork || !(yes || (await confirm(io, planned)))) return throwIfIncomplete(planned)
  const shownWarnings = showsPlan ? await readWarningLines(client, planned) : []
  const applied = await runToCompletion(client, io, planned.id, 'apply')
  const hasNewRefusals = applied.summary.refused > planned.summary.refused
  if (!showsPlan || (hasNewRefusals && isHumanReadable(output)))
    await showRows(client, io, output, applied, run)
  else {
    const warnings = await readWarningLines(client, applied)
    io.stderr(warnings.filter(line => !shownWarnings.includes(line)).join(''))
    if (applied.left_behind > planned.left_behind)
      io.stderr(leftBehindText((await readLeftBehind(client, applied)).slice(planned.left_behind)))
  }
  if (isHumanReadable(output)) output.write(`Imported; to undo: ipam import --undo ${applied.id}\n`)
  throwIfIncomplete(applied)
}

async function applyImport(
  client: Client,
  io: ProcessIo,
  output: Output,
  id: string,
): Promise<void> {
  const applied = await runToCompletion(client, io, id, 'apply')
  if (!isHumanReadable(output) || applied.summary.refused > 0 || isPartlyRead(applied))
    await showRows(client, io, output, applied)
  else io.stderr((await readWarningLines(client, applied)).join(''))
  if (isHumanReadable(output) && applied.state === 'applied')
    output.write(`Imported; to undo: ipam import --undo ${id}\n`)
  throwIfIncomplete(applied)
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
  if (isHumanReadable(output)) io.stderr((await readWarningLines(client, undone)).join(''))
  if (kept > 0)
    throw new CommandError(
      `${kept} imported ${kept === 1 ? 'object' : 'objects'} could not be reverted`,
      exitCodes.refused,
    )
}

async function stayingText(client: Client, id: string): Promise<string> {
  const query = { stayed: true }
  const rows = await client.call({ method: 'GET', path: ROWS_PATH, params: { id }, query })
  const note = stayingReservationsNote(id, rows)
  return rows
    .filter(({ reason_parts: parts }) => parts[0]?.code === 'row-stays')
    .slice(0, SHOWN_ROWS_MAX)
    .map(
      row =>
        `${row.type} ${formatCell(row.value)}: ${formatCell(plainSentence(row.reason, row.reason_parts))}\n`,
    )
    .concat(note === null ? [] : `${note}\n`)
    .join('')
}

async function confirm(io: ProcessIo, { steps, summary }: Import): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(
      'nothing was written: --yes imports without asking, --dry-run only previews',
    )
  const removal = summary.remove ? `, including the removal of ${entriesText(summary.remove)}` : ''
  const answer = await promptLine(io, `Make ${steps} changes${removal}? yes or no`, 'no')
  return /^y(es)?$/i.test(answer)
}
