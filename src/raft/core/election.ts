// Elections: pre-vote, vote, and how answers are counted (Raft §5.2, thesis 9.6 and 4.2.3).

import { voterIds } from './membership.js'
import { endsBefore, type NodeState } from './node-state.js'
import { jointVote, type VoteResult } from './quorum.js'
import {
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  followLeader,
} from './roles.js'
import type { EntryId, NodeId, Term, VoteMessage, VoteResponseMessage, Write } from './types.js'

/** One tick on a node that does not lead. */
export function tickElection(node: NodeState): void {
  // An election cannot succeed before the votes are stored, so that time does not count against it.
  if (node.leaderId === 0 && node.isStoringVote) return
  node.electionElapsed++
  if (node.isLearner) forgetSilentLeader(node)
  if (!node.promotable) return
  const hasLeader = node.leaderId !== 0
  const graceTicks = hasLeader ? node.leaderWatch.graceTicks : 0
  if (node.electionElapsed >= node.electionTimeout + graceTicks) {
    node.electionElapsed = 0
    campaign(node, 'pre-vote')
  } else if (hasLeader && node.leaderWatch.isChallengeDue) {
    challengeLeader(node)
  }
}

/**
 * A voter forgets a silent leader by campaigning. A learner must do so too, or it would keep forwarding writes, whose
 * outcome is then unknown. No failover depends on it, so it waits about as long as a leader waits for responses.
 */
function forgetSilentLeader(node: NodeState): void {
  const { responseTimeouts, electionTicks } = node.options
  if (node.electionElapsed > responseTimeouts * electionTicks) followLeader(node, 0)
}

/**
 * Asks for pre-votes while remaining a follower, since a pre-candidate would give up at the stuck leader's next
 * heartbeat. Nodes with a hung disk do not respond. So if no quorum could commit, nothing changes, and the leader goes
 * on serving reads.
 */
function challengeLeader(node: NodeState): void {
  if (!isChallenging(node)) return
  node.preVotes = new Map([[node.nodeId, true]])
  requestVotes(node, { pre: true, force: false })
}

function isChallenging(node: NodeState): boolean {
  const mayLead = node.promotable && !node.log.hasUnappliedMembership && !node.lacksCommitted
  return mayLead && node.leaderId !== 0 && node.leaderWatch.isLeaderStuck
}

/**
 * Starts an election, if this node may lead. It may not while a membership change is committed but not applied,
 * because it would count votes among the wrong voters. Nor may it if another node has committed an entry that it lacks.
 * @param how 'at-once' skips the pre-vote, because the leader itself has asked this node to take over
 */
export function campaign(node: NodeState, how: 'pre-vote' | 'at-once'): void {
  if (node.role === 'leader' || !node.promotable) return
  if (node.log.hasUnappliedMembership || node.lacksCommitted) {
    // The node still forgets its leader. Otherwise it would ignore the vote requests of nodes that can win.
    if (how === 'pre-vote') followLeader(node, 0)
    return
  }
  if (how === 'pre-vote') startPreVote(node)
  else startVote(node, true)
}

function startPreVote(node: NodeState): void {
  becomePreCandidate(node)
  // The own word counts at once: a pre-vote promises nothing.
  if (recordVote(node, node.preVotes, node.nodeId, true) === 'won') startVote(node, false)
  else requestVotes(node, { pre: true, force: false })
}

/** The own vote counts, and the others are asked, when term and vote are on disk. */
function startVote(node: NodeState, force: boolean): void {
  becomeCandidate(node)
  if (force) extendTimeoutForTransfer(node)
  requestVotes(node, { pre: false, force })
}

/**
 * The election of a leadership transfer must succeed at the first attempt, or another node may win. If the target is
 * 600 ms away, its first heartbeat arrives 600 ms after a voter has voted. With the normal timeout of 400 to 800 ms, two
 * voters that are close to each other would usually have elected one of themselves by then.
 */
function extendTimeoutForTransfer(node: NodeState): void {
  const { responseTimeouts, electionTicks } = node.options
  node.electionTimeout += (responseTimeouts - 1) * electionTicks
}

function requestVotes(node: NodeState, kind: { pre: boolean; force: boolean }): void {
  const { nodeId: from, log } = node
  for (const to of voterIds(node.membership)) {
    if (to === from) continue
    const request: VoteMessage = {
      type: 'vote',
      from,
      to,
      // A pre-vote asks about the term to come, without entering it.
      term: kind.pre ? node.term + 1 : node.term,
      pre: kind.pre,
      force: kind.force,
      lastIndex: log.lastIndex,
      lastTerm: log.lastTerm,
    }
    if (kind.pre) node.outbox.send(request)
    else node.outbox.promise(request)
  }
}

/** The Write that holds the own vote is on disk. */
export function ownVotePersisted(node: NodeState, write: Write): void {
  const { term, vote } = write.hardState
  if (term === node.term && vote === node.nodeId) countVote(node, node.nodeId, true)
}

