// ipam list, and how commands describe an allocation.

import { Command, Option } from 'commander'
import { type Api, type ApiRequest, type Client, UnreachableError } from '../../../client/index.js'
import { matchesTagPattern } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { isHostName } from '../../host-names.js'
import { type LabelFilter, labelFilterOf, siteOf, withLabelFilter } from '../../label-options.js'
import { named } from '../../named-argument.js'
import { readNetwork, resolveNetworkId } from '../../names.js'
import {
  type NetworkColumns,
  readNetworkColumns,
  readNetworkPlaces,
} from '../../output/network-columns.js'
import { type Column, isHumanReadable, showList } from '../../output/output.js'
import { readList } from '../../output/read-list.js'
import { type Rows, Spool, spoolPages } from '../../output/spool.js'
import { localTime } from '../../output/times.js'
import { namesNetwork, nonEmpty, tagFilter } from '../../parse.js'
import { nullIfValueRefused } from '../../refusal-kinds.js'
import type { ExpiryOptions } from '../details.js'

const PATH = '/api/v1/allocations'

// In a narrow terminal, `text` columns are truncated and `optional` ones dropped. `wide` ones need `-o wide`.
const columnsOf = ({ network, vrf }: NetworkColumns): readonly Column<Api.Allocation>[] => [
  { title: 'ID', value: row => row.id },
  { title: 'IP', value: addressesOf, sortValue: row => row.ip },
  network,
  {
    title: 'STATUS',
    value: row => row.status,
    optional: true,
    colour: row => (row.status === 'allocated' ? 'good' : 'faint'),
  },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'EXPIRES', value: row => row.expires_at, optional: true },
  { title: 'FQDN', value: row => row.fqdn, wide: true },
  { title: 'MAC', value: row => row.mac_address, wide: true },
  { title: 'OWNER', value: row => row.assigned_to, wide: true, text: true },
  { title: 'TAGS', value: row => row.tags, wide: true, text: true },
  { title: 'ALLOCATED', value: row => row.allocated_at, wide: true },
  { title: 'RELEASED', value: row => row.released_at, wide: true },
  vrf,
  { title: 'SITE', value: siteOf, wide: true },
  { title: 'DESCRIPTION', value: row => row.description, text: true },
]

export function addressesOf(row: Pick<Api.Allocation, 'ip' | 'end_ip'> | Api.Reservation): string {
  if ('cidr' in row) return row.cidr ?? row.ip
  return row.end_ip === null ? row.ip : `${row.ip}-${row.end_ip}`
}

export function fqdnText({ fqdn }: Api.Allocation): string {
  return fqdn ? ` Its name is ${fqdn}.` : ''
}

/** Says how `--until` was understood. */
export function untilText(
  { expires_at: end }: Pick<Api.Allocation, 'expires_at'>,
  { until }: ExpiryOptions,
): string {
  return until === undefined || end === null ? '' : ` until ${localTime(end)}`
}

export async function warnOfDuplicateMac(
  client: Client,
  { id, mac_address: mac }: Api.Allocation,
  { stderr }: ProcessIo,
): Promise<void> {
  if (!mac) return
  const { duplicate_mac: others = [] } = await client.call({
    method: 'GET',
    path: `${PATH}/{id}`,
    params: { id },
  })
  if (others.length > 0) stderr(`warning: ${mac} is also the MAC of ${others.join(', ')}\n`)
}

type ListOptions = LabelFilter & {
  readonly network?: string
  readonly vrf?: string
  readonly ip?: string
  readonly all?: boolean
  readonly hostname?: string
  readonly exactHostname?: string
  readonly mac?: string
  readonly tag?: string
  readonly tags?: string
  readonly status?: string
  readonly conflict?: boolean
  readonly expiresBefore?: string
}

export function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .addArgument(
      named('[network]', 'networks', 'a network, as for --network, or an address, as for --ip'),
    )
    .option('-n, --network <id>', 'only in this network: its id or its CIDR')
    .option('--vrf <name>', 'only in this VRF')
    .option(
      '--ip <address>',
      'only allocations that contain this address, including runs and blocks',
    )
    .option('--hostname <text>', 'only allocations whose host name contains this text')
    .option(
      '--exact-hostname <name>',
      'only allocations with exactly this host name (case-insensitive)',
      nonEmpty,
    )
    .option('--mac <address>', 'only allocations with this MAC address, in any notation', nonEmpty)
    .option('--tag <tag>', 'only with this tag')
    .option('-t, --tags <a,b>', 'only with any of these tags; key=* matches any value', tagFilter)
  withLabelFilter(command)
    .addOption(
      new Option(
        '--status <status>',
        'only with this status; any status but allocated implies --all',
      ).choices(['allocated', 'released', 'expired']),
    )
    .addOption(
      new Option('--conflict', 'only addresses that several MACs have claimed').conflicts([
        'ip',
        'all',
        'expiresBefore',
      ]),
    )
    .addOption(
      new Option(
        '--expires-before <time>',
        'only leases that expire before this time, such as 2030-01-31',
      ).conflicts(['ip', 'all']),
    )
    .option('-a, --all', 'include released and expired allocations')
  return command.action(async (word: string | undefined, flags: ListOptions) => {
    const options = word === undefined ? flags : withArgument(word, flags)
    const { client, output } = contextOf(command, io)
    const answer = await findAllocations(client, options)
    const columns = columnsOf(await readNetworkColumns({ client, output }, answer))
    await showList(output, { answer, rows: answer, columns, emptyText: 'No allocations found.' })
    const isNetworkNamed = word !== undefined && namesNetwork(word)
    if (isNetworkNamed && isHumanReadable(output) && (await hasSubnets(client, options)))
      io.stderr(
        `The allocations of its subnets are not listed; see ipam network list --parent ${word}\n`,
      )
  })
}

