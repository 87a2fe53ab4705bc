// ipam team: sets of users, and of groups at the identity provider, to which grants are given.
import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import {
  type ConfirmOptions,
  checkOf,
  counted,
  mayGoOn,
  withConfirmOptions,
} from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { type Column, formatFields, show, showList } from '../../output/output.js'
import { commaSeparated, textOrNull } from '../../parse.js'
import { requireChange } from '../details.js'

const PATH = '/api/v1/teams'
const ONE_PATH = `${PATH}/{id}` as const

type Options = { name?: string; description?: string; users?: string[]; group?: string[] }

const columns: readonly Column<Api.Team>[] = [
  { title: 'NAME', value: team => team.name },
  { title: 'USERS', value: team => team.users, text: true },
  { title: 'GROUPS', value: team => team.groups, text: true },
  { title: 'DESCRIPTION', value: team => team.description, text: true, optional: true },
]

export function teamCommand(io: ProcessIo): Command {
  const group = new Command('team')
  for (const make of [addCommand, listCommand, showCommand, editCommand, deleteCommand])
    group.addCommand(make(io))
  return group
}

function newCommand(name: string, description: string): Command {
  return withClientOptions(new Command(name))
    .description(description)
    .addArgument(named('<name>', name === 'add' ? null : 'teams', 'name of the team'))
}

function withFields(command: Command): Command {
  return command
    .option('-d, --description <text>')
    .option('--users <a,b>', 'complete list of team members, comma-separated', commaSeparated)
    .option(
      '--group <name>',
      "a group at the identity provider (repeatable); '' removes all groups",
      (name: string, previous: string[] = []) => [...previous, name].filter(Boolean),
    )
}

function fieldsOf({ description, users, group }: Options) {
  return { description: textOrNull(description), users, groups: group }
}

function addCommand(io: ProcessIo): Command {
  const command = withFields(newCommand('add', 'add a team'))
  return command.action(async (name: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const body = { name, ...fieldsOf(options) }
    const answer = await client.call({ method: 'POST', path: PATH, body })
    await show(output, answer, team => `Team ${team.name} added.`)
  })
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('list')).description('list all teams')
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.fetchAllPages(PATH)
    await showList(output, { answer: rows, rows, columns, emptyText: 'No teams found.' })
  })
}

function showCommand(io: ProcessIo): Command {
  const command = newCommand('show', 'show a team')
  return command.action(async (id: string) => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({ method: 'GET', path: ONE_PATH, params: { id } })
    await show(output, answer, formatFields)
  })
}

function editCommand(io: ProcessIo): Command {
  const command = withFields(newCommand('edit', 'rename a team, or change its team members'))
  command.option('--name <name>', 'new name of the team')
  return command.action(async (id: string, options: Options) => {
    const { client, output } = contextOf(command, io)
    const body = requireChange({ name: options.name, ...fieldsOf(options) })
    const answer = await client.call({ method: 'PATCH', path: ONE_PATH, params: { id }, body })
    await show(output, answer, team => `Team ${team.name} changed.`)
  })
}

function deleteCommand(io: ProcessIo): Command {
  const command = withConfirmOptions(newCommand('delete', 'delete a team and its grants'))
  return command.action(async (id: string, options: ConfirmOptions) => {
    const { client, output } = contextOf(command, io)
    const preview = async () => {
      const { length } = await client.fetchAllPages('/api/v1/grants', { team: id })
      const line = `This would delete team ${id} and ${counted(length, 'grant')}. It cannot be undone.`
      return { answer: { deleted: id }, lines: [line] }
    }
    const request = { method: 'DELETE', path: ONE_PATH, params: { id } } as const
    if (!(await mayGoOn({ io, output }, options, preview, checkOf(client, request)))) return
    await client.call(request)
    await show(output, { deleted: id }, () => `Team ${id} deleted.`)
  })
}
