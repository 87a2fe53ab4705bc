// The transitions between follower, pre-candidate, candidate and leader (Raft figure 4; thesis 9.6 for the pre-vote).
import { assert } from '../../lib/index.js'
import { EntryAges } from './entry-ages.js'
import type { NodeState } from './node-state.js'
import type { EntryKind, Index, NodeId, Term } from './types.js'

export const noData = new Uint8Array(0)

/** @param leaderId 0 = unknown */
export function becomeFollower(node: NodeState, term: Term, leaderId: NodeId): void {
  leaveRole(node, term)
  node.role = 'follower'
  followLeader(node, leaderId)
}

/** Starts a pre-vote, which tests whether this node could win. It keeps its term and vote, but forgets its leader. */
export function becomePreCandidate(node: NodeState): void {
  assert(node.role !== 'leader', 'a leader does not campaign')
  node.role = 'pre-candidate'
  node.preVotes = new Map()
  node.transferTerm = 0
  node.electionElapsed = 0
  node.drawElectionTimeout()
  followLeader(node, 0)
}

export function becomeCandidate(node: NodeState): void {
  assert(node.role !== 'leader', 'a leader does not campaign')
  leaveRole(node, node.term + 1)
  node.vote = node.nodeId
  node.role = 'candidate'
  node.votes = new Map()
}

/**
 * A new leader appends an empty entry at once. It may not commit entries of earlier terms by counting their replicas
 * (Raft §5.4.2), so without an entry of its own term they would stay uncommitted until a client writes.
 */
export function becomeLeader(node: NodeState): void {
  assert(node.votes !== null, 'only a node that stood in this term is elected')
  leaveRole(node, node.term)
  node.role = 'leader'
  followLeader(node, node.nodeId)
  node.entryAges = new EntryAges()
  const { log, peers } = node
  peers.reset(node.membership, log.lastIndex)
  const self = peers.get(node.nodeId)
  assert(self !== undefined, 'a leader is elected from among the voters')
  self.becomeReplicate()
  self.acknowledge(log.durable)
  self.markActive()
  // The log may contain an uncommitted membership change from an earlier leader. Rather than search for one, this
  // leader refuses new changes until it has applied all entries that it has now.
  node.pendingChangeIndex = log.lastIndex
  for (let index = log.commit + 1; index <= log.lastIndex; index++) {
    node.uncommittedBytes += log.entryAt(index)?.data.length ?? 0
  }
  appendEntries(node, 'empty', [noData], log.lastTimeMs)
}

/** Sets the known leader. Reads that were forwarded to the previous leader are refused, so that they are retried. */
export function followLeader(node: NodeState, leaderId: NodeId): void {
  if (node.leaderId === leaderId) return
  node.leaderId = leaderId
  for (const context of node.forwarded.drop()) node.outbox.answerRead({ context, index: 0 })
  if (leaderId === 0) return
  node.transferTerm = 0
  endElectionBackoff(node)
}

/** The failure of the new leader must be noticed within the normal timeout, however long its election took. */
function endElectionBackoff(node: NodeState): void {
  const wasBackedOff = node.electionTimeout >= 2 * node.options.electionTicks
  node.leaderlessTerms = 0
  node.yieldedTo.clear()
  if (wasBackedOff) node.drawElectionTimeout()
}

/**
 * Appends entries to the leader's log. Their timestamp is never earlier than that of the previous entry.
 * @param awaitedBy the only node that waits for the entries; null if any node may
 */
export function appendEntries(
  node: NodeState,
  kind: EntryKind,
  payloads: readonly Uint8Array[],
  timeMs: number,
  awaitedBy: NodeId | null = null,
): void {
  const { log, term } = node
  const stampMs = Math.max(log.lastTimeMs, timeMs)
  const first = log.lastIndex + 1
  log.append(payloads.map((data, at) => ({ index: first + at, term, kind, timeMs: stampMs, data })))
  for (const data of payloads) node.uncommittedBytes += data.length
  noteAwaited(node, log.lastIndex, awaitedBy)
}

/**
 * Makes the leader tell a node without delay when the index is committed.
 * @param nodeId null for all nodes
 */
export function noteAwaited(node: NodeState, index: Index, nodeId: NodeId | null): void {
  const peer = nodeId === null ? undefined : node.peers.get(nodeId)
  if (peer === undefined) node.indexAwaitedByAll = Math.max(node.indexAwaitedByAll, index)
  else peer.awaitedIndex = Math.max(peer.awaitedIndex, index)
  node.replicationDue = true
}

/** Delivers a read index to the node that requested it, which may be this one. An index of 0 is a refusal. */
export function answerRead(
  node: NodeState,
  read: { readonly from: NodeId; readonly context: number; readonly index: number },
): void {
  const { from, context, index } = read
  if (from === node.nodeId) node.outbox.answerRead({ context, index })
  else {
    // The follower can serve the read only once it knows that the index is committed, so that is sent along.
    if (index > 0) noteAwaited(node, index, from)
    node.outbox.send({
      type: 'read-index-response',
      from: node.nodeId,
      to: from,
      term: node.term,
      context,
      index,
    })
  }
}

/** Resets the state that belongs to one role or term. */
function leaveRole(node: NodeState, term: Term): void {
  if (term !== node.term) {
    assert(term > node.term, 'terms only grow')
    node.term = term
    node.vote = 0
    node.leaderlessTerms++
    node.leaderWatch.enterTerm()
    node.yieldedTo.clear()
    node.outbox.dropPromises()
  }
  for (const read of node.reads.drop()) answerRead(node, { ...read, index: 0 })
  followLeader(node, 0)
  node.votes = null
  node.preVotes = new Map()
  node.electionElapsed = 0
  node.heartbeatElapsed = 0
  node.drawElectionTimeout()
  node.failedQuorumChecks = 0
  node.transferee = 0
  node.pendingChangeIndex = 0
  node.uncommittedBytes = 0
  node.indexAwaitedByAll = 0
  node.isCommitHeldBack = false
  node.replicationDue = false
}