/** Adds the argument to the option that it stands for. @throws UsageError */
function withArgument(word: string, options: ListOptions): ListOptions {
  const name = namesNetwork(word) ? 'network' : 'ip'
  if (name === 'ip' && isHostName(word))
    throw new UsageError(
      `${word} is not a network or an address. To find hosts by name, use --hostname. Other objects have their own lists, such as: ipam network list`,
    )
  if (options[name] !== undefined) throw new UsageError(`${word} cannot be used with --${name}`)
  if (name === 'ip' && (options.conflict || options.expiresBefore))
    throw new UsageError(`${word} cannot be used with --conflict or --expires-before`)
  return { ...options, [name]: word }
}

async function hasSubnets(client: Client, { network = '', vrf }: ListOptions): Promise<boolean> {
  const query = { parent: await resolveNetworkId(client, network, vrf), limit: 1 }
  return (await client.call({ method: 'GET', path: '/api/v1/networks', query })).length > 0
}

async function findAllocations(
  client: Client,
  options: ListOptions,
): Promise<Rows<Api.Allocation>> {
  const { network, vrf, ip, status } = options
  const id = network && (await resolveNetworkId(client, network, vrf))
  const wantsEnded = status !== undefined && status !== 'allocated'
  const host = { hostname: options.exactHostname, mac_address: options.mac }
  if ((host.hostname ?? host.mac_address) !== undefined && (options.all || wantsEnded))
    throw new UsageError('--exact-hostname and --mac find only current allocations')
  const labels = labelFilterOf(options)
  if (Object.values(labels).some(Boolean) && (options.all || wantsEnded))
    throw new UsageError('--tenant, --site and --role find only current allocations')
  const query = {
    ...host,
    ...labels,
    network_id: id,
    all: (options.all ?? wantsEnded) || undefined,
    ip,
    vrf: ip === undefined ? undefined : vrf,
  }
  const { conflict, expiresBefore } = options
  const isWanted = rowFilter(options)
  let hasAny = false
  const keeps = (row: Api.Allocation): boolean => {
    hasAny = true
    return isWanted(row)
  }
  // The server cannot combine these two filters with a network, so rows of other networks are dropped here.
  const rows =
    conflict || expiresBefore
      ? await spoolPages(
          client.fetchPages(PATH, { ...host, ...labels, conflict, expires_before: expiresBefore }),
          row => (!id || row.network_id === id) && keeps(row),
        )
      : await readNarrowed(client, query, options, keeps)
  // This request fails if the network does not exist, which would otherwise look like an empty list.
  if (!hasAny && id) await readNetwork(client, id)
  return vrf === undefined || id || ip ? rows : onlyInVrf(client, rows, vrf)
}

/** Adds the filters that only save work. `keeps` must apply them too, as they are dropped if refused or too slow. */
async function readNarrowed(
  client: Client,
  query: NonNullable<ApiRequest['query']>,
  { hostname, tag, vrf }: ListOptions,
  keeps: (row: Api.Allocation) => boolean,
): Promise<Rows<Api.Allocation>> {
  const read = async (filters: object): Promise<Rows<Api.Allocation>> => {
    const request = { path: PATH, query: { ...query, ...filters } }
    return (await readList(client, request, { keeps })).rows
  }
  const filters = { hostname_contains: hostname, tag, vrf }
  // These filters search the current allocations of the whole plan, which costs more than reading one network.
  const isPlanWide = query.ip === undefined && !query.network_id && !query.all
  if (!isPlanWide || !Object.values(filters).some(Boolean)) return read({})
  const narrowed = await read(filters).catch(error => {
    // Without its search index, a busy node may scan in silence for too long. The whole list arrives steadily.
    const isTooSlow = error instanceof UnreachableError && error.timedOut
    return isTooSlow ? null : nullIfValueRefused(error)
  })
  return narrowed ?? read({})
}

/** Keeps the rows that lie in a network of the VRF. @throws RefusedError if there is no such VRF */
async function onlyInVrf(
  client: Client,
  rows: Rows<Api.Allocation>,
  vrf: string,
): Promise<Rows<Api.Allocation>> {
  const [first] = await client.call({
    method: 'GET',
    path: '/api/v1/networks',
    query: { vrf, limit: 1 },
  })
  if (first === undefined) return []
  const ids = new Set(Iterator.from(rows).map(row => row.network_id))
  const networks = await readNetworkPlaces(client, ids)
  const inVrf = Iterator.from(rows).filter(row => {
    const network = networks.get(row.network_id)
    return network?.vrf === first.vrf && !network.outside
  })
  return new Spool<Api.Allocation>().add(inVrf)
}

function rowFilter({ hostname, tag, tags, status }: ListOptions): (row: Api.Allocation) => boolean {
  const text = hostname?.toLowerCase()
  const patterns = tags?.split(',')
  const isListed = (own: string): boolean =>
    patterns?.some(pattern => matchesTagPattern(own, pattern)) ?? false
  return row =>
    (text === undefined || row.hostname?.toLowerCase().includes(text) === true) &&
    (tag === undefined || row.tags.includes(tag)) &&
    (tags === undefined || row.tags.some(isListed)) &&
    (status === undefined || row.status === status)
}
