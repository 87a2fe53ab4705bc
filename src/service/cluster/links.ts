// Combines the members' reports into the state of every link, and finds out what the broken ones cost.
import type { LeaderView, LinkState } from '../../gateway/index.js'
import { nodeList } from '../../lib/index.js'
import type { Attention } from './attention.js'
import { isHeard } from './blockers.js'
import { causeSentence, connectionErrorFrom } from './connection-error.js'
import type { Examination, MemberReport } from './health.js'
import { nonVoterIdsOf } from './non-voters.js'

/** The connection that node `from` opens to node `to`, and on which it sends. Two nodes need both of theirs. */
export type Link = {
  readonly from: number
  readonly to: number
  readonly state: LinkState
  readonly roundTripMs: number | null
}

/** One link for each ordered pair of members. */
export function linksOf(reports: readonly MemberReport[]): Link[] {
  return reports.flatMap(sender =>
    reports.filter(other => other !== sender).map(receiver => linkBetween({ sender, receiver })),
  )
}

/**
 * Either end can report a link, so it is known even if the other end is cut off or runs an older release. If both
 * report, it is down only if they agree: a node that has just started or joined says `unknown`, or does not list its
 * peer yet, while the others have been unable to reach it for a long time.
 */
function linkBetween({ sender, receiver }: Record<'sender' | 'receiver', MemberReport>): Link {
  const atSender = sender.facts?.links?.find(({ nodeId }) => nodeId === receiver.nodeId)
  const atReceiver = receiver.facts?.links?.find(({ nodeId }) => nodeId === sender.nodeId)
  // Once both nodes serve, one that does not list the other has no address for it.
  const bothServe = sender.facts?.canServe === true && receiver.facts?.canServe === true
  const ifUnlisted = bothServe ? 'down' : 'unknown'
  const reported = new Set<LinkState>()
  if (sender.facts?.links) reported.add(atSender?.outgoing ?? ifUnlisted)
  if (receiver.facts?.links) reported.add(atReceiver?.incoming ?? ifUnlisted)
  const state = agreedState(reported)
  // A round trip covers both directions, so the receiver's measurement will do.
  const roundTripMs = atSender?.roundTripMs ?? atReceiver?.roundTripMs ?? null
  return {
    from: sender.nodeId,
    to: receiver.nodeId,
    state,
    roundTripMs: state === 'up' ? roundTripMs : null,
  }
}

function agreedState(reported: ReadonlySet<LinkState>): LinkState {
  if (reported.has('down')) return reported.size === 1 ? 'down' : 'unknown'
  return reported.has('up') ? 'up' : 'unknown'
}

/**
 * The leader counts a node as silent after one election timeout. At a round trip of 600 ms, TCP pauses for longer than
 * that now and then. So a node also counts if it has just said that it can serve, and its links with the leader are up.
 */
export function answersLeader(
  { nodeId, facts }: MemberReport,
  leader: LeaderView,
  links: readonly Link[],
): boolean {
  if (nodeId === leader.leaderId || isHeard(leader, nodeId)) return true
  const isUp = (from: number, to: number) =>
    links.some(link => link.from === from && link.to === to && link.state === 'up')
  return facts?.canServe === true && isUp(nodeId, leader.leaderId) && isUp(leader.leaderId, nodeId)
}

/**
 * The size of the largest group of these nodes in which no link is down.
 *
 * What this size exceeds the quorum by is exactly the number of failures after which a fully connected quorum is sure
 * to remain. No other group can do better, because groups of the largest size that hold a majority all have a node in
 * common (Hajnal's lemma on maximum cliques). For example, if only the link from 2 to 3 is down, {1, 2} and {1, 3} are
 * both quorums, but both need node 1.
 */
