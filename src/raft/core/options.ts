// What a node is started with, and what it tells of itself.
import type {
  Entry,
  EntryId,
  HardState,
  Index,
  Membership,
  NodeId,
  Role,
  SnapshotMark,
  Term,
} from './types.js'

export type RaftNodeOptions = {
  readonly nodeId: NodeId
  /** Ticks between a leader's heartbeats. */
  readonly heartbeatTicks: number
  /** Election timeouts are drawn from [electionTicks, 2 × electionTicks), and back off while elections fail. */
  readonly electionTicks: number
  /**
   * How many election timeouts a leader waits for responses before it steps down, or gives up a leadership transfer.
   * With 1, it behaves like etcd's leader.
   */
  readonly responseTimeouts: number
  /** Bounds of one append message and of what is under way to one follower. */
  readonly appendBytesMax: number
  readonly inflightMessagesMax: number
  readonly inflightBytesMax: number
  /** Entries accepted but not yet committed; above it `propose` answers 'overloaded'. */
  readonly uncommittedBytesMax: number
  /** Bytes of committed entries given out in one Ready. */
  readonly applyBytesMax: number
  /** Reads waiting for a quorum or for the first commit of a term. */
  readonly pendingReadsMax: number
  /** Whether this node may vote and campaign at all: false while it waits to be added. */
  readonly mayVote: boolean
}

export type RaftNodeStart = {
  readonly hardState: HardState
  readonly compacted: { readonly index: Index; readonly term: Term; readonly timeMs: number }
  readonly entries: readonly Entry[]
  /** The state machine's word: last applied index and the membership as of there. */
  readonly applied: SnapshotMark
}

export type ProposeResult = 'accepted' | 'not-leader' | 'overloaded'
export type ProposeChangeResult =
  'accepted' | 'not-leader' | 'change-in-flight' | 'term-not-committed' | 'invalid'

export type PeerProgress = {
  readonly nodeId: NodeId
  readonly state: 'probe' | 'replicate' | 'snapshot'
  readonly match: Index
  readonly next: Index
  readonly learner: boolean
  /** Heard from within the last election timeout. */
  readonly active: boolean
  /** Appends under way to it that were not answered yet. */
  readonly inflightMessages: number
  readonly inflightBytes: number
  /** How long the oldest entry that it lacks has waited for it; 0 if it has them all. */
  readonly waitTicks: number
  /** About the longest time that it has recently needed to receive and store entries. */
  readonly writeTicks: number
}

export type RaftNodeStatus = {
  readonly nodeId: NodeId
  readonly role: Role
  readonly term: Term
  readonly vote: NodeId
  /** 0 = unknown. */
  readonly leaderId: NodeId
  readonly commit: Index
  readonly applied: Index
  readonly lastIndex: Index
  readonly firstIndex: Index
  /** An entry that another member has committed, and that this log ends before; null = none is known. */
  readonly missing: EntryId | null
  readonly membership: Membership
  /** Leader: no quorum has responded for at least this many ticks. It is 0 while the quorum checks pass. */
  readonly quorumSilentTicks: number
  /** Leader: the node to which it is transferring leadership; 0 = none. */
  readonly transferee: NodeId
  /** Leader only, sorted by id, self included; else empty. */
  readonly progress: readonly PeerProgress[]
}
