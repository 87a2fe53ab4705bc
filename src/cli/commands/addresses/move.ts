// ipam move: gives hosts other addresses, all of them or none.

import { Command, Option } from 'commander'
import { type Api, type ApiRequest, type Client, RefusedError } from '../../../client/index.js'
import {
  type Asking,
  addressesOfHost,
  alsoHas,
  type BothOptions,
  mayAsk,
  warnIfAlone,
  withBothOption,
} from '../../both-families.js'
import { type Preview, saysYes, showDryRun, withDryRunOption } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { isHostName, readAllocation, readOtherAddress } from '../../host-names.js'
import { named } from '../../named-argument.js'
import { readNetwork, resolveAllocationId } from '../../names.js'
import { formatCell, show } from '../../output/output.js'
import { refusedStepMessage } from '../../output/refused-step.js'
import { familyOf, nonEmpty, refuseArgument } from '../../parse.js'
import { fqdnText } from './allocation.js'
import {
  type Counterpart,
  findCounterpart,
  findTargets,
  type Target,
  type TargetOptions,
} from './move-targets.js'

type Options = TargetOptions & BothOptions & { readonly force?: true }

/** `name` is what the user calls the address. */
type Move = { readonly name: string; readonly host: Api.Allocation; readonly target: Target }

type Planned = { readonly moves: readonly { readonly to: string }[] }

export function moveCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('move'))
    .addArgument(named('<host...>', 'allocations', 'such as web-1, 10.0.0.5 or alloc-7'))
    .option('--ip <address>', 'new address; can also be given as an argument after the host', once)
    .option(
      '-n, --network <id>',
      'move to the next free address of this network, by id or CIDR (once per address family)',
      (text: string, previous: readonly string[] = []) => [...previous, nonEmpty(text)],
    )
    .addOption(
      new Option('--range <name>', 'move to the next free address of this range, by name or id')
        .argParser(once)
        .conflicts('ip'),
    )
    .option('--vrf <name>', 'VRF that the hosts are in', once)
    .option('--to-vrf <name>', 'destination VRF (default: the current VRF)', once)
    .option('--force', "take the new address even if it is the gateway's, or you have reserved it")
    .addHelpText(
      'after',
      '\nExamples:\n  ipam move web-1 10.0.1.5\n  ipam move web-1 web-2 -n 10.0.1.0/24',
    )
  withBothOption(
    command,
    "also move each dual-stack host's other address, to a network on the destination's VLAN",
  )
  return withDryRunOption(command).action(async (words: readonly string[], flags: Options) => {
    const { client, output } = contextOf(command, io)
    const { names, ...options } = parseWords(words, flags)
    const targets = await findTargets(client, options)
    const moves = await planMoves({ client, output, io }, names, targets, options)
    await checkMoves(client, moves, options)
    if (options.dryRun) return showDryRun({ io, output }, () => previewOf(client, moves, options))
    const rows = await move(client, moves, options)
    const lineOf = (row: Api.Allocation, index: number): string =>
      `${row.hostname ? `${formatCell(row.hostname)} moved` : 'Moved'} from ${moves[index]?.host.ip} to ${row.ip}${vrfText(options)}, as ${row.id}.${fqdnText(row)}`
    const isList = rows.length > 1 || targets.length > 1 || options.both
    await show(output, isList ? rows : rows[0], () => rows.map(lineOf).join('\n'))
  })
}

function once(text: string, previous: string | undefined): string {
  return previous === undefined ? nonEmpty(text) : refuseArgument('It may be given only once.')
}

/** Unless an option says where to, the last word does. @throws UsageError */
function parseWords(
  words: readonly string[],
  options: Options,
): Options & { readonly names: readonly string[] } {
  const { ip, network, range } = options
  if (ip !== undefined && words.length > 1)
    throw new UsageError('an address is for one host; move several with --network or --range')
  if ((ip ?? network ?? range) !== undefined) return { ...options, names: words }
  const last = words.at(-1) ?? ''
  if (words.length === 1 || isHostName(last) || last.includes('/'))
    throw new UsageError('say where to: an address, --network or --range')
  return parseWords(words.slice(0, -1), { ...options, ip: last })
}

