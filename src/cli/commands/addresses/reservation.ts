// ipam reservation: sets addresses and CIDRs aside for later use.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { resolveReservationId, type Scope } from '../../names.js'
import { type NetworkColumns, readNetworkColumns } from '../../output/network-columns.js'
import { type Column, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import {
  type ExpiryOptions,
  type HostOptions,
  hostDetailsOf,
  ttlHoursOf,
  withExpiryOptions,
  withHostOptions,
} from '../details.js'
import { addressesOf, untilText } from './allocation.js'
import { cancelSpan, parseSpan, withRangesJoined } from './reservation-ranges.js'

const PATH = '/api/v1/reservations'

// In a narrow terminal, `text` columns are truncated and `optional` ones dropped.
const columnsOf = ({ network, vrf }: NetworkColumns): readonly Column<Api.Reservation>[] => [
  { title: 'ID', value: row => row.id },
  { title: 'IP', value: addressesOf },
  network,
  { title: 'BY', value: row => row.reserved_by, text: true },
  { title: 'EXPIRES', value: row => row.expires_at, optional: true },
  vrf,
  { title: 'REASON', value: row => row.reason, text: true },
  { title: 'HOSTNAME', value: row => row.hostname, wide: true, text: true },
  { title: 'MAC', value: row => row.mac_address, wide: true },
  { title: 'OWNER', value: row => row.assigned_to, wide: true, text: true },
]

export function reservationCommand(io: ProcessIo): Command {
  return new Command('reservation')
    .addCommand(addCommand(io))
    .addCommand(listCommand(io))
    .addCommand(cancelCommand(io))
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('reserve an address or a CIDR, so that it is not allocated')
    .argument('<ip-or-cidr>', 'such as 10.0.0.5 or 10.0.0.64/26')
    .option('--vrf <name>')
    .option('--reason <text>')
  withExpiryOptions(withHostOptions(command))
  type Options = HostOptions & ExpiryOptions & { vrf?: string; reason?: string }
  return command.action(async (cidr: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const { vrf, reason } = options
    const details = await hostDetailsOf(client, options)
    const body = { cidr, vrf, reason, ...details, ttl_hours: await ttlHoursOf(client, options) }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    const note = answer.network_id === null ? '; no network contains it yet' : ''
    await show(
      output,
      answer,
      row => `${addressesOf(row)} reserved as ${row.id}${untilText(row, options)}${note}.`,
    )
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list active reservations')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await spoolPages(client.fetchPages(PATH))
    const columns = columnsOf(await readNetworkColumns({ client, output }, rows))
    await showList(output, {
      answer: rows,
      rows: withRangesJoined(output, rows),
      columns,
      emptyText: 'No reservations found.',
    })
  })
}

function cancelCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('cancel'))
    .description('cancel a reservation, or the import reservations in a range such as 10.0.0.2-99')
    .addArgument(
      named('<id-or-ip>', 'reservations', 'such as web-1, reservation-7, 10.0.0.5 or 10.0.0.64/26'),
    )
    .option('--vrf <name>', 'VRF to look up the address in')
  return command.action(async (name: string, scope: Scope) => {
    const { client, output } = contextOf(command, io)
    const span = parseSpan(name)
    if (span !== null) return cancelSpan({ client, output }, span, scope.vrf)
    const id = await resolveReservationId(client, name, scope)
    await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
    await show(output, { cancelled: id }, () => `${name} cancelled.`)
  })
}
