// ipam site: works with everything that has one site label.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { type ConfirmOptions, counted, mayGoOn, withConfirmOptions } from '../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { named } from '../named-argument.js'
import {
  type Column,
  formatCell,
  formatFields,
  type Output,
  show,
  showList,
} from '../output/output.js'
import { table } from '../output/table.js'
import { nonEmpty } from '../parse.js'
import { deleteSiteCommand } from './networks/deletion.js'
import { spellingLines } from './networks/deletion-text.js'
import { shortageText } from './networks/network-text.js'

const PATH = '/api/v1/sites'

const siteColumns: readonly Column<Api.SiteSummary>[] = [
  { title: 'NAME', value: site => site.name },
  { title: 'SLUG', value: site => site.slug, wide: true },
  { title: 'NETWORKS', value: site => site.network_count },
  { title: 'ALLOCATIONS', value: site => site.allocation_count },
  {
    title: 'USED',
    value: site => (site.ipv4_size === 0 ? null : `${site.ipv4_percent}%`),
    sortValue: site => (site.ipv4_size === 0 ? null : site.ipv4_percent),
  },
  { title: 'DHCP', value: dhcpText, optional: true },
  { title: 'DESCRIPTION', value: site => site.description, text: true },
]

const networkColumns: readonly Column<Api.SiteNetwork>[] = [
  { title: 'NETWORK', value: ({ depth, cidr }) => `${'  '.repeat(depth)}${cidr}` },
  { title: 'VRF', value: network => network.vrf, optional: true },
  { title: 'ROLE', value: network => network.role, optional: true },
  { title: 'VLAN', value: network => network.vlan_id },
  { title: 'GATEWAY', value: network => network.gateway, optional: true },
  {
    title: 'USED',
    value: network => `${network.fullness.percent}%${shortageText(network.fullness)}`,
  },
  { title: 'DHCP', value: network => network.dhcp },
  { title: 'DESCRIPTION', value: network => network.description, text: true },
]

const vlanColumns: readonly Column<Api.SiteVlan>[] = [
  { title: 'VLAN', value: vlan => vlan.value },
  { title: 'POOL', value: vlan => vlan.pool },
  { title: 'NAME', value: vlan => vlan.name, text: true },
]

export function siteCommand(io: ProcessIo): Command {
  const group = new Command('site')
  for (const make of [listCommand, showCommand, renameCommand, deleteSiteCommand])
    group.addCommand(make(io))
  return group
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description(
    'list sites with their IPv4 utilization and DHCP state',
  )
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.call({ method: 'GET', path: PATH })
    const emptyText = 'No sites found. To start one: ipam network add CIDR --site NAME'
    await showList(output, { answer: rows, rows, columns: siteColumns, emptyText })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('show'))
    .description("show a site's networks, VLANs, utilization, DHCP state and teams")
    .addArgument(named('<site>', 'sites', 'name or slug of the site').argParser(nonEmpty))
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    const site = await client.call({ method: 'GET', path: `${PATH}/{name}`, params: { name } })
    const text = await siteText(site, output)
    await show(output, site, () => text)
  })
}

function renameCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('rename')))
    .description('rename a site on everything that has its label')
    .addArgument(named('<site>', 'sites', 'name or slug of the site').argParser(nonEmpty))
    .addArgument(named('<new-name>', null, 'new name of the site'))
  return command.action(async (old: string, name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const send = (query: { dry_run?: true }) =>
      client.call({
        method: 'POST',
        path: `${PATH}/{name}/rename`,
        params: { name: old },
        query,
        body: { name },
      })
    const preview = async () => {
      const answer = await send({ dry_run: true })
      return {
        answer,
        lines: [
          `This would rename ${renameText(answer)}.`,
          ...spellingLines(answer),
          ...answer.notes,
        ],
      }
    }
    if (!(await mayGoOn({ io, output }, options, preview, null))) return
    await show(output, await send({}), done =>
      [`Renamed ${renameText(done)}.`, ...done.notes, `To undo: ipam undo ${done.revision}`]
        .map(formatCell)
        .join('\n'),
    )
  })
}

function renameText({ from, to, changed }: Api.SiteRenamed): string {
  const counts = Object.entries({
    network: changed.networks,
    allocation: changed.allocations,
    range: changed.ranges,
    reservation: changed.reservations,
    number: changed.numbers,
    'number pool': changed.number_pools,
    VRF: changed.vrfs,
    'tag definition': changed.tags,
  }).flatMap(([noun, count]) => (count === 0 ? [] : counted(count, noun)))
  return `site ${from.name} to ${to.name} (${counts.join(', ')})`
}

async function siteText(site: Api.Site, output: Output): Promise<string> {
  const section = async <Row>(
    columns: readonly Column<Row>[],
    rows: readonly Row[],
    total: number,
  ) => {
    const rest = total > rows.length ? `\nand ${total - rows.length} more` : ''
    return rows.length === 0 ? '' : `${await table(columns, rows, output)}${rest}`
  }
  const reasons = new Set(site.networks.flatMap(network => network.dhcp_not_served_reason ?? []))
  const parts = [
    formatFields({
      Site: site.name,
      Slug: site.slug,
      Description: site.description,
      Allocations: site.allocation_count,
      'IPv4 used': `${site.ipv4_used} of ${site.ipv4_size} (${site.ipv4_percent}%)`,
      DHCP: dhcpText(site),
      Teams: site.teams.map(({ name, level }) => `${name} (${level})`).join(', '),
    }),
    await section(networkColumns, site.networks, site.network_count),
    Array.from(reasons, reason => `DHCP is not served: ${formatCell(reason)}`).join('\n'),
    await section(vlanColumns, site.vlans, site.vlan_count),
  ]
  return parts.filter(part => part !== '').join('\n\n')
}

function dhcpText(site: Api.SiteSummary): string | null {
  return site.dhcp_scopes === 0 ? null : `${site.dhcp_enabled} of ${site.dhcp_scopes} enabled`
}
