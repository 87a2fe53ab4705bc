// ipam dhcp set: one network's scope or all of them, and the take-over from another server.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { escapeControls } from '../../../lib/index.js'
import {
  type Check,
  type ConfirmOptions,
  canAsk,
  counted,
  mayGoOn,
  type Preview,
} from '../../confirm.js'
import { type Context, contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes, UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { readNetwork, resolveNetworkId, type Scope } from '../../names.js'
import { isHumanReadable, show } from '../../output/output.js'
import {
  checkRanges,
  previewRanges,
  scopeOf,
  servedRanges,
  wantedRanges,
  withRanges,
} from './dhcp-ranges.js'
import {
  changedSettings,
  importedParts,
  type SettingOptions,
  withSettings,
} from './dhcp-settings.js'
import { describe, notesOf, stateOf } from './dhcp-text.js'
import { isGrave, leftBehindText } from './left-behind.js'
import { takenWiresText } from './taken-wires.js'

type Options = Scope & SettingOptions & ConfirmOptions & { readonly all?: true }
type Run = Context & { readonly io: ProcessIo; readonly options: Options }

const path = '/api/v1/networks/{id}/dhcp'

export function setCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('set'))
    .description('enable DHCP for a network, or change its settings')
    .addArgument(named('[id|cidr]', 'networks', 'such as net-1 or 10.0.0.0/24'))
    .option('--vrf <name>', 'VRF to look up the CIDR in')
    .option('--all', 'apply to every scope; with --take-over, to every network that awaits cutover')
  withSettings(command)
    .option(
      '-y, --yes',
      'do not prompt about leases left outside the ranges, lost restrictions or missing routers; a script needs it to accept lost restrictions',
    )
    .option(
      '--dry-run',
      'count the leases that would be left outside the ranges, list what a cutover would not import, and change nothing',
    )
  return command.action(async (name: string | undefined, options: Options) => {
    if ((name === undefined) === (options.all === undefined))
      throw new UsageError('name one network, or give --all')
    if (options.all && options.range !== undefined)
      throw new UsageError('--range is for one network, not for --all')
    if (options.all && (options.vrf ?? 'default') !== 'default')
      throw new UsageError('DHCP serves only the VRF default')
    const context = contextOf(command, io)
    const run = { ...context, io, options: await withWireCidrs(context.client, options) }
    await (name === undefined ? setAll(run) : setOne(run, name))
  })
}

/** The API takes only CIDRs and addresses. */
async function withWireCidrs(client: Client, options: Options): Promise<Options> {
  const names = options.sharesWireWith as readonly string[] | undefined
  if (names === undefined) return options
  const cidrOf = async (name: string) =>
    /^net-\d+$/.test(name) ? (await readNetwork(client, name)).cidr : name
  return { ...options, sharesWireWith: await Promise.all(names.map(cidrOf)) }
}

async function setOne(run: Run, name: string): Promise<void> {
  const { client, output, options } = run
  const id = await resolveNetworkId(client, name, options.vrf)
  const takeOver = options.takeOver
    ? await client.call({ method: 'GET', path: `${path}/take-over`, params: { id } })
    : null
  const preview = () => previewScope(client, id, options)
  if (!(await listAndAsk(run, takeOver, preview, () => checkScope(run, id, takeOver)))) return
  const scope = await setScope(run, id, takeOver)
  const text = await describe(client, scope)
  await show(output, scope, () => text)
}

