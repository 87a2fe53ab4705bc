// ipam network resize, split, merge, move, delete: each shows its dry run and asks first.
import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { type ConfirmOptions, mayGoOn, withConfirmOptions } from '../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { readNetwork, resolveNetworkId } from '../names.js'
import { show } from '../output.js'
import { wholeNumber } from '../parse.js'
import { withNetworkArgument } from './network-argument.js'
import { previewOf } from './network-text.js'

export function reshapeCommands(io: ProcessIo): Command[] {
  return [resizeCommand, splitCommand, mergeCommand, moveCommand, deleteCommand].map(make =>
    make(io),
  )
}

function newCommand(name: string, description: string): Command {
  const command = withClientOptions(new Command(name)).description(description)
  return withConfirmOptions(withNetworkArgument(command))
}

/** Finds the network that the command names. `isAgreed` shows a dry run on it and asks. */
async function begin(command: Command, io: ProcessIo, name: string) {
  const { client, output } = contextOf(command, io)
  const options = command.opts<ConfirmOptions & { vrf?: string }>()
  const id = await resolveNetworkId(client, name, options.vrf)
  const isAgreed = (dryRun: () => Promise<Api.DryRun>) =>
    mayGoOn({ io, output }, options, async () =>
      previewOf(await dryRun(), await readNetwork(client, id)),
    )
  return { client, output, params: { id }, isAgreed }
}

function resizeCommand(io: ProcessIo): Command {
  const command = newCommand(
    'resize',
    'make a network larger or smaller; its addresses stay',
  ).argument('<cidr>', 'new CIDR, containing the old one or inside it, such as 10.0.0.0/23')
  return command.action(async (name: string, cidr: string) => {
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/resize'
    const request = { method: 'POST', path, params, body: { cidr } } as const
    if (!(await isAgreed(() => client.dryRun(request)))) return
    await show(
      output,
      await client.call(request),
      network => `Network ${name} is ${network.cidr} now.`,
    )
  })
}

function splitCommand(io: ProcessIo): Command {
  const command = newCommand(
    'split',
    'split a network into equal parts; its addresses stay',
  ).argument('<prefix-length>', 'prefix length of each part', wholeNumber)
  return command.action(async (name: string, prefixLength: number) => {
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/split'
    const request = { method: 'POST', path, params, body: { prefix_length: prefixLength } } as const
    if (!(await isAgreed(() => client.dryRun(request)))) return
    const answer = await client.call(request)
    await show(output, answer, parts => `Split into ${parts.map(({ cidr }) => cidr).join(', ')}.`)
  })
}

function mergeCommand(io: ProcessIo): Command {
  const command = newCommand('merge', 'merge others into a network; all addresses stay').argument(
    '<others...>',
    'such as net-2 or 10.0.1.0/24',
  )
  return command.action(async (name: string, others: string[], { vrf }: { vrf?: string }) => {
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/merge'
    const ids = await Promise.all(others.map(other => resolveNetworkId(client, other, vrf)))
    const request = { method: 'POST', path, params, body: { with: ids } } as const
    if (!(await isAgreed(() => client.dryRun(request)))) return
    await show(
      output,
      await client.call(request),
      network => `Merged into ${network.cidr} (${network.id}).`,
    )
  })
}

function moveCommand(io: ProcessIo): Command {
  const command = newCommand(
    'move',
    'move a network to another VRF, with everything in it',
  ).argument('<to>', 'name of the VRF')
  return command.action(async (name: string, to: string) => {
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/move'
    const request = { method: 'POST', path, params, body: { vrf: to } } as const
    if (!(await isAgreed(() => client.dryRun(request)))) return
    const answer = await client.call(request)
    await show(output, answer, network => `Network ${network.cidr} is in VRF ${network.vrf} now.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = newCommand('delete', 'delete a network that has no live allocations')
  return command.action(async (name: string) => {
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const request = { method: 'DELETE', path: '/api/v1/networks/{id}', params } as const
    if (!(await isAgreed(() => client.dryRun(request)))) return
    await client.call(request)
    await show(output, { deleted: params.id }, () => `Network ${name} deleted.`)
  })
}
