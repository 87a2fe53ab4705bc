// ipam dhcp list: all scopes, the fullest first.
import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { leaseTimeText } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withListOptions } from '../../context.js'
import { type Column, showList } from '../../output/output.js'
import { servedByText } from './dhcp-text.js'

const columns: readonly Column<Api.DhcpScope>[] = [
  { title: 'NETWORK', value: row => row.cidr },
  { title: 'LEASES', value: row => row.lease_count },
  { title: 'FREE', value: row => row.free },
  { title: 'SIZE', value: row => row.size },
  { title: 'STATE', value: stateOf },
  { title: 'SERVED BY', value: servedByText, text: true },
  { title: 'PROBING', value: row => row.probing, wide: true },
  {
    title: 'LEASE TIME',
    value: row => leaseTimeText(row.lease_time),
    sortValue: row => row.lease_time,
    wide: true,
  },
  { title: 'ID', value: row => row.network_id, wide: true },
]

export function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description(
    'list the networks that have a DHCP scope, the fullest first',
  )
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.call({ method: 'GET', path: '/api/v1/dhcp/scopes' })
    await showList(output, { answer: rows, rows, columns, emptyText: 'No network has DHCP on.' })
  })
}

function stateOf({
  enabled,
  served,
  fill,
  leases_outside_ranges: outside,
  unsure_until: until,
}: Api.DhcpScope): string {
  const words = [
    enabled === false ? 'off' : !served && 'not served',
    enabled !== false && fill !== 'ok' && fill.replace('-', ' '),
    until && 'safety period',
    outside > 0 && `${outside} outside the ranges`,
  ]
  return words.filter(Boolean).join(', ') || 'ok'
}