async function setAll(run: Run): Promise<void> {
  const { client, output, options } = run
  const takeOver = options.takeOver
    ? await client.call({ method: 'GET', path: '/api/v1/dhcp/take-over' })
    : null
  const networks =
    takeOver?.networks ??
    (await client.call({ method: 'GET', path: '/api/v1/dhcp/scopes' })).map(
      ({ network_id: id, cidr }) => ({ id, cidr }),
    )
  const cidrs = networks.map(({ cidr }) => cidr)
  const nothing = takeOver ? 'No network awaits cutover.' : 'There is no DHCP scope.'
  const line = `This would ${takeOver ? 'take over' : 'change'} ${counted(cidrs.length, 'network')}: ${cidrs.join(', ')}`
  const preview = {
    answer: { networks: cidrs },
    lines: [cidrs.length === 0 ? nothing : line],
    isHarmless: true,
  }
  let refusedCount = 0
  const reportRefusal = (cidr: string, error: unknown): void => {
    if (!(error instanceof RefusedError)) throw error
    refusedCount++
    const verb = options.dryRun ? 'would be' : 'was'
    run.io.stderr(`${cidr} ${verb} refused: ${escapeControls(error.message)}\n`)
  }
  const failIfRefused = (): void => {
    if (refusedCount === 0) return
    throw new CommandError(
      `refused: ${refusedCount} of ${counted(networks.length, 'network')}; correct that, and repeat the command`,
      exitCodes.refused,
    )
  }
  // Without a dry run there is usually no question, and each refusal is reported when its network's turn comes.
  const check = async (): Promise<void> => {
    for (const { id, cidr } of options.dryRun ? networks : [])
      await checkScope(run, id, takeOver).catch(error => reportRefusal(cidr, error))
  }
  if (!(await listAndAsk(run, takeOver, async () => preview, check))) return failIfRefused()
  const scopes: Api.DhcpScope[] = []
  for (const { id, cidr } of networks)
    try {
      const scope = await setScope(run, id, takeOver)
      scopes.push(scope)
      if (isHumanReadable(output)) output.write(`${scopeLine(scope)}\n`)
    } catch (error) {
      reportRefusal(cidr, error)
    }
  const done = `${takeOver ? 'Took over' : 'Changed'} ${counted(scopes.length, 'network')}.`
  await show(output, scopes, () => (networks.length === 0 ? nothing : done))
  failIfRefused()
}

function scopeLine(scope: Api.DhcpScope): string {
  const state = `DHCP is ${stateOf(scope)} for ${scope.cidr}, with ${counted(scope.lease_count, 'lease')}.`
  return [state, ...notesOf(scope)].join(' ')
}

/** As `mayGoOn`, but the list is printed whether or not anybody is asked. */
function listAndAsk(
  run: Run,
  takeOver: Api.DhcpTakeOver | null,
  preview: () => Promise<Preview>,
  check: Check,
): Promise<boolean> {
  const { io, output, options } = run
  if (takeOver === null) return mayGoOn(run, options, preview, check)
  const { left_behind } = takeOver
  const graveCount = left_behind.filter(isGrave).length
  // The question must not stand alone if the output is redirected.
  const isAsked = graveCount > 0 && canAsk(io) && !options.yes && !options.dryRun
  const write = isHumanReadable(output) && !isAsked ? output.write : io.stderr
  const shared_wires = wiresOf(takeOver, options)
  write(leftBehindText(left_behind) + takenWiresText(shared_wires))
  const isUnconfirmed = !canAsk(io) && !options.yes && !options.dryRun
  if (isUnconfirmed && left_behind.some(({ kind }) => kind === 'restriction'))
    throw new UsageError(
      'the cutover would serve clients that the old server kept out or apart, so nothing was changed; review the restrictions listed above, and add --yes to go on without them',
    )
  const previewWithLosses = async (): Promise<Preview> => {
    const shown = await preview()
    const answer =
      output.format === 'csv' ? shown.answer : { ...shown.answer, left_behind, shared_wires }
    if (graveCount === 0) return { ...shown, answer }
    return {
      answer,
      lines: [
        ...shown.lines,
        `Lost restrictions and missing routers, listed first above: ${graveCount}.`,
      ],
    }
  }
  return mayGoOn(run, options, previewWithLosses, check)
}

/** The flag replaces the imported places. */
function wiresOf(takeOver: Api.DhcpTakeOver | null, flags: Options): readonly Api.DhcpTakenWire[] {
  return flags.sharesWireWith === undefined ? (takeOver?.shared_wires ?? []) : []
}