/** @throws UsageError, RefusedError */
async function planMoves(
  asking: Asking,
  names: readonly string[],
  [target, otherTarget]: readonly [Target, Target?],
  options: Options,
): Promise<Move[]> {
  const { client } = asking
  const { vrf } = options
  const takesBoth = otherTarget !== undefined || options.both
  const counterpartFor = counterpartFinder(client, target)
  const moves: Move[] = []
  for (const name of names) {
    if (!takesBoth) {
      // Of a name with both families, it takes that of the target.
      const id = await resolveAllocationId(client, name, { vrf, family: target.family }, 'changed')
      moves.push({ name, host: await readAllocation(client, id), target })
      if (mayAsk(asking, options)) moves.push(...(await offerOther(asking, id, counterpartFor)))
      continue
    }
    const resolve = () => resolveAllocationId(client, name, { vrf }, 'changed')
    const addresses = await addressesOfHost(client, resolve)
    await warnIfAlone(asking, addresses)
    for (const host of addresses) {
      const isOfTarget = familyOf(host.ip) === target.family
      const to = isOfTarget ? target : (otherTarget ?? requireTarget(await counterpartFor(host)))
      // An address that is on the target's VLAN already has no reason to change.
      const stays = !isOfTarget && otherTarget === undefined && host.network_id === to.networkId
      if (!stays) moves.push({ name: host.ip, host, target: to })
    }
  }
  return moves
}

type CounterpartFinder = (host: Api.Allocation) => Promise<Counterpart | string>

/** All hosts have the same target, so it is asked once. */
function counterpartFinder(client: Client, target: Target): CounterpartFinder {
  let found: Counterpart | string | undefined
  return async ({ network_id: id }) => {
    found ??= await findCounterpart(client, target, (await readNetwork(client, id)).vrf)
    return found
  }
}

function requireTarget(found: Counterpart | string): Target {
  if (typeof found !== 'string') return found.target
  throw new RefusedError(409, `${found}; give a --network for each family`)
}

/** Without a place to go, nothing is asked, and the server warns of what stays. */
async function offerOther(
  { client, io }: Asking,
  id: string,
  counterpartFor: CounterpartFinder,
): Promise<Move[]> {
  const other = await readOtherAddress(client, id)
  if (other === null) return []
  const found = await counterpartFor(other)
  if (typeof found === 'string' || found.target.networkId === other.network_id) return []
  const isWanted = await saysYes(io, `${alsoHas(other)} Move that to ${found.cidr} too?`)
  return isWanted ? [{ name: other.ip, host: other, target: found.target }] : []
}

/** @throws UsageError */
async function checkMoves(
  client: Client,
  moves: readonly Move[],
  { toVrf }: Options,
): Promise<void> {
  if (moves.length === 0) throw new UsageError("nothing would move: it is on the target's VLAN")
  const ids = new Set<string>()
  for (const { name, host, target } of moves) {
    if (ids.has(host.id)) throw new UsageError(`${host.ip} is named twice`)
    ids.add(host.id)
    if (target.vrf === undefined) continue
    // A CIDR that exists only in another VRF must not take a host there by a slip.
    const expected = toVrf ?? (await readNetwork(client, host.network_id)).vrf
    if (expected !== target.vrf)
      throw new UsageError(
        `${name} would move to VRF ${target.vrf}, not ${expected}; if that is meant, give --to-vrf ${target.vrf}`,
      )
  }
}

/** @returns the new allocations, in the order of the moves @throws RefusedError */
async function move(
  client: Client,
  moves: readonly Move[],
  options: Options,
): Promise<readonly Api.Allocation[]> {
  const { answer } = await client
    .callWithHeaders<Api.Allocation | Api.BulkResult>(requestOf(moves, options))
    .catch(error => throwExplained(error, moves))
  return 'allocations' in answer ? answer.allocations : [answer]
}

async function previewOf(
  client: Client,
  moves: readonly Move[],
  options: Options,
): Promise<Preview> {
  const { moves: planned } = await client
    .preview<Planned>(requestOf(moves, options))
    .catch(error => throwExplained(error, moves))
  const lines = moves.map(({ host }, index) => {
    const subject = host.hostname ? `${formatCell(host.hostname)} from ${host.ip}` : host.ip
    return `This would move ${subject} to ${planned[index]?.to}${vrfText(options)}.`
  })
  return { answer: { moves: planned }, lines }
}

function vrfText({ toVrf }: Options): string {
  return toVrf === undefined ? '' : ` in VRF ${toVrf}`
}

function requestOf(moves: readonly Move[], { force }: Options): ApiRequest {
  const [only, another] = moves
  if (only !== undefined && another === undefined) {
    const params = { id: only.host.id }
    const body = { ...only.target.body, force }
    return { method: 'POST', path: '/api/v1/allocations/{id}/move', params, body }
  }
  const steps = moves.map(({ host, target }) => ({ move: { id: host.id, ...target.body, force } }))
  return { method: 'POST', path: '/api/v1/allocations/bulk', body: { steps } }
}

/** Names the host where the server counts steps. */
function throwExplained(error: unknown, moves: readonly Move[]): never {
  const reason = refusedStepMessage(
    error,
    moves.map(({ name }) => name),
  )
  if (reason === null) throw error
  throw new CommandError(`${reason}\nNo host was moved.`, exitCodes.refused)
}
