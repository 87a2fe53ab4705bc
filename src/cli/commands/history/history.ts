// ipam history: the latest actions, the changes of one action or address, and the addresses of a MAC or name.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, isHumanReadable, showList } from '../../output/output.js'
import { localTime, time } from '../../output/times.js'
import { wholeNumber } from '../../parse.js'
import { isUnknownRequest, nullIfValueRefused } from '../../refusal-kinds.js'
import { actionColumns, readActions } from './action-rows.js'
import { type Listed, readHistory } from './history-pages.js'
import { changesOf } from './watch.js'

const LIMIT = 20
/** More than one revision can have. */
export const REVISION_CHANGES_MAX = 5000

type Row = Api.AuditEntry | Api.WatchEvent

const timeOf = (row: Row) => ('time' in row ? row.time : row.timestamp)

const columns: readonly Column<Row>[] = [
  { title: 'REVISION', value: row => row.revision },
  { title: 'TIME', value: row => localTime(timeOf(row)), sortValue: timeOf },
  { title: 'USER', value: row => row.user },
  { title: 'ACTION', value: row => row.action, wide: true },
  { title: 'RESOURCE', value: row => row.resource, wide: true },
  {
    title: 'CHANGE',
    value: row => ('time' in row ? `${row.details}${changesOf(row)}` : row.details),
    text: true,
  },
]

const periodColumns: readonly Column<Api.HostPeriod>[] = [
  { title: 'ADDRESS', value: row => (row.end_ip ? `${row.ip}-${row.end_ip}` : row.ip) },
  { title: 'VRF', value: row => row.vrf, optional: true },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'MAC', value: row => row.mac_address, optional: true },
  {
    title: 'SINCE',
    value: row => (row.since ? localTime(row.since) : 'unknown'),
    sortValue: row => row.since,
  },
  { title: 'UNTIL', value: row => row.until && localTime(row.until), sortValue: row => row.until },
  { title: 'STATE', value: row => `${row.state}${row.dhcp ? ' (DHCP)' : ''}` },
  { title: 'ID', value: row => row.allocation_id, wide: true },
]

/** Both also match what is mistyped, so that the server says what is wrong with it. */
const LIKE_ADDRESS = /^\d{1,3}\.[\d.]*(\/\d+)?$|^(\d+\.){3}\w*$|:.*:/
const LIKE_MAC = /^\w{1,2}(:\w{1,2}){2,6}$/

type Options = {
  readonly vrf?: string
  readonly since?: Date
  readonly revision?: number
  readonly limit?: number
}

type Period = Pick<Options, 'vrf' | 'since'> & { readonly limit: number }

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
    .option('--revision <n>', 'list all changes of the action that has this revision', wholeNumber)
    .option(
      '--limit <n>',
      `maximum number of entries (default: ${LIMIT}; with --since or --revision, all)`,
      wholeNumber,
    )
  return command.action(async (ip: string | undefined, options: Options) => {
    const { client, output } = contextOf(command, io)
    const { revision, since } = options
    const isBounded = revision !== undefined || since !== undefined
    const { limit = isBounded ? Number.POSITIVE_INFINITY : LIMIT } = options
    const period = { ...options, limit }
    if (ip === undefined && options.vrf !== undefined)
      throw new UsageError('--vrf needs an address')
    const list = async <T extends object>(
      { rows, hasMore }: Listed<T>,
      columns: readonly Column<T>[],
      emptyText: string,
    ) => {
      await showList(output, { answer: rows, rows, columns, emptyText })
      if (hasMore) io.stderr(`These are the latest ${rows.length}; --limit shows more.\n`)
    }
    if (revision !== undefined) {
      if (ip !== undefined) throw new UsageError('--revision takes no address, MAC or host name')
      const listed = await readChangesOfAction(client, revision, period)
      return list(listed, columns, `No changes of revision ${revision} found.`)
    }
    if (ip !== undefined && (LIKE_MAC.test(ip) || !LIKE_ADDRESS.test(ip))) {
      const emptyText = `No address found for ${ip}. A MAC or name must be given whole.`
      return list(await readPeriods(client, ip, period), periodColumns, emptyText)
    }
    const where = ip === undefined ? '' : ` of ${ip} in VRF ${options.vrf ?? 'default'}`
    const listsActions = ip === undefined && isHumanReadable(output)
    const actions = listsActions ? await readActions(client, period).catch(nullIfNoActions) : null
    if (actions === null)
      return list(await readChanges(client, ip, period), columns, `No changes${where} found.`)
    await list(actions, actionColumns, 'No changes found.')
    const large = Iterator.from(actions.rows).find(row => row.change_count > 1)
    if (large !== undefined)
      io.stderr(`To list the changes of an action: ipam history --revision ${large.revision}\n`)
  })
}

