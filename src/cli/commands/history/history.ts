// ipam history, undo: the latest changes, those of one address, the addresses of a MAC or name, and taking one back.
import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'
import { localTime, time } from '../../output/times.js'
import { wholeNumber } from '../../parse.js'
import { changesOf } from './watch.js'

const LIMIT = 20
/** The most that the server gives. */
const LIMIT_MAX = 1000
const PREVIEW_LINES_MAX = 16

type Row = Api.AuditEntry | Api.WatchEvent

const timeOf = (row: Row) => ('time' in row ? row.time : row.timestamp)

const columns: readonly Column<Row>[] = [
  { title: 'REVISION', value: row => row.revision },
  { title: 'TIME', value: row => localTime(timeOf(row)) },
  { title: 'USER', value: row => row.user },
  { title: 'ACTION', value: row => row.action, wide: true },
  { title: 'RESOURCE', value: row => row.resource, wide: true },
  {
    title: 'CHANGE',
    value: row => `${row.details}${'time' in row ? changesOf(row) : ''}`,
    text: true,
  },
]

const periodColumns: readonly Column<Api.HostPeriod>[] = [
  { title: 'ADDRESS', value: row => (row.end_ip ? `${row.ip}-${row.end_ip}` : row.ip) },
  { title: 'VRF', value: row => row.vrf, optional: true },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'MAC', value: row => row.mac_address, optional: true },
  { title: 'SINCE', value: row => (row.since ? localTime(row.since) : 'unknown') },
  { title: 'UNTIL', value: row => row.until && localTime(row.until) },
  { title: 'STATE', value: row => `${row.state}${row.dhcp ? ' (DHCP)' : ''}` },
  { title: 'ID', value: row => row.allocation_id, wide: true },
]

/** Both also match what is mistyped, so that the server says what is wrong with it. */
const LIKE_ADDRESS = /^\d{1,3}\.[\d.]*(\/\d+)?$|^(\d+\.){3}\w*$|:.*:/
const LIKE_MAC = /^\w{1,2}(:\w{1,2}){2,6}$/

type Options = { readonly vrf?: string; readonly since?: Date; readonly limit: number }

export function historyCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('history'))
    .addArgument(
      named(
        '[ip]',
        'addresses',
        'an address, to show its changes; or a MAC or host name, to show the addresses that it had',
      ),
    )
    .option('--vrf <name>', 'VRF of the address (default: default; for a MAC or name, all)')
    .option(
      '--since <time>',
      "start time, such as '2026-12-01 15:00' (local unless you add a time zone)",
      time,
    )
    .option('--limit <n>', `maximum number of entries, up to ${LIMIT_MAX}`, wholeNumber, LIMIT)
  return command.action(async (ip: string | undefined, options: Options) => {
    const { client, output } = contextOf(command, io)
    const list = async <T extends object>(
      rows: readonly T[],
      columns: readonly Column<T>[],
      emptyText: string,
    ) => {
      await showList(output, { answer: rows, rows, columns, emptyText })
      if (rows.length === options.limit && isHumanReadable(output))
        io.stderr(`These are the latest ${rows.length}; --limit shows more.\n`)
    }
    if (ip !== undefined && (LIKE_MAC.test(ip) || !LIKE_ADDRESS.test(ip))) {
      const emptyText = `No address found for ${ip}. A MAC or name must be given whole.`
      return list(await readPeriods(client, ip, options), periodColumns, emptyText)
    }
    const where = ip === undefined ? '' : ` of ${ip} in VRF ${options.vrf ?? 'default'}`
    await list(await readChanges(client, ip, options), columns, `No changes${where} found.`)
  })
}

async function readPeriods(
  client: Client,
  q: string,
  { vrf, since, limit }: Options,
): Promise<readonly Api.HostPeriod[]> {
  const query = { q, vrf, limit }
  const periods = await client.call({ method: 'GET', path: '/api/v1/host-history', query })
  return periods.filter(({ until }) => since === undefined || !until || new Date(until) >= since)
}

async function readChanges(
  client: Client,
  ip: string | undefined,
  { vrf, since, limit }: Options,
): Promise<readonly Row[]> {
  if (ip === undefined) {
    if (vrf !== undefined) throw new UsageError('--vrf needs an address')
    const query = { limit, since: since?.toISOString() }
    return client.call({ method: 'GET', path: '/api/v1/audit', query })
  }
  const path = '/api/v1/addresses/{ip}/history'
  const answer = await client.call({ method: 'GET', path, params: { ip }, query: { vrf, limit } })
  const changes = 'changes' in answer ? answer.changes : answer
  return changes.filter(change => since === undefined || new Date(change.time) >= since)
}

export function undoCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('undo'))).argument(
    '<revision>',
    'from the first column of ipam history',
    wholeNumber,
  )
  return command.action(async (revision: number, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const preview = async () => {
      const latest = await readChanges(client, undefined, { limit: LIMIT_MAX })
      const changes = latest.filter(row => row.revision === revision).reverse()
      return { answer: { changes }, lines: undoLines(revision, changes) }
    }
    const path = '/api/v1/changes/{revision}/undo'
    const request = { method: 'POST', path, params: { revision } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    const answer = await client.call(request)
    await show(output, answer, () => `Revision ${revision} undone.`)
  })
}

function undoLines(revision: number, changes: readonly Row[]): string[] {
  const [first] = changes
  if (first === undefined)
    return [
      `Revision ${revision} is not among the latest ${LIMIT_MAX} changes, so it cannot be shown.`,
    ]
  const more = changes.length - PREVIEW_LINES_MAX
  return [
    `This would undo, if it can be undone, what ${first.user} did at ${localTime(timeOf(first))}:`,
    ...changes.slice(0, PREVIEW_LINES_MAX).map(({ details }) => `  ${details}`),
    ...(more > 0 ? [`  and ${more} more`] : []),
  ]
}
