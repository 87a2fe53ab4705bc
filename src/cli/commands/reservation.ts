// ipam reservation: sets addresses and CIDRs aside for later use.

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { type Column, show, showList } from '../output.js'
import { positiveNumber } from '../parse.js'

const PATH = '/api/v1/reservations'

// In a narrow terminal, `text` columns are truncated and `optional` ones dropped.
const columns: readonly Column<Api.Reservation>[] = [
  { title: 'ID', value: row => row.id },
  { title: 'IP', value: row => row.cidr ?? row.ip },
  { title: 'NETWORK', value: row => row.network_id, optional: true },
  { title: 'BY', value: row => row.reserved_by, text: true },
  { title: 'EXPIRES', value: row => row.expires_at, optional: true },
  { title: 'REASON', value: row => row.reason, text: true },
]

export function reservationCommand(io: ProcessIo): Command {
  return new Command('reservation')
    .addCommand(addCommand(io))
    .addCommand(listCommand(io))
    .addCommand(cancelCommand(io))
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('keep an address or a CIDR from being handed out')
    .argument('<ip-or-cidr>', 'such as 10.0.0.5 or 10.0.0.64/26')
    .option('--vrf <name>')
    .option('--reason <text>')
    .option('-T, --ttl-hours <n>', 'expire after this many hours', positiveNumber)
  type Options = { vrf?: string; reason?: string; ttlHours?: number }
  return command.action(async (cidr: string, { vrf, reason, ttlHours }: Options) => {
    const { client, output } = contextOf(command, io)
    const body = { cidr, vrf, reason, ttl_hours: ttlHours }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    const note = answer.network_id === null ? '; no network contains it yet' : ''
    await show(
      output,
      answer,
      reservation => `${reservation.cidr ?? reservation.ip} reserved as ${reservation.id}${note}.`,
    )
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list what is reserved now')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.fetchAllPages(PATH)
    await showList(output, { answer: rows, rows, columns, emptyText: 'No reservations found.' })
  })
}

function cancelCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('cancel'))
    .description('end a reservation')
    .argument('<id>', 'such as reservation-7')
  return command.action(async (id: string) => {
    const { client, output } = contextOf(command, io)
    await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
    await show(output, { cancelled: id }, () => `${id} cancelled.`)
  })
}
