// ipam network resize, split, merge, move: reshapes a network that is in use.
import { Command } from 'commander'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { resolveNetworkId } from '../names.js'
import { show } from '../output.js'
import { wholeNumber } from '../parse.js'
import { withNetworkArgument } from './network-argument.js'

type VrfOption = { readonly vrf?: string }

export function reshapeCommands(io: ProcessIo): Command[] {
  return [resizeCommand(io), splitCommand(io), mergeCommand(io), moveCommand(io)]
}

function resizeCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('resize')))
    .description('make a network larger or smaller; its addresses stay')
    .argument('<cidr>', 'new CIDR, containing the old one or inside it, such as 10.0.0.0/23')
  return command.action(async (name: string, cidr: string, { vrf }: VrfOption) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/networks/{id}/resize'
    const params = { id: await resolveNetworkId(client, name, vrf) }
    const answer = await client.call({ method: 'POST', path, params, body: { cidr } })
    await show(output, answer, network => `Network ${name} is ${network.cidr} now.`)
  })
}

function splitCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('split')))
    .description('split a network into equal parts; its addresses stay')
    .argument('<prefix-length>', 'prefix length of each part', wholeNumber)
  return command.action(async (name: string, prefixLength: number, { vrf }: VrfOption) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/networks/{id}/split'
    const params = { id: await resolveNetworkId(client, name, vrf) }
    const body = { prefix_length: prefixLength }
    const answer = await client.call({ method: 'POST', path, params, body })
    await show(output, answer, parts => `Split into ${parts.map(({ cidr }) => cidr).join(', ')}.`)
  })
}

function mergeCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('merge')))
    .description('merge others into a network; all addresses stay')
    .argument('<others...>', 'such as net-2 or 10.0.1.0/24')
  return command.action(async (name: string, others: string[], { vrf }: VrfOption) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/networks/{id}/merge'
    const params = { id: await resolveNetworkId(client, name, vrf) }
    const ids = await Promise.all(others.map(other => resolveNetworkId(client, other, vrf)))
    const answer = await client.call({ method: 'POST', path, params, body: { with: ids } })
    await show(output, answer, network => `Merged into ${network.cidr} (${network.id}).`)
  })
}

function moveCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(withClientOptions(new Command('move')))
    .description('move a network to another VRF, with everything in it')
    .argument('<to>', 'name of the VRF')
  return command.action(async (name: string, to: string, { vrf }: VrfOption) => {
    const { client, output } = contextOf(command, io)
    const path = '/api/v1/networks/{id}/move'
    const params = { id: await resolveNetworkId(client, name, vrf) }
    const answer = await client.call({ method: 'POST', path, params, body: { vrf: to } })
    await show(output, answer, network => `Network ${network.cidr} is in VRF ${network.vrf} now.`)
  })
}
