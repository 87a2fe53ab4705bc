// Explains why a membership change is blocked (`held` in the cluster status). The leader applies the same rules in
// effects/cluster/member-steps.ts.

import {
  describeRisk,
  type LeaderView,
  quorumRisk,
  quorumRiskOfRemoving,
} from '../../gateway/index.js'
import { awaitsPartner, type Member, shouldVote } from '../../ledger/index.js'
import type { ConnectionError } from './connection-error.js'

const VOTES_ONCE = 'two voters are weaker than one, so it votes once'
export const NO_THIRD_NODE = `${VOTES_ONCE} a third node is ready: ipam cluster invite`

export function progressOf(
  { progress }: LeaderView,
  nodeId: number,
): LeaderView['progress'][number] | undefined {
  return progress.find(peer => peer.nodeId === nodeId)
}

/** Whether the node has answered the leader recently. */
export function isHeard(view: LeaderView, nodeId: number): boolean {
  return progressOf(view, nodeId)?.active === true
}

/** @returns a phrase that says why the member's removal, demotion or promotion must wait, or null if it need not */
export function memberChangeBlockedReason(
  member: Member,
  members: readonly Member[],
  view: LeaderView,
  connectionError: ConnectionError | null = null,
): string | null {
  const { nodeId, leaving, forced, replaces, nonVoting } = member
  const { voters, learners } = view
  if (leaving === true) {
    const successor = members.find(other => other.replaces === nodeId)
    const isAwaited = successor !== undefined && !voters.includes(successor.nodeId)
    const risk = forced === true ? null : riskWithout(nodeId, view)
    // A non-voting replacement adds no vote, so its catching up would not end the risk.
    if (!isAwaited || (successor.nonVoting && risk !== null)) return risk
    return `node ${successor.nodeId} has to catch up first`
  }
  if (nonVoting && voters.includes(nodeId))
    return member.forcedDemotion ? null : riskWithout(nodeId, view)
  const isSettledNonVoter = nonVoting && member.dataUuid !== null && replaces === undefined
  if (isSettledNonVoter || !learners.includes(nodeId)) return null
  // The leader takes a new learner for active at first.
  if (member.invited && member.dataUuid === null)
    return 'it has not connected yet, and is removed unless it starts before its invitation ends'
  if (connectionError !== null) return `it does not answer the leader: ${connectionError.message}`
  if (!isHeard(view, nodeId))
    return `it does not answer the leader: is it started${member.invited ? '' : ' with --join'}?`
  if (progressOf(view, nodeId)?.isDiskStuck) return 'its disk hangs'
  if (nonVoting) return null
  if (awaitsPartner(member, members, voters)) return missingPartner(member, members, view)
  // The learner itself will have caught up by the time that it votes.
  const progress = view.progress.map(peer =>
    peer.nodeId === nodeId ? { ...peer, waitMs: 0 } : peer,
  )
  const risk = quorumRisk([...voters.filter(id => id !== replaces), nodeId], { progress })
  return risk === null ? null : `with it ${describeRisk(risk)}`
}

/** null if a majority of the other voters can store an entry. */
function riskWithout(nodeId: number, view: LeaderView): string | null {
  const risk = quorumRiskOfRemoving(nodeId, view.voters, view)
  return risk === null ? null : `without it ${describeRisk(risk)}`
}

/** null if a second learner is there, so that both vote once they have caught up. */
function missingPartner(
  member: Member,
  members: readonly Member[],
  view: LeaderView,
): string | null {
  const partners = members.filter(
    other =>
      other.nodeId !== member.nodeId && shouldVote(other) && !view.voters.includes(other.nodeId),
  )
  if (partners.some(({ nodeId, dataUuid }) => dataUuid !== null && isHeard(view, nodeId)))
    return null
  const [absent] = partners
  return absent === undefined ? NO_THIRD_NODE : `${VOTES_ONCE} node ${absent.nodeId} runs`
}
