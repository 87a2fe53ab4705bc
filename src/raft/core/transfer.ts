// The leader's side of a leadership transfer (thesis 3.10): when it starts one by itself, and when it gives one up.
import { isVoter } from './membership.js'
import type { NodeState } from './node-state.js'
import type { Progress } from './progress.js'
import { jointVote } from './quorum.js'
import type { NodeId } from './types.js'

/** A write that is in progress may have to finish before the one with the last entries begins. */
const CATCH_UP_WRITES = 2
/** A vote is stored in the log and in the identity file, which takes as long as three writes. */
const VOTE_WRITES = 3
/** A successor's disk is clearly better if the leader's stalled write has already taken this many times as long. */
const CLEARLY_BETTER_FACTOR = 3

/**
 * Hands leadership to `target`: it is told to campaign once it has caught up. The transfer ends in `expireTransfer`, or
 * when another target is named.
 */
export function transferTo(node: NodeState, target: NodeId): void {
  const peer = node.peers.get(target)
  if (peer === undefined || peer.learner || target === node.nodeId) return
  if (target === node.transferee) return
  node.transferee = target
  node.isTransfereeAsked = false
  node.transferTimeouts = 0
  node.electionElapsed = 0
  if (peer.match === node.log.lastIndex) sendTimeoutNow(node, peer)
  else {
    peer.appendDue = true
    node.replicationDue = true
  }
}

/** The target gets the full time for its vote, however long it took to catch up. */
export function sendTimeoutNow(node: NodeState, peer: Progress): void {
  node.isTransfereeAsked = true
  node.transferTimeouts = 0
  node.outbox.send({ type: 'timeout-now', from: node.nodeId, to: peer.nodeId, term: node.term })
}

/** Called once per election timeout. Writes are refused during a transfer, so it must not last longer than needed. */
export function expireTransfer(node: NodeState): void {
  if (node.transferee === 0) return
  node.transferTimeouts++
  const target = node.peers.get(node.transferee)
  const elapsedTicks = node.transferTimeouts * node.options.electionTicks
  if (target === undefined || elapsedTicks >= transferTicksMax(node, target)) node.transferee = 0
}

/**
 * Giving up is harmless until the target has been asked to campaign. After that, the target is silent while it stores
 * its vote: for 1.2 s if an fsync takes 400 ms. If this node accepted a write meanwhile, the target would depose it and
 * then lose the election for lack of that entry.
 */
function transferTicksMax(node: NodeState, target: Progress): number {
  const responseTicks = node.options.responseTimeouts * node.options.electionTicks
  // The limit keeps one long stall in the past from pausing writes for minutes.
  const writeTicks = Math.min(target.writeTicks, 2 * responseTicks)
  const isResponding = target.silentChecks === 0
  if (!node.isTransfereeAsked)
    return isResponding ? responseTicks + CATCH_UP_WRITES * writeTicks : 0
  if (target.disconnected) return 0
  // A target that still responds in this term has not begun to campaign.
  return isResponding ? responseTicks : responseTicks + VOTE_WRITES * writeTicks
}

/**
 * A leader whose disk stalls hands over to a follower whose disk is clearly better. It waits until a quorum of other
 * nodes has stored an entry that it has not stored itself, which proves that their disks work. If all nodes share one
 * slow or hung storage system, for example, a transfer would gain nothing, and this leader can go on serving reads.
 * A follower that cannot serve clients is chosen only if no other can.
 */
export function transferAwayFromStalledDisk(node: NodeState): void {
  const { nodeId: self, peers, log, membership } = node
  const writing = peers.list.filter(
    peer => peer.nodeId !== self && peer.recentlyActive && peer.match > log.durable,
  )
  const isWriting = (nodeId: NodeId) => writing.some(peer => peer.nodeId === nodeId)
  if (jointVote(membership, isWriting) !== 'won') return
  const stalledTicks = peers.get(self)?.currentWriteTicks ?? 0
  const isClearlyBetter = (peer: Progress): boolean =>
    CLEARLY_BETTER_FACTOR * Math.max(peer.writeTicks, peer.currentWriteTicks) < stalledTicks
  const voters = writing.filter(peer => !peer.learner && isVoter(membership, peer.nodeId))
  const serving = voters.filter(peer => !node.cannotServe(peer.nodeId))
  const [successor] = (serving.length > 0 ? serving : voters)
    .filter(isClearlyBetter)
    .sort((left, right) => right.match - left.match)
  if (successor !== undefined) transferTo(node, successor.nodeId)
}
