// Handles the leader's messages on a follower: appends, heartbeats and snapshots (Raft figure 2, §7).
import { memberIds, membershipFault } from './membership.js'
import type { NodeState } from './node-state.js'
import type { AppendMessage, HeartbeatMessage, Index, NodeId, SnapshotMessage } from './types.js'

export function handleAppend(node: NodeState, message: AppendMessage): void {
  const { log } = node
  // While a snapshot is being installed, appends are ignored: their acknowledgement would vouch for earlier entries
  // that are not on disk yet.
  if (log.snapshot !== null || node.contradictedAt !== null || !isContiguous(message)) return
  const { from, previousIndex, previousTerm, entries } = message
  if (previousIndex < log.commit) {
    // The append overlaps entries that are committed here, so it must agree with them. The response acknowledges only
    // what was compared, which is the end of this append and not this node's commit index.
    const previous = { index: previousIndex, term: previousTerm }
    node.contradictedAt = log.contradictedBy([previous, ...entries])
  } else if (log.termAt(previousIndex) !== previousTerm) {
    if (previousIndex > log.commit) reject(node, message)
    else node.contradictedAt = previousIndex
    return
  }
  if (node.contradictedAt !== null) return
  // Entries that the log already has are skipped, so that a delayed, shorter append cannot truncate later entries.
  const firstNew = log.findNew(entries)
  if (firstNew >= 0) log.append(firstNew === 0 ? entries : entries.slice(firstNew))
  const lastIndex = previousIndex + entries.length
  log.commitTo(Math.min(message.commit, lastIndex))
  if (!message.quiet) accept(node, from, lastIndex)
}

export function handleHeartbeat(node: NodeState, message: HeartbeatMessage): void {
  if (node.log.snapshot === null) node.log.commitTo(message.commit)
  node.outbox.send({
    type: 'heartbeat-response',
    from: node.nodeId,
    to: message.from,
    term: node.term,
    round: message.round,
    clockMs: 0,
  })
}

/**
 * Called when a snapshot has been received completely. It replaces the log, unless the log already contains the
 * snapshot's last entry or this node is not in the snapshot's membership.
 */
export function handleSnapshot(node: NodeState, message: SnapshotMessage): void {
  const { log } = node
  const { snapshot, from } = message
  if (log.snapshot !== null || membershipFault(snapshot.membership) !== null) return
  if (snapshot.index > log.commit && memberIds(snapshot.membership).includes(node.nodeId)) {
    if (log.termAt(snapshot.index) === snapshot.term) log.commitTo(snapshot.index)
    else log.restore(snapshot)
  }
  accept(node, from, log.commit)
}

function accept(node: NodeState, to: NodeId, matchIndex: Index): void {
  node.outbox.promise({
    type: 'append-response',
    from: node.nodeId,
    to,
    term: node.term,
    accepted: true,
    matchIndex,
  })
}

/**
 * Rejects an append whose previous entry does not match. The hint is the highest index at which the logs can still
 * agree, which lets the leader skip back over all entries here with a term above `previousTerm`.
 */
function reject(node: NodeState, message: AppendMessage): void {
  const { log } = node
  const { previousIndex, previousTerm } = message
  const hint = log.findConflictByTerm(Math.min(previousIndex, log.lastIndex), previousTerm)
  node.outbox.promise({
    type: 'append-response',
    from: node.nodeId,
    to: message.from,
    term: node.term,
    accepted: false,
    rejectedIndex: previousIndex,
    hintIndex: hint.index,
    hintTerm: hint.term,
  })
}

/** Whether the indexes are consecutive, and the terms never decrease or exceed the term of the message. */
function isContiguous(message: AppendMessage): boolean {
  let index = message.previousIndex
  let term = message.previousTerm
  for (const entry of message.entries) {
    if (entry.index !== index + 1 || entry.term < term) return false
    index = entry.index
    term = entry.term
  }
  return term <= message.term
}
