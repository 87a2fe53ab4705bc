// The ReadIndex protocol for linearizable reads (Raft thesis 6.4). The leader notes its commit index, confirms with a
// round of heartbeats that it is still the leader, and returns that index. A follower asks the leader for the index.
// The read may be served once the requesting node has applied its log up to the index.
import type { NodeState } from './node-state.js'
import { jointCommitted } from './quorum.js'
import type { WaitingRead } from './read-index.js'
import { broadcastHeartbeat } from './replication.js'
import { answerRead } from './roles.js'
import type {
  HeartbeatResponseMessage,
  ReadIndexMessage,
  ReadIndexResponseMessage,
} from './types.js'

/**
 * Requests a read index for a local read. The result arrives as a ReadState, whose index is 0 if no leader is known or
 * too many reads are pending.
 */
export function askReadIndex(node: NodeState, context: number, quorum: boolean): void {
  const { nodeId: from, leaderId: to, term } = node
  if (node.role === 'leader') {
    addRead(node, { from, context }, quorum)
  } else if (to === 0 || node.forwarded.count >= node.options.pendingReadsMax) {
    node.outbox.answerRead({ context, index: 0 })
  } else {
    node.forwarded.add(context)
    node.outbox.send({ type: 'read-index', from, to, term, context, quorum })
  }
}

/** Handles a follower's request, even one from an older term: a read index is valid for any node that waits for it. */
export function handleReadIndex(node: NodeState, message: ReadIndexMessage): void {
  const { from, context, quorum } = message
  if (node.role === 'leader') addRead(node, { from, context }, quorum)
  else answerRead(node, { from, context, index: 0 })
}

/**
 * A valid index is delivered even if the request has already expired. On a link whose round trip is longer than the
 * election timeout, every response arrives that late.
 */
export function handleReadIndexResponse(node: NodeState, message: ReadIndexResponseMessage): void {
  const { context, index } = message
  const wasAwaited = node.forwarded.answered(context)
  if (wasAwaited || index > 0) node.outbox.answerRead({ context, index })
}

/**
 * A read without a quorum check trusts that this node still leads. After a failed quorum check that is doubtful, since
 * the others may have elected a new leader, so such a read waits for a round of heartbeats too.
 */
function addRead(node: NodeState, read: WaitingRead, quorum: boolean): void {
  if (!quorum && node.failedQuorumChecks === 0) {
    answerRead(node, { ...read, index: node.log.commit })
  } else if (node.reads.waitingCount >= node.options.pendingReadsMax) {
    answerRead(node, { ...read, index: 0 })
  } else {
    node.reads.add(read)
    node.replicationDue = true
  }
}

/**
 * Completes the rounds that a quorum has acknowledged, and starts a round for the queued reads if none is in progress.
 * A new leader first waits until an entry of its own term is committed, because its commit index may be too low until
 * then. If this node is the only voter, the new round completes immediately.
 */
export function advanceReads(node: NodeState): void {
  const { reads } = node
  if (reads.round > 0) finishRounds(node)
  if (reads.round > 0 || !reads.hasQueued || !node.ownTermCommitted) return
  reads.begin(node.log.commit)
  finishRounds(node)
  // A learner's response confirms nothing, and thousands of rounds a second would saturate a slow link.
  if (reads.round > 0) broadcastHeartbeat(node, 'voters')
}

/**
 * Lets the periodic heartbeat carry a further round while one is in progress, which costs no extra message. Otherwise,
 * at a round trip of 600 ms, a read that just missed a round would take 1.2 s instead of 0.65 s.
 */
export function overlapRound({ reads, log }: NodeState): void {
  if (reads.round > 0 && reads.hasQueued) reads.begin(log.commit)
}

export function acknowledgeRound(node: NodeState, message: HeartbeatResponseMessage): void {
  const peer = node.peers.get(message.from)
  if (peer === undefined || message.round > node.reads.round) return
  peer.round = Math.max(peer.round, message.round)
  if (message.round > 0) node.replicationDue = true
}

function finishRounds(node: NodeState): void {
  const { reads, peers, nodeId: self } = node
  const answered = jointCommitted(node.membership, nodeId =>
    nodeId === self ? reads.round : (peers.get(nodeId)?.round ?? 0),
  )
  for (const round of reads.finish(answered))
    for (const read of round.reads) answerRead(node, { ...read, index: round.index })
}
