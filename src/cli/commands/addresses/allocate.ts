// ipam allocate: one allocation, or one of each family in a transaction.

import { Command } from 'commander'
import type { Api, ApiRequest, Client } from '../../../client/index.js'
import { type DryRunOptions, type Preview, showDryRun, withDryRunOption } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { hostNetworkFields, showsHostNetwork } from '../../host-network.js'
import { readNetworks } from '../../output/network-columns.js'
import { formatFields, show } from '../../output/output.js'
import { refusedStepMessage } from '../../output/refused-step.js'
import { warnOfRepeats } from '../../repeated-options.js'
import {
  type ExpiryOptions,
  type HostOptions,
  hostDetailsOf,
  ttlHoursOf,
  withExpiryOptions,
  withHostOptions,
} from '../details.js'
import {
  type PlaceOptions,
  placesOf,
  withPlaceArguments,
  withPlaceOptions,
} from './allocate-places.js'
import { addressesOf, fqdnText, untilText, warnOfDuplicateMac } from './allocation.js'
import { type HolderOptions, take, withHolderOption } from './holder.js'

const PATH = '/api/v1/allocations'
const REPEATABLE = ['--network', '--ip', '--family', '--network-tags', '--tags', '--field']

type Flags = DryRunOptions & { readonly shared?: true; readonly force?: true }
type Options = PlaceOptions & HostOptions & ExpiryOptions & HolderOptions & Flags

type Planned = {
  readonly allocations: readonly (Pick<Api.Allocation, 'ip' | 'end_ip'> & {
    readonly repeated: boolean
  })[]
}

export function allocateCommand(io: ProcessIo): Command {
  const command = withPlaceOptions(withClientOptions(new Command('allocate')))
  withHolderOption(command).option(
    '--shared',
    'allow other holders to share this address by requesting it with --ip',
  )
  command.option(
    '--force',
    'with --ip: allocate the address even if a DHCP client may still have it; use only if that client is gone',
  )
  warnOfRepeats(withExpiryOptions(withHostOptions(command)), REPEATABLE, io)
  return withDryRunOption(command).action(async (words: readonly string[], flags: Options) => {
    const options = withPlaceArguments(words, flags)
    const { client, output } = contextOf(command, io)
    const bodies = await bodiesOf(client, options, io)
    if (options.dryRun) return showDryRun({ io, output }, () => previewOf(client, bodies))
    const answer =
      bodies.length > 1
        ? await takeBoth(client, bodies, io)
        : await take<Api.Allocation>(client, { path: PATH, body: { ...bodies[0] } }, io)
    const rows = [answer].flat()
    const lineOf = (row: Api.Allocation): string =>
      `${addressesOf(row)} allocated as ${row.id}${untilText(row, options)}.${fqdnText(row)}`
    if (showsHostNetwork(output))
      for (const row of rows) {
        output.write(`${lineOf(row)}\n`)
        output.write(await networkTextOf(client, row))
      }
    else await show(output, answer, () => rows.map(lineOf).join('\n'))
    for (const row of rows) await warnOfDuplicateMac(client, row, io)
  })
}

/** The address is already allocated. Failing now would invite a retry, which would allocate a second one. */
async function networkTextOf(client: Client, { network_id: id }: Api.Allocation): Promise<string> {
  const networks = await readNetworks(client, new Set([id])).catch(() => null)
  if (networks === null)
    return `  The network's settings could not be read; see ipam network show ${id}\n`
  const text = formatFields(hostNetworkFields(networks.get(id)))
  return text === '' ? '' : `${text.replace(/^/gm, '  ')}\n`
}

/** @throws UsageError, RefusedError */
async function bodiesOf(
  client: Client,
  options: Options,
  { stderr }: ProcessIo,
): Promise<Api.NewAllocation[]> {
  const { field = [], holder, shared, force, ip } = options
  const lastValues = new Map(field)
  for (const [name, text] of field)
    if (lastValues.get(name) !== text)
      stderr(`warning: --field ${name} is given more than once; the last one counts\n`)
  const places = await placesOf(client, options)
  const details = {
    ...(await hostDetailsOf(client, options)),
    ttl_hours: await ttlHoursOf(client, options),
    holder,
    shared,
  }
  // --force goes with the address that is named. If none is, the server says that it needs one.
  return places.map(place => ({ ...place, ...details, force: ip && !place.ip ? undefined : force }))
}

/** @param bodies for IPv4, then for IPv6 @throws CommandError, RefusedError */
async function takeBoth(
  client: Client,
  bodies: readonly Api.NewAllocation[],
  { stderr }: ProcessIo,
): Promise<Api.Allocation[]> {
  const { answer, status } = await client
    .callWithHeaders<{ results: Api.Allocation[] }>(transactionOf(bodies))
    .catch(throwWithFamily)
  if (status === 200) stderr(`${bodies[0]?.holder} had them already.\n`)
  return answer.results
}

async function previewOf(client: Client, bodies: readonly Api.NewAllocation[]): Promise<Preview> {
  const request: ApiRequest =
    bodies.length > 1 ? transactionOf(bodies) : { method: 'POST', path: PATH, body: bodies[0] }
  const { allocations } = await client.preview<Planned>(request).catch(throwWithFamily)
  const lines = allocations.map(row =>
    row.repeated
      ? `${bodies[0]?.holder} already has ${addressesOf(row)}.`
      : `This would allocate ${addressesOf(row)}.`,
  )
  return { answer: { allocations }, lines }
}

function transactionOf(bodies: readonly Api.NewAllocation[]): ApiRequest {
  const body = { steps: bodies.map(allocate => ({ allocate })) }
  return { method: 'POST', path: '/api/v1/transactions', body }
}

function throwWithFamily(error: unknown): never {
  const message = refusedStepMessage(error, ['IPv4', 'IPv6'])
  throw message === null ? error : new CommandError(message, exitCodes.refused)
}
