// ipam user: manages users and their roles.

import { Argument, Command, Option } from 'commander'
import type { Api } from '../../../client/index.js'
import { type Client, RefusedError } from '../../../client/index.js'
import { type ConfirmOptions, checkOf, mayGoOn, withConfirmOptions } from '../../confirm.js'
import { readNewPassword } from '../../connection/password.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { UsageError } from '../../errors.js'
import { named } from '../../named-argument.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'

const PATH = '/api/users'
const IDENTITY_PATH = '/api/v1/users/{name}/identity'
const ROLES = ['admin', 'manager', 'user', 'reader', 'member']

type RoleName = Api.User['role'] | 'reader'
type AddOptions = { email?: string; role?: RoleName; service?: true }

const columns: readonly Column<Api.User>[] = [
  { title: 'NAME', value: user => user.username },
  { title: 'ROLE', value: user => user.role },
  { title: 'ACTIVE', value: user => (user.is_active ? 'yes' : 'no') },
  { title: 'EMAIL', value: user => user.email },
  { title: 'LAST LOGIN', value: user => user.last_login, optional: true },
]

/** Shown only while an account is locked after failed logins. */
const lockColumn: Column<Api.User> = {
  title: 'LOCKED UNTIL',
  value: ({ locked_until: until }) => (until && Date.parse(until) > Date.now() ? until : null),
}

/** Shown only if there is a service account, or a user of an identity provider. */
const kindColumn: Column<Api.User> = {
  title: 'KIND',
  value: user => (user.is_service ? 'service' : user.identity?.issuer),
  text: true,
}

const nameArgument = (kind: 'users' | null = 'users'): Argument =>
  named('<name>', kind, 'name of the user')

export function userCommand(io: ProcessIo): Command {
  return new Command('user')
    .addCommand(addCommand(io))
    .addCommand(listCommand(io))
    .addCommand(passwdCommand(io))
    .addCommand(roleCommand(io))
    .addCommand(linkCommand(io))
    .addCommand(unlinkCommand(io))
    .addCommand(setActiveCommand('activate', 'allow a deactivated user to sign in again', true, io))
    .addCommand(
      setActiveCommand(
        'deactivate',
        'sign a user out everywhere, and refuse new sign-ins',
        false,
        io,
      ),
    )
    .addCommand(deleteCommand(io))
}

function addCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('add'))
    .description('add a user; prompts for the password unless IPAM_PASSWORD is set')
    .addArgument(nameArgument(null))
    .option('-e, --email <address>', 'email address; required except for service accounts')
    .addOption(
      new Option(
        '--service',
        'create a service account, which authenticates only with tokens',
      ).conflicts('email'),
    )
    .addOption(
      new Option(
        '-r, --role <role>',
        'role of the user (default: member, who sees only what is granted); user and reader are the same read-only role',
      ).choices(ROLES),
    )
  return command.action(async (username: string, options: AddOptions) => {
    const { client, output } = contextOf(command, io)
    const body = { name: username, role: options.role && roleOf(options.role) }
    const answer = options.service
      ? await client.call({ method: 'POST', path: '/api/v1/service-accounts', body })
      : await addPerson(client, username, options, io)
    await show(output, answer, user => `User ${user.username} added as ${user.role}.`)
    if (options.role === undefined && !options.service && isHumanReadable(output))
      io.stderr(
        `A member sees only what is granted: see ipam grant add. To let ${username} read everything: ipam user role ${username} user\n`,
      )
  })
}

async function addPerson(
  client: Client,
  username: string,
  { email, role = 'member' }: AddOptions,
  io: ProcessIo,
): Promise<Api.User> {
  if (email === undefined) throw new UsageError('--email is needed, or else --service')
  const password = await readNewPassword(io, `Password for ${username}`)
  return client.call({
    method: 'POST',
    path: PATH,
    body: { username, password, email, role: roleOf(role) },
  })
}

/** The console calls the read-only role Reader. */
function roleOf(name: RoleName): Api.User['role'] {
  return name === 'reader' ? 'user' : name
}

function linkCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('link'))
    .description('link a user to an account at the identity provider')
    .addArgument(nameArgument())
    .requiredOption('--issuer <url>', 'URL of the identity provider')
    .requiredOption('--subject <id>', "the ID token's sub, or the UUID of the LDAP entry")
  return command.action(async (name: string, { issuer, subject }: Api.Identity) => {
    const { client, output } = contextOf(command, io)
    const request = { path: IDENTITY_PATH, params: { name }, body: { issuer, subject } } as const
    const answer = await client.call({ method: 'PUT', ...request })
    await show(output, answer, () => `${name} is linked to ${subject} at ${issuer}.`)
  })
}

function unlinkCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('unlink'))
    .description("unlink a user from the identity provider, and end the user's sessions and logins")
    .addArgument(nameArgument())
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    await client.call({ method: 'DELETE', path: IDENTITY_PATH, params: { name } })
    await show(output, { changed: name }, () => `${name} was unlinked.`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list all users')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({ method: 'GET', path: PATH })
    const { data: rows } = answer
    await showList(output, {
      answer,
      rows,
      rowsField: 'data',
      columns: [...columns, ...[kindColumn, lockColumn].filter(({ value }) => rows.some(value))],
      emptyText: 'No users found.',
    })
  })
}

function passwdCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('passwd'))
    .description(
      "set a new password, and end the user's sessions and logins; API tokens keep working",
    )
    .addArgument(nameArgument())
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    const user = await findUser(client, name)
    const password = await readNewPassword(io, `New password for ${name}`)
    await updateUser(client, user, { password })
    await show(output, { changed: name }, () => `The password of ${name} was changed.`)
  })
}

function roleCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('role'))
    .description("change a user's role")
    .addArgument(nameArgument())
    .addArgument(new Argument('<role>').choices(ROLES))
  return command.action(async (name: string, roleName: RoleName) => {
    const role = roleOf(roleName)
    const { client, output } = contextOf(command, io)
    await updateUser(client, await findUser(client, name), { role })
    await show(output, { changed: name, role }, () => `${name} is ${role} now.`)
  })
}

function setActiveCommand(
  verb: string,
  description: string,
  isActive: boolean,
  io: ProcessIo,
): Command {
  const command = withClientOptions(new Command(verb))
    .description(description)
    .addArgument(nameArgument())
  return command.action(async (name: string) => {
    const { client, output } = contextOf(command, io)
    await updateUser(client, await findUser(client, name), { is_active: isActive })
    await show(output, { changed: name, is_active: isActive }, () => `${name} was ${verb}d.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(withClientOptions(new Command('delete')))
    .description('delete a user with their tokens and webhooks')
    .addArgument(nameArgument())
  return command.action(async (name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const { id, role, email } = await findUser(client, name)
    const lines = [
      `This would delete the ${role} ${name}${email ? ` (${email})` : ''} and all their tokens. It cannot be undone.`,
    ]
    const preview = async () => ({ answer: { deleted: name }, lines })
    const request = { method: 'DELETE', path: `${PATH}/{id}`, params: { id } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: name }, () => `User ${name} deleted.`)
  })
}

function updateUser(client: Client, { id }: Api.User, body: Api.UserChange): Promise<Api.User> {
  return client.call({ method: 'PUT', path: `${PATH}/{id}`, params: { id }, body })
}

/** @throws RefusedError 404 */
async function findUser(client: Client, name: string): Promise<Api.User> {
  const { data } = await client.call({ method: 'GET', path: PATH })
  const found = data.find(user => user.username === name)
  if (found === undefined)
    throw new RefusedError(404, `there is no user named ${name}; see ipam user list`)
  return found
}
