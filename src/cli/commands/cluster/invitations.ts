// ipam cluster invite | invitations | revoke: the lines with which other machines join.
import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { contextOf, type ProcessIo, withClientOptions, withListOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { type Column, isHumanReadable, show, showList } from '../../output/output.js'
import { localTime } from '../../output/times.js'
import { wholeNumber } from '../../parse.js'

const PATH = '/api/v1/cluster/invitations'

const columns: readonly Column<Api.Invitation>[] = [
  { title: 'ID', value: invitation => invitation.id },
  { title: 'STATE', value: invitation => invitation.state },
  { title: 'NODE', value: invitation => invitation.node_id },
  { title: 'REPLACES', value: invitation => invitation.replace },
  { title: 'EXPIRES', value: invitation => invitation.expires_at },
  { title: 'BY', value: invitation => invitation.created_by, optional: true },
]
const votingColumn: Column<Api.Invitation> = {
  title: 'VOTING',
  value: invitation => (invitation.voting ? 'yes' : 'no'),
}

type InviteOptions = { readonly count?: number; readonly replace?: number; readonly vote: boolean }

export function invitationCommands(io: ProcessIo): Command[] {
  return [inviteCommand(io), listCommand(io), revokeCommand(io)]
}

function inviteCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('invite'))
    .description('create an invitation, and print the command that joins a new node to the cluster')
    .option('--count <n>', 'number of invitations, one for each new node', wholeNumber)
    .option('--replace <id>', 'id of the node that the new node replaces', wholeNumber)
    .option('--no-vote', 'invite a non-voting node, which serves clients but never votes or leads')
  return command.action(async ({ count, replace, vote }: InviteOptions) => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({
      method: 'POST',
      path: PATH,
      body: { count, replace, ...(vote ? {} : { voting: false }) },
    })
    // On stderr, so that stdout can be piped to `ipam cluster join`.
    if (isHumanReadable(output)) io.stderr(`${instruction(answer.invitations)}\n`)
    await show(output, answer, ({ tokens }) =>
      tokens.map(token => `ipam cluster join ${token}`).join('\n'),
    )
  })
}

function instruction([first, ...others]: readonly Api.Invitation[]): string {
  const machine =
    first?.replace == null ? 'the new machine' : `the machine that replaces node ${first.replace}`
  const what =
    others.length === 0
      ? `Run this on ${machine}. It works`
      : 'Run one of these lines on each new machine. Each works'
  const until = first === undefined ? '' : `, until ${localTime(first.expires_at)}`
  const subject = others.length === 0 ? 'The machine' : 'Each machine'
  const note = first?.voting === false ? ` ${subject} joins as a non-voting node.` : ''
  return `${what} once${until}; keep it as secret as a password.${note}`
}

function listCommand(io: ProcessIo): Command {
  const command = withListOptions(new Command('invitations')).description(
    'list the invitations, and who has used them',
  )
  return command.action(async () => {
    const { client, output } = contextOf(command, io)
    const rows = await client.call({ method: 'GET', path: PATH })
    const emptyText = 'No invitations: ipam cluster invite makes one.'
    const shown = rows.some(({ voting }) => voting === false) ? [...columns, votingColumn] : columns
    await showList(output, { answer: rows, rows, columns: shown, emptyText })
  })
}

function revokeCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('revoke'))
    .description('revoke an invitation, and remove its node if that node has never connected')
    .argument('<id>', 'id from ipam cluster invitations')
  return command.action(async (id: string) => {
    // A token in a request's path would reach the logs of nodes and balancers.
    if (id.includes('ipamjoin'))
      throw new CommandError(
        "that is the invitation's token: give its id, which ipam cluster invitations shows",
        exitCodes.usage,
      )
    const { client, output } = contextOf(command, io)
    await client.call({ method: 'DELETE', path: `${PATH}/{id}`, params: { id } })
    await show(output, { revoked: id }, () => `Invitation ${id} revoked.`)
  })
}
