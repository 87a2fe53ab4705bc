// How the leader's log travels: appends, snapshots for those that are too far behind, heartbeats, and the commit index.
import type { NodeState } from './node-state.js'
import type { Progress } from './progress.js'
import { jointCommitted } from './quorum.js'
import { entryBytes } from './raft-log.js'
import type { Entry, Index, SnapshotMark } from './types.js'

const PROBE_BYTES_MAX = 2 * 1024

/**
 * Sends every follower what it lacks and its window takes. It is called once a turn, not once a proposal, so that
 * entries that came together travel together; a commit index that moved is told even with nothing to append.
 */
export function replicate(node: NodeState): void {
  for (const peer of node.peers.list) {
    if (peer.nodeId === node.nodeId) continue
    const { appendDue } = peer
    const commitDue = peer.canAdvanceCommit(node.log.commit)
    peer.appendDue = false
    let sent = sendAppend(node, peer, { appendDue, commitDue })
    while (sent) sent = sendAppend(node, peer, NOTHING_DUE)
  }
}

/** What is to be sent although no entry goes with it. */
type Due = { readonly appendDue: boolean; readonly commitDue: boolean }

const NOTHING_DUE: Due = { appendDue: false, commitDue: false }

/**
 * One append, or a snapshot when the entries before it are gone. A replicating follower whose window is full still
 * gets an empty one when it is owed: had all that is under way been lost, nothing else would ever free the window.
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
    // A lost one costs little: the next append or heartbeat tells the commit index, too.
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

/** A node that was not heard from is not worth a snapshot yet. */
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

/** Where this node's state stands, with the membership as of there. */
function snapshotMark(node: NodeState): SnapshotMark {
  const index = Math.max(node.log.applied, node.membershipIndex)
  return { ...node.log.markAt(index), membership: node.membership }
}

/** Keeps followers from campaigning, tells each what it may commit, and asks for answers to the read round under way. */
export function broadcastHeartbeat(node: NodeState, to: 'all' | 'voters' = 'all'): void {
  const { nodeId: from, term, log } = node
  const round = node.reads.round
  for (const peer of node.peers.list) {
    if (peer.nodeId === from || (to === 'voters' && peer.learner)) continue
    // Never beyond what the follower is known to hold: it could not commit that, and would have to think its log lost.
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
 * Commits what a quorum has on disk, if it is of this term (Raft §5.4.2).
 * @returns whether the commit index moved
 */
export function advanceCommit(node: NodeState): boolean {
  const { log, peers } = node
  const index = jointCommitted(node.membership, nodeId => peers.match(nodeId))
  if (index <= log.commit || log.termAt(index) !== node.term) return false
  releaseUncommitted(node, index)
  log.commitTo(index)
  node.replicationDue = true
  return true
}

function releaseUncommitted(node: NodeState, upTo: Index): void {
  for (let index = node.log.commit + 1; index <= upTo; index++) {
    node.uncommittedBytes -= node.log.entryAt(index)?.data.length ?? 0
  }
}
