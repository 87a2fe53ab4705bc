// ipam dhcp host, hosts: a static address's own DHCP settings and further MACs.
import { Command } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { named } from '../../named-argument.js'
import { resolveAllocationId, resolveNetworkId, type Scope } from '../../names.js'
import { type Column, formatCell, formatFields, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { gatheredList } from '../../parse.js'
import { withNetworkArgument } from '../networks/network-argument.js'
import {
  changedHostSettings,
  hostSettingLines,
  settingsToUnset,
  withHostSettingFlags,
} from './dhcp-settings.js'

type Options = { readonly otherMacs?: string[]; readonly unset?: readonly string[] }

const path = '/api/v1/allocations/{id}/dhcp'

export function hostCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('host'))
    .description('show or change the DHCP settings and additional MACs of a static address')
    .addArgument(named('<id-or-ip>', 'allocations', 'such as printer, alloc-7 or 10.0.0.20'))
  withHostSettingFlags(command)
    .option(
      '--other-macs <macs>',
      'additional MACs of the same device, comma-separated',
      gatheredList,
    )
    .option(
      '--unset <settings>',
      'settings to remove, such as dns,boot,other-macs, or all',
      gatheredList,
    )
  return command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const unset = bodyToUnset(options.unset ?? [])
    const params = {
      id: await resolveAllocationId(client, name, { vrf: 'default', family: 4 }, 'changed'),
    }
    let host = await client.call({ method: 'GET', path, params })
    const body = {
      ...unset,
      ...changedHostSettings({ ...host, ...unset }, options),
      ...(options.otherMacs && { other_macs: options.otherMacs }),
    }
    if (Object.keys(body).length > 0) {
      if (host.dhcp) throw new CommandError(leaseText(host), exitCodes.refused)
      host = await client.call({ method: 'PATCH', path, params, body, ifMatch: host.revision })
    }
    await show(output, host, describe)
  })
}

const columns: readonly Column<Api.DhcpHost>[] = [
  { title: 'IP', value: row => row.ip },
  { title: 'HOSTNAME', value: row => row.hostname, text: true },
  { title: 'MAC', value: macsText, text: true },
  { title: 'ID', value: row => row.allocation_id, wide: true },
  { title: 'SETTINGS', value: settingsText, text: true },
]

export function hostsCommand(io: ProcessIo): Command {
  const command = withNetworkArgument(
    withListOptions(new Command('hosts')).description(
      "list a network's addresses that have their own DHCP settings or additional MACs",
    ),
  )
  return command.action(async (name: string, { vrf }: Scope) => {
    const { client, output } = contextOf(command, io)
    const id = await resolveNetworkId(client, name, vrf)
    const rows = await spoolPages(client.fetchPages('/api/v1/networks/{id}/dhcp/hosts', {}, { id }))
    const emptyText = 'No address has its own settings or further MACs.'
    await showList(output, { answer: rows, rows, columns, emptyText })
  })
}

/** For the details of an address. @throws RefusedError */
export async function readHostLines(client: Client, id: string): Promise<Record<string, string>> {
  const host = await client.call({ method: 'GET', path, params: { id } })
  return { 'other macs': host.other_macs.join(','), 'dhcp settings': settingsText(host) }
}

/** @throws UsageError */
function bodyToUnset(words: readonly string[]): object {
  const dropsMacs = words.includes('all') || words.includes('other-macs')
  return { ...settingsToUnset(words, ['other-macs']), ...(dropsMacs && { other_macs: [] }) }
}

function describe(host: Api.DhcpHost): string {
  if (host.dhcp) return leaseText(host)
  const { ip, hostname, mac_address: mac, scope_cidr: scope } = host
  const own = ownLines(host)
  const subject = hostname ? `${ip} (${formatCell(hostname)})` : ip
  const fields = mac ? [['mac', macsText(host)], ...own] : own
  return [
    `${subject} has ${own.length === 0 ? 'no ' : ''}DHCP settings of its own.`,
    fields.length > 0 && formatFields(Object.fromEntries(fields)),
    scope ? `All else is as in: ipam dhcp show ${scope}` : 'No DHCP scope was found for it.',
    !mac && `No client gets it until it has a MAC: ipam edit ${ip} --mac MAC`,
  ]
    .filter(Boolean)
    .join('\n')
}

function leaseText({ ip }: Api.DhcpHost): string {
  return `${ip} is a lease, which has no settings of its own. Make it static first: ipam dhcp static ${ip}`
}

function macsText({ mac_address: mac, other_macs: others }: Api.DhcpHost): string {
  return mac ? [mac, ...others].join(',') : ''
}

function settingsText(host: Api.DhcpHost): string {
  return ownLines(host)
    .map(line => line.join(' '))
    .join('; ')
}

function ownLines(host: Api.DhcpHost): [label: string, text: string][] {
  return Object.entries(hostSettingLines(host)).filter(([, text]) => text)
}
