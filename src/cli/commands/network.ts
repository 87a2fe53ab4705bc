// ipam network: add, list, show, stats, delete. `reshapeCommands` adds resize, split, merge and move.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { resolveNetworkId } from '../names.js'
import { type Column, formatFields, show, showList } from '../output.js'
import { commaSeparated, wholeNumber } from '../parse.js'
import { NETWORKS_PATH, withNetworkArgument } from './network-argument.js'
import { reshapeCommands } from './network-reshape.js'

/** `wide`: shown only with `-o wide`. In a narrow terminal, `text` columns are cut and `optional` ones dropped. */
const columns: readonly Column<Api.Network>[] = [
  { title: 'ID', value: network => network.id },
  { title: 'CIDR', value: network => network.cidr },
  { title: 'VRF', value: network => network.vrf, wide: true },
  { title: 'TAGS', value: network => network.tags, text: true },
  { title: 'CREATED', value: network => network.created_at, optional: true },
  { title: 'VLAN', value: network => network.vlan_id, wide: true },
  { title: 'LOCATION', value: network => network.location, wide: true, text: true },
  { title: 'DESCRIPTION', value: network => network.description, text: true },
]

export function networkCommand(io: ProcessIo): Command {
  const network = new Command('network')
  network.addCommand(addCommand(io))
  network.addCommand(listCommand(io))
  for (const [name, path, description] of [
    ['show', '/api/v1/networks/{id}', 'show one network'],
    ['stats', '/api/v1/networks/{id}/stats', 'how full a network is'],
  ] as const) {
    // `withNetworkArgument` adds the <id|cidr> argument and --vrf.
    const command = withNetworkArgument(
      withClientOptions(new Command(name)).description(description),
    )
    network.addCommand(
      command.action(async (name: string, { vrf }: { vrf?: string }) => {
        const { client, output } = contextOf(command, io)
        const params = { id: await resolveNetworkId(client, name, vrf) }
        await show(output, await client.call({ method: 'GET', path, params }), formatFields)
      }),
    )
  }
  for (const command of reshapeCommands(io)) network.addCommand(command)
  return network.addCommand(deleteCommand(io))
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('add a network: a CIDR, or the next free child of a parent')
    .argument('[cidr]', 'such as 10.0.0.0/16 or 2001:db8::/48')
    .option('-d, --description <text>')
    .option('-t, --tags <a,b>', 'comma-separated', commaSeparated)
    .option('--vrf <name>', "address space (default: default); with --parent, the parent's VRF")
    .option('--hold-hours <n>', 'do not reuse a released address for this many hours', wholeNumber)
    .option('--parent <id|cidr>', 'take the next free child of this network …')
    .option('--prefix-length <n>', '… of this prefix length', wholeNumber)
  type Options = Pick<Api.NewNetwork, 'description' | 'tags'> & {
    parent?: string
    vrf?: string
    prefixLength?: number
    holdHours?: number
  }
  return command.action(async (cidr: string | undefined, options: Options) => {
    const { client, output } = contextOf(command, io)
    const { parent, vrf } = options
    const isParentCidr = parent?.includes('/') === true
    const body = {
      cidr,
      parent: parent && (await resolveNetworkId(client, parent, vrf)),
      prefix_length: options.prefixLength,
      description: options.description,
      tags: options.tags,
      // If the parent is given as a CIDR, --vrf only says where to look it up. The child gets its parent's VRF.
      vrf: isParentCidr ? undefined : vrf,
      hold_hours: options.holdHours,
    }
    const answer = await client.call({ method: 'POST', path: NETWORKS_PATH, body })
    await show(output, answer, network => `Network ${network.cidr} added as ${network.id}.`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list'))
    .description('list all networks of a VRF')
    .option('--vrf <name>', 'address space (default: default)')
    .option('--cidr <cidr>', 'only with this CIDR, in all VRFs unless one is named')
  return command.action(async (query: { vrf?: string; cidr?: string }) => {
    const { client, output } = contextOf(command, io)
    const { vrf, cidr } = query
    const answer = await client.call({
      method: 'GET',
      path: NETWORKS_PATH,
      query: { vrf, cidr },
    })
    await showList(output, { answer, rows: answer, columns, emptyText: 'No networks found.' })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('delete'))).description(
    'delete a network that has no live allocations',
  )
  return command.action(async (name: string, { vrf }: { vrf?: string }) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveNetworkId(client, name, vrf)
    await client.call({ method: 'DELETE', path: `${NETWORKS_PATH}/{id}`, params: { id } })
    await show(output, { deleted: id }, () => `Network ${name} deleted.`)
  })
}
