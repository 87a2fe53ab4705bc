// ipam release: releases one host, several hosts in one change, or a holder's allocations.

import { Command, Option } from 'commander'
import { type Api, type Client, RefusedError } from '../../../client/index.js'
import {
  type Asking,
  type BothOptions,
  takeOneOrBoth,
  withBothOption,
} from '../../both-families.js'
import {
  type ConfirmOptions,
  checkOf,
  mayGoOn,
  type Preview,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { isHostName, readAllocation } from '../../host-names.js'
import { named } from '../../named-argument.js'
import { resolveAllocationId, type Scope } from '../../names.js'
import { formatCell, show } from '../../output/output.js'
import { applyNamedSteps, type NamedStep } from '../../output/refused-step.js'
import { wholeNumber } from '../../parse.js'
import { addressesOf } from './allocation.js'
import { type HolderOptions, letGo } from './holder.js'

/** The most steps that the server accepts in one transaction. */
const ADDRESSES_MAX = 400

type Options = Scope &
  HolderOptions &
  BothOptions &
  ConfirmOptions & { readonly revision?: number; readonly pool?: string; readonly force?: true }

export function releaseCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('release'))
    .addArgument(
      named('[id-or-ip...]', 'allocations', 'such as web-1, alloc-7, 10.0.0.5 or 10.0.0.8/30'),
    )
    .option('-n, --network <id>', 'network to look up the address in: its id or its CIDR')
    .option('--vrf <name>', 'VRF to look up the address in')
    .option('--revision <n>', 'only if the allocation is still at this revision', wholeNumber)
    .addOption(
      new Option(
        '--holder <name>',
        "release this holder's allocations, or only its share of the given address",
      ).conflicts('revision'),
    )
    .option('--pool <name>', 'with --holder: only in this pool')
    .addOption(
      new Option(
        '--force',
        'release it for all its holders, and do not hold it for its DHCP client; use only if they are gone',
      ).conflicts('holder'),
    )
  withBothOption(command, 'apply to both addresses of a dual-stack host')
  return withConfirmOptions(command).action(async (names: readonly string[], options: Options) => {
    const { client, output } = contextOf(command, io)
    const { holder, pool, revision } = options
    const [name] = names
    checkCombination(names, options)
    const asking = { client, output, io }
    if (holder !== undefined) return letGo(asking, { ...options, holder, ip: name })
    if (name === undefined)
      throw new UsageError("missing required argument 'id-or-ip'\n(or give --holder)")
    if (pool !== undefined) throw new UsageError('--pool needs --holder')
    const skipsQuestions = revision !== undefined || options.yes
    const choice = skipsQuestions ? { both: false, ...options } : options
    if (names.length === 1) return releaseOne(asking, name, choice)
    const addresses = await findAddresses(asking, names, choice)
    const check = () => applyNamedSteps(client, stepsOf(addresses, options), 'check')
    if (await mayGoOn(asking, options, async () => previewOf(addresses), check))
      await releaseTogether(asking, addresses, options)
  })
}

/** @throws UsageError */
function checkCombination(
  names: readonly string[],
  { holder, revision, both, dryRun }: Options,
): void {
  if ((holder ?? revision) === undefined) return
  if (both) throw new UsageError('--both cannot be used with --holder or --revision')
  if (dryRun && revision !== undefined)
    throw new UsageError('--dry-run cannot be used with --revision')
  if (names.length > 1) throw new UsageError('--holder and --revision accept only one host')
}

async function releaseOne(asking: Asking, name: string, options: Options): Promise<void> {
  const { client, output } = asking
  const { revision, force } = options
  const taken = await takeOneOrBoth(asking, options, 'Release', () =>
    resolveAllocationId(client, name, options),
  )
  if ('addresses' in taken && !options.dryRun)
    return releaseTogether(asking, taken.addresses, options)
  const preview = async () => previewOf(await findAddresses(asking, [name], options))
  if ('addresses' in taken) {
    const check = () => applyNamedSteps(client, stepsOf(taken.addresses, options), 'check')
    await mayGoOn(asking, options, preview, check)
    return
  }
  const { id } = taken
  const request = {
    method: 'POST',
    path: '/api/v1/allocations/{id}/release',
    params: { id },
    ifMatch: revision?.toString(),
    ...(force && { body: { force } }),
  } as const
  // A single host is released without a question, so only a dry run has a preview.
  if (options.dryRun && !(await mayGoOn(asking, options, preview, checkOf(client, request)))) return
  const subject = await subjectOf(client, { name, id })
  await client.call(request)
  await show(output, { released: id }, () => `${subject} released.`)
}

/** An address that is named twice is returned once. @throws RefusedError, UsageError */
async function findAddresses(
  asking: Asking,
  names: readonly string[],
  options: Options,
): Promise<Api.Allocation[]> {
  const { client } = asking
  checkCount(names.length)
  const found = new Map<string, Api.Allocation>()
  for (const name of names) {
    const taken = await takeOneOrBoth(asking, options, 'Release', () =>
      resolveAllocationId(client, name, options),
    )
    const rows = 'addresses' in taken ? taken.addresses : [await readAllocation(client, taken.id)]
    for (const row of rows) {
      if (row.status !== 'allocated')
        throw new RefusedError(409, `${name} is already ${row.status}`)
      found.set(row.id, row)
    }
    checkCount(found.size)
  }
  return [...found.values()]
}

function checkCount(count: number): void {
  if (count > ADDRESSES_MAX)
    throw new UsageError(
      `one command can release at most ${ADDRESSES_MAX} addresses; name fewer hosts`,
    )
}

function previewOf(addresses: readonly Api.Allocation[]): Preview {
  const lines = ['This would release:', ...addresses.map(row => `  ${labelOf(row)}`)]
  if (addresses.some(({ dhcp }) => dhcp))
    lines.push('This includes a DHCP lease, so it can be undone only until that lease ends.')
  return { answer: { allocations: addresses }, lines }
}

/** Each step carries a revision, so a host that changed after the preview stops the whole release. */
function stepsOf(addresses: readonly Api.Allocation[], { force }: Options): NamedStep[] {
  return addresses.map(({ id, ip, revision }) => [ip, { release: { id, revision, force } }])
}

async function releaseTogether(
  { client, output }: Asking,
  addresses: readonly Api.Allocation[],
  options: Options,
): Promise<void> {
  await applyNamedSteps(client, stepsOf(addresses, options))
  const answer = addresses.map(({ id }) => ({ released: id }))
  await show(output, answer, () => addresses.map(row => `${labelOf(row)} released.`).join('\n'))
}

function labelOf(row: Api.Allocation): string {
  return `${addressesOf(row)}${row.hostname ? ` (${formatCell(row.hostname)})` : ''}`
}

/** Whoever gave a host name is told which address it stood for. */
async function subjectOf(
  client: Client,
  { name, id }: { readonly name: string; readonly id: string },
): Promise<string> {
  if (name === id || !isHostName(name)) return name
  return `${addressesOf(await readAllocation(client, id))} (${name})`
}
