// ipam grant gives a user or a team a part of the plan, and ipam access says what follows for one user.
import { Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import {
  type ConfirmOptions,
  canAsk,
  checkOf,
  mayGoOn,
  saysYes,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, formatCell, isHumanReadable, show, showList } from '../../output/output.js'
import { spoolPages } from '../../output/spool.js'
import { prefixLength, wholeNumber } from '../../parse.js'
import { restOfSite } from './grant-site.js'
import { levelOption, parseScope, SCOPE_HELP, scopeText } from './scopes.js'

const PATH = '/api/v1/grants'

type Holder = { readonly user?: string; readonly team?: string }
type ListOptions = Holder & { readonly withoutNetwork?: boolean }
type AddOptions = Holder & {
  readonly level: Api.Grant['level']
  readonly ownOnly?: boolean
  readonly addressesMax?: number
  readonly prefixLengthMin?: number
  readonly wholeSite?: boolean
}

const columns: readonly Column<Api.Grant>[] = [
  { title: 'ID', value: grant => grant.id },
  { title: 'USER', value: grant => grant.user },
  { title: 'TEAM', value: grant => grant.team },
  { title: 'SCOPE', value: grant => scopeText(grant.scope) },
  { title: 'LEVEL', value: grant => grant.level },
  { title: 'LIMITS', value: grant => limitsOf(grant).join(', '), text: true },
]

export function grantCommand(io: ProcessIo): Command {
  const group = new Command('grant')
  for (const make of [addCommand, listCommand, deleteCommand]) group.addCommand(make(io))
  return group
}

function withHolderOptions(command: Command): Command {
  return command
    .option('--user <name>', 'a user or service account')
    .addOption(new Option('--team <name>').conflicts('user'))
}

function addCommand(io: ProcessIo): Command {
  const command = withHolderOptions(withClientOptions(new Command('add')))
    .description('grant a user or a team a permission level in a scope')
    .argument('<scope>', SCOPE_HELP, parseScope)
    .addOption(levelOption('permission level').makeOptionMandatory())
    .option('--own-only', 'allow users to change only what they created themselves')
    .option('--addresses-max <n>', 'maximum number of addresses per user in the scope', wholeNumber)
    .option(
      '--prefix-length-min <n>',
      'shortest prefix length (largest block, run or network) that a user may request',
      prefixLength,
    )
    .addOption(
      new Option(
        '--whole-site',
        "also grant the site's networks of the other address family, and its VLAN pools",
      ).conflicts('prefixLengthMin'),
    )
    .option('--no-whole-site', 'grant only this scope, without prompting')
  return command.action(async (scope: Api.Scope, options: AddOptions) => {
    const { client, output } = contextOf(command, io)
    const { user, team, level } = options
    if ((user ?? team) === undefined) throw new UsageError('say for whom: --user or --team')
    const limits = {
      own_only: options.ownOnly,
      addresses_max: options.addressesMax,
      prefix_length_min: options.prefixLengthMin,
    }
    const body = { user, team, scope, level, ...limits }
    const add = (body: Api.NewGrant) => client.call({ method: 'POST', path: PATH, body })
    const answer = await add(body)
    const { wholeSite } = options
    const rest = (wholeSite ?? isHumanReadable(output)) ? await restOfSite(client, body) : []
    const list = rest.map(grant => formatCell(scopeText(grant.scope))).join(', ')
    const isAsked = rest.length > 0 && !wholeSite && canAsk(io)
    const takesRest = isAsked
      ? await saysYes(io, `The site also has ${list}. Grant that too?`)
      : wholeSite
    const added = [answer]
    if (takesRest) for (const grant of rest) added.push(await add(grant))
    const text = added.map(grant => `Added ${grantText(grant)}.`).join('\n')
    await show(output, wholeSite ? added : answer, () => text)
    if (answer.warning !== undefined) io.stderr(`warning: ${answer.warning}\n`)
    if (rest.length > 0 && takesRest === undefined)
      io.stderr(`The site also has ${list}, which --whole-site would include.\n`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withHolderOptions(withListOptions(new Command('list')))
    .description('list grants: all, those that cover a CIDR, or those in a VRF, pool or zone')
    .argument('[scope]', SCOPE_HELP, parseScope)
    .option('--without-network', 'only grants on a CIDR that is not a network')
  return command.action(async (scope: Api.Scope | undefined, options: ListOptions) => {
    const { client, output } = contextOf(command, io)
    const { user, team, withoutNetwork } = options
    const pages = client.fetchPages(PATH, {
      user,
      team,
      ...scope,
      without_network: withoutNetwork,
    })
    const rows = await spoolPages(pages)
    await showList(output, { answer: rows, rows, columns, emptyText: 'No grants found.' })
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('revoke a grant')
    .addArgument(named('<id>', 'grants', 'id from ipam grant list'))
  return command.action(async (id: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const target = { path: `${PATH}/{id}`, params: { id } } as const
    const preview = async () => {
      const grant = await client.call({ method: 'GET', ...target })
      return { answer: { deleted: grant }, lines: [`This would delete ${grantText(grant)}.`] }
    }
    const request = { method: 'DELETE', ...target } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: id }, () => `Grant ${id} deleted.`)
  })
}

export function accessCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('check'))
    .description("show a user's permissions, and the role and grants that they come from")
    .addArgument(named('[user]', 'users', 'user to check (default: yourself)'))
    .argument('[scope]', `${SCOPE_HELP}; default: anywhere`, parseScope)
  command.action(async (first: string | undefined, second: Api.Scope | undefined) => {
    const { client, output } = contextOf(command, io)
    // No user's name has these characters.
    const isScope = second === undefined && first !== undefined && /[/:]/.test(first)
    const [user, scope] = isScope ? [undefined, scopeOrUsageError(first)] : [first, second]
    const query = { user, ...scope }
    const answer = await client.call({ method: 'GET', path: '/api/v1/access', query })
    await show(output, answer, access => accessText(access, scope))
  })
  return new Command('access').addCommand(command)
}

function scopeOrUsageError(text: string): Api.Scope {
  try {
    return parseScope(text)
  } catch (error) {
    throw new UsageError(`${text} is no scope: ${(error as Error).message}`)
  }
}

function accessText(access: Api.Access, scope: Api.Scope | undefined): string {
  const { user, role, level, role_level: roleLevel, grants } = access
  const place = scope === undefined ? '' : ` in ${scopeText(scope)}`
  if (level === null) return `${user} (${role}) has no access${place}.`
  return [
    `${user} (${role}) may ${level}${place || ' at most'}, by:`,
    ...(roleLevel === null ? [] : [`  the role: ${roleLevel}`]),
    ...grants.map(grant => `  ${grantText(grant)}`),
  ].join('\n')
}

function grantText(grant: Api.Grant): string {
  const { id, user, team, level, scope } = grant
  const text = `${id}: ${user ?? `team ${team}`} may ${level} in ${scopeText(scope)}`
  return formatCell([text, ...limitsOf(grant)].join(', '))
}

function limitsOf({ own_only, addresses_max, prefix_length_min }: Api.Grant): string[] {
  return [
    ...(own_only ? ['own only'] : []),
    ...(addresses_max === null ? [] : [`at most ${addresses_max} addresses`]),
    ...(prefix_length_min === null ? [] : [`no larger than /${prefix_length_min}`]),
  ]
}
