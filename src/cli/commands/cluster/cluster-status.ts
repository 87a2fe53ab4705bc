// ipam cluster status: the members, how many of them may fail, and what needs attention.

import { Command } from 'commander'
import type { Api } from '../../../client/index.js'
import { escapeControls, nodeList } from '../../../lib/index.js'
import { contextOf, type ProcessIo, withClientOptions } from '../../context.js'
import { CommandError, exitCodes } from '../../errors.js'
import { type Column, type Output, show } from '../../output/output.js'
import { table } from '../../output/table.js'
import { localTime } from '../../output/times.js'
import { describeClock } from './clock.js'

/** Same threshold as the Prometheus alert in deploy/prometheus/alerts.yaml. */
const CLOCK_SKEW_SECONDS_MAX = 60

type StatusOptions = { readonly check?: true; readonly links?: true }

function columnsFor(members: readonly Api.Member[]): Column<Api.Member>[] {
  const hasPriorities = members.some(({ priority }) => (priority ?? 0) !== 0)
  const timing = (title: string, field: 'round_trip_ms' | 'fsync_ms'): Column<Api.Member> | false =>
    members.some(member => member[field] != null) && {
      title,
      value: member => milliseconds(member[field]),
      optional: true,
    }
  const columns: (Column<Api.Member> | false)[] = [
    { title: 'NODE', value: member => member.node_id },
    { title: 'ADDRESS', value: member => member.addr },
    { title: 'ROLE', value: member => (isNonVoter(member) ? 'non-voter' : member.role) },
    { title: 'LAG', value: member => lagOf(member) },
    { title: 'PROGRAM', value: member => programOf(member), optional: true },
    hasPriorities && { title: 'PRIORITY', value: member => member.priority ?? null },
    timing('RTT', 'round_trip_ms'),
    timing('FSYNC', 'fsync_ms'),
    {
      title: 'STATE',
      value: member => stateOf(member),
      text: true,
      colour: member => (isUnhealthy(member) && !isNonVoter(member) ? 'bad' : null),
    },
  ]
  return columns.filter(column => column !== false)
}

export function statusCommand(io: ProcessIo): Command {
  const command = withClientOptions(new Command('status'))
    .description('show the nodes, how many can fail without losing quorum, and any problems')
    .option('--check', 'exit with code 1 if anything needs attention')
    .option('--links', 'also show the connection and round-trip time between every two nodes')
  return command.action(async ({ check, links }: StatusOptions) => {
    const { client, output } = contextOf(command, io)
    const answer = await client.call({ method: 'GET', path: '/api/v1/cluster/status' })
    const tables = [await table(columnsFor(answer.members), answer.members, output)]
    if (links || hasBrokenLink(answer)) tables.push('', await linkTable(answer, output), '')
    await show(output, answer, status =>
      [describe(status), ...tables, ...verdict(status)].join('\n'),
    )
    if (check) requireHealth(answer)
  })
}

function hasBrokenLink({ attention }: Api.ClusterStatus): boolean {
  return attention.some(({ code }) => code === 'link-down')
}

async function linkTable({ members, links }: Api.ClusterStatus, output: Output): Promise<string> {
  if (links.length === 0) return 'A single node has no links.'
  const nodeIds = members.map(member => member.node_id)
  const nonVoterIds = members.filter(isNonVoter).map(member => member.node_id)
  const columnOf = (to: number): Column<number> => {
    const linkFrom = (from: number) => links.find(link => link.from === from && link.to === to)
    const stateFrom = (from: number) => {
      const state = linkFrom(from)?.state ?? null
      const isOptional = nonVoterIds.includes(from) && nonVoterIds.includes(to)
      return state === 'down' && isOptional ? 'not needed' : state
    }
    return {
      title: `TO ${to}`,
      value: from => milliseconds(linkFrom(from)?.round_trip_ms) ?? stateFrom(from),
      colour: from => (stateFrom(from) === 'down' ? 'bad' : null),
    }
  }
  return table([{ title: 'FROM', value: from => from }, ...nodeIds.map(columnOf)], nodeIds, output)
}

