// The complete in-memory state of a Raft node. The functions in this folder modify it, and `RaftNode` exposes it.
import { assert } from '../../lib/index.js'
import { EntryAges } from './entry-ages.js'
import { LeaderWatch } from './leader-watch.js'
import { membershipFault } from './membership.js'
import type { RaftNodeOptions, RaftNodeStart } from './options.js'
import { Outbox } from './outbox.js'
import { Peers } from './peers.js'
import { RaftLog } from './raft-log.js'
import { ForwardedReads, ReadRounds } from './read-index.js'
import type { EntryId, Index, Membership, NodeId, Role, Term } from './types.js'
import { Writes } from './writes.js'

/** The election timeout grows to at most 16 times its configured value. */
const ELECTION_DOUBLINGS_MAX = 4

export class NodeState {
  readonly nodeId: NodeId
  readonly log: RaftLog
  readonly peers: Peers
  readonly outbox = new Outbox()
  readonly writes: Writes
  readonly leaderWatch: LeaderWatch
  readonly reads = new ReadRounds()
  readonly forwarded = new ForwardedReads()

  role: Role = 'follower'
  term: Term
  /** Whom this node voted for in `term`; 0 = nobody. */
  vote: NodeId
  /** 0 = unknown. While it is known and was heard lately, votes for others are ignored. */
  leaderId: NodeId = 0
  mayVote: boolean
  /** This node's disk is stalled, so it should not be the leader. */
  diskStalled = false
  /** Whether a peer has reported that it cannot serve clients. */
  cannotServe: (nodeId: NodeId) => boolean = () => false

  /** The latest entry that a member with an intact history is known to have committed. */
  knownCommitted: EntryId = { index: 0, term: 0 }
  /**
   * The first index at which a leader's entry conflicted with one that is committed here; null if that has not
   * happened. Once it is set, appends are no longer acknowledged.
   */
  contradictedAt: Index | null = null

  /** The configuration in force: the one as of the last membership entry that was applied. */
  membership: Membership
  /** The log index as of which `membership` is known to be in force. */
  membershipIndex: Index

  /** Ticks since a leader was last heard from or, on the leader, since the last quorum check. */
  electionElapsed = 0
  /** Chosen at random at every change of role, so that candidates do not keep timing out together. */
  electionTimeout = 0
  /** How many terms this node has entered, as a candidate or a voter, since it last knew a leader. */
  leaderlessTerms = 0
  heartbeatElapsed = 0
  /** Ticks since forwarded reads were last swept. */
  sweepElapsed = 0

  /**
   * The votes received in this term; null unless this node has been a candidate, and at most a pre-candidate since. Its
   * own vote is added only once it is on disk.
   */
  votes: Map<NodeId, boolean> | null = null
  /** The answers to the latest pre-vote. */
  preVotes = new Map<NodeId, boolean>()
  /** The term in which this node last voted for the target of a leadership transfer. */
  transferTerm: Term = 0

  /** The rivals for which this node has abandoned or delayed a pre-vote since it last knew a leader or entered a term. */
  readonly yieldedTo = new Set<NodeId>()

  /** Leader: how many quorum checks in a row have failed. */
  failedQuorumChecks = 0
  /** Leader: how many election timeouts the current phase of the leadership transfer has taken so far. */
  transferTimeouts = 0
  /** Leader: to whom leadership is being handed over; 0 = nobody. */
  transferee: NodeId = 0
  /** Leader: whether the transferee has caught up, and has been asked to campaign. */
  isTransfereeAsked = false
  /** Leader: when the entries were appended. */
  entryAges = new EntryAges()
  /** Leader: no membership change is accepted until this index is applied. */
  pendingChangeIndex: Index = 0
  /** Leader: the total size of the data in uncommitted entries. */
  uncommittedBytes = 0
  /** Leader: the state has changed in a way that may allow sending appends or starting a ReadIndex round. */
  replicationDue = false
  /** Leader: the highest index that any node may be waiting for, such as that of a membership change. */
  indexAwaitedByAll: Index = 0
  /** Leader: a follower has not been sent the commit index, because no request there waits for it. */
  isCommitHeldBack = false

