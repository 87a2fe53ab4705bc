// ipam vrf: separate address spaces.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import {
  type ConfirmOptions,
  checkOf,
  counted,
  type DryRunOptions,
  mayGoOn,
  showDryRun,
  withConfirmOptions,
  withDryRunOption,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { type Column, formatFields, show, showList } from '../../output/output.js'
import { textOrNull } from '../../parse.js'
import { requireChange } from '../details.js'
import {
  type RoutingOptions,
  routingColumns,
  routingFields,
  routingOf,
  withRoutingOptions,
} from './vrf-routing.js'

type VrfOptions = RoutingOptions & { readonly name?: string; readonly description?: string }

const PATH = '/api/v1/vrfs'

const columns: readonly Column<Api.Vrf>[] = [
  { title: 'ID', value: vrf => vrf.id },
  { title: 'NAME', value: vrf => vrf.name },
  ...routingColumns,
  { title: 'CREATED', value: vrf => vrf.created_at, optional: true },
  { title: 'DESCRIPTION', value: vrf => vrf.description, text: true },
]

export function vrfCommand(io: ProcessIo): Command {
  const group = new Command('vrf')
  for (const make of [addCommand, listCommand, showCommand, editCommand, deleteCommand])
    group.addCommand(make(io))
  return group
}

function newCommand(name: string, description: string): Command {
  return withClientOptions(new Command(name))
    .description(description)
    .addArgument(named('<name>', name === 'add' ? null : 'vrfs', 'name of the VRF'))
}

function addCommand(io: ProcessIo): Command {
  const command = newCommand('add', 'add a VRF').option('-d, --description <text>')
  return withRoutingOptions(command).action(async (name: string, options: VrfOptions) => {
    const { client, output } = contextOf(command, io)
    const body = { name, description: options.description, ...routingOf(options) }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    await show(
      output,
      answer,
      vrf => `VRF ${vrf.name} added as ${vrf.id}.${routingText(vrf, options)}`,
    )
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list all VRFs')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.fetchAllPages(PATH)
    await showList(output, { answer: rows, rows, columns, emptyText: 'No VRFs found.' })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = newCommand('show', 'show a VRF with its route distinguisher and targets')
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    await show(output, await findVrf(client, name), describe)
  })
}

function describe(vrf: Api.Vrf): string {
  const { id, name, description } = vrf
  return formatFields({ id, name, description, ...routingFields(vrf) })
}

function editCommand(io: ProcessIo): Command {
  const command = newCommand(
    'edit',
    "change a VRF's name, description, route distinguisher or targets",
  )
    .option('--name <name>', 'new name of the VRF')
    .option('-d, --description <text>')
  withDryRunOption(withRoutingOptions(command))
  return command.action(async (name: string, options: VrfOptions & DryRunOptions) => {
    const { client, output } = contextOf(command, io)
    const body = requireChange({
      name: options.name,
      description: textOrNull(options.description),
      ...routingOf(options),
    })
    const { id } = await findVrf(client, name)
    const request = { method: 'PATCH', path: `${PATH}/{id}`, params: { id }, body } as const
    if (options.dryRun)
      return showDryRun({ io, output }, async () => {
        const { vrf } = await client.preview<{ readonly vrf: Api.Vrf }>(request)
        const lines = [`This would change VRF ${name} to:`, ...describe(vrf).split('\n')]
        return { answer: { vrf }, lines }
      })
    const answer = await client.call(request)
    await show(output, answer, vrf => `VRF ${vrf.name} changed.${routingText(vrf, options)}`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(newCommand('delete', 'delete a VRF that has no networks'))
  return command.action(async (name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const vrf = await findVrf(client, name)
    const preview = async () => {
      const query = { vrf: vrf.name }
      const { length } = await client.call({ method: 'GET', path: '/api/v1/networks', query })
      if (length > 0)
        throw new RefusedError(
          409,
          `VRF ${vrf.name} still has ${counted(length, 'network')}; see ipam network list --vrf ${vrf.name}`,
        )
      return {
        answer: { deleted: vrf },
        lines: [`This would delete VRF ${vrf.name}. It cannot be undone.`],
      }
    }
    const request = { method: 'DELETE', path: `${PATH}/{id}`, params: { id: vrf.id } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: vrf.id }, () => `VRF ${vrf.name} deleted.`)
  })
}

/** The resulting values, on further lines. It is empty unless an option has set one. */
function routingText(vrf: Api.Vrf, options: RoutingOptions): string {
  const isSet = Object.values(routingOf(options)).some(value => value !== undefined)
  return isSet ? `\n${formatFields(routingFields(vrf))}` : ''
}

/** @throws RefusedError 404 */
async function findVrf(client: Client, name: string): Promise<Api.Vrf> {
  const vrfs = await client.fetchAllPages(PATH)
  const found = vrfs.find(vrf => vrf.name === name) ?? vrfs.find(vrf => vrf.id === name)
  if (found === undefined) throw new RefusedError(404, `there is no VRF ${name}; see ipam vrf list`)
  return found
}
