// ipam user: manages users and their roles.

import { Argument, Command, Option } from 'commander'
import type { Api } from '../../client/index.js'
import { type Client, RefusedError } from '../../client/index.js'
import { type ConfirmOptions, mayGoOn, withConfirmOptions } from '../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../context.js'
import { type Column, show, showList } from '../output.js'
import { readNewPassword } from '../password.js'

const PATH = '/api/users'
const ROLES = ['admin', 'manager', 'user']

const columns: readonly Column<Api.User>[] = [
  { title: 'NAME', value: user => user.username },
  { title: 'ROLE', value: user => user.role },
  { title: 'ACTIVE', value: user => (user.is_active ? 'yes' : 'no') },
  { title: 'EMAIL', value: user => user.email },
  { title: 'LAST LOGIN', value: user => user.last_login, optional: true },
]

const nameArgument = () => new Argument('<name>', 'name of the user')

export function userCommand(io: ProcessIo): Command {
  return new Command('user')
    .addCommand(addCommand(io))
    .addCommand(listCommand(io))
    .addCommand(passwdCommand(io))
    .addCommand(roleCommand(io))
    .addCommand(setActiveCommand('activate', 'let a user in again', true, io))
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
    .description('add a user; the password is asked for, or taken from IPAM_PASSWORD')
    .addArgument(nameArgument())
    .requiredOption('-e, --email <address>')
    .addOption(new Option('-r, --role <role>').choices(ROLES).default('user'))
  return command.action(
    async (username: string, options: { email: string; role: Api.User['role'] }) => {
      const { client, output } = contextOf(command, io)
      const password = await readNewPassword(io, `Password for ${username}`)
      const { email, role } = options
      const body = { username, password, email, role }
      const answer = await client.call({ method: 'POST', path: PATH, body })
      await show(output, answer, user => `User ${user.username} added as ${user.role}.`)
    },
  )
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
      columns,
      emptyText: 'No users found.',
    })
  })
}

function passwdCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('passwd'))
    .description('set a new password and end sessions that used the old one')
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
    .description('give a user another role')
    .addArgument(nameArgument())
    .addArgument(new Argument('<role>').choices(ROLES))
  return command.action(async (name: string, role: Api.User['role']) => {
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
    .description('delete a user and all their tokens')
    .addArgument(nameArgument())
  return command.action(async (name: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const { id, role, email } = await findUser(client, name)
    const lines = [
      `This would delete the ${role} ${name} (${email}) and all their tokens. It cannot be undone.`,
    ]
    const preview = async () => ({ answer: { deleted: name }, lines })
    if (!(await mayGoOn({ io, output }, options, preview))) return
    await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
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