type AuditQuery = {
  readonly limit?: number | undefined
  readonly since?: string | undefined
  readonly revision?: number
}

/** @returns null if the node refuses a value, or its search index is not ready; its plain list still works */
async function searchAudit(
  client: Client,
  query: AuditQuery,
): Promise<readonly Api.AuditEntry[] | null> {
  try {
    return await client.call({ method: 'GET', path: '/api/v1/audit', query })
  } catch (error) {
    return nullIfSearchFailed(error)
  }
}

/** Without its search index, or before its upgrade, a node cannot list actions. Its plain list of changes still works. */
export function nullIfNoActions(error: unknown): null {
  return isUnknownRequest(error) ? null : nullIfSearchFailed(error)
}

export async function readChangesOfAction(
  client: Client,
  revision: number,
  { since, limit }: Period,
): Promise<Listed<Api.AuditEntry>> {
  const query = { since: since?.toISOString() }
  const request = { path: '/api/v1/audit', query: { ...query, action_of: revision } }
  const listed = await readHistory<Api.AuditEntry>(client, request, { limit }).catch(
    nullIfNoActions,
  )
  if (listed !== null) return listed
  const changes = await readRevision(client, revision, { ...query, limit: REVISION_CHANGES_MAX })
  return { rows: changes.slice(0, limit), hasMore: changes.length > limit }
}

function nullIfSearchFailed(error: unknown): null {
  return error instanceof RefusedError && error.status >= 500 ? null : nullIfValueRefused(error)
}

export async function readRevision(
  client: Client,
  revision: number,
  { limit, since }: AuditQuery,
): Promise<readonly Api.AuditEntry[]> {
  const found = await searchAudit(client, { revision, limit, since })
  return (
    found ??
    (await findAmongLatest(client, revision, { limit: REVISION_CHANGES_MAX, since })).slice(
      0,
      limit,
    )
  )
}

async function findAmongLatest(
  client: Client,
  revision: number,
  query: AuditQuery,
): Promise<readonly Api.AuditEntry[]> {
  const latest = await client.call({ method: 'GET', path: '/api/v1/audit', query })
  return latest.filter(row => row.revision === revision)
}

function readPeriods(
  client: Client,
  q: string,
  { vrf, since, limit }: Period,
): Promise<Listed<Api.HostPeriod>> {
  const keeps = ({ until }: Api.HostPeriod): boolean =>
    since === undefined || !until || new Date(until) >= since
  return readHistory(client, { path: '/api/v1/host-history', query: { q, vrf } }, { limit, keeps })
}

function readChanges(
  client: Client,
  ip: string | undefined,
  { vrf, since, limit }: Period,
): Promise<Listed<Row>> {
  if (ip === undefined)
    return readHistory(
      client,
      { path: '/api/v1/audit', query: { since: since?.toISOString() } },
      { limit },
    )
  const request = { path: '/api/v1/addresses/{ip}/history', params: { ip }, query: { vrf } }
  const keeps = (row: Row): boolean => since === undefined || new Date(timeOf(row)) >= since
  return readHistory(client, request, { limit, keeps, isOrdered: true })
}
