// ipam token: permanent API tokens, for scripts and for this CLI (IPAM_API_TOKEN).

import { Command } from 'commander'
import { type Api, RefusedError } from '../../../client/index.js'
import { timeInDays } from '../../cluster-time.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'
import { nonEmptyList, wholeNumber } from '../../parse.js'
import { levelOption, parseScope, SCOPE_HELP, scopeText } from './scopes.js'
import { createToken, listTokens, revokeToken, signIn, type Token } from './tokens-api.js'

const columns: readonly Column<Token>[] = [
  { title: 'ID', value: token => token.token_id },
  { title: 'BEGINS', value: token => token.hint },
  { title: 'CREATED', value: token => token.created_at, optional: true },
  { title: 'EXPIRES', value: token => token.expires_at },
  { title: 'FROM', value: token => token.ip_restrictions },
  { title: 'DESCRIPTION', value: token => token.description, text: true },
]

/** Shown only if a token is narrowed. */
const narrowingColumns: readonly Column<Token>[] = [
  { title: 'LEVEL', value: token => token.level },
  { title: 'SCOPES', value: token => token.scopes.map(scopeText), text: true },
]

export function tokenCommand(io: ProcessIo): Command {
  return new Command('token')
    .addCommand(createCommand(io))
    .addCommand(listCommand(io))
    .addCommand(revokeCommand(io))
}

type CreateOptions = Pick<Api.NewToken, 'description' | 'level'> & {
  readonly days?: number
  readonly from?: string[]
  readonly scope?: Api.Scope[]
  readonly for?: string
}

function createCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('create'))
    .description('create a token; it is shown only once')
    .option('-d, --description <text>')
    .option('--days <n>', 'expire after this many days', wholeNumber)
    .option(
      '--from <cidr,cidr>',
      'accept the token only from these CIDRs, comma-separated',
      nonEmptyList,
    )
    .option(
      '--scope <scope>',
      `create a scoped token, limited to ${SCOPE_HELP} (repeatable)`,
      (text: string, previous: Api.Scope[] = []) => [...previous, parseScope(text)],
    )
    .addOption(levelOption('limit the token to this permission level'))
    .option('--for <name>', 'create the token for this service account (admins only)')
  return command.action(async (options: CreateOptions) => {
    const { description, days, from, scope: scopes, level, for: user } = options
    const { client, output } = await signedIn(command, io)
    const body = {
      description,
      user,
      scopes,
      level,
      ip_restrictions: from,
      expires_at: days === undefined ? undefined : await timeInDays(client, days),
    }
    const answer = await createToken(client, body).catch(withHint)
    await show(output, answer, token => token.token)
    // Scripts capture standard output as the token, so the id goes to standard error.
    const id = answer.token_id
    if (isHumanReadable(output))
      io.stderr(`Token ${id} created; to revoke it: ipam token revoke ${id}\n`)
  })
}

/** Rethrows, adding a hint to a 403: the token saved by `ipam login` cannot create other tokens. */
function withHint(error: unknown): never {
  if (!(error instanceof RefusedError) || error.status !== 403) throw error
  const hint = 'with a password: ipam token create --user NAME'
  throw new CommandError(`${error.message}\n${hint}`, exitCodes.refused)
}

function listCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('list')).description('list your own tokens')
  command.option('--for <name>', "list another user's tokens (admins only)")
  return command.action(async (options: { for?: string }) => {
    const { client, output } = await signedIn(command, io)
    const rows = await listTokens(client, options.for)
    await showList(output, {
      answer: { data: rows },
      rows,
      rowsField: 'data',
      columns: rows.some(token => token.level) ? [...columns, ...narrowingColumns] : columns,
      emptyText: 'No tokens found.',
    })
  })
}

function revokeCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('revoke'))
    .description('revoke a token immediately')
    .addArgument(named('<id>', 'tokens', 'id from ipam token list'))
  return command.action(async (id: string) => {
    const { client, output } = await signedIn(command, io)
    await revokeToken(client, id)
    await show(output, { revoked: id }, () => `Token ${id} revoked.`)
  })
}

function withUserOption(command: Command): Command {
  const options = command.name() === 'list' ? withListOptions : withClientOptions
  return options(command).option(
    '-u, --user <name>',
    'authenticate as this user instead of with --token; prompts for the password unless IPAM_PASSWORD is set',
  )
}

/** The command's context; with --user, its client has signed in with that user's password. */
async function signedIn(command: Command, io: ProcessIo) {
  const context = contextOf(command, io)
  const { user } = command.opts<{ user?: string }>()
  if (user === undefined) return context
  return { ...context, client: await signIn(context.client, user, io) }
}
