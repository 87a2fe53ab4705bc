// ipam cluster add | remove | replace | keep | promote | demote | transfer: requests the change and shows progress
// until it completes.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { RefusedError } from '../../../client/index.js'
import { escapeControls, hasCaughtUp } from '../../../lib/index.js'
import { awaitMemberChange, type MemberChange } from '../../await-member-change.js'
import { type DryRunOptions, showDryRun, withDryRunOption } from '../../confirm.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { named } from '../../named-argument.js'
import { show } from '../../output/output.js'
import { positiveNumber, wholeNumber } from '../../parse.js'
import { confirmHoldDrop, sendChange } from './last-hold.js'

/** `doneMessage` is printed on completion. */
type Change = MemberChange & {
  readonly doneMessage: (status: Api.ClusterStatus | null) => string
}

const NODES = '/api/v1/cluster/nodes'
/** Long enough for distant nodes. A request that times out is repeated, which moves the leader again if it has no id. */
const TRANSFER_TIMEOUT_SECONDS = 4

export function memberCommands(io: ProcessIo): Command[] {
  const run = (command: Command, change: Change) => runChange(command, io, change)
  const add = memberCommand('add')
    .description('add a node that was started with --join, and wait until it has joined')
    .argument(
      '<id>',
      'an unused id, or that of a node that has never connected, to correct its address',
      wholeNumber,
    )
    .argument('<address>', 'peer address of the new node, as host:port')
    .option('--api-address <host:port>', 'HTTP address of the new node (default: query the node)')
    .option('--no-vote', 'add a non-voting node, which serves clients but never votes or leads')
  add.action((id: number, address: string, options: AdditionOptions) =>
    run(add, addition(id, address, options)),
  )
  const remove = memberCommand('remove')
    .description('remove a node permanently; a leader first transfers leadership')
    .addArgument(named('<id>', 'nodes', 'id of the node to remove').argParser(wholeNumber))
    .option('--force', 'remove the node even if no quorum of the remaining voters is reachable')
    .option('-y, --yes', 'go on even if the node is the last one with the upgrade hold')
  withDryRunOption(remove).action((id: number, options: ForceOption & DryRunOptions) =>
    (options.dryRun ? previewRemoval : runChange)(remove, io, removal(id, options)),
  )
  const replace = memberCommand('replace')
    .description(
      'replace a node with one started with --join, in one step once the new node has caught up',
    )
    .addArgument(named('<old-id>', 'nodes', 'id of the node to replace').argParser(wholeNumber))
    .argument(
      '<new-id>',
      'id of the new node; must never have been used in this cluster',
      wholeNumber,
    )
    .argument(
      '<address>',
      "peer address of the new node, as host:port; may be the old node's address",
    )
    .option('--api-address <host:port>', 'HTTP address of the new node (default: query the node)')
    .option('--no-vote', 'make the new node a non-voting node, even if the old one votes')
    .option('-y, --yes', 'go on even if the node is the last one with the upgrade hold')
  replace.action((oldId: number, id: number, address: string, options: AdditionOptions) =>
    run(replace, replacement(oldId, id, addition(id, address, options))),
  )
  const transfer = memberCommand('transfer')
    .description(
      'transfer leadership to a node, by default the voter with the most complete Raft log',
    )
    .addArgument(named('[id]', 'nodes', 'id of the new leader').argParser(wholeNumber))
  transfer.action((id: number | undefined) => run(transfer, transferTo(id)))
  const keep = memberCommand('keep')
    .description('cancel a removal or replacement while the node is still in the cluster')
    .addArgument(named('<id>', 'nodes', 'id of the node to keep').argParser(wholeNumber))
  keep.action((id: number) => run(keep, cancelRemoval(id)))
  const promote = memberCommand('promote')
    .description('make a non-voting node a voter, once it has caught up')
    .addArgument(named('<id>', 'nodes', 'id of the node to promote').argParser(wholeNumber))
    .option(
      '--force',
      'accept a node that is unreachable; it votes once it is back and has caught up',
    )
  promote.action((id: number, options: ForceOption) =>
    run(promote, votingChange(id, true, options)),
  )
  const demote = memberCommand('demote')
    .description('make a voter a non-voting node; a leader first transfers leadership')
    .addArgument(named('<id>', 'nodes', 'id of the node to demote').argParser(wholeNumber))
    .option('--force', 'demote the node even if no quorum of the remaining voters is reachable')
  demote.action((id: number, options: ForceOption) => run(demote, votingChange(id, false, options)))
  return [add, remove, replace, keep, promote, demote, transfer]
}

