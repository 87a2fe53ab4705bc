// ipam network resize, split, merge, move, delete: each shows its dry run and asks first.
import { Command, Option } from 'commander'
import type { Api, ApiRequest, Client } from '../../../client/index.js'
import { type ConfirmOptions, canAsk, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { readNetwork, resolveNetworkId } from '../../names.js'
import { show } from '../../output/output.js'
import { prefixLength } from '../../parse.js'
import { confirmAndDelete, explainDeletionRefusal, FORCE_HELP } from './deletion.js'
import { withNetworkArgument } from './network-argument.js'
import { askWhatFollows, withCarryOption } from './network-carry.js'
import type { CarryKind } from './network-impact.js'
import { previewOf } from './network-text.js'

export function reshapeCommands(io: ProcessIo): Command[] {
  const reshaping = [resizeCommand, splitCommand, mergeCommand, moveCommand]
  return [...reshaping.map(make => withCarryOption(make(io))), deleteCommand(io)]
}

function newCommand(name: string, description: string): Command {
  const command = withClientOptions(new Command(name)).description(description)
  return withConfirmOptions(withNetworkArgument(command))
}

type Options = ConfirmOptions & {
  readonly vrf?: string
  readonly carry?: readonly CarryKind[]
  readonly leaveZones?: true
}
type Reshaping = ApiRequest & { readonly body: object }

/** Finds the network that the command names. */
async function begin(command: Command, io: ProcessIo, name: string) {
  const { client, output } = contextOf(command, io)
  const options = command.opts<Options>()
  const id = await resolveNetworkId(client, name, options.vrf)
  /** Shows the dry run, and asks. */
  const isAgreed = (dryRun: () => Promise<Api.DryRun>) =>
    mayGoOn(
      { io, output },
      options,
      async () => previewOf(await dryRun(), await readNetwork(client, id)),
      null,
    )
  /** Settles what follows, and then asks. @returns the request that was agreed to; null after a dry run */
  const agreeOn = async <Request extends Reshaping>(given: Request): Promise<Request | null> => {
    const plain = options.leaveZones
      ? { ...given, body: { ...given.body, leave_zones: true } }
      : given
    const carry = await chooseCarry(command, io, plain)
    const request = carry.length === 0 ? plain : { ...plain, body: { ...plain.body, carry } }
    let shown: Promise<Api.DryRun> | undefined
    if (!(await isAgreed(() => (shown ??= dryRunOf(client, request))))) return null
    if (shown !== undefined && carry.includes('grants'))
      requireSameGains(await shown, await dryRunOf(silentClientOf(command, io), request))
    return request
  }
  return { client, output, params: { id }, isAgreed, agreeOn }
}

async function dryRunOf(client: Client, request: Reshaping): Promise<Api.DryRun> {
  return (await client.callWithHeaders<Api.DryRun>({ ...request, query: { dry_run: true } })).answer
}

/** It prints no warnings. */
function silentClientOf(command: Command, io: ProcessIo): Client {
  return contextOf(command, { ...io, stderr: () => {} }).client
}

/** A question may stay open for long, and nobody is to gain access that it did not show. */
function requireSameGains(shown: Api.DryRun, now: Api.DryRun): void {
  // In a busy network the exact count would never hold still.
  const gainsOf = ({ access }: Api.DryRun) =>
    JSON.stringify(access?.gain, (key, value) => (key === 'allocations' ? value > 0 : value))
  if (gainsOf(shown) === gainsOf(now)) return
  throw new CommandError(
    'the access that people would gain has changed meanwhile; nothing was changed, so run it again',
    exitCodes.refused,
  )
}

async function chooseCarry(
  command: Command,
  io: ProcessIo,
  request: Reshaping,
): Promise<readonly CarryKind[]> {
  const { carry, yes, dryRun } = command.opts<Options>()
  if (carry || yes || dryRun || !canAsk(io)) return carry ?? []
  // This dry run warns of what stays behind, which the answers may make untrue.
  return askWhatFollows(io, await dryRunOf(silentClientOf(command, io), request))
}

function resizeCommand(io: ProcessIo): Command {
  const command = newCommand(
    'resize',
    'grow or shrink a network, preserving its allocations',
  ).argument('<cidr>', 'new CIDR, containing the old one or inside it, such as 10.0.0.0/23')
  return command.action(async (name: string, cidr: string) => {
    const { client, output, params, agreeOn } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/resize'
    const request = await agreeOn({ method: 'POST', path, params, body: { cidr } } as const)
    if (request === null) return
    await show(
      output,
      await client.call(request),
      network => `Network ${name} is ${network.cidr} now.`,
    )
  })
}

function splitCommand(io: ProcessIo): Command {
  const command = newCommand(
    'split',
    'split a network into equal subnets, preserving its allocations',
  ).argument('<prefix-length>', 'prefix length of each subnet', prefixLength)
  return command.action(async (name: string, length: number) => {
    const { client, output, params, agreeOn } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/split'
    const request = await agreeOn({
      method: 'POST',
      path,
      params,
      body: { prefix_length: length },
    } as const)
    if (request === null) return
    const answer = await client.call(request)
    await show(output, answer, parts => `Split into ${parts.map(({ cidr }) => cidr).join(', ')}.`)
  })
}

function mergeCommand(io: ProcessIo): Command {
  const command = newCommand(
    'merge',
    'merge other networks into a network, preserving all allocations',
  ).argument('<others...>', 'such as net-2 or 10.0.1.0/24')
  return command.action(async (name: string, others: string[], { vrf }: { vrf?: string }) => {
    const { client, output, params, agreeOn } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/merge'
    const ids = await Promise.all(others.map(other => resolveNetworkId(client, other, vrf)))
    const request = await agreeOn({ method: 'POST', path, params, body: { with: ids } } as const)
    if (request === null) return
    await show(
      output,
      await client.call(request),
      network => `Merged into ${network.cidr} (${network.id}).`,
    )
  })
}

function moveCommand(io: ProcessIo): Command {
  const command = newCommand(
    'move',
    'move a network to another VRF, with everything in it',
  ).argument('<to>', 'name of the destination VRF')
  return command.action(async (name: string, to: string) => {
    const { client, output, params, agreeOn } = await begin(command, io, name)
    const path = '/api/v1/networks/{id}/move'
    const request = await agreeOn({ method: 'POST', path, params, body: { vrf: to } } as const)
    if (request === null) return
    const answer = await client.call(request)
    await show(output, answer, network => `Network ${network.cidr} is in VRF ${network.vrf} now.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = newCommand('delete', 'delete an empty network, or a network with its contents')
    .option(
      '--to-parent',
      "transfer the network's allocations, reservations and ranges to its parent network",
    )
    .addOption(
      new Option(
        '--with-contents',
        'also delete its subnets, allocations, reservations, ranges and DHCP scopes; can be undone',
      ).conflicts('toParent'),
    )
    .option('--force', `with --with-contents: ${FORCE_HELP}`)
  type DeleteOptions = Options & {
    readonly toParent?: true
    readonly withContents?: true
    readonly force?: true
  }
  return command.action(async (name: string, options: DeleteOptions) => {
    if (options.force && !options.withContents)
      throw new UsageError('--force needs --with-contents')
    const { client, output, params, isAgreed } = await begin(command, io, name)
    const query = options.toParent ? { to_parent: true } : {}
    const request = { method: 'DELETE', path: '/api/v1/networks/{id}', params, query } as const
    if (options.withContents)
      return confirmAndDelete(io, { client, output }, options, {
        title: `Network ${name}`,
        deleted: params.id,
        request: { ...request, query: { with_contents: true, force: options.force } },
      })
    const advise = (error: unknown): never => explainDeletionRefusal(error, output)
    if (!(await isAgreed(() => client.dryRun(request).catch(advise)))) return
    await client.call(request).catch(advise)
    await show(output, { deleted: params.id }, () => `Network ${name} deleted.`)
  })
}