function milliseconds(durationMs: number | null | undefined): string | null {
  return durationMs == null ? null : `${durationMs.toFixed(durationMs < 10 ? 1 : 0)} ms`
}

/** @throws CommandError */
function requireHealth({ attention }: Api.ClusterStatus): void {
  const codes = [...new Set(attention.map(({ code }) => code))].join(', ')
  if (attention.length > 0)
    throw new CommandError(
      `the cluster needs attention: ${escapeControls(codes)}`,
      exitCodes.refused,
    )
}

function verdict(status: Api.ClusterStatus): string[] {
  const { attention, removed } = status
  const items = attention.map(({ message }) => `- ${escapeControls(message)}`)
  const secretStep = status.secret_change?.message
  const caveat = isFromNonVoter(status)
    ? ' Confirm this step with a voter, because a non-voting node may not see all nodes.'
    : ''
  return [
    ...(removed
      ? []
      : [
          describeTolerance(status),
          ...describeNonVoters(status),
          ...describeBackup(status),
          ...describeUpgrade(status),
        ]),
    ...(secretStep === undefined
      ? []
      : [`The secret is being changed. ${escapeControls(secretStep)}${caveat}`]),
    ...(items.length === 0 ? ['Nothing needs attention.'] : ['Needs attention:', ...items]),
  ]
}

function describeBackup({ last_backup: backup }: Api.ClusterStatus): string[] {
  if (backup === null) return ['No backup is known. Make one with: ipam backup FILE']
  const { made_at: made, checked_at: checked } = backup
  const earlier = checked === null ? '' : `. Last checked backup: ${localTime(checked)}`
  return [
    `Last backup: ${localTime(made)}, ${checked === made ? 'checked' : `not checked${earlier}`}.`,
  ]
}

/** Empty once an upgrade is complete. */
function describeUpgrade({ upgrade }: Api.ClusterStatus): string[] {
  if (upgrade == null) return []
  const { held_by: holders, held_since: since, back_to: backTo } = upgrade
  const wayBack =
    backTo === null
      ? 'Only a restore goes back.'
      : `The nodes can still go back to ${escapeControls(backTo)}: ipam downgrade`
  if (holders.length === 0) return [`The upgrade completes once every node is new. ${wayBack}`]
  const nodes = nodeList(holders)
  return [
    `The upgrade is held by ${nodes}${since === null ? '' : `, since ${localTime(since)}`}. ${wayBack}`,
  ]
}

function describeTolerance(status: Api.ClusterStatus): string {
  const { members, has_majority: hasMajority, failures_tolerated: spare } = status
  const voters = members.filter(({ role }) => role !== 'learner')
  const answering = voters.filter(({ reachable }) => reachable).length
  const behindIds = voters.filter(isBehind).map(({ node_id: nodeId }) => nodeId)
  const caveats = [
    ...(behindIds.length > 0 ? [`${nodeList(behindIds)} cannot keep up`] : []),
    ...(hasBrokenLink(status) ? ['some links are down'] : []),
  ]
  const caveat = hasMajority && caveats.length > 0 ? `, but ${caveats.join(' and ')}` : ''
  const count = `${answering} of ${voters.length} voters ${answering === 1 ? 'answers' : 'answer'}${caveat}`
  if (!hasMajority) return `${count}: no majority.`
  if (voters.length === 1) return 'One voter tolerates no failure; three tolerate one.'
  if (voters.length === 2) return 'Two voters tolerate no failure; add a third.'
  if (spare === 0) return `${count}: the cluster tolerates no further failure.`
  return `${count}: the cluster tolerates ${spare} ${spare === 1 ? 'failure' : 'failures'}.`
}

/** A member whose demotion is still pending is a voter. */
function isNonVoter({ role, voting }: Api.Member): boolean {
  return role === 'learner' && voting === false
}