/** The network's scope, and the requests that change it. @param listed what has been printed of the take-over */
async function readScope(
  { client, options: flags }: Run,
  id: string,
  listed: Api.DhcpTakeOver | null,
) {
  const params = { id }
  const network = await readNetwork(client, id)
  const scope = network.dhcp ? await client.call({ method: 'GET', path, params }) : null
  const imported = flags.takeOver ? importedParts(network.custom_fields ?? {}) : null
  const query = listed ? { listed: true } : {}
  const putOf = (current: Api.DhcpScope | null, more: Api.DhcpSettings) => {
    const body = { ...changedSettings(current ?? imported, flags), ...more }
    return {
      method: 'PUT',
      path,
      params,
      query,
      body,
      ifMatch: (current ?? network).revision,
    } as const
  }
  const shown = wiresOf(listed, flags).find(one => one.network_id === id && hasPlaces(one))
  // As it was listed, although the networks before it are served by now.
  const wire = scope === null && shown && { shares_wire_with: shown.shares_wire_with }
  return { scope, putOf, takeOverPut: () => putOf(scope, { take_over: true, ...wire }) }
}

async function setScope(
  run: Run,
  id: string,
  listed: Api.DhcpTakeOver | null,
): Promise<Api.DhcpScope> {
  const { client, options: flags } = run
  const { scope: before, putOf, takeOverPut } = await readScope(run, id, listed)
  // First, as it opens the ranges that --range may name.
  const scope = flags.takeOver ? await client.call(takeOverPut()) : before
  if (flags.range === undefined)
    return flags.takeOver && scope !== null ? scope : client.call(putOf(scope, {}))
  const wanted = await wantedRanges(client, id, flags.range, await openRanges(client, scope))
  return withRanges(client, id, wanted, ids => client.call(putOf(scope, rangesField(ids, scope))))
}

/** Checks the requests of `setScope`, as far as they do not depend on what an earlier one creates. */
async function checkScope(run: Run, id: string, listed: Api.DhcpTakeOver | null): Promise<void> {
  const { client, options: flags } = run
  const { scope, putOf, takeOverPut } = await readScope(run, id, listed)
  if (flags.takeOver || flags.range === undefined) {
    await client.check(flags.takeOver ? takeOverPut() : putOf(scope, {}))
    return
  }
  const open = await openRanges(client, scope)
  const wanted = await wantedRanges(client, id, flags.range, open)
  await checkRanges(client, id, wanted)
  const existing = wanted.flatMap(({ old }) => old?.id ?? [])
  // A new range may replace one that is served now. Leaving that out too would warn of leases that in fact stay.
  const ids =
    existing.length < wanted.length ? [...existing, ...open.map(range => range.id)] : existing
  await client.check(putOf(scope, rangesField(ids, scope)))
}

/** The served ranges that no rule names. */
async function openRanges(client: Client, scope: Api.DhcpScope | null): Promise<Api.Range[]> {
  return (await servedRanges(client, scope)).filter(({ id }) => !rangesOfRules(scope).includes(id))
}

function rangesField(ids: readonly string[], scope: Api.DhcpScope | null): Api.DhcpSettings {
  return { ranges: [...new Set([...ids, ...rangesOfRules(scope)])] }
}

function hasPlaces({ shares_wire_with, left_out }: Api.DhcpTakenWire): boolean {
  return shares_wire_with.length + left_out.length > 0
}

/** `--range` is about the others. */
function rangesOfRules(scope: Api.DhcpScope | null): string[] {
  return scope?.rules?.flatMap(({ ranges }) => ranges) ?? []
}

async function previewScope(
  client: Client,
  id: string,
  { range: names }: SettingOptions,
): Promise<Preview> {
  const scope = await scopeOf(client, id)
  const before = await servedRanges(client, scope)
  const kept = before.filter(range => rangesOfRules(scope).includes(range.id))
  const open = before.filter(range => !kept.includes(range))
  const after =
    names === undefined || before.length === 0
      ? before
      : [...kept, ...(await wantedRanges(client, id, names, open))]
  return previewRanges(client, id, { before, after })
}
