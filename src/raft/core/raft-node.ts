// The Raft algorithm as a deterministic state machine. It is synchronous and uses no I/O or clock, and its source of
// randomness is passed in. The driver feeds it messages and ticks, and carries out the work that `ready` returns.
import { assert } from '../../lib/index.js'
import { campaign, learnCommitted, ownVotePersisted, tickElection } from './election.js'
import { ownLogPersisted, tickLeader } from './leader.js'
import { NodeState } from './node-state.js'
import type {
  ProposeChangeResult,
  ProposeResult,
  RaftNodeOptions,
  RaftNodeStart,
  RaftNodeStatus,
} from './options.js'
import type { LogMark } from './raft-log.js'
import { advanceReads, askReadIndex } from './reads.js'
import {
  acceptsProposals,
  applyMembershipChange,
  leaveJointWhenDue,
  proposeChange,
  setMembership,
} from './reconfiguration.js'
import { replicate } from './replication.js'
import { appendEntries, noData, noteAwaited } from './roles.js'
import { step, stepPartialMessage } from './step.js'
import { transferTo } from './transfer.js'
import type {
  Entry,
  EntryId,
  Index,
  Membership,
  MembershipChange,
  Message,
  NodeId,
  Ready,
  Role,
  SnapshotMark,
  Term,
  Write,
} from './types.js'

/** Which work the driver can accept now. It runs at most one Write and one batch of applies at a time. */
export type Wanted = { readonly write: boolean; readonly apply: boolean }

const noEntries: readonly Entry[] = []

export class RaftNode {
  readonly #node: NodeState
  /** The role, term and leader that were last reported in a Ready. */
  #reportedStatus: NonNullable<Ready['status']>

  /** @throws AssertionError when the log, the term or the applied state contradict each other: something was lost */
  constructor(
    readonly options: RaftNodeOptions,
    start: RaftNodeStart,
    readonly random: () => number,
  ) {
    this.#node = new NodeState(options, start, random)
    this.#reportedStatus = { role: 'follower', term: this.#node.term, leaderId: 0 }
  }

  /** One tick of elapsed time. */
  tick(): void {
    const node = this.#node
    this.#sweepForwardedReads()
    node.leaderWatch.tick(node.log)
    if (node.role === 'leader') tickLeader(node)
    else tickElection(node)
  }

