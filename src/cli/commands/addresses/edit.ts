// ipam edit, renew: change allocations and reservations.
import { Command, Option } from 'commander'
import type { Api, Client } from '../../../client/index.js'
import {
  type Asking,
  type BothOptions,
  takeOneOrBoth,
  withBothOption,
} from '../../both-families.js'
import { type Preview, showDryRun, withDryRunOption } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { readAllocation } from '../../host-names.js'
import { named } from '../../named-argument.js'
import { resolveHolderId, type Scope } from '../../names.js'
import { formatFields, show } from '../../output/output.js'
import { applyNamedSteps, type NamedStep } from '../../output/refused-step.js'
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

type EditOptions = HostOptions &
  Scope &
  BothOptions & { readonly reason?: string; readonly force?: true }

/** `name` is what the user calls the allocation or reservation. */
type Target = { readonly id: string; readonly name: string }

type Patches = {
  readonly allocation: Api.AllocationPatch
  readonly reservation: Api.ReservationPatch
}

type Edited = Api.Allocation | Api.Reservation

function newCommand(name: string, argument: string): Command {
  return withClientOptions(new Command(name))
    .addArgument(
      named(argument, 'allocations', 'such as web-1, alloc-7, reservation-2 or 10.0.0.5'),
    )
    .option('-n, --network <id>', 'network to look up the address in: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the address in')
}

export function editCommand(io: ProcessIo): Command {
  const command = withHostOptions(newCommand('edit', '<id-or-ip...>'))
    .option('--reason <text>', 'reason for the reservation')
    .option(
      '--force',
      'change the MAC address although its DHCP lease is running; use only if that device is gone',
    )
    .addHelpText(
      'after',
      "\nSeveral hosts are changed together, or not at all.\nAn empty value clears a field: --owner '' or --field rack=",
    )
  withBothOption(command, 'apply to both addresses of a dual-stack host')
  return withDryRunOption(command).action(
    async (names: readonly string[], options: EditOptions) => {
      const { client, output } = contextOf(command, io)
      if (names.length > 1 && (options.hostname || options.mac))
        throw new UsageError('a --hostname or --mac is for one host; edit each of them separately')
      const details = await hostDetailsOf(client, options)
      const patches: Patches = {
        reservation: requireChange({ ...details, reason: textOrNull(options.reason) }),
        allocation: { ...details, force: options.force },
      }
      const targets = await findTargets({ client, output, io }, names, options)
      if (options.dryRun)
        return showDryRun({ io, output }, () => previewOf(client, targets, patches))
      const [first] = targets
      const isList = names.length > 1 || targets.length > 1 || options.both
      const answer =
        first === undefined || isList
          ? await updateTogether(client, targets, patches)
          : await updateOne(client, first.id, patches)
      const rows = [answer].flat()
      const lineOf = (row: Edited): string =>
        `${addressesOf(row)} changed.${isAllocation(row) ? fqdnText(row) : ''}`
      await show(output, answer, () => rows.map(lineOf).join('\n'))
      if (details.mac_address)
        for (const row of rows.filter(isAllocation)) await warnOfDuplicateMac(client, row, io)
    },
  )
}

/** A host that is named twice is changed once. @throws UsageError, RefusedError */
async function findTargets(
  asking: Asking,
  names: readonly string[],
  options: EditOptions,
): Promise<Target[]> {
  const targets = new Map<string, Target>()
  for (const name of names) {
    const taken = await takeOneOrBoth(asking, options, 'Change', () =>
      resolveHolderId(asking.client, name, options),
    )
    if (options.reason !== undefined && !('id' in taken && isReservation(taken.id)))
      throw new UsageError(`${name} is allocated, and only a reservation has a --reason`)
    if ('id' in taken) targets.set(taken.id, { id: taken.id, name })
    else for (const { id, ip } of taken.addresses) targets.set(id, { id, name: ip })
  }
  return [...targets.values()]
}

function updateOne(client: Client, id: string, patches: Patches): Promise<Edited> {
  return isReservation(id)
    ? updateReservation(client, id, patches.reservation)
    : updateAllocation(client, id, patches.allocation)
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
  targets: readonly Target[],
  patches: Patches,
): Promise<Edited[]> {
  await applyNamedSteps(client, namedStepsOf(targets, patches))
  return readTargets(client, targets)
}

async function previewOf(
  client: Client,
  targets: readonly Target[],
  patches: Patches,
): Promise<Preview> {
  await applyNamedSteps(client, namedStepsOf(targets, patches), 'check')
  const rows = await readTargets(client, targets)
  const changes = Object.fromEntries(
    Object.entries(patches.reservation).filter(([, value]) => value !== undefined),
  )
  const lines = [
    `This would change ${rows.map(addressesOf).join(', ')} to:`,
    ...formatFields(changes)
      .split('\n')
      .map(line => `  ${line}`),
  ]
  return { answer: { ids: rows.map(({ id }) => id), changes }, lines }
}

function namedStepsOf(targets: readonly Target[], patches: Patches): NamedStep[] {
  const stepsOf = (id: string): Api.Transaction['steps'] =>
    isReservation(id)
      ? [{ update_reservation: { id, ...patches.reservation } }]
      : updateSteps(id, patches.allocation)
  return targets.flatMap(({ id, name }) => stepsOf(id).map((step): NamedStep => [name, step]))
}

async function readTargets(client: Client, targets: readonly Target[]): Promise<Edited[]> {
  const rows: Edited[] = []
  // One request at a time, because a long list would otherwise open a connection for each host.
  for (const { id } of targets) rows.push(await readEdited(client, id))
  return rows
}

function readEdited(client: Client, id: string): Promise<Edited> {
  return isReservation(id)
    ? client.call({ method: 'GET', path: '/api/v1/reservations/{id}', params: { id } })
    : readAllocation(client, id)
}

function updateSteps(id: string, body: Api.AllocationPatch): Api.Transaction['steps'] {
  const { mac_address } = body
  // Another MAC counts as a conflict until it is sent again. Whoever types it means to replace the old one.
  const confirmation = mac_address ? [{ update: { id, mac_address } }] : []
  return [{ update: { id, ...body } }, ...confirmation]
}

export function renewCommand(io: ProcessIo): Command {
  const command = withExpiryOptions(newCommand('renew', '<id-or-ip>')).addOption(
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
      const end =
        answer.expires_at === null ? 'permanently' : `until ${localTime(answer.expires_at)}`
      await show(output, answer, () => `${addressesOf(answer)} renewed ${end}.`)
    },
  )
}

function isReservation(id: string): boolean {
  return id.startsWith('reservation-')
}

function isAllocation(row: Edited): row is Api.Allocation {
  return !isReservation(row.id)
}

function updateReservation(
  client: Client,
  id: string,
  body: Api.ReservationPatch,
): Promise<Api.Reservation> {
  return client.call({ method: 'PATCH', path: '/api/v1/reservations/{id}', params: { id }, body })
}
