// ipam dhcp: a network's DHCP scope and its leases.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import {
  type ConfirmOptions,
  checkOf,
  counted,
  mayGoOn,
  withConfirmOptions,
} from '../../confirm.js'
import {
  type Context,
  contextOf,
  type ProcessIo,
  withClientOptions,
  withListOptions,
} from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { named } from '../../named-argument.js'
import { readNetwork, resolveAllocationId, resolveNetworkId, type Scope } from '../../names.js'
import { type Column, formatCell, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { withNetworkArgument } from '../networks/network-argument.js'
import { explainCommand } from './dhcp-explain.js'
import { hostCommand, hostsCommand } from './dhcp-host.js'
import { listCommand } from './dhcp-list.js'
import { ruleCommand } from './dhcp-rule.js'
import { setCommand } from './dhcp-set.js'
import { describe, notesOf } from './dhcp-text.js'
import { whyCommand } from './dhcp-why.js'

const path = '/api/v1/networks/{id}/dhcp'

const columns: readonly Column<Api.Allocation>[] = [
  { title: 'IP', value: row => row.ip },
  { title: 'MAC', value: row => row.mac_address },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'EXPIRES', value: row => row.expires_at, optional: true },
  { title: 'SINCE', value: row => row.allocated_at, wide: true },
  { title: 'FQDN', value: row => row.fqdn, wide: true },
  { title: 'ID', value: row => row.id, wide: true },
]

export function dhcpCommand(io: ProcessIo): Command {
  const group = new Command('dhcp')
  for (const make of [
    setCommand,
    showCommand,
    listCommand,
    disableCommand,
    enableCommand,
    offCommand,
    leasesCommand,
    staticCommand,
    hostCommand,
    hostsCommand,
    ruleCommand,
    whyCommand,
    explainCommand,
    resumeCommand,
  ])
    group.addCommand(make(io))
  return group
}

function newCommand(name: string, description: string): Command {
  const withOptions = name === 'leases' ? withListOptions : withClientOptions
  return withNetworkArgument(withOptions(new Command(name)).description(description))
}

function showCommand(io: ProcessIo): Command {
  const command = newCommand('show', "show a network's DHCP settings and the nodes that serve it")
  return command.action(async (name: string, { vrf }: Scope) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveNetworkId(client, name, vrf) }
    const scope = await client.call({ method: 'GET', path, params })
    const text = await describe(client, scope)
    await show(output, scope, () => text)
  })
}

function disableCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    newCommand('disable', 'disable DHCP for a network, and keep its settings'),
  )
  return command.action(async (name: string, options: Scope & ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveNetworkId(client, name, options.vrf) }
    const effect = async (scope: Api.DhcpScope): Promise<string> =>
      `off for ${scope.cidr}; ${await endingLeasesText(client, scope)}.`
    const preview = async () => {
      const scope = await client.call({ method: 'GET', path, params })
      return {
        answer: { disabled: scope },
        lines: [`This would switch DHCP ${await effect(scope)}`],
      }
    }
    const request = { method: 'PATCH', path, params, body: { enabled: false } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    const scope = await client.call(request)
    const lines = [`DHCP is ${await effect(scope)}`, ...notesOf(scope)]
    await show(output, scope, () => lines.join('\n'))
  })
}

/**
 * A client of a static address has a lease too, but `lease_count` omits it. A failure to count those
 * must not hide that the scope was disabled.
 */
async function endingLeasesText(client: Context['client'], scope: Api.DhcpScope): Promise<string> {
  const params = { id: scope.network_id }
  const counts = await client
    .call({ method: 'GET', path, params, query: { count_static: true } })
    .catch(() => null)
  const statics = counts?.static_client_count
  const leases = counted(scope.lease_count + (statics ?? 0), 'lease')
  if (statics === undefined) return `${leases} will run out, not counting static clients`
  return statics === 0
    ? `${leases} will run out`
    : `${leases} will run out, counting ${counted(statics, 'static client')}`
}

function enableCommand(io: ProcessIo): Command {
  const command = newCommand('enable', "enable DHCP with the network's saved settings")
  return command.action(async (name: string, { vrf }: Scope) => {
    const { client, output } = contextOf(command, io)
    const network = await readNetwork(client, await resolveNetworkId(client, name, vrf))
    const { id, cidr } = network
    if (!network.dhcp)
      throw new CommandError(
        `${cidr} has no DHCP settings. Make them with: ipam dhcp set ${cidr}`,
        exitCodes.refused,
      )
    const scope = await client.call({
      method: 'PATCH',
      path,
      params: { id },
      body: { enabled: true },
    })
    const text = await describe(client, scope)
    await show(output, scope, () => text)
  })
}

function offCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(
    newCommand('off', 'disable DHCP for a network, and delete its settings'),
  )
  return command.action(async (name: string, options: Scope & ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const params = { id: await resolveNetworkId(client, name, options.vrf) }
    const scope = await client.call({ method: 'GET', path, params })
    const leases = await endingLeasesText(client, scope)
    const lines = [
      `This would switch DHCP off for ${scope.cidr} and delete its settings; ${leases}.`,
    ]
    const preview = async () => ({ answer: { deleted: scope }, lines })
    const request = { method: 'DELETE', path, params } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    const { revision } = await client.callWithHeaders(request)
    const result = [
      `DHCP is off for ${scope.cidr}, and its settings were deleted; ${leases}.`,
      `To restore the settings: ipam undo ${revision}`,
    ]
    await show(output, { deleted: params.id }, () => result.join('\n'))
  })
}

function leasesCommand(io: ProcessIo): Command {
  const command = newCommand('leases', "list a network's leases")
  return command.action(async (name: string, { vrf }: Scope) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveNetworkId(client, name, vrf)
    const rows = await spoolPages(client.fetchPages(`${path}/leases`, {}, { id }))
    await showList(output, { answer: rows, rows, columns, emptyText: 'No leases found.' })
  })
}

function staticCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('static'))
    .description('convert a lease to a static address, which does not expire')
    .addArgument(named('<id-or-ip>', 'allocations', 'such as laptop-1, alloc-7 or 10.0.0.100'))
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    const params = {
      id: await resolveAllocationId(client, name, { vrf: 'default', family: 4 }, 'changed'),
    }
    const path = '/api/v1/allocations/{id}/make-static'
    const answer = await client.call({ method: 'POST', path, params })
    await show(output, answer, ({ ip, mac_address: mac }) =>
      mac
        ? `${ip} is now the static address of ${formatCell(mac)}.`
        : `${ip} does not expire, but no client gets it until it has a MAC: ipam edit ${ip} --mac MAC`,
    )
  })
}

function resumeCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('resume'))
    .description('after a restore or recovery, resume offering unprobed addresses to new clients')
    .addArgument(
      named('[id|cidr]', 'networks', 'such as net-1 or 10.0.0.0/24; default: all networks'),
    )
  return command.action(async (name: string | undefined) => {
    const { client, output } = contextOf(command, io)
    const id = name === undefined ? null : await resolveNetworkId(client, name, 'default')
    const body = id === null ? {} : { network_id: id }
    await client.call({ method: 'POST', path: '/api/v1/dhcp/resume', body })
    const where = name ?? 'all networks'
    await show(output, { resumed: id ?? 'all' }, () => `DHCP goes on as usual in ${where}.`)
  })
}