  /** Handles a peer's message. Invalid input never throws; an assertion fails only after a bug or a lost log. */
  step(message: Message): void {
    step(this.#node, message)
  }

  /** A large message from this peer is still arriving. */
  receiving(from: NodeId): void {
    stepPartialMessage(this.#node, from)
  }

  /**
   * Starts a pre-vote now: the link to the leader broke, or a test asks. No effect on a leader or a non-voter.
   * From now on this node grants pre-votes, too: it has forgotten its leader until it hears from one.
   */
  campaign(): void {
    campaign(this.#node, 'pre-vote')
  }

  /**
   * Appends all of the commands to the leader's log, or none. Their timestamp is `timeMs`, or the last entry's if that
   * is later. During a leadership transfer the result is 'not-leader', although `leaderId` still names this node until
   * its successor is elected or the transfer is abandoned.
   * @param awaitedBy the only node that waits for the commands; null if any node may
   */
  propose(
    commands: readonly Uint8Array[],
    timeMs: number,
    awaitedBy: NodeId | null = null,
  ): ProposeResult {
    const node = this.#node
    if (!acceptsProposals(node)) return 'not-leader'
    let bytes = 0
    for (const command of commands) bytes += command.length
    // The limit is waived if nothing is uncommitted. Otherwise, a command larger than it could never be accepted.
    const overloaded = node.uncommittedBytes + bytes > node.options.uncommittedBytesMax
    if (overloaded && node.uncommittedBytes > 0) return 'overloaded'
    appendEntries(node, 'command', commands, timeMs, awaitedBy)
    return 'accepted'
  }

  /** Whether a follower has not been sent the commit index, because no request there waits for it. */
  get isCommitHeldBack(): boolean {
    return this.#node.isCommitHeldBack
  }

  /** Sends a commit index that was held back. The driver calls this if no append has carried it for a while. */
  announceCommit(): void {
    if (this.#node.isCommitHeldBack) noteAwaited(this.#node, this.#node.log.commit, null)
  }

  /** Appends an empty entry on the leader, only to record the current time in the log. */
  appendEmptyEntry(timeMs: number): void {
    if (acceptsProposals(this.#node)) appendEntries(this.#node, 'empty', [noData], timeMs)
  }

  /** Appends a membership change at the leader. Answers as `propose` does while leadership is being transferred. */
  proposeChange(change: MembershipChange, timeMs: number): ProposeChangeResult {
    return proposeChange(this.#node, change, timeMs)
  }

  /**
   * The driver applies a committed membership entry by calling this before the next entry is applied;
   * returns the membership from there on.
   */
  applyMembershipChange(entry: Entry): Membership {
    return applyMembershipChange(this.#node, entry)
  }

  /**
   * Requests a read index. The result arrives as a ReadState with the same `context`. Its index is 0 if no leader is
   * known, leadership was lost, too many reads are pending, or the leader's response was lost. With `quorum: false`,
   * the leader responds immediately, unless its last quorum check failed. A late or duplicated response produces
   * another ReadState for the same context, whose index is valid too.
   */
  readIndex(context: number, quorum: boolean): void {
    askReadIndex(this.#node, context, quorum)
  }

  /** At a follower it is passed on to the leader. No effect when no leader is known or `target` is no voter. */
  transferLeadership(target: NodeId): void {
    const node = this.#node
    const { nodeId: from, leaderId: to, term } = node
    if (node.role === 'leader') transferTo(node, target)
    else if (to !== 0) node.outbox.send({ type: 'transfer', from, to, term, target })
  }

  /** Returns the work produced since the last call. It includes a Write only if none is in flight. */
  ready(want: Wanted): Ready {
    const node = this.#node
    const { log, outbox, writes } = node
    this.#generateLeaderMessages()
    return {
      messages: outbox.takeMessages(),
      write: want.write ? writes.take(node, log, outbox) : null,
      committed: want.apply ? log.takeCommitted(node.options.applyBytesMax) : noEntries,
      readStates: outbox.takeReadStates(),
      status: this.#takeStatus(),
    }
  }

  /** Whether `ready` would return any work. */
  hasReady(want: Wanted): boolean {
    const node = this.#node
    const { log, outbox, writes } = node
    this.#generateLeaderMessages()
    return (
      outbox.hasMessages ||
      outbox.hasReadStates ||
      (want.write && writes.isDue(node, log, outbox)) ||
      (want.apply && log.hasCommitted) ||
      this.#statusChanged()
    )
  }

  /** The Write is on disk (or needed no disk). Returns nothing; follow-ups are in the next Ready. */
  persisted(write: Write): void {
    const node = this.#node
    node.writes.persisted(write)
    if (write.snapshot !== null) {
      node.log.snapshotInstalled()
      node.membershipIndex = write.snapshot.index
      setMembership(node, write.snapshot.membership)
    }
    const last = write.entries.at(-1)
    if (last !== undefined) node.log.persistedTo(last)
    ownVotePersisted(node, write)
    ownLogPersisted(node, write)
  }

  /** The state machine has applied up to `index`. */
  applied(index: Index): void {
    this.#node.log.appliedTo(index)
    leaveJointWhenDue(this.#node)
  }

  /**
   * Removes the entries up to `index`, which must have been applied. Returns the compaction point for the log store,
   * which is the existing one if the log has already been compacted that far.
   */
  compact(index: Index): LogMark {
    return this.#node.log.compact(index)
  }

  /**
   * Called when the connection to a peer breaks. A leader goes back to probing that peer, and treats a snapshot
   * transfer to it as failed. If the peer is this node's leader, the reads that were forwarded to it are refused.
   */
  peerUnreachable(nodeId: NodeId): void {
    const node = this.#node
    if (nodeId === node.leaderId) this.#refuseReads(node.forwarded.drop())
    if (node.role !== 'leader' || nodeId === node.nodeId) return
    const peer = node.peers.get(nodeId)
    if (peer === undefined) return
    peer.disconnected = true
    if (peer.state === 'replicate') peer.becomeProbe()
    else if (peer.state === 'snapshot') peer.snapshotFailed()
  }

  /**
   * Reports the end of a snapshot transfer to `nodeId`. The peer is probed after its next heartbeat response: from the
   * end of the snapshot if the transfer succeeded, and from its previous position if it failed.
   */
  snapshotReported(nodeId: NodeId, result: 'sent' | 'failed'): void {
    const peer = this.#node.role === 'leader' ? this.#node.peers.get(nodeId) : undefined
    if (peer?.state !== 'snapshot') return
    if (result === 'failed') peer.snapshotFailed()
    else {
      peer.becomeProbe()
      peer.paused = true
    }
  }

  get role(): Role {
    return this.#node.role
  }

  get membership(): Membership {
    return this.#node.membership
  }

  /** Where the log ends, whether that is committed or not. */
  get lastEntry(): LogMark {
    const { log } = this.#node
    return { index: log.lastIndex, term: log.lastTerm, timeMs: log.lastTimeMs }
  }

  /** On the leader: how long ago the last entry was appended. */
  get lastEntryTicks(): number {
    return this.#node.entryAges.ticksOf(this.#node.log.lastIndex)
  }

  /** The approximate memory use of the log. */
  get logBytes(): number {
    return this.#node.log.bytes
  }

  /**
   * Whether this node lacks the last entry that the snapshot covers, and is not already installing another snapshot.
   */
  needsSnapshot({ index, term }: Pick<SnapshotMark, 'index' | 'term'>): boolean {
    const { log } = this.#node
    return log.snapshot === null && index > log.commit && log.termAt(index) !== term
  }

  /** The snapshot that has replaced the log and is not persisted yet. */
  get installing(): SnapshotMark | null {
    return this.#node.log.snapshot
  }

  /** Whether the log contains this entry. An index before the compaction point is assumed to match. */
  holds(entry: EntryId): boolean {
    return this.#node.log.holds(entry)
  }

  /** null if the index is beyond the end of the log, or before the compaction point. */
  termAt(index: Index): Term | null {
    return this.#node.log.termAt(index) ?? null
  }

  /** The term on disk. It is safe to report to other nodes, because it survives a power failure. */
  get durableTerm(): Term {
    return this.#node.writes.durableTerm
  }

  /** Whether this node is the leader and has committed an entry in its term, which proves that a quorum accepted it. */
  get leadsMajority(): boolean {
    return this.#node.role === 'leader' && this.#node.ownTermCommitted
  }

  /**
   * Records the latest entry that a member with an intact history has committed. A node whose log ends before that
   * entry must not be elected, so this node neither campaigns with such a log nor votes for a candidate that has one.
   */
  learnCommitted(entry: EntryId): void {
    learnCommitted(this.#node, entry)
  }

  /**
   * The index at which a leader's entry conflicted with one that is committed here; null if that has not happened. It
   * can happen only if the disk of one of the two nodes was rolled back. The append must not be acknowledged.
   */
  get contradictedAt(): Index | null {
    return this.#node.contradictedAt
  }

  /** Allows this node to vote and campaign, once its cluster has been bootstrapped or it has been added to one. */
  allowVote(): void {
    this.#node.mayVote = true
  }

  /** This node was removed: it neither votes nor campaigns any more, which is safe at any time. */
  retire(): void {
    this.#node.mayVote = false
  }

  /**
   * Reports that this node's disk has stalled or recovered. While the disk is stalled, the node does not campaign. If
   * it is the leader, it transfers leadership once the others prove that they form a quorum and have a better disk.
   */
  setDiskStalled(stalled: boolean): void {
    this.#node.diskStalled = stalled
  }

  /** Supplies what is known about the peers' ability to serve clients, by which a successor is chosen. */
  setCannotServe(cannotServe: (nodeId: NodeId) => boolean): void {
    this.#node.cannotServe = cannotServe
  }

  status(): RaftNodeStatus {
    const { nodeId, role, term, vote, leaderId, log, membership } = this.#node
    const missing = this.#node.lacksCommitted ? this.#node.knownCommitted : null
    const { commit, applied, lastIndex, firstIndex } = log
    const progress = role === 'leader' ? this.#node.peers.list.map(peer => peer.report()) : []
    return {
      nodeId,
      role,
      term,
      vote,
      leaderId,
      commit,
      applied,
      lastIndex,
      firstIndex,
      missing,
      membership,
      quorumSilentTicks: this.#node.failedQuorumChecks * this.options.electionTicks,
      transferee: this.#node.transferee,
      progress,
    }
  }

  /** Generates appends and ReadIndex heartbeats for all changes since the last call, so that they are batched. */
  #generateLeaderMessages(): void {
    const node = this.#node
    if (!node.replicationDue) return
    assert(node.role === 'leader', 'only a leader replicates')
    node.replicationDue = false
    advanceReads(node)
    replicate(node)
  }

  /** Refuses forwarded reads that have had no response for one to two election timeouts. */
  #sweepForwardedReads(): void {
    const node = this.#node
    node.sweepElapsed++
    if (node.sweepElapsed < node.options.electionTicks) return
    node.sweepElapsed = 0
    this.#refuseReads(node.forwarded.sweep())
  }

  #refuseReads(contexts: readonly number[]): void {
    for (const context of contexts) this.#node.outbox.answerRead({ context, index: 0 })
  }

  #statusChanged(): boolean {
    const { role, term, leaderId } = this.#node
    const reported = this.#reportedStatus
    return role !== reported.role || term !== reported.term || leaderId !== reported.leaderId
  }

  #takeStatus(): Ready['status'] {
    if (!this.#statusChanged()) return null
    const { role, term, leaderId } = this.#node
    this.#reportedStatus = { role, term, leaderId }
    return this.#reportedStatus
  }
}
