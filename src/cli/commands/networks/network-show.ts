// ipam network show, stats and free: one network's details, its utilization and its free prefixes.
import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import {
  type Context,
  contextOf,
  type ProcessIo,
  withClientOptions,
  withListOptions,
} from '../../context.js'
import { readNetwork, resolveNetworkId } from '../../names.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { prefixLength } from '../../parse.js'
import { NETWORKS_PATH, withNetworkArgument } from './network-argument.js'
import { describeFields } from './network-text.js'

type FreeOptions = { readonly vrf?: string; readonly prefixLength?: number }

const freeColumns: readonly Column<Api.FreeBlock>[] = [
  { title: 'CIDR', value: block => block.cidr },
  { title: 'SIZE', value: block => block.size },
]

export function showCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('show'))).description(
    'show one network',
  )
  return command.action((name: string, { vrf }: { vrf?: string }) =>
    showNetwork(contextOf(command, io), name, vrf),
  )
}

/** @param name an id or a CIDR @throws RefusedError */
export async function showNetwork(
  { client, output }: Context,
  name: string,
  vrf?: string,
): Promise<void> {
  const id = await resolveNetworkId(client, name, vrf)
  const network = await readNetwork(client, id)
  const fullness = isHumanReadable(output) ? (await readStats(client, id)).fullness : undefined
  await show(output, network, () => describeFields({ ...network, fullness }))
}

export function statsCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('stats'))).description(
    "show a network's utilisation",
  )
  return command.action(async (name: string, { vrf }: { vrf?: string }) => {
    const { client, output } = contextOf(command, io)
    await show(
      output,
      await readStats(client, await resolveNetworkId(client, name, vrf)),
      describeFields,
    )
  })
}

function readStats(client: Client, id: string): Promise<Api.NetworkStats> {
  return client.call({ method: 'GET', path: `${NETWORKS_PATH}/{id}/stats`, params: { id } })
}

export function freeCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withListOptions(new Command('free')))
    .description('list the free prefixes of a network; ipam network add --parent takes one')
    .option(
      '--prefix-length <n>',
      'only those with room for a subnet of this prefix length',
      prefixLength,
    )
  return command.action(async (name: string, { vrf, prefixLength: wanted }: FreeOptions) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveNetworkId(client, name, vrf)
    const rows = await spoolPages(
      client.fetchPages(`${NETWORKS_PATH}/{id}/free-blocks`, {}, { id }),
      ({ cidr }) => wanted === undefined || Number(cidr.split('/')[1]) <= wanted,
    )
    const emptyText = 'No free prefixes found.'
    await showList(output, { answer: rows, rows, columns: freeColumns, emptyText })
  })
}
