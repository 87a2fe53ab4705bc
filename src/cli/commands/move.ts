// ipam move: gives hosts other addresses, all of them or none.

import { BlockList } from 'node:net'
import { Command, Option } from 'commander'
import type { Api, Client } from '../../client/index.js'
import { isUnknownPath } from '../api.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { CommandError, exitCodes, UsageError } from '../errors.js'
import { isHostName, readAllocation } from '../host-names.js'
import { named } from '../named-argument.js'
import { findRange, readNetwork, resolveAllocationId, resolveNetworkId } from '../names.js'
import { formatCell, show } from '../output.js'
import { type Family, familyOf, nonEmpty, refuseArgument } from '../parse.js'
import { refusedStepMessage } from '../refused-step.js'
import { fqdnText } from './allocation.js'

type Options = {
  readonly ip?: string
  readonly network?: string
  readonly range?: string
  readonly vrf?: string
  readonly toVrf?: string
}

type Target = {
  readonly body:
    | { ip: string; vrf: string | undefined }
    | { network_id: string }
    | { range_id: string }
  readonly family: Family
  /** undefined = the host's own */
  readonly vrf: string | undefined
}

export function moveCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('move'))
    .addArgument(named('<host...>', 'allocations', 'such as web-1, 10.0.0.5 or alloc-7'))
    .option('--ip <address>', 'to this address; it may also follow the host', once)
    .option(
      '-n, --network <id>',
      'to the next free address of this network: its id or its CIDR',
      once,
    )
    .addOption(
      new Option('--range <name>', 'to the next free address of this range: its name or its id')
        .argParser(once)
        .conflicts('ip'),
    )
    .option('--vrf <name>', 'VRF that the hosts are in', once)
    .option('--to-vrf <name>', 'VRF to move them to (default: the same)', once)
    .addHelpText('after', '\nipam move web-1 10.0.1.5\nipam move web-1 web-2 -n 10.0.1.0/24')
  return command.action(async (words: readonly string[], flags: Options) => {
    const { client, output } = contextOf(command, io)
    const { names, ...options } = parseWords(words, flags)
    const target = await findTarget(client, options)
    const hosts = await findHosts(client, names, target, options)
    const answer = await move(client, hosts, target).catch(error => {
      throw explained(error, names)
    })
    const place = options.toVrf === undefined ? '' : ` in VRF ${options.toVrf}`
    const lineOf = (row: Api.Allocation, index: number): string =>
      `${row.hostname ? `${formatCell(row.hostname)} moved` : 'Moved'} from ${hosts[index]?.ip} to ${row.ip}${place}, as ${row.id}.${fqdnText(row)}`
    await show(output, answer, () => [answer].flat().map(lineOf).join('\n'))
  })
}

function once(text: string, previous: string | undefined): string {
  return previous === undefined ? nonEmpty(text) : refuseArgument('It may be given only once.')
}

/** Unless an option says where to, the last word does. @throws UsageError */
function parseWords(
  words: readonly string[],
  options: Options,
): Options & { readonly names: readonly string[] } {
  const { ip, network, range } = options
  if (ip !== undefined && words.length > 1)
    throw new UsageError('an address is for one host; move several with --network or --range')
  if ((ip ?? network ?? range) !== undefined) return { ...options, names: words }
  const last = words.at(-1) ?? ''
  if (words.length === 1 || isHostName(last) || last.includes('/'))
    throw new UsageError('say where to: an address, --network or --range')
  return parseWords(words.slice(0, -1), { ...options, ip: last })
}

/** @throws UsageError, RefusedError */
async function findTarget(client: Client, options: Options): Promise<Target> {
  const { ip, network, range, toVrf } = options
  const scope = { network, vrf: toVrf ?? options.vrf }
  if (range !== undefined) {
    const { id, first, vrf } = await findRange(client, range, scope)
    return { body: { range_id: id }, family: familyOf(first), vrf }
  }
  if (network === undefined) return addressTarget(ip ?? '', toVrf)
  const { id, cidr, vrf } = await readNetwork(
    client,
    await resolveNetworkId(client, network, scope.vrf),
  )
  if (ip === undefined) return { body: { network_id: id }, family: familyOf(cidr), vrf }
  if (!contains(cidr, ip)) throw new UsageError(`${ip} is not an address of ${cidr}`)
  return addressTarget(ip, vrf)
}

function addressTarget(ip: string, vrf: string | undefined): Target {
  return { body: { ip, vrf }, family: familyOf(ip), vrf }
}

function contains(cidr: string, ip: string): boolean {
  const [first = '', length] = cidr.split('/')
  const block = new BlockList()
  block.addSubnet(first, Number(length), `ipv${familyOf(cidr)}`)
  return block.check(ip, `ipv${familyOf(cidr)}`)
}

/** Of a name with both families, takes that of the target. @throws UsageError, RefusedError */
async function findHosts(
  client: Client,
  names: readonly string[],
  target: Target,
  { vrf, toVrf }: Options,
): Promise<Api.Allocation[]> {
  const hosts: Api.Allocation[] = []
  for (const name of names) {
    const id = await resolveAllocationId(client, name, { vrf, family: target.family }, 'changed')
    const host = await readAllocation(client, id)
    if (hosts.some(other => other.id === id)) throw new UsageError(`${host.ip} is named twice`)
    hosts.push(host)
    if (target.vrf === undefined) continue
    // A CIDR that exists only in another VRF must not take a host there by a slip.
    const expected = toVrf ?? (await readNetwork(client, host.network_id)).vrf
    if (expected !== target.vrf)
      throw new UsageError(
        `${name} would move to VRF ${target.vrf}, not ${expected}; if that is meant, give --to-vrf ${target.vrf}`,
      )
  }
  return hosts
}

/** @returns for several hosts a list, in their order @throws RefusedError */
async function move(
  client: Client,
  hosts: readonly Api.Allocation[],
  { body }: Target,
): Promise<Api.Allocation | readonly Api.Allocation[]> {
  const [host, ...others] = hosts
  if (host !== undefined && others.length === 0) {
    const params = { id: host.id }
    return client.call({ method: 'POST', path: '/api/v1/allocations/{id}/move', params, body })
  }
  const steps = hosts.map(({ id }) => ({ move: { id, ...body } }))
  const path = '/api/v1/allocations/bulk'
  return (await client.call({ method: 'POST', path, body: { steps } })).allocations
}

/** Names the host where the server counts steps. */
function explained(error: unknown, names: readonly string[]): unknown {
  if (isUnknownPath(error))
    return new CommandError('the server is too old to move a host', exitCodes.refused)
  const reason = refusedStepMessage(error, names)
  if (reason === null) return error
  return new CommandError(`${reason}\nNo host was moved.`, exitCodes.refused)
}
