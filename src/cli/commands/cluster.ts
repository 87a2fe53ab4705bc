// ipam cluster: shows the members and the leader.
import { Command } from 'commander'
import type { ClusterStatusAnswer, MemberAnswer } from '../api.js'
import { contextOf, type ProcessIo, withClientOptions } from '../context.js'
import { type Column, show } from '../output.js'
import { table } from '../table.js'
import { describeClock } from './clock.js'
import { memberCommands } from './members.js'

/** Same threshold as the Prometheus alert in deploy/prometheus/alerts.yaml. */
const CLOCK_SKEW_SECONDS_MAX = 60

const columns: readonly Column<MemberAnswer>[] = [
  { title: 'NODE', value: member => member.node_id },
  { title: 'ADDRESS', value: member => member.addr },
  { title: 'ROLE', value: member => member.role },
  // A match index of 0 means that the member has no log entries yet, so it lacks all of them.
  { title: 'LAG', value: ({ match_index, lag }) => (match_index === 0 ? 'all' : lag) },
  { title: 'PROGRAM', value: member => programOf(member), optional: true },
  {
    title: 'STATE',
    value: member => stateOf(member),
    text: true,
    colour: ({ active, held, history_conflict: conflict }) =>
      active === false || held != null || conflict != null ? 'bad' : null,
  },
]

export function clusterCommand(io: ProcessIo): Command {
  const status = withClientOptions(new Command('status')).description(
    'members, leader, term and commit index',
  )
  status.action(async () => {
    const { client, output } = contextOf(status, io)
    const path = '/api/v1/cluster/status'
    const answer = await client.call({ method: 'GET', path })
    const members = await table(columns, answer.members, output)
    await show(output, answer, status => `${describe(status)}\n${members}`)
  })
  const cluster = new Command('cluster').addCommand(status)
  for (const command of memberCommands(io)) cluster.addCommand(command)
  return cluster
}

function describe(status: ClusterStatusAnswer): string {
  const leader = status.leader_id === null ? 'no leader' : `node ${status.leader_id} leads`
  return [
    `Cluster ${status.cluster_id}: ${leader}, term ${status.term}, commit index ${status.commit_index}.`,
    `Asked node ${status.node_id} (${status.role}).`,
    ...clockWarnings(status),
    ...failureWarnings(status),
  ].join('\n')
}

/** Empty unless the clocks are skewed or all nodes have been down. */
function clockWarnings({ clock }: ClusterStatusAnswer): string[] {
  if (clock === undefined) return []
  const isSkewed = Math.abs(clock.clocks_ahead_seconds ?? 0) > CLOCK_SKEW_SECONDS_MAX
  return isSkewed || clock.standstill_seconds > 0 ? [describeClock(clock)] : []
}

/** Empty unless a command has met a bug in the server. */
function failureWarnings({ last_failure: failure, set_aside = [] }: ClusterStatusAnswer): string[] {
  if (!failure) return []
  const rows = set_aside.map(({ kind, id }) => `${kind} ${id}`).join(', ')
  return [
    `Entry ${failure.revision} (${failure.command}) met a bug at ${failure.at} and was refused; the log has the details.`,
    ...(rows === '' ? [] : [`Set aside, because a bug keeps them from ending: ${rows}.`]),
  ]
}

/** The member's release and command version, such as `1.2.0 (commands 2)`. */
function programOf({ program, command_version }: MemberAnswer): string | null {
  return command_version == null ? null : `${program || '?'} (commands ${command_version})`
}

/** `forgot`: the disk was rolled back to an older copy. `another-history`: it has entries that this cluster lacks. */
const conflictLabels = { forgot: 'disk put back', 'another-history': 'another history' } as const

/** null for a healthy member. `held` is the reason why the member's promotion or removal has to wait. */
function stateOf(member: MemberAnswer): string | null {
  const { leaving, replaces, active, held, history_conflict: conflict } = member
  const state = leaving ? 'leaving' : replaces !== null ? `replaces ${replaces}` : null
  if (state === null && conflict != null) return conflictLabels[conflict]
  if (state === null && active === false) return 'silent'
  return held == null ? state : `${state ?? 'joins'} (held: ${held})`
}