function memberCommand(name: string): Command {
  return withClientOptions(new Command(name))
    .option('--no-wait', 'return as soon as the change has started')
    .option(
      '--timeout <seconds>',
      'exit with code 4 if the change is not done in time',
      positiveNumber,
    )
}

type ChangeOptions = { readonly wait?: boolean; readonly timeout?: number; readonly yes?: boolean }
type AdditionOptions = { readonly apiAddress?: string; readonly vote: boolean }
type ForceOption = { readonly force?: boolean }

function addition(id: number, addr: string, { apiAddress, vote }: AdditionOptions): Change {
  // Without the flag the field is omitted, because a replacement must inherit the setting.
  const voting = vote ? {} : { voting: false }
  const body = { node_id: id, addr, ...(apiAddress ? { api_addr: apiAddress } : {}), ...voting }
  return {
    request: { method: 'POST', path: NODES, body },
    doneMessage: status =>
      isNonVoter(status, id)
        ? `Node ${id} has caught up, and is a non-voting node.`
        : `Node ${id} is a voting member.`,
    removedNodeId: null,
    isAccepted: status => findMember(status, id)?.addr === addr && (vote || isNonVoter(status, id)),
    progress: status => {
      const member = findMember(status, id)
      if (member === undefined) throw new RefusedError(409, `node ${id} was removed again`)
      const hasJoined = member.voting === false ? isUpToDate(member) : member.role !== 'learner'
      return hasJoined ? null : catchUpProgress(member)
    },
  }
}

function replacement(oldId: number, id: number, added: Change): Change {
  const body = { ...(added.request.body as object), old_node_id: oldId }
  return {
    ...added,
    request: { method: 'POST', path: '/api/v1/cluster/replace', body },
    doneMessage: status => {
      const note = isNonVoter(status, id) ? ` Node ${id} is a non-voting node.` : ''
      return `Node ${id} has taken the place of node ${oldId}, which can be stopped.${note}`
    },
    removedNodeId: oldId,
    isAccepted: status => {
      const member = findMember(status, id)
      return added.isAccepted(status) && (member?.replaces === oldId || !findMember(status, oldId))
    },
    progress: status => {
      const catchUpMessage = added.progress(status)
      if (catchUpMessage !== null) return catchUpMessage
      return removalProgress(status, oldId)
    },
  }
}

function removal(id: number, { force }: ForceOption): Change {
  const query = force === true ? { query: { force } } : {}
  return {
    request: { method: 'DELETE', path: `${NODES}/${id}`, ...query },
    doneMessage: () => `Node ${id} is removed and can be stopped; its id is not used again.`,
    removedNodeId: id,
    isAccepted: status => findMember(status, id)?.leaving === true,
    progress: status => removalProgress(status, id),
  }
}

function votingChange(id: number, voting: boolean, { force }: ForceOption): Change {
  const query = force === true ? { query: { force } } : {}
  return {
    request: { method: 'POST', path: `${NODES}/${id}/${voting ? 'promote' : 'demote'}`, ...query },
    doneMessage: () => `Node ${id} is a ${voting ? 'voting member' : 'non-voting node'}.`,
    removedNodeId: null,
    isAccepted: status => findMember(status, id)?.voting === voting,
    progress: status => votingProgress(status, id, voting),
  }
}

function cancelRemoval(id: number): Change {
  return {
    request: { method: 'POST', path: '/api/v1/cluster/keep', body: { node_id: id } },
    doneMessage: () => `Node ${id} stays.`,
    removedNodeId: null,
    isAccepted: status => findMember(status, id)?.leaving === false,
    progress: () => null,
  }
}