/** A vote message of this term or, when pre, of a later one. Learners vote too: the asker may know that they were promoted. */
export function handleVote(node: NodeState, message: VoteMessage): void {
  const granted = mayGrant(node, message)
  const { pre } = message
  answerVote(node, message, { granted, term: granted ? message.term : node.term })
  if (!granted) return
  if (!pre) {
    node.electionElapsed = 0
    if (message.force && node.vote === 0) {
      extendTimeoutForTransfer(node)
      node.transferTerm = node.term
    }
    node.vote = message.from
  } else if (node.role === 'pre-candidate' && node.votes === null && isAhead(node, message)) {
    yieldOnce(node, message.from)
  } else if (node.leaderlessTerms > 0 && node.vote !== 0) {
    waitOnce(node, message.from)
  }
}

/**
 * After a failed election, a node that grants a pre-vote restarts its timer. The rival's vote request comes only after
 * three fsyncs, and a campaign in that time would split the vote again. This too happens only once for each rival.
 */
function waitOnce(node: NodeState, rival: NodeId): void {
  if (node.yieldedTo.has(rival)) return
  node.yieldedTo.add(rival)
  node.electionElapsed = 0
}

/**
 * Two nodes that lose their leader at the same moment would grant each other's pre-votes and then split the vote. So
 * the one with the shorter log, or else the lower id, abandons its pre-vote, unless it still awaits the votes of an
 * election of its own.
 *
 * It does so only once for each rival. For example, node 3 can send but not receive, and asks for pre-votes about twice
 * a second without ever winning. If nodes 1 and 2 are 600 ms apart and always yielded, their pre-votes would rarely last
 * long enough to be answered.
 */
function yieldOnce(node: NodeState, rival: NodeId): void {
  if (node.yieldedTo.has(rival)) return
  node.yieldedTo.add(rival)
  becomeFollower(node, node.term, 0)
}

export function answerVote(
  node: NodeState,
  { from: to, pre }: VoteMessage,
  answer: { readonly granted: boolean; readonly term: Term },
): void {
  const { nodeId: from, log } = node
  const committed = { commit: log.commit, commitTerm: log.termAt(log.commit) ?? 0 }
  node.outbox.promise({ type: 'vote-response', from, to, pre, ...answer, ...committed })
}

/**
 * Vote responses carry the commit index, as in raft-rs (maybe_commit_by_vote). For example, a leader commits its own
 * removal and stops before one follower has learned of that commit. The follower would go on counting votes by the old
 * membership, which may never elect it. Any node's commit index can be trusted, whatever its term.
 */
export function learnCommit(node: NodeState, { commit, commitTerm }: VoteResponseMessage): void {
  const { log } = node
  if (node.role === 'leader' || log.snapshot !== null) return
  if (commit <= log.commit || log.termAt(commit) !== commitTerm) return
  log.commitTo(commit)
  if (node.role !== 'follower' && log.hasUnappliedMembership) becomeFollower(node, node.term, 0)
}

/**
 * A node without a committed entry cannot win an election, unless disks were put back to older copies. So it is checked
 * here as well.
 */
export function learnCommitted(node: NodeState, entry: EntryId): void {
  node.knownCommitted = entry
  const campaigns = node.role === 'candidate' || node.role === 'pre-candidate'
  if (campaigns && node.lacksCommitted) becomeFollower(node, node.term, 0)
}

function mayGrant(node: NodeState, message: VoteMessage): boolean {
  if (!node.mayVote || !node.log.isUpToDate(message)) return false
  if (endsBefore(message, node.knownCommitted)) return false
  if (message.pre && message.term > node.term) return true
  return node.vote === message.from || (node.vote === 0 && node.leaderId === 0)
}

function isAhead(node: NodeState, rival: VoteMessage): boolean {
  const { log } = node
  if (rival.lastTerm !== log.lastTerm) return rival.lastTerm > log.lastTerm
  if (rival.lastIndex !== log.lastIndex) return rival.lastIndex > log.lastIndex
  return rival.from > node.nodeId
}

export function handleVoteResponse(node: NodeState, message: VoteResponseMessage): void {
  const { from, pre, granted } = message
  // A late grant of a pre-vote for an earlier term says nothing about the next one.
  if (pre && granted && message.term !== node.term + 1) return
  if (!pre) countVote(node, from, granted)
  else if (node.role === 'pre-candidate' || isChallenging(node)) countPreVote(node, from, granted)
}

function countPreVote(node: NodeState, from: NodeId, granted: boolean): void {
  const result = recordVote(node, node.preVotes, from, granted)
  if (result === 'won') startVote(node, false)
  else if (result === 'lost' && node.role === 'pre-candidate') becomeFollower(node, node.term, 0)
}

/**
 * Votes still count after the candidate has timed out and started a pre-vote, because it is still in the same term. A
 * candidate with a fast disk cannot know that its voters need 9 s for three fsyncs, and would discard all their votes.
 */
function countVote(node: NodeState, from: NodeId, granted: boolean): void {
  if (node.votes === null) return
  const result = recordVote(node, node.votes, from, granted)
  if (result === 'won') becomeLeader(node)
  else if (result === 'lost' && node.role === 'candidate') becomeFollower(node, node.term, 0)
}

/** The first answer of a voter stands. */
function recordVote(
  { membership }: NodeState,
  votes: Map<NodeId, boolean>,
  from: NodeId,
  granted: boolean,
): VoteResult {
  if (!votes.has(from)) votes.set(from, granted)
  return jointVote(membership, nodeId => votes.get(nodeId))
}
