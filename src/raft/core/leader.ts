// Handles responses and clock ticks on the leader: it tracks each follower's progress, sends heartbeats, and checks that
// a quorum still responds.

import type { NodeState } from './node-state.js'
import type { Progress } from './progress.js'
import { jointVote } from './quorum.js'
import { acknowledgeRound, overlapRound } from './reads.js'
import { leaveJointWhenDue } from './reconfiguration.js'
import { advanceCommit, broadcastHeartbeat } from './replication.js'
import { becomeFollower } from './roles.js'
import { expireTransfer, sendTimeoutNow, transferAwayFromStalledDisk } from './transfer.js'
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
  measureWaits(node)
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

/** Measures how long entries have been waiting for each member, including the leader's own disk. */
function measureWaits({ log, peers, entryAges }: NodeState): void {
  const storedByAll = peers.list.reduce((least, { match }) => Math.min(least, match), log.lastIndex)
  entryAges.tick(log.lastIndex, storedByAll)
  for (const peer of peers.list)
    peer.tick(peer.match < log.lastIndex ? entryAges.ticksOf(peer.match + 1) : null)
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
