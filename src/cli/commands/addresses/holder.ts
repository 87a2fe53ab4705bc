// ipam holder, and the option --holder of the commands that allocate and release.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import type { Asking } from '../../both-families.js'
import { type ConfirmOptions, checkOf, counted, mayGoOn, type Preview } from '../../confirm.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { findHost, isHostName, readAllocation } from '../../host-names.js'
import { hostFilterOf, resolveNetworkId, type Scope } from '../../names.js'
import { type NetworkColumns, readNetworkColumns } from '../../output/network-columns.js'
import { type Column, show, showList } from '../../output/output.js'
import { type Rows, Spool } from '../../output/spool.js'

const PATH = '/api/v1/holders'

export type HolderOptions = { readonly holder?: string }
type Place = Scope & { readonly pool?: string }
type HolderFilter = Partial<Record<'prefix' | 'name' | 'pool' | 'network_id', string | undefined>>

const columnsOf = ({ network }: NetworkColumns): readonly Column<Api.Holder>[] => [
  { title: 'HOLDER', value: row => row.name, text: true },
  { title: 'HAS', value: row => row.value },
  { title: 'WHERE', value: row => row.pool ?? network.value(row) },
  { title: 'VRF', value: row => row.vrf, optional: true },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'MAC', value: row => row.mac_address, wide: true },
  { title: 'ID', value: row => row.id, wide: true },
]

export function withHolderOption(command: Command): Command {
  return command.option(
    '--holder <name>',
    'allocate under this holder name; repeating the request returns the same result',
  )
}

/** Allocates. A repeat is noted on standard error, so that a script reads the same each time. */
export async function take<Taken>(
  client: Client,
  {
    path,
    body,
  }: { readonly path: string; readonly body: { readonly holder?: string | undefined } },
  { stderr }: ProcessIo,
): Promise<Taken> {
  const { answer, status } = await client.callWithHeaders<Taken>({ method: 'POST', path, body })
  if (body.holder !== undefined && status === 200) stderr(`${body.holder} had it already.\n`)
  return answer
}

export async function letGo(
  asking: Asking,
  options: Place & ConfirmOptions & { readonly holder: string; readonly ip: string | undefined },
): Promise<void> {
  const { client, output } = asking
  const { holder: name, ip } = options
  const place = await placeOf(client, options)
  const host = ip === undefined ? null : await hostNamed(client, ip, options)
  // The holder may have the same address in another VRF, under another host name.
  const network_id = place.pool === undefined ? (host?.network_id ?? undefined) : undefined
  const body = { name, ip: host?.ip ?? ip, network_id, ...place }
  const request = { method: 'POST', path: `${PATH}/release`, body } as const
  if (options.dryRun) {
    const preview = () => previewOf(client, body)
    await mayGoOn(asking, options, preview, checkOf(client, request))
    return
  }
  await show(output, await client.call(request), ({ released }) =>
    released === 0
      ? `${name} has nothing to release.`
      : `${name} no longer holds ${counted(released, 'allocation')}.`,
  )
}

/** @returns null if the text is an address @throws RefusedError */
async function hostNamed(client: Client, text: string, scope: Scope) {
  if (!isHostName(text)) return null
  if (!/^alloc-\d+$/.test(text))
    return findHost(client, text, await hostFilterOf(client, scope, 'used'))
  const allocation = await readAllocation(client, text)
  // The holder may have received the same address again since.
  if (allocation.status !== 'allocated')
    throw new RefusedError(409, `${text} is already ${allocation.status}`)
  return allocation
}

async function previewOf(
  client: Client,
  { ip, ...filter }: HolderFilter & { readonly name: string; readonly ip: string | undefined },
): Promise<Preview> {
  const atAddress =
    ip === undefined
      ? null
      : await client.call({ method: 'GET', path: '/api/v1/allocations', query: { ip } })
  const holders = [...(await readHolders(client, filter))].filter(
    ({ id }) => atAddress?.some(allocation => allocation.id === id) ?? true,
  )
  const lines =
    holders.length === 0
      ? [`${filter.name} has nothing to release.`]
      : [`${filter.name} would no longer hold:`, ...holders.map(({ value }) => `  ${value}`)]
  return { answer: { holders }, lines }
}

async function readHolders(client: Client, filter: HolderFilter): Promise<Rows<Api.Holder>> {
  const rows = new Spool<Api.Holder>()
  let after: string | undefined
  do {
    const page = await client.call({ method: 'GET', path: PATH, query: { ...filter, after } })
    rows.add(page.holders)
    after = page.next ?? undefined
  } while (after !== undefined)
  return rows
}

export function holderCommand(io: ProcessIo): Command {
  const list = withListOptions(new Command('list'))
    .description('list holders and their allocations')
    .argument('[prefix]', 'only names with this prefix, such as cni/node-3/')
    .option('-n, --network <id>', 'only in this network: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the CIDR in')
    .option('--pool <name>', 'only in this pool')
  list.action(async (prefix: string | undefined, options: Place) => {
    const { client, output } = contextOf(list, io)
    const rows = await readHolders(client, { prefix, ...(await placeOf(client, options)) })
    const columns = columnsOf(await readNetworkColumns({ client, output }, rows))
    await showList(output, { answer: rows, rows, columns, emptyText: 'No holders found.' })
  })
  return new Command('holder').addCommand(list)
}

/** @throws UsageError, RefusedError */
async function placeOf(client: Client, { network, vrf, pool }: Place) {
  if (network !== undefined)
    return { pool, network_id: await resolveNetworkId(client, network, vrf) }
  if (vrf !== undefined) throw new UsageError('for holders, --vrf needs --network')
  return { pool }
}
