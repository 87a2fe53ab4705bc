// ipam edit, renew: change an allocation or a reservation.
import { Command, Option } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import { type BothOptions, takeOneOrBoth, withBothOption } from '../../both-families.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { readAllocation } from '../../host-names.js'
import { named } from '../../named-argument.js'
import { resolveHolderId, type Scope } from '../../names.js'
import { show } from '../../output/output.js'
import { applyNamedSteps } from '../../output/refused-step.js'
import { localTime } from '../../output/times.js'
import { textOrNull } from '../../parse.js'
import {
  type ExpiryOptions,
  expiryTimeOf,
  type HostOptions,
  hostDetailsOf,
  requireChange,
  ttlHoursOf,
  withExpiryOptions,
  withHostOptions,
} from '../details.js'
import { addressesOf, fqdnText, warnOfDuplicateMac } from './allocation.js'

function newCommand(name: string): Command {
  return withClientOptions(new Command(name))
    .addArgument(
      named('<id-or-ip>', 'allocations', 'such as web-1, alloc-7, reservation-2 or 10.0.0.5'),
    )
    .option('-n, --network <id>', 'network to look up the address in: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the address in')
}

export function editCommand(io: ProcessIo): Command {
  const command = withHostOptions(newCommand('edit'))
    .option('--reason <text>', 'reason for the reservation')
    .option(
      '--force',
      'change the MAC address although its DHCP lease is running; use only if that device is gone',
    )
    .addHelpText('after', "\nAn empty value clears a field: --owner '' or --field rack=")
  withBothOption(command, 'apply to both addresses of a dual-stack host')
  type Options = HostOptions & Scope & BothOptions & { reason?: string; force?: true }
  return command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const reason = textOrNull(options.reason)
    const details = await hostDetailsOf(client, options)
    const body = requireChange({ ...details, reason })
    const taken = await takeOneOrBoth({ client, output, io }, options, 'Change', () =>
      resolveHolderId(client, name, options),
    )
    if ('id' in taken && isReservation(taken.id)) {
      const answer = await updateReservation(client, taken.id, body)
      return show(output, answer, row => `${addressesOf(row)} changed.`)
    }
    if (reason !== undefined)
      throw new UsageError(`${name} is allocated, and only a reservation has a --reason`)
    const patch = { ...details, force: options.force }
    const answer =
      'id' in taken
        ? await updateAllocation(client, taken.id, patch)
        : await updateTogether(client, taken.addresses, patch)
    const rows = [answer].flat()
    const lineOf = (row: Api.Allocation) => `${addressesOf(row)} changed.${fqdnText(row)}`
    await show(output, answer, () => rows.map(lineOf).join('\n'))
    if (details.mac_address) for (const row of rows) await warnOfDuplicateMac(client, row, io)
  })
}

async function updateAllocation(
  client: Client,
  id: string,
  body: Api.AllocationPatch,
): Promise<Api.Allocation> {
  if (!body.mac_address)
    return client.call({ method: 'PATCH', path: '/api/v1/allocations/{id}', params: { id }, body })
  const steps = updateSteps(id, body)
  await client.call({ method: 'POST', path: '/api/v1/transactions', body: { steps } })
  return readAllocation(client, id)
}

async function updateTogether(
  client: Client,
  addresses: readonly Api.Allocation[],
  body: Api.AllocationPatch,
): Promise<Api.Allocation[]> {
  await applyNamedSteps(
    client,
    addresses.flatMap(({ id, ip }) => updateSteps(id, body).map(step => [ip, step] as const)),
  )
  return Promise.all(addresses.map(({ id }) => readAllocation(client, id)))
}

function updateSteps(id: string, body: Api.AllocationPatch): Api.Transaction['steps'] {
  const { mac_address } = body
  // Another MAC counts as a conflict until it is sent again. Whoever types it means to replace the old one.
  const confirmation = mac_address ? [{ update: { id, mac_address } }] : []
  return [{ update: { id, ...body } }, ...confirmation]
}

export function renewCommand(io: ProcessIo): Command {
  const command = withExpiryOptions(newCommand('renew')).addOption(
    new Option('--forever', 'never expire').conflicts(['ttlHours', 'until']),
  )
  return command.action(
    async (name: string, options: ExpiryOptions & Scope & { forever?: true }) => {
      const { client, output } = contextOf(command, io)
      if ((options.ttlHours ?? options.until) === undefined && !options.forever)
        throw new UsageError('say for how long: --ttl-hours, --until or --forever')
      const id = await resolveHolderId(client, name, options)
      const answer = isReservation(id)
        ? await updateReservation(client, id, {
            until: (await expiryTimeOf(client, options)) ?? null,
          })
        : await client.call({
            method: 'POST',
            path: '/api/v1/allocations/{id}/renew',
            params: { id },
            body: { ttl_hours: (await ttlHoursOf(client, options)) ?? null },
          })
      const end = answer.expires_at === null ? 'for good' : `until ${localTime(answer.expires_at)}`
      await show(output, answer, () => `${addressesOf(answer)} renewed ${end}.`)
    },
  )
}

function isReservation(id: string): boolean {
  return id.startsWith('reservation-')
}

function updateReservation(
  client: Client,
  id: string,
  body: Api.ReservationPatch,
): Promise<Api.Reservation> {
  return client.call({ method: 'PATCH', path: '/api/v1/reservations/{id}', params: { id }, body })
}