function isFromNonVoter({ members, node_id: askedId }: Api.ClusterStatus): boolean {
  return members.some(member => member.node_id === askedId && isNonVoter(member))
}

function describeNonVoters({ members }: Api.ClusterStatus): string[] {
  const nonVoters = members.filter(isNonVoter)
  if (nonVoters.length === 0) return []
  const answering = nonVoters.filter(({ reachable }) => reachable).length
  return [
    `Non-voting nodes: ${answering} of ${nonVoters.length} reachable. They do not count towards the quorum.`,
  ]
}

function describe(status: Api.ClusterStatus): string {
  const leader = status.leader_id === null ? 'no leader' : `node ${status.leader_id} leads`
  return [
    `Cluster ${status.cluster_id}: ${leader}, term ${status.term}, commit index ${status.commit_index}.`,
    `Asked node ${status.node_id} (${isFromNonVoter(status) ? 'non-voter' : status.role}).`,
    ...clockWarnings(status),
    ...failureWarnings(status),
  ].join('\n')
}

/** Empty unless the clocks are skewed or all nodes have been down. */
function clockWarnings({ clock }: Api.ClusterStatus): string[] {
  const isSkewed = Math.abs(clock.clocks_ahead_seconds ?? 0) > CLOCK_SKEW_SECONDS_MAX
  return isSkewed || clock.standstill_seconds > 0 ? [describeClock(clock)] : []
}

/** Empty unless a command has met a bug in the server. */
function failureWarnings({ last_failure: failure }: Api.ClusterStatus): string[] {
  if (!failure) return []
  return [
    `Entry ${failure.revision} (${failure.command}) met a bug at ${failure.at} and was refused; the log has the details.`,
  ]
}

/** A match index of 0 means that the member lacks all entries, or else that this leader has never heard from it. */
function lagOf(member: Api.Member): string | number | null {
  if (member.match_index !== 0) return member.lag
  return isSilent(member) ? null : 'all'
}

/** The member's release and command version, such as `1.6.0 (commands 20)`. */
function programOf({ program, command_version }: Api.Member): string | null {
  return command_version == null ? null : `${program || '?'} (commands ${command_version})`
}

/** `forgot`: the disk was rolled back to an older copy. `another-history`: it has entries that this cluster lacks. */
const conflictLabels = { forgot: 'disk put back', 'another-history': 'another history' } as const

function isSilent({ reachable }: Api.Member): boolean {
  return !reachable
}

/** It answers, but could not store a write. */
function isBehind(member: Api.Member): boolean {
  return member.can_store === false && !isSilent(member)
}

/** Without a leader no node can serve, and a joining node is not expected to. */
function isNotServing(member: Api.Member): boolean {
  const isJoining = member.role === 'learner' && !isNonVoter(member)
  return member.can_serve === false && member.can_store === true && !isJoining
}

function isUnhealthy(member: Api.Member): boolean {
  const { held, history_conflict: conflict, disk_slow: isDiskSlow } = member
  return (
    isSilent(member) ||
    isBehind(member) ||
    isNotServing(member) ||
    member.stalled === true ||
    held != null ||
    conflict != null ||
    isDiskSlow === true
  )
}

/** null for a healthy member. `held` is the reason why the member's promotion or removal has to wait. */
function stateOf(member: Api.Member): string | null {
  const { leaving, replaces, held, history_conflict: conflict } = member
  const demotion = member.voting === false && !isNonVoter(member) ? 'being demoted' : null
  const state = leaving ? 'leaving' : replaces !== null ? `replaces ${replaces}` : demotion
  if (state === null && conflict != null) return conflictLabels[conflict]
  if (state === null && isSilent(member)) return 'silent'
  if (state === null && held == null && member.stalled) return 'stalled'
  if (state === null && held == null && isBehind(member)) return 'not keeping up'
  if (state === null && held == null && isNotServing(member)) return 'not serving'
  if (state === null && held == null && member.disk_slow) return 'slow disk'
  return held == null ? state : `${state ?? 'joins'} (held: ${held})`
}