export function connectedGroupSize(nodeIds: readonly number[], links: readonly Link[]): number {
  const broken = links.filter(
    ({ from, to, state }) => state === 'down' && nodeIds.includes(from) && nodeIds.includes(to),
  )
  const pivot = broken[0]?.from
  if (pivot === undefined) return nodeIds.length
  // The group lacks either the pivot, or all the nodes to which the pivot cannot connect.
  const withoutPivot = nodeIds.filter(id => id !== pivot)
  const withPivot = nodeIds.filter(
    id => !broken.some(({ from, to }) => from === pivot && to === id),
  )
  return Math.max(connectedGroupSize(withoutPivot, broken), connectedGroupSize(withPivot, broken))
}

/** One item for each running node that cannot connect to other running nodes. A dead node is `unreachable` instead. */
export function linkTrouble(
  examination: Examination,
  links: readonly Link[],
  reachable: ReadonlySet<number>,
): Attention[] {
  const { reports, cluster } = examination
  const nonVoterIds = nonVoterIdsOf(examination)
  const isRunning = (id: number) =>
    reachable.has(id) ||
    links.some(link => link.state === 'up' && isOneWay(link, links) && hasEnd(link, id))
  const leaving = (cluster?.members ?? []).filter(member => member.leaving)
  const faults = links
    .filter(({ from, to, state }) => state === 'down' && isRunning(from) && isRunning(to))
    .filter(link => !leaving.some(({ nodeId }) => hasEnd(link, nodeId)))
  const withNonVoters = (count: number) =>
    faults.filter(link => nonVoterIds.filter(id => hasEnd(link, id)).length === count)
  // Links between two non-voters carry no Raft traffic, and a hub-and-spoke network does not have them.
  return [
    ...describeFaults('link-down', withNonVoters(0), reports),
    ...describeFaults('non-voter-link-down', withNonVoters(1), reports),
  ]
}

const linkRequirements = {
  'link-down': 'Every node must reach the Raft port of every other node',
  'non-voter-link-down':
    'This does not affect the quorum, but a non-voting node needs links with every voter, since any of them may become the leader',
} as const

function describeFaults(
  code: keyof typeof linkRequirements,
  faults: readonly Link[],
  reports: readonly MemberReport[],
): Attention[] {
  return reports.flatMap(report => {
    const { nodeId } = report
    const targets = faults.filter(({ from }) => from === nodeId).map(({ to }) => to)
    if (targets.length === 0) return []
    const errors = targets.map(to => connectionErrorFrom(report, to))
    const causes = errors.map(causeSentence).join('')
    const areNamesAtFault = errors.every(error => error?.code === 'unknown-name')
    const suspects = areNamesAtFault ? 'name resolution' : 'the firewalls and routes between them'
    const message = `Node ${nodeId} cannot connect to ${nodeList(targets)}. ${linkRequirements[code]}: check ${suspects}, and the log of node ${nodeId}.${causes}`
    return [{ code, nodeId, message }]
  })
}

/** Explains a missing answer from a leader whose data is still arriving. Returns null if the leader may be gone. */
export function slowLinkTrouble(
  { nodeId, raft, reports }: Examination,
  links: readonly Link[],
): Attention | null {
  const { leaderId } = raft
  const leader = reports.find(report => report.nodeId === leaderId)
  // A node that sent its facts in time, but no view, has stopped leading.
  const isLate = leader?.answers === true && leader.facts === undefined
  const canAsk = links.some(
    ({ from, to, state }) => from === nodeId && to === leaderId && state === 'up',
  )
  if (!isLate || !canAsk) return null
  const message = `Node ${nodeId} hears the leader, but the leader's answers arrive late, so this status is incomplete. If that lasts, check the link between nodes ${nodeId} and ${leaderId} for congestion and packet loss, and the leader's log for "the main thread is stalled".`
  return { code: 'slow-link', nodeId, message }
}

function hasEnd({ from, to }: Link, nodeId: number): boolean {
  return from === nodeId || to === nodeId
}

/** The links of a node that has just died still look up for a moment, but never in one direction only. */
function isOneWay({ from, to }: Link, links: readonly Link[]): boolean {
  return links.some(other => other.from === to && other.to === from && other.state === 'down')
}
