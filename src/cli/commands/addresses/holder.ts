// ipam holder, and the option --holder of the commands that allocate and release.
import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { counted } from '../../confirm.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { findHost, isHostName } from '../../host-names.js'
import { hostFilterOf, resolveNetworkId, type Scope } from '../../names.js'
import { type NetworkColumns, readNetworkColumns } from '../../output/network-columns.js'
import { type Column, type Output, show, showList } from '../../output/output.js'

const PATH = '/api/v1/holders'

export type HolderOptions = { readonly holder?: string }
type Place = Scope & { readonly pool?: string }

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
  { client, output }: { readonly client: Client; readonly output: Output },
  options: Place & { readonly holder: string; readonly ip: string | undefined },
): Promise<void> {
  const { holder: name, ip } = options
  const place = await placeOf(client, options)
  const host =
    ip !== undefined && isHostName(ip)
      ? await findHost(client, ip, await hostFilterOf(client, options, 'used'))
      : null
  // The holder may have the same address in another VRF, under another host name.
  const network_id = place.pool === undefined ? (host?.network_id ?? undefined) : undefined
  const body = { name, ip: host?.ip ?? ip, network_id, ...place }
  const answer = await client.call({ method: 'POST', path: `${PATH}/release`, body })
  await show(output, answer, ({ released }) =>
    released === 0
      ? `${name} has nothing to release.`
      : `${name} no longer holds ${counted(released, 'allocation')}.`,
  )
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
    const filter = { prefix, ...(await placeOf(client, options)) }
    const rows: Api.Holder[] = []
    let after: string | undefined
    do {
      const page = await client.call({ method: 'GET', path: PATH, query: { ...filter, after } })
      rows.push(...page.holders)
      after = page.next ?? undefined
    } while (after !== undefined)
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
