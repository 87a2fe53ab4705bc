// ipam network copy: previews the copy of networks to other addresses, asks, and applies it as an import.
import { Command } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import { askToGoOn, type ConfirmOptions, canAsk, withConfirmOptions } from '../../confirm.js'
import { type Context, contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { readNetwork, resolveNetworkId } from '../../names.js'
import { isHumanReadable } from '../../output/output.js'
import { gathered, nonEmpty } from '../../parse.js'
import { ROWS_PATH, showRows } from '../imports/import-rows.js'
import { type Import, runToCompletion, throwIfIncomplete, waysOn } from '../imports/import-run.js'
import { UPLOAD_TIMEOUT_MS } from '../imports/import-upload.js'

type Options = ConfirmOptions & {
  readonly site?: string
  readonly vrf?: string
  readonly parent?: readonly string[]
}
type Run = Context & { readonly io: ProcessIo }

export function copyCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('copy'))
    .description('copy networks with their ranges, VLANs and DHCP settings, but without hosts')
    .addArgument(named('<source=target...>', 'networks', 'such as 10.3.0.0/16=10.4.0.0/16'))
    .option(
      '--site <name>',
      'site of the copies; their VLANs are placed in a pool of the same name',
      nonEmpty,
    )
    .option(
      '--parent <id|cidr>',
      'for a source without a target, use the next free block of this parent network (once per address family)',
      gathered,
    )
    .option('--vrf <name>', 'VRF to look up the CIDRs in')
  return withConfirmOptions(command).action(async (pairs: string[], options: Options) => {
    const run = { ...contextOf(command, io), io }
    const { client, output } = run
    const planned = await plan(client, await requestOf(client, pairs, options))
    const isAsked = !options.dryRun && !options.yes && canAsk(io)
    const showsPlan = options.dryRun || isAsked || isHumanReadable(output)
    if (showsPlan) await showRows(client, io, output, planned)
    if (options.dryRun) {
      if (isHumanReadable(output)) output.write('Nothing was changed.\n')
      return throwIfIncomplete(planned)
    }
    if (isAsked) await askToGoOn(io)
    const applied = await apply(run, planned)
    const hasNewRefusals = applied.summary.refused > planned.summary.refused
    if (!showsPlan || (hasNewRefusals && isHumanReadable(output)))
      await showRows(client, io, output, applied)
    if (applied.state === 'applied') await showEnd(run, applied)
    throwIfIncomplete(applied)
  })
}

async function requestOf(
  client: Client,
  words: readonly string[],
  { site, vrf, parent: parentNames = [] }: Options,
): Promise<Api.NetworkCopy> {
  const find = async (name: string, within = vrf) =>
    readNetwork(client, await resolveNetworkId(client, name, within))
  const halves = words.map(word => word.split('='))
  const wrong = halves.find(parts => parts.length > 2 || parts.includes(''))
  if (wrong !== undefined)
    throw new UsageError(`${wrong.join('=')} is not SOURCE=TARGET, such as 10.3.0.0/16=10.4.0.0/16`)
  if (parentNames.length > 0 && halves.every(parts => parts.length === 2))
    throw new UsageError('--parent is for a source without a target')
  const sources = await Promise.all(halves.map(([name = '']) => find(name)))
  const vrfOfAll = sources[0]?.vrf
  const parents = await Promise.all(parentNames.map(name => find(name, vrfOfAll)))
  if ([...sources, ...parents].some(network => network.vrf !== vrfOfAll))
    throw new UsageError('all networks of a copy must be in one VRF')
  const isIpv6 = (cidr: string) => cidr.includes(':')
  const pairs = sources.map(({ cidr: from }, at) => {
    const to = halves[at]?.[1]
    if (to !== undefined) return { from, to }
    const [parent, other] = parents.filter(({ cidr }) => isIpv6(cidr) === isIpv6(from))
    if (parent === undefined || other !== undefined)
      throw new UsageError(
        `give ${from} a target, as in ${from}=CIDR, or one --parent of its family`,
      )
    return { from, parent: parent.cidr }
  })
  return { pairs, site, vrf: vrfOfAll }
}

function plan(client: Client, body: Api.NetworkCopy): Promise<Import> {
  const path = '/api/v1/networks/copy'
  return client.call({ method: 'POST', path, body, timeoutMs: UPLOAD_TIMEOUT_MS })
}

/** If the cluster is lost on the way, the user needs the import's id. */
function apply({ client, io }: Run, { id }: Import): Promise<Import> {
  return runToCompletion(client, io, id, 'apply').catch(error => {
    const isRefused = error instanceof RefusedError && error.status < 500
    if (!isRefused) io.stderr(`The copy may be unfinished: ${waysOn(id)}.\n`)
    throw error
  })
}

async function showEnd({ client, output, io }: Run, { id }: Import): Promise<void> {
  const write = isHumanReadable(output) ? output.write : io.stderr
  write(`Copied; to undo: ipam import --undo ${id}\n`)
  for (const { type, value } of await client.fetchAllPages(ROWS_PATH, { result: 'add' }, { id }))
    if (type === 'dhcp') write(`DHCP is prepared and off: ipam dhcp enable ${value}\n`)
}
