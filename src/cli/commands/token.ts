// ipam token: permanent API tokens, for scripts and for this CLI (IPAM_API_TOKEN).

import { Command } from 'commander'
import type { Api } from '../../client/index.js'
import { type Client, RefusedError } from '../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { CommandError, exitCodes } from '../errors.js'
import { type Column, show, showList } from '../output.js'
import { commaSeparated, wholeNumber } from '../parse.js'
import { readPassword } from '../password.js'

const PATH = '/api/auth/permanent-tokens'
const DAY_MS = 86_400_000

const columns: readonly Column<Api.PermanentToken>[] = [
  { title: 'ID', value: token => token.token_id },
  { title: 'BEGINS', value: token => token.hint },
  { title: 'CREATED', value: token => token.created_at, optional: true },
  { title: 'EXPIRES', value: token => token.expires_at },
  { title: 'FROM', value: token => token.ip_restrictions },
  { title: 'DESCRIPTION', value: token => token.description, text: true },
]

export function tokenCommand(io: ProcessIo): Command {
  return new Command('token')
    .addCommand(createCommand(io))
    .addCommand(listCommand(io))
    .addCommand(revokeCommand(io))
}

function createCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('create'))
    .description('create a token; it is shown only once')
    .option('-d, --description <text>')
    .option('--days <n>', 'expire after this many days', wholeNumber)
    .option('--from <cidr,cidr>', 'accept the token only from these CIDRs', commaSeparated)
  type Options = { description?: string; days?: number; from?: string[] }
  return command.action(async ({ description, days, from }: Options) => {
    const { client, output } = await signedIn(command, io)
    const body = {
      description,
      ip_restrictions: from,
      expires_at:
        days === undefined ? undefined : new Date(Date.now() + days * DAY_MS).toISOString(),
    }
    const answer = await client.call({ method: 'POST', path: PATH, body }).catch(withHint)
    await show(output, answer, token => token.token)
  })
}

/** Rethrows, adding a hint to a 403: the permanent token saved by `ipam login` cannot create other tokens. */
function withHint(error: unknown): never {
  if (!(error instanceof RefusedError) || error.status !== 403) throw error
  const hint = 'with a password: ipam token create --user NAME'
  throw new CommandError(`${error.message}\n${hint}`, exitCodes.refused)
}

function listCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('list')).description('list your own tokens')
  return command.action(async () => {
    const { client, output } = await signedIn(command, io)
    const answer = await client.call({ method: 'GET', path: PATH })
    const { data: rows } = answer
    await showList(output, {
      answer,
      rows,
      rowsField: 'data',
      columns,
      emptyText: 'No tokens found.',
    })
  })
}

function revokeCommand(io: ProcessIo): Command {
  const command = withUserOption(new Command('revoke'))
    .description('revoke a token immediately')
    .argument('<id>', 'as ipam token list shows it')
  return command.action(async (id: string) => {
    const { client, output } = await signedIn(command, io)
    await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
    await show(output, { revoked: id }, () => `Token ${id} revoked.`)
  })
}

function withUserOption(command: Command): Command {
  const options = command.name() === 'list' ? withListOptions : withClientOptions
  return options(command).option(
    '-u, --user <name>',
    'sign in with a password first (asked for, or IPAM_PASSWORD), instead of by --token',
  )
}

/** The command's context; with --user, its client has signed in with that user's password. */
async function signedIn(command: Command, io: ProcessIo) {
  const context = contextOf(command, io)
  const { user } = command.opts<{ user?: string }>()
  if (user === undefined) return context
  return { ...context, client: await signIn(context.client, user, io) }
}

async function signIn(client: Client, username: string, io: ProcessIo): Promise<Client> {
  const password = await readPassword(io, `Password for ${username}`)
  const { access_token: token } = await client.call({
    method: 'POST',
    path: '/api/auth/login',
    body: { username, password },
  })
  return client.withToken(token)
}
