// ipam network: add, list, show, stats, free, edit, copy, delete. `reshapeCommands` adds resize, split, merge and move.

import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { type ConfirmOptions, counted, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { siteOf } from '../../label-options.js'
import { readNetwork, resolveNetworkId } from '../../names.js'
import { readNetworkAround } from '../../network-around.js'
import { show } from '../../output/output.js'
import { type HolderOptions, take, withHolderOption } from '../addresses/holder.js'
import { requireChange } from '../details.js'
import { NETWORKS_PATH, withNetworkArgument } from './network-argument.js'
import { copyCommand } from './network-copy.js'
import { type NetworkOptions, networkFieldsOf, withNetworkOptions } from './network-fields.js'
import { listCommand } from './network-list.js'
import { type ParentOptions, parentFieldsOf, withParentOptions } from './network-parents.js'
import { reshapeCommands } from './network-reshape.js'
import { freeCommand, showCommand, statsCommand } from './network-show.js'
import { previewOf } from './network-text.js'

export function networkCommand(io: ProcessIo): Command {
  const network = new Command('network')
  network.addCommand(addCommand(io))
  network.addCommand(listCommand(io))
  network.addCommand(showCommand(io))
  network.addCommand(statsCommand(io))
  network.addCommand(freeCommand(io))
  network.addCommand(editCommand(io))
  network.addCommand(copyCommand(io))
  for (const command of reshapeCommands(io)) network.addCommand(command)
  return network
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('add a network by CIDR, or as the next free subnet of a parent network')
    .argument('[cidr]', 'such as 10.0.0.0/16 or 2001:db8::/48')
  withConfirmOptions(withNetworkOptions(withHolderOption(withParentOptions(command))))
  type Options = NetworkOptions & HolderOptions & ConfirmOptions & ParentOptions
  return command.action(async (cidr: string | undefined, options: Options) => {
    const { client, output } = contextOf(command, io)
    const place = {
      cidr,
      ...(await parentFieldsOf(client, options)),
      prefix_length: options.prefixLength,
      holder: options.holder,
    }
    const fields = await networkFieldsOf(client, options, () => siteOfNew(client, place))
    const body = { ...place, ...fields }
    const request = { method: 'POST', path: NETWORKS_PATH, body } as const
    const preview = async () => previewOf(await client.dryRun(request), null)
    if (!(await mayGoOn({ io, output }, options, preview, null))) return
    const answer = await take<Api.Network>(client, request, io)
    await show(output, answer, network => `Network ${network.cidr} added as ${network.id}.`)
    const { adopted_allocations: adopted } = answer
    if (adopted) io.stderr(`It adopted ${counted(adopted, 'allocation')}.\n`)
  })
}

/** The site that a new network would inherit. */
async function siteOfNew(client: Client, place: Api.NewNetwork): Promise<string | undefined> {
  const { created } = await client.dryRun({ method: 'POST', path: NETWORKS_PATH, body: place })
  // A holder may have its network already.
  const { vrf = 'default', cidr } = created[0] ?? {}
  const around = cidr === undefined ? undefined : await readNetworkAround(client, vrf, cidr)
  const parentId = place.parent ?? place.parents?.[0]
  const parent =
    around ?? (parentId === undefined ? undefined : await readNetwork(client, parentId))
  return parent === undefined ? place.network_filter?.site : siteOf(parent)
}

function editCommand(io: ProcessIo): Command {
  const command = withNetworkOptions(withNetworkArgument(withClientOptions(new Command('edit'))))
    .description("change a network's details; '' removes a value")
    .option('--no-all-usable', 'exclude the first and last address from allocation')
  return command.action(async (name: string, options: NetworkOptions & { vrf?: string }) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveNetworkId(client, name, options.vrf)
    const findSite = async () => siteOf(await readNetwork(client, id))
    const body = requireChange(await networkFieldsOf(client, options, findSite))
    const path = `${NETWORKS_PATH}/{id}` as const
    const answer = await client.call({ method: 'PATCH', path, params: { id }, body })
    await show(output, answer, network => `Network ${network.cidr} changed.`)
  })
}
