// Handles one message from a peer: it compares the message's term with this node's (Raft §5.1), and then dispatches the
// message by its type and this node's role.
import { answerVote, campaign, handleVote, handleVoteResponse, learnCommit } from './election.js'
import { handleAppend, handleHeartbeat, handleSnapshot } from './follower.js'
import { handleAppendResponse, handleHeartbeatResponse } from './leader.js'
import type { NodeState } from './node-state.js'
import { handleReadIndex, handleReadIndexResponse } from './reads.js'
import { becomeFollower, followLeader } from './roles.js'
import { transferTo } from './transfer.js'
import type { AppendMessage, HeartbeatMessage, Message, NodeId, SnapshotMessage } from './types.js'

type LeaderMessage = AppendMessage | HeartbeatMessage | SnapshotMessage

/** An append response that tells the leader only this node's term, and that it is alive. */
const EMPTY_REJECTION = { accepted: false, rejectedIndex: 0, hintIndex: 0, hintTerm: 0 } as const

export function step(node: NodeState, message: Message): void {
  if (message.to !== node.nodeId || message.from === node.nodeId) return
  // Term 0 has no leader or candidate. Its only valid message is a vote refusal from a node that is still in term 0.
  if (message.term === 0 && message.type !== 'vote-response') return
  if (!isAcceptedFromNonMember(message) && node.peers.get(message.from) === undefined) return
  // A read index and a commit index remain valid in later terms, so they are used before the terms are compared.
  if (message.type === 'read-index-response') handleReadIndexResponse(node, message)
  if (message.type === 'vote-response') learnCommit(node, message)
  if (message.term > node.term) {
    if (!handleNewerTerm(node, message)) return
  } else if (message.term < node.term) {
    handleOlderTerm(node, message)
    return
  }
  dispatch(node, message)
}

/**
 * Part of a large message has arrived. Heartbeats wait behind it on the same connection: an entry of 512 KiB occupies a
 * 2 Mbit/s link for two seconds, or five election timeouts. So its bytes count as a heartbeat, and the follower responds
 * to them so that the leader's quorum check passes. In the other direction, a large forwarded command delays the
 * follower's responses in the same way.
 *
 * This resets timers and ends a pre-vote, but it confirms no read and acknowledges no entry.
 */
export function stepPartialMessage(node: NodeState, sender: NodeId): void {
  if (node.role === 'leader') {
    node.peers.get(sender)?.markActive()
    return
  }
  if (sender === node.leaderWatch.termLeaderId) {
    recordLeaderContact(node, sender)
    node.leaderWatch.excuseDelay()
  }
  const { nodeId: from, term } = node
  // Peers take the term of an append response to be on disk, and would report a rollback if a crash lost it.
  if (term !== node.writes.durableTerm) return
  node.outbox.send({ type: 'append-response', from, to: sender, term, ...EMPTY_REJECTION })
}

/**
 * Messages from a leader or a candidate are accepted from any node, because the sender may have been added by a
 * membership change that this node has not applied yet. All other messages are accepted only from members.
 */
function isAcceptedFromNonMember(message: Message): boolean {
  switch (message.type) {
    case 'vote':
    case 'append':
    case 'heartbeat':
    case 'snapshot':
    case 'timeout-now':
    case 'read-index-response':
      return true
    default:
      return false
  }
}

/** @returns false when the message is to be ignored */
function handleNewerTerm(node: NodeState, message: Message): boolean {
  switch (message.type) {
    case 'vote':
      // While this node hears from a leader, it ignores vote requests. Otherwise, a node that is cut off from the
      // leader could disrupt a healthy cluster (thesis 4.2.3).
      if (!message.force && node.hearsLeader) return false
      if (message.pre && node.awaitsWinner) return false
      if (!message.pre) becomeFollower(node, message.term, 0)
      return true
    case 'vote-response':
      // A granted pre-vote carries the proposed term, which has not begun. A refusal carries the voter's real term.
      if (!(message.pre && message.granted)) becomeFollower(node, message.term, 0)
      return true
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      becomeFollower(node, message.term, message.from)
      return true
    default:
      becomeFollower(node, message.term, 0)
      return true
  }
}

/**
 * Tells a leader or pre-candidate of an older term about the current term. Otherwise this node could be stuck: it would
 * ignore that leader, while the leader's followers would ignore this node's pre-votes (see
 * TestFreeStuckCandidateWithCheckQuorum in etcd-io/raft).
 */
function handleOlderTerm(node: NodeState, message: Message): void {
  const { nodeId: from, term } = node
  const to = message.from
  if (message.type === 'append' || message.type === 'heartbeat') {
    node.outbox.promise({ type: 'append-response', from, to, term, ...EMPTY_REJECTION })
  } else if (message.type === 'vote' && message.pre) {
    answerVote(node, message, { granted: false, term })
  } else if (message.type === 'read-index') {
    handleReadIndex(node, message)
  }
}

function dispatch(node: NodeState, message: Message): void {
  switch (message.type) {
    case 'vote':
      handleVote(node, message)
      return
    case 'vote-response':
      handleVoteResponse(node, message)
      return
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      handleLeaderMessage(node, message)
      return
    case 'append-response':
      if (node.role === 'leader') handleAppendResponse(node, message)
      return
    case 'heartbeat-response':
      if (node.role === 'leader') handleHeartbeatResponse(node, message)
      return
    case 'timeout-now':
      if (node.role === 'follower') campaign(node, 'at-once')
      return
    case 'read-index':
      handleReadIndex(node, message)
      return
    case 'read-index-response':
      return
    case 'transfer':
      if (node.role === 'leader') transferTo(node, message.target)
      return
    default:
      // Unknown message types from a newer version are ignored. The compiler checks that all known types are handled.
      message satisfies never
  }
}

/** The sender is the leader of the current term, so a candidate becomes a follower and the election timer restarts. */
function recordLeaderContact(node: NodeState, leaderId: NodeId): void {
  if (node.role === 'follower') followLeader(node, leaderId)
  else becomeFollower(node, node.term, leaderId)
  node.electionElapsed = 0
  node.leaderWatch.heard(leaderId)
}

function handleLeaderMessage(node: NodeState, message: LeaderMessage): void {
  // A term has at most one leader, so this message cannot have come from this cluster, and is ignored.
  if (node.role === 'leader') return
  recordLeaderContact(node, message.from)
  if (message.type === 'append') handleAppend(node, message)
  else if (message.type === 'heartbeat') handleHeartbeat(node, message)
  else handleSnapshot(node, message)
}