function transferTo(id: number | undefined): Change {
  const body = id === undefined ? {} : { node_id: id }
  return {
    request: {
      method: 'POST',
      path: '/api/v1/cluster/transfer',
      body,
      requestTimeoutSeconds: TRANSFER_TIMEOUT_SECONDS,
    },
    doneMessage: () => 'Leadership was transferred.',
    removedNodeId: null,
    // The status does not record a transfer, so the request is repeated until a response confirms it.
    isAccepted: () => false,
    progress: () => null,
  }
}

async function runChange(command: Command, io: ProcessIo, change: Change): Promise<void> {
  const { client, output, warn } = contextOf(command, io)
  const { wait = true, timeout, yes = false } = command.opts<ChangeOptions>()
  const mayDropHold = await confirmHoldDrop({ client, warn, io }, change.removedNodeId, yes)
  const status = await sendChange(change.request, mayDropHold, request =>
    awaitMemberChange(
      client,
      { ...change, request },
      {
        wait,
        timeoutMs: timeout === undefined ? null : timeout * 1000,
        onProgress: message => io.stderr(`${message} …\n`),
      },
    ),
  ).catch(throwWithOptionNames)
  const text = wait ? change.doneMessage(status) : 'The change is under way: ipam cluster status'
  if (output.format === 'json') output.write(`${JSON.stringify({ done: wait })}\n`)
  else await show(output, { done: wait }, () => text)
}

async function previewRemoval(command: Command, io: ProcessIo, change: Change): Promise<void> {
  const { client, output } = contextOf(command, io)
  const { request, removedNodeId: id } = change
  const { yes = false } = command.opts<ChangeOptions>()
  await showDryRun({ io, output }, async () => {
    await sendChange(request, yes, one => client.preview(one)).catch(throwWithOptionNames)
    return {
      answer: { removed: id },
      lines: [`This would remove node ${id}. Its id could not be used again.`],
    }
  })
}

/** The server names its query parameters, for which the command line has options. */
function throwWithOptionNames(error: unknown): never {
  if (error instanceof RefusedError)
    error.message = error.message
      .replace('force=true', '--force')
      .replace('drop_upgrade_hold=true', '--yes')
  throw error
}

function catchUpProgress(member: Api.Member): string {
  const { node_id, match_index, lag, active, connection_error: error } = member
  if (error != null) {
    const hint = error.code === 'refused' ? '; is it started with --join?' : ''
    return `node ${node_id} does not answer: ${escapeControls(error.message)}${hint}`
  }
  if (active === false) return `node ${node_id} does not answer: is it started with --join?`
  if (match_index === 0) return `node ${node_id} is waiting for its copy of the state`
  return lag === null
    ? `node ${node_id} is catching up`
    : `node ${node_id} is catching up, ${lag} behind`
}

function removalProgress(status: Api.ClusterStatus, id: number): string | null {
  const member = findMember(status, id)
  if (member === undefined) return null
  if (!member.leaving) throw new RefusedError(409, `node ${id} stays: the removal was cancelled`)
  const holdReason = member.held
  return holdReason == null
    ? `node ${id} is still leaving`
    : `removal of node ${id} is on hold: ${holdReason} (to cancel: ipam cluster keep ${id})`
}

function votingProgress(status: Api.ClusterStatus, id: number, voting: boolean): string | null {
  const member = findMember(status, id)
  const change = `${voting ? 'promotion' : 'demotion'} of node ${id}`
  if (member === undefined) throw new RefusedError(409, `node ${id} was removed`)
  if (member.voting !== voting) throw new RefusedError(409, `the ${change} was cancelled`)
  const hasVote = member.role !== 'learner'
  if (hasVote === voting) return null
  if (member.held == null) return `${change} is under way`
  const cancel = `ipam cluster ${voting ? 'demote' : 'promote'} ${id}`
  return `${change} is on hold: ${escapeControls(member.held)} (to cancel: ${cancel})`
}

function isUpToDate(member: Api.Member): boolean {
  const { active, match_index: match, lag, can_store: canStore } = member
  if (active === null || match === null || lag === null) return false
  return canStore !== false && hasCaughtUp({ active, match, lag })
}

function isNonVoter(status: Api.ClusterStatus | null, id: number): boolean {
  return status !== null && findMember(status, id)?.voting === false
}

function findMember(status: Api.ClusterStatus, id: number): Api.Member | undefined {
  return status.members.find(({ node_id }) => node_id === id)
}
