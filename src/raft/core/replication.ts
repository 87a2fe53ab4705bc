// The leader's side of log replication: it sends appends and heartbeats, starts snapshot transfers to followers that
// are too far behind, and advances the commit index.
import type { NodeState } from './node-state.js'
import type { Progress } from './progress.js'
import { jointCommitted } from './quorum.js'
import { entryBytes } from './raft-log.js'
import type { Entry, Index, SnapshotMark } from './types.js'

const PROBE_BYTES_MAX = 2 * 1024

/**
 * Sends each follower the entries that it lacks, as far as its flow control window allows. This runs once per turn of
 * the main loop rather than once per proposal, so that concurrent proposals share a message.
 *
 * A new commit index gets a message of its own only if the follower waits for it. Otherwise it is held back for the
 * next append, which saves a third of the messages when one client sends one write after another.
 */
export function replicate(node: NodeState): void {
  node.isCommitHeldBack = false
  for (const peer of node.peers.list) {
    if (peer.nodeId === node.nodeId) continue
    const { appendDue } = peer
    const isWaiting = !peer.wasToldCommitted(Math.max(peer.awaitedIndex, node.indexAwaitedByAll))
    const commitDue = isWaiting && peer.canAdvanceCommit(node.log.commit)
    peer.appendDue = false
    let sent = sendAppend(node, peer, { appendDue, commitDue })
    while (sent) sent = sendAppend(node, peer, NOTHING_DUE)
    if (!isWaiting && peer.canAdvanceCommit(node.log.commit)) node.isCommitHeldBack = true
  }
}

/** Reasons to send an append even if it has no entries: a response is needed, or the commit index has advanced. */
type Due = { readonly appendDue: boolean; readonly commitDue: boolean }

const NOTHING_DUE: Due = { appendDue: false, commitDue: false }

/**
 * Sends one append, or starts a snapshot transfer if the entries that the follower needs have been compacted. A
 * follower whose window is full still gets an empty append when one is due. If all messages in flight were lost,
 * nothing else would trigger the response that frees the window.
 * @returns whether something was sent
 */
function sendAppend(node: NodeState, peer: Progress, due: Due): boolean {
  if (peer.blocked) return false
  const { log } = node
  const previousIndex = peer.next - 1
  const previousTerm = log.termAt(previousIndex)
  if (previousTerm === undefined) return sendSnapshot(node, peer)
  const windowFull = peer.state === 'replicate' && peer.isWindowFull
  const hasEntries = !windowFull && peer.next <= log.lastIndex
  if (!hasEntries && !due.appendDue && !due.commitDue) return false
  const entries = hasEntries ? nextEntries(node, peer) : []
  node.outbox.send({
    type: 'append',
    from: node.nodeId,
    to: peer.nodeId,
    term: node.term,
    previousIndex,
    previousTerm,
    entries,
    commit: log.commit,
    // An append that only carries the commit index needs no response. If it is lost, the next append or heartbeat
    // carries that index too.
    quiet: !hasEntries && !due.appendDue && peer.state === 'replicate',
  })
  let bytes = 0
  for (const entry of entries) bytes += entryBytes(entry)
  peer.sent(entries.length, bytes, log.commit)
  // A probe whose entries were held back must wait for its response like any other.
  if (hasEntries && peer.state === 'probe') peer.paused = true
  return true
}

/**
 * A probe is repeated after every heartbeat response until it is answered, so it must be small. At a round trip of
 * 600 ms, twelve copies are sent. With 512 KiB each, they would occupy a 2 Mbit/s link for 25 seconds. If the next
 * entry alone is too large, the probe is empty, which finds the point where the logs agree just as well.
 */
function nextEntries({ log, options }: NodeState, peer: Progress): readonly Entry[] {
  if (peer.state !== 'probe') return log.slice(peer.next, options.appendBytesMax)
  const entries = log.slice(peer.next, Math.min(options.appendBytesMax, PROBE_BYTES_MAX))
  return entries.some(entry => entryBytes(entry) > PROBE_BYTES_MAX) ? [] : entries
}

/** Starts a snapshot transfer, but only to a follower that has responded recently, because transfers are expensive. */
function sendSnapshot(node: NodeState, peer: Progress): boolean {
  if (!peer.recentlyActive) return false
  const snapshot = snapshotMark(node)
  peer.becomeSnapshot(snapshot.index)
  node.outbox.send({
    type: 'snapshot',
    from: node.nodeId,
    to: peer.nodeId,
    term: node.term,
    snapshot,
  })
  return true
}

/** The log position of this node's applied state, and the membership at that position. */
function snapshotMark(node: NodeState): SnapshotMark {
  const index = Math.max(node.log.applied, node.membershipIndex)
  return { ...node.log.markAt(index), membership: node.membership }
}

/** Heartbeats reset the followers' election timers, and carry the commit index and the current ReadIndex round. */
export function broadcastHeartbeat(node: NodeState, to: 'all' | 'voters' = 'all'): void {
  const { nodeId: from, term, log } = node
  const round = node.reads.round
  for (const peer of node.peers.list) {
    if (peer.nodeId === from || (to === 'voters' && peer.learner)) continue
    // The commit index is capped at what the follower is known to have stored. A follower treats a commit index beyond
    // the end of its log as proof that it has lost entries.
    const commit = Math.min(peer.match, log.commit)
    node.outbox.send({
      type: 'heartbeat',
      from,
      to: peer.nodeId,
      term,
      commit,
      round,
      compactable: 0,
    })
  }
}

/**
 * Advances the commit index to the highest entry that a quorum has on disk, provided that the entry is from the current
 * term (Raft §5.4.2).
 * @returns whether the commit index moved
 */
export function advanceCommit(node: NodeState): boolean {
  const { log, peers } = node
  const index = jointCommitted(node.membership, nodeId => peers.match(nodeId))
  if (index <= log.commit || log.termAt(index) !== node.term) return false
  reduceUncommittedBytes(node, index)
  log.commitTo(index)
  node.replicationDue = true
  return true
}

function reduceUncommittedBytes(node: NodeState, upTo: Index): void {
  for (let index = node.log.commit + 1; index <= upTo; index++) {
    node.uncommittedBytes -= node.log.entryAt(index)?.data.length ?? 0
  }
}
