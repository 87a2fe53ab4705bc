// ipam range: named parts of a network from which single addresses are handed out.
import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import {
  type ConfirmOptions,
  checkOf,
  counted,
  mayGoOn,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import {
  findRange,
  rangeFilterOf,
  rangeText,
  resolveAllocationId,
  resolveNetworkId,
  type Scope,
} from '../../names.js'
import { type NetworkColumns, readNetworkColumns } from '../../output/network-columns.js'
import { type Column, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { addressSpan, textOrNull } from '../../parse.js'
import { type DetailOptions, detailsOf, requireChange, withDetailOptions } from '../details.js'
import { previewRangeEdit, withLeaseQuestion } from '../dhcp/dhcp-ranges.js'
import { describeFields } from '../networks/network-text.js'
import { addressesOf } from './allocation.js'

const PATH = '/api/v1/ranges'
const RANGE = ['<range>', 'ranges', 'its name, its id or its first address'] as const

const columnsOf = ({ network }: NetworkColumns): readonly Column<Api.Range>[] => [
  { title: 'ID', value: range => range.id },
  { title: 'ADDRESSES', value: range => `${range.first}-${range.last}` },
  { title: 'VRF', value: range => range.vrf, optional: true },
  { title: 'NAME', value: range => range.name, text: true },
  { title: 'USED', value: range => range.used },
  { title: 'FREE', value: range => range.free },
  { ...network, wide: true },
  { title: 'TAGS', value: range => range.tags, wide: true, text: true },
  { title: 'DESCRIPTION', value: range => range.description, text: true },
]

type Options = Scope & DetailOptions & { readonly name?: string }

export function rangeCommand(io: ProcessIo): Command {
  const group = new Command('range')
  for (const make of [
    addCommand,
    listCommand,
    showCommand,
    editCommand,
    openCommand,
    deleteCommand,
  ])
    group.addCommand(make(io))
  return group
}

function newCommand(name: string, description: string): Command {
  return (name === 'list' ? withListOptions : withClientOptions)(new Command(name))
    .description(description)
    .option('-n, --network <id>', 'network of the range, by id or CIDR')
    .option('--vrf <name>', 'VRF of the range')
}

function addCommand(io: ProcessIo): Command {
  const command = withDetailOptions(
    newCommand('add', 'add a range').option('--name <name>'),
  ).argument('<first-last>', 'such as 10.0.0.20-49 or 10.0.0.20-10.0.1.49')
  return command.action(async (span: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const { network, vrf, name } = options
    const { first, last = first } = addressSpan(span)
    const place =
      network === undefined ? { vrf } : { network_id: await resolveNetworkId(client, network, vrf) }
    const body = { ...place, first, last, name, ...(await detailsOf(client, 'ip', options)) }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    await show(output, answer, range => `Range ${rangeText(range)} added as ${range.id}.`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = newCommand('list', 'list ranges with their utilisation')
  return command.action(async (scope: Scope) => {
    const { client, output } = contextOf(command, io)
    const rows = await spoolPages(client.fetchPages(PATH, await rangeFilterOf(client, scope)))
    const columns = columnsOf(await readNetworkColumns({ client, output }, rows))
    await showList(output, { answer: rows, rows, columns, emptyText: 'No ranges found.' })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = newCommand('show', 'show one range').addArgument(named(...RANGE))
  return command.action(async (name: string, scope: Scope) => {
    const { client, output } = contextOf(command, io)
    await show(output, await findRange(client, name, scope), describeFields)
  })
}

function editCommand(io: ProcessIo): Command {
  const command = newCommand(
    'edit',
    "change a range's boundaries or details, preserving its allocations",
  )
    .addArgument(named(...RANGE))
    .option('--first <address>')
    .option('--last <address>')
    .option('--name <name>')
  withLeaseQuestion(withDetailOptions(command))
  return command.action(
    async (
      name: string,
      options: Options & ConfirmOptions & Pick<Api.RangePatch, 'first' | 'last'>,
    ) => {
      const { client, output } = contextOf(command, io)
      const { first, last } = options
      const details = await detailsOf(client, 'ip', options)
      const body = requireChange({ first, last, name: textOrNull(options.name), ...details })
      const old = await findRange(client, name, options)
      const [{ id }, edited] = [old, { ...old, first: first ?? old.first, last: last ?? old.last }]
      const request = { method: 'PATCH', path: `${PATH}/{id}`, params: { id }, body } as const
      const preview = () => previewRangeEdit(client, edited)
      if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
      const answer = await client.call(request)
      await show(output, answer, range => `Range ${rangeText(range)} changed.`)
    },
  )
}

function openCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    newCommand('open', 'convert an allocation of several addresses into a range'),
  ).addArgument(named('<id-or-ip>', 'allocations', 'such as alloc-7, 10.0.0.100 or a host name'))
  return command.action(async (name: string, options: Scope & ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveAllocationId(client, name, options, 'opened') }
    const path = '/api/v1/allocations/{id}'
    const preview = async () => {
      const run = await client.call({ method: 'GET', path, params })
      const what = `${addressesOf(run)}${run.hostname ? ` (${run.hostname})` : ''}`
      const lines = [`This would end the allocation ${what}; its addresses become a free range.`]
      return { answer: { opened: run }, lines }
    }
    const request = { method: 'POST', path: `${path}/open`, params } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    const answer = await client.call(request)
    await show(output, answer, range => `Range ${rangeText(range)} opened as ${range.id}.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    newCommand('delete', 'delete a range without releasing its allocations'),
  ).addArgument(named(...RANGE))
  return command.action(async (name: string, options: Scope & ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const range = await findRange(client, name, options)
    const lines = [
      `This would delete the range ${rangeText(range)} in VRF ${range.vrf}.`,
      `What is allocated in it stays; the network could hand out its ${counted(range.free, 'free IP')} again.`,
    ]
    const preview = async () => ({ answer: { deleted: range }, lines })
    const request = { method: 'DELETE', path: `${PATH}/{id}`, params: { id: range.id } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: range.id }, () => `Range ${rangeText(range)} deleted.`)
  })
}
