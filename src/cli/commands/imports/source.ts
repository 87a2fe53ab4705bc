// ipam source: lists, shows and forgets the named sources of imports.
import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { clusterNowMs } from '../../cluster-time.js'
import {
  type ConfirmOptions,
  checkOf,
  counted,
  mayGoOn,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { type Column, formatFields, isHumanReadable, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { localTime } from '../../output/times.js'
import { SHOWN_ROWS_MAX } from './import-rows.js'
import { entriesText, sourceName } from './source-support.js'

const LIST_PATH = '/api/v1/sources'
const PATH = '/api/v1/sources/{name}'
const ENTRIES_PATH = '/api/v1/sources/{name}/entries'
const UNITS = [
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
  ['second', 1],
] as const

const sourceColumns = (nowMs: number): readonly Column<Api.Source>[] => [
  { title: 'NAME', value: row => row.name },
  { title: 'ENTRIES', value: row => row.entry_count },
  { title: 'MISSING', value: row => row.missing_count },
  { title: 'REFUSED', value: row => row.refused_count },
  {
    title: 'LAST RUN',
    value: row => lastRunText(row, nowMs),
    sortValue: row => row.last_run_at,
    colour: row => (row.overdue ? 'bad' : null),
  },
  {
    title: 'FAILING SINCE',
    value: failingText,
    sortValue: row => row.failing_since,
    colour: () => 'bad',
    sparse: true,
  },
  {
    title: 'EXPECTED',
    value: intervalText,
    sortValue: row => row.expected_interval_seconds,
    sparse: true,
  },
  { title: 'OWNER', value: row => row.owner, wide: true },
  { title: 'FORMAT', value: row => row.format, wide: true },
  { title: 'ACCOUNT', value: row => row.account, wide: true, text: true },
]

const entryColumns: readonly Column<Api.SourceEntry>[] = [
  { title: 'TYPE', value: row => row.type },
  { title: 'VALUE', value: row => row.value },
  { title: 'VRF', value: row => row.vrf, optional: true },
  { title: 'NAME', value: row => row.name, text: true },
  {
    title: 'MISSING SINCE',
    value: row => row.missing_since && localTime(row.missing_since),
    sortValue: row => row.missing_since,
    sparse: true,
  },
  { title: 'ID', value: row => row.id, wide: true },
]

export function sourceCommand(io: ProcessIo): Command {
  return new Command('source')
    .addCommand(listCommand(io))
    .addCommand(showCommand(io))
    .addCommand(forgetCommand(io))
}

function nameArgument() {
  return named('<name>', 'sources', 'as given to ipam import --source').argParser(sourceName)
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description(
    'list sources, with the number of their entries and their last run',
  )
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.fetchAllPages(LIST_PATH)
    const showsAges = isHumanReadable(output) && rows.length > 0
    await showList(output, {
      answer: rows,
      rows,
      columns: sourceColumns(showsAges ? await clusterNowMs(client) : Date.now()),
      emptyText: 'No sources found. To create one: ipam import FILE --source NAME',
    })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('show'))
    .description('show a source and the entries that it owns')
    .addArgument(nameArgument())
    .option('--missing', 'list only the entries that are no longer listed')
  return command.action(async (name: string, { missing }: { readonly missing?: boolean }) => {
    const { client, output } = contextOf(command, io)
    const source = await readSource(client, name)
    const isHuman = isHumanReadable(output)
    const params = { name }
    const query = { missing, limit: SHOWN_ROWS_MAX }
    // Sorting only the first page would hide the rows that belong at the top.
    const entries =
      isHuman && output.sort === null
        ? await client.call({ method: 'GET', path: ENTRIES_PATH, params, query })
        : await spoolPages(client.fetchPages(ENTRIES_PATH, { missing }, params))
    if (isHuman) output.write(`${describe(source, await clusterNowMs(client))}\n\n`)
    await showList(output, {
      answer: { ...source, entries },
      rows: entries,
      rowsField: 'entries',
      columns: entryColumns,
      emptyText: missing ? 'No entry is missing.' : 'The source owns no entries.',
    })
    const hiddenCount = (missing ? source.missing_count : source.entry_count) - entries.length
    if (isHuman && hiddenCount > 0)
      output.write(`… and ${hiddenCount} more entries; -o csv shows all.\n`)
  })
}

function forgetCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('forget')))
    .description('forget a source; its entries are kept, and no longer belong to a source')
    .addArgument(nameArgument())
  return command.action(async (name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const source = await readSource(client, name)
    const entries = entriesText(source.entry_count)
    const preview = async () => ({
      answer: { forgotten: source },
      lines: [
        `This would forget the source ${source.name}, and keep its ${entries}.`,
        'A later import changes or removes them only after it has taken them over with --adopt.',
      ],
    })
    const request = { method: 'DELETE', path: PATH, params: { name } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    const text = `Source ${source.name} forgotten; ${entries} kept.`
    await show(output, { forgotten: source.name }, () => text)
  })
}

function readSource(client: Client, name: string): Promise<Api.Source> {
  return client.call({ method: 'GET', path: PATH, params: { name } })
}

function describe(source: Api.Source, nowMs: number): string {
  return formatFields({
    name: source.name,
    owner: source.owner,
    format: source.format,
    account: source.account,
    entries: source.entry_count,
    missing: source.missing_count,
    refused: source.refused_count,
    'last run': `${localTime(source.last_run_at)}, ${lastRunText(source, nowMs)}`,
    'failing since': failingText(source),
    'last import': source.last_import_id,
    expected: intervalText(source),
  })
}

function lastRunText({ last_run_at: time, overdue }: Api.Source, nowMs: number): string {
  const seconds = (nowMs - Date.parse(time)) / 1000
  const [unit, size] = UNITS.find(([, size]) => seconds >= size) ?? ['second', 1]
  const age = unit === 'second' ? 'just now' : `${counted(Math.floor(seconds / size), unit)} ago`
  return overdue ? `${age} (overdue)` : age
}

function failingText({ failing_since: time }: Api.Source): string | null {
  return time ? localTime(time) : null
}

function intervalText({ expected_interval_seconds: seconds }: Api.Source): string | null {
  if (seconds === null) return null
  const [unit, size] = UNITS.find(([, size]) => seconds % size === 0) ?? ['second', 1]
  return `every ${seconds === size ? unit : counted(seconds / size, unit)}`
}
