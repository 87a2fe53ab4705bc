// ipam allocate, release, list: the everyday allocation commands.

import { Command, Option } from 'commander'
import type { Api, Client } from '../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { readNetwork, resolveAllocationId, resolveNetworkId } from '../names.js'
import { type Column, show, showList } from '../output.js'
import { commaSeparated, positiveNumber, wholeNumber } from '../parse.js'

const PATH = '/api/v1/allocations'

// In a narrow terminal, `text` columns are truncated and `optional` ones dropped. `wide` ones need `-o wide`.
const columns: readonly Column<Api.Allocation>[] = [
  { title: 'ID', value: row => row.id },
  { title: 'IP', value: rangeOf },
  { title: 'NETWORK', value: row => row.network_id, optional: true },
  {
    title: 'STATUS',
    value: row => row.status,
    optional: true,
    colour: row => (row.status === 'allocated' ? 'good' : 'faint'),
  },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'EXPIRES', value: row => row.expires_at, optional: true },
  { title: 'MAC', value: row => row.mac_address, wide: true },
  { title: 'FOR', value: row => row.assigned_to, wide: true, text: true },
  { title: 'TAGS', value: row => row.tags, wide: true, text: true },
  { title: 'ALLOCATED', value: row => row.allocated_at, wide: true },
  { title: 'RELEASED', value: row => row.released_at, wide: true },
  { title: 'DESCRIPTION', value: row => row.description, text: true },
]

function rangeOf(allocation: Api.Allocation): string {
  return allocation.end_ip === null ? allocation.ip : `${allocation.ip}-${allocation.end_ip}`
}

export function allocateCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('allocate'))
    .requiredOption('-n, --network <id>', 'network to take from: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the CIDR in')
    .option('-k, --count <n>', 'number of consecutive addresses', wholeNumber)
    .option('--ip <address>', 'this address, or a range such as 10.0.0.10-20')
    .option('--prefix-length <n>', 'an aligned block of this prefix length', wholeNumber)
    .option('-H, --hostname <name>')
    .option('-d, --description <text>')
    .option('-t, --tags <a,b>', 'comma-separated', commaSeparated)
    .option('-T, --ttl-hours <n>', 'release it automatically after this many hours', positiveNumber)
  type Options = Pick<Api.NewAllocation, 'ip' | 'count' | 'hostname' | 'description' | 'tags'> & {
    network: string
    vrf?: string
    prefixLength?: number
    ttlHours?: number
  }
  return command.action(async (options: Options) => {
    const { client, output } = contextOf(command, io)
    const body = {
      network_id: await resolveNetworkId(client, options.network, options.vrf),
      count: options.count,
      ...parseRange(options.ip),
      prefix_length: options.prefixLength,
      hostname: options.hostname,
      description: options.description,
      tags: options.tags,
      ttl_hours: options.ttlHours,
    }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    await show(
      output,
      answer,
      allocation => `${rangeOf(allocation)} allocated as ${allocation.id}.`,
    )
  })
}

/** Parses an address or range. The end may be just the last octet or group, as in 10.0.0.10-20. */
function parseRange(text: string | undefined): { readonly ip?: string; readonly end_ip?: string } {
  if (text === undefined) return {}
  const [, ip, end] = /^\s*(\S+?)\s*-\s*(\S+)\s*$/.exec(text) ?? []
  if (ip === undefined || end === undefined) return { ip: text }
  return { ip, end_ip: /[.:]/.test(end) ? end : ip.replace(/[^.:]*$/, end) }
}

export function releaseCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('release'))
    .argument('<id-or-ip>', 'such as alloc-7, 10.0.0.5 or 10.0.0.8/30')
    .option('-n, --network <id>', 'network to look up the address in: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the address in')
    .option('--revision <n>', 'only if the allocation is still at this revision', wholeNumber)
  type Options = { network?: string; vrf?: string; revision?: number }
  return command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveAllocationId(client, name, options)
    await client.call({
      method: 'POST',
      path: `${PATH}/{id}/release`,
      params: { id },
      ifMatch: options.revision?.toString(),
    })
    await show(output, { released: id }, () => `${name} released.`)
  })
}

type ListOptions = {
  readonly network?: string
  readonly vrf?: string
  readonly ip?: string
  readonly all?: boolean
  readonly hostname?: string
  readonly tag?: string
  readonly status?: string
  readonly conflict?: boolean
  readonly expiresBefore?: string
}

export function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .option('-n, --network <id>', 'only in this network: its id or its CIDR')
    .option('--vrf <name>', 'only in this VRF')
    .option(
      '--ip <address>',
      'only allocations that contain this address, including runs and blocks',
    )
    .option('--hostname <text>', 'only with this text in their host name')
    .option('--tag <tag>', 'only with this tag')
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
    .option('-a, --all', 'also released and expired ones')
  return command.action(async (options: ListOptions) => {
    const { client, output } = contextOf(command, io)
    const answer = await findAllocations(client, options)
    await showList(output, { answer, rows: answer, columns, emptyText: 'No allocations found.' })
  })
}

async function findAllocations(client: Client, options: ListOptions): Promise<Api.Allocation[]> {
  const { network, vrf, ip, status } = options
  const id = network && (await resolveNetworkId(client, network, vrf))
  const wantsEnded = status !== undefined && status !== 'allocated'
  const query = {
    network_id: id,
    all: (options.all ?? wantsEnded) || undefined,
    ip,
    vrf: ip === undefined ? undefined : vrf,
  }
  const { conflict, expiresBefore } = options
  // The server cannot combine these two filters with a network, so rows of other networks are dropped here.
  const rows =
    conflict || expiresBefore
      ? await client
          .fetchAllPages(PATH, { conflict, expires_before: expiresBefore })
          .then(all => all.filter(row => !id || row.network_id === id))
      : await client.call({ method: 'GET', path: PATH, query })
  // This request fails if the network does not exist, which would otherwise look like an empty list.
  if (rows.length === 0 && id) await readNetwork(client, id)
  const vrfNetworkIds = vrf === undefined || id || ip ? null : await networkIdsInVrf(client, vrf)
  const isWanted = rowFilter(options)
  return rows.filter(
    row => isWanted(row) && (vrfNetworkIds === null || vrfNetworkIds.has(row.network_id)),
  )
}

async function networkIdsInVrf(client: Client, vrf: string): Promise<Set<string>> {
  const query = { vrf }
  const networks = await client.call({
    method: 'GET',
    path: '/api/v1/networks',
    query,
  })
  return new Set(networks.map(({ id }) => id))
}

function rowFilter({ hostname, tag, status }: ListOptions): (row: Api.Allocation) => boolean {
  const text = hostname?.toLowerCase()
  return row =>
    (text === undefined || row.hostname?.toLowerCase().includes(text) === true) &&
    (tag === undefined || row.tags.includes(tag)) &&
    (status === undefined || row.status === status)
}