  constructor(
    readonly options: RaftNodeOptions,
    start: RaftNodeStart,
    readonly random: () => number,
  ) {
    const { hardState, applied } = start
    const fault = membershipFault(applied.membership)
    assert(fault === null, `the applied membership is sound: ${fault}`)
    this.nodeId = options.nodeId
    this.mayVote = options.mayVote
    this.term = hardState.term
    this.vote = hardState.vote
    this.log = new RaftLog({
      compacted: start.compacted,
      entries: start.entries,
      commit: hardState.commit,
      applied: applied.index,
    })
    assert(this.term >= this.log.lastTerm, 'the term on disk is not behind the log: it was lost')
    this.leaderWatch = new LeaderWatch(options)
    this.writes = new Writes(hardState)
    this.membership = applied.membership
    this.membershipIndex = applied.index
    this.peers = new Peers({
      messagesMax: options.inflightMessagesMax,
      bytesMax: options.inflightBytesMax,
    })
    this.peers.follow(this.membership, this.log.lastIndex)
    this.drawElectionTimeout()
  }

  /**
   * Each failed election doubles the timeout. A vote takes three fsyncs at the candidate and then three at the voter.
   * At 150 ms each that is 900 ms, so with a fixed timeout of 400 to 800 ms every election would be abandoned.
   *
   * Voters back off too, or they would interrupt the candidate with elections of their own. Failed pre-votes do not
   * count, so a node that was partitioned returns with its normal timeout.
   */
  drawElectionTimeout(): void {
    const doublings = Math.min(this.failedElections, ELECTION_DOUBLINGS_MAX)
    const ticks = this.options.electionTicks << doublings
    this.electionTimeout = ticks + Math.floor(this.random() * ticks)
  }

  /** The election of the current term is not counted, because it may still succeed. */
  get failedElections(): number {
    return Math.max(0, this.leaderlessTerms - 1)
  }

  get isLearner(): boolean {
    return this.peers.get(this.nodeId)?.learner === true
  }

  /** Whether this node can campaign: it is a voter that may vote, and has no stalled disk or snapshot to install. */
  get promotable(): boolean {
    const self = this.peers.get(this.nodeId)
    if (!this.mayVote || this.diskStalled || this.log.snapshot !== null) return false
    return self !== undefined && !self.learner
  }

  /**
   * Whether this log lacks an entry that another node has committed, in which case this node must not become leader.
   */
  get lacksCommitted(): boolean {
    const { lastIndex, lastTerm } = this.log
    return endsBefore({ lastIndex, lastTerm }, this.knownCommitted)
  }

  /** Whether this node leads, or has heard from a working leader within the shortest election timeout. */
  get hearsLeader(): boolean {
    const { graceTicks, isLeaderStuck } = this.leaderWatch
    if (this.leaderId === 0 || isLeaderStuck) return false
    return this.electionElapsed < this.options.electionTicks + graceTicks
  }

  /** Whether the term and the vote are still being written. That takes three fsyncs, and no answer can precede it. */
  get isStoringVote(): boolean {
    const { durableTerm, durableVote } = this.writes
    return durableTerm !== this.term || durableVote !== this.vote
  }

  /**
   * Whether this node protects the candidate that it has voted for like a leader: while it stores that vote and, in a
   * leadership transfer, for a while afterwards. Otherwise a voter with a fast disk would lose patience, and collect the
   * pre-votes of the slow voters just as the candidate wins.
   */
  get awaitsWinner(): boolean {
    if (this.vote === 0 || this.leaderId !== 0) return false
    const { responseTimeouts, electionTicks } = this.options
    const isTransfer = this.transferTerm === this.term
    const patienceTicks = isTransfer ? (responseTimeouts - 1) * electionTicks : 0
    return this.isStoringVote || this.electionElapsed < patienceTicks
  }

  /**
   * Whether an entry of the current term is committed. Only then is a new leader's commit index known to cover
   * everything that earlier leaders committed (Raft §8).
   */
  get ownTermCommitted(): boolean {
    return this.log.termAt(this.log.commit) === this.term
  }
}

/** Whether a log with that last index and term is too old to contain the entry. */
export function endsBefore(
  { lastIndex, lastTerm }: { readonly lastIndex: Index; readonly lastTerm: Term },
  { index, term }: EntryId,
): boolean {
  return lastTerm !== term ? lastTerm < term : lastIndex < index
}
