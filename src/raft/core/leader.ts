// Handles responses and clock ticks on the leader: it tracks each follower's progress, sends heartbeats, checks that a
// quorum still responds, and transfers leadership.

import { isVoter } from './membership.js'
import type { NodeState } from './node-state.js'
import type { Progress } from './progress.js'
import { jointVote } from './quorum.js'
import { acknowledgeRound, overlapRound } from './reads.js'
import { leaveJointWhenDue } from './reconfiguration.js'
import { advanceCommit, broadcastHeartbeat } from './replication.js'
import { becomeFollower } from './roles.js'
import type {
  AppendResponseMessage,
  HeartbeatResponseMessage,
  Index,
  NodeId,
  Write,
} from './types.js'

export function tickLeader(node: NodeState): void {
  const { electionTicks, heartbeatTicks } = node.options
  node.electionElapsed++
  node.heartbeatElapsed++
  if (node.electionElapsed >= electionTicks) {
    node.electionElapsed = 0
    expireTransfer(node)
    if (!checkQuorum(node)) {
      becomeFollower(node, node.term, 0)
      return
    }
  }
  if (node.heartbeatElapsed >= heartbeatTicks) {
    node.heartbeatElapsed = 0
    overlapRound(node)
    broadcastHeartbeat(node)
    leaveJointWhenDue(node)
  }
  if (node.diskStalled && node.transferee === 0) transferAwayFromStalledDisk(node)
}

/**
 * A leader whose disk hangs hands over to the follower with the longest log. It waits until a quorum of other nodes has
 * stored an entry that it has not stored itself, which proves that their disks work. If all nodes share one hung storage
 * system, for example, nobody could be elected, and this leader can at least go on serving reads.
 */
function transferAwayFromStalledDisk(node: NodeState): void {
  const { nodeId: self, peers, log, membership } = node
  const writing = peers.list.filter(
    peer => peer.nodeId !== self && peer.recentlyActive && peer.match > log.durable,
  )
  const isWriting = (nodeId: NodeId) => writing.some(peer => peer.nodeId === nodeId)
  if (jointVote(membership, isWriting) !== 'won') return
  const successors = writing.filter(peer => !peer.learner && isVoter(membership, peer.nodeId))
  const [successor] = successors.sort((left, right) => right.match - left.match)
  if (successor !== undefined) transferTo(node, successor.nodeId)
}

/**
 * A leader that gets no responses must step down (thesis 6.2). Otherwise one that can send but not receive would
 * prevent elections forever, because followers that get heartbeats ignore vote requests.
 *
 * One failed check is not enough. At a round trip of 600 ms, a new leader's first response arrives after the election
 * timeout of 400 ms, and each lost TCP packet causes a silence of that length too. Waiting is safe because reads use no
 * leases, and it does not delay a failover because followers have their own timers. The leader does not wait for
 * followers whose connections have closed.
 * @returns whether this node remains the leader
 */
function checkQuorum(node: NodeState): boolean {
  const hasResponded = isQuorum(node, peer => peer.silentChecks <= node.failedQuorumChecks)
  for (const peer of node.peers.list) if (peer.nodeId !== node.nodeId) peer.silentChecks++
  node.failedQuorumChecks = hasResponded ? 0 : node.failedQuorumChecks + 1
  if (hasResponded) return true
  const mayStillRespond = isQuorum(node, peer => !peer.disconnected)
  return mayStillRespond && node.failedQuorumChecks < node.options.responseTimeouts
}

/** Whether the leader and the followers that pass the test form a quorum. */
function isQuorum(node: NodeState, test: (peer: Progress) => boolean): boolean {
  const passes = (nodeId: NodeId): boolean => {
    const peer = node.peers.get(nodeId)
    return nodeId === node.nodeId || (peer !== undefined && test(peer))
  }
  return jointVote(node.membership, passes) === 'won'
}

/**
 * Writes are refused during a transfer, so a silent target gets only one election timeout. A target that responds gets
 * longer: 600 ms away, it needs 1.2 s to catch up and ask for this node's vote. If this node accepted a write
 * meanwhile, the target would depose it and then lose the election for lack of that entry.
 */
function expireTransfer(node: NodeState): void {
  if (node.transferee === 0) return
  node.transferTimeouts++
  const isResponding = node.peers.get(node.transferee)?.silentChecks === 0
  if (!isResponding || node.transferTimeouts >= node.options.responseTimeouts) node.transferee = 0
}

export function handleAppendResponse(node: NodeState, message: AppendResponseMessage): void {
  const peer = node.peers.get(message.from)
  if (peer === undefined) return
  peer.markActive()
  if (message.accepted) acknowledge(node, peer, message.matchIndex)
  else {
    const { rejectedIndex, hintIndex, hintTerm } = message
    const mayMatch =
      hintTerm > 0 ? node.log.findConflictByTerm(hintIndex, hintTerm).index : hintIndex
    if (peer.reject(rejectedIndex, mayMatch)) {
      peer.appendDue = true
      node.replicationDue = true
    }
  }
}

function acknowledge(node: NodeState, peer: Progress, matchIndex: Index): void {
  const { log } = node
  // An index beyond the end of this log cannot acknowledge an append that this leader has sent.
  if (matchIndex > log.lastIndex) return
  const moved = peer.acknowledge(matchIndex)
  if (!moved && !(peer.match === matchIndex && peer.state === 'probe')) return
  if (peer.state === 'probe') {
    peer.becomeReplicate()
  } else if (peer.state === 'snapshot') {
    // Normal replication resumes as soon as the log has the follower's next entry, even if the follower caught up by
    // some other means than this snapshot.
    if (peer.match + 1 >= log.firstIndex) peer.becomeReplicate()
  } else {
    peer.inflights.freeTo(matchIndex)
  }
  node.replicationDue = true
  advanceCommit(node)
  if (peer.nodeId === node.transferee && peer.match === log.lastIndex) sendTimeoutNow(node, peer)
}

export function handleHeartbeatResponse(node: NodeState, message: HeartbeatResponseMessage): void {
  const peer = node.peers.get(message.from)
  if (peer === undefined) return
  peer.markActive()
  peer.paused = false
  if (peer.match < node.log.lastIndex || peer.state === 'probe') {
    peer.appendDue = true
    node.replicationDue = true
  }
  acknowledgeRound(node, message)
}

/** The leader counts itself toward the quorum for an entry only once the entry is on its own disk (thesis 10.2.1). */
export function ownLogPersisted(node: NodeState, write: Write): void {
  if (node.role !== 'leader' || write.entries.length === 0) return
  if (node.peers.get(node.nodeId)?.acknowledge(node.log.durable)) advanceCommit(node)
}

/**
 * Hands leadership to `target`: it is told to campaign once it has caught up (thesis 3.10). The transfer
 * ends in `expireTransfer`, or when another target is named.
 */
export function transferTo(node: NodeState, target: NodeId): void {
  const peer = node.peers.get(target)
  if (peer === undefined || peer.learner || target === node.nodeId) return
  if (target === node.transferee) return
  node.transferee = target
  node.transferTimeouts = 0
  node.electionElapsed = 0
  if (peer.match === node.log.lastIndex) sendTimeoutNow(node, peer)
  else {
    peer.appendDue = true
    node.replicationDue = true
  }
}

function sendTimeoutNow(node: NodeState, peer: Progress): void {
  node.outbox.send({ type: 'timeout-now', from: node.nodeId, to: peer.nodeId, term: node.term })
}
