// The types of the Raft core: log entries, persistent state, messages, and the work that it hands to the driver
// (Ready). Everything here is plain data. An index or term of 0 means "none yet"; node ids are positive integers.

export type NodeId = number
export type Term = number
export type Index = number

/**
 * An `empty` entry has no data; a new leader appends one at once (thesis 6.4). A `command` entry is passed to the state
 * machine, and a `membership` entry contains an encoded MembershipChange.
 */
export type EntryKind = 'empty' | 'command' | 'membership'

/** One log entry. `timeMs` is stamped by the leader as it appends and never decreases along the log. */
export type Entry = {
  readonly index: Index
  readonly term: Term
  readonly kind: EntryKind
  /** Milliseconds since 1970, from the voters' clocks. */
  readonly timeMs: number
  readonly data: Uint8Array
}

/** Identifies an entry. Two entries with the same index and term are identical, unless a disk was rolled back. */
export type EntryId = Pick<Entry, 'index' | 'term'>

/** The state that must be on disk before a vote or an append is acknowledged. `vote` is 0 until the node votes. */
export type HardState = { readonly term: Term; readonly vote: NodeId; readonly commit: Index }

/** Members and their roles; two voter sets while joint (thesis 4.3). Lists are sorted and disjoint as etcd's ConfState. */
export type Membership = {
  readonly voters: readonly NodeId[]
  /** The outgoing majority while joint, else empty. */
  readonly votersOutgoing: readonly NodeId[]
  readonly learners: readonly NodeId[]
  /** Outgoing voters that become learners when the joint configuration is left. */
  readonly learnersNext: readonly NodeId[]
  /** Whether the leader leaves the joint configuration by itself. */
  readonly autoLeave: boolean
}

export type MemberChange = {
  readonly type: 'voter' | 'learner' | 'remove' | 'update'
  readonly nodeId: NodeId
}

/**
 * A requested membership change. `auto` is joint only when more than one voter changes, and is then left
 * automatically; `implicit` is always joint and left automatically; `explicit` stays joint until an empty
 * change leaves it. `context` is for the state machine (address book); the core carries it unread.
 */
export type MembershipChange = {
  readonly transition: 'auto' | 'implicit' | 'explicit'
  readonly changes: readonly MemberChange[]
  readonly context: Uint8Array
}

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

type Addressed = { readonly from: NodeId; readonly to: NodeId; readonly term: Term }

/** Asks for a vote, or (pre: true) whether a vote would be given (thesis 9.6). `force` is set during a leadership transfer. */
export type VoteMessage = Addressed & {
  readonly type: 'vote'
  readonly pre: boolean
  readonly force: boolean
  readonly lastIndex: Index
  readonly lastTerm: Term
}
export type VoteResponseMessage = Addressed & {
  readonly type: 'vote-response'
  readonly pre: boolean
  readonly granted: boolean
  /** The responder's commit index, also sent with a refusal. A candidate that has that entry may commit it. */
  readonly commit: Index
  readonly commitTerm: Term
  /** The answering node's wall clock, filled by the driver: a new leader knows a majority's clocks at once. */
  readonly clockMs?: number
}
export type AppendMessage = Addressed & {
  readonly type: 'append'
  readonly previousIndex: Index
  readonly previousTerm: Term
  readonly entries: readonly Entry[]
  readonly commit: Index
  /** The append only carries a new commit index, so the follower responds only if it rejects the append. */
  readonly quiet: boolean
}
/** Acknowledges entries up to `matchIndex`, or rejects `rejectedIndex` and hints at where the logs may agree. */
export type AppendResponseMessage = Addressed & {
  readonly type: 'append-response'
} & (
    | { readonly accepted: true; readonly matchIndex: Index }
    | {
        readonly accepted: false
        readonly rejectedIndex: Index
        readonly hintIndex: Index
        readonly hintTerm: Term
      }
  )
/** The response echoes `round`, the number of the current ReadIndex round. It is 0 if no round is in progress. */
export type HeartbeatMessage = Addressed & {
  readonly type: 'heartbeat'
  readonly commit: Index
  readonly round: number
  /** Every member has the log up to this index, so it may be compacted. The core leaves it 0 for the driver to set. */
  readonly compactable: Index
}
export type HeartbeatResponseMessage = Addressed & {
  readonly type: 'heartbeat-response'
  readonly round: number
  /** The answering node's wall clock; 0 in the core, filled by the driver. */
  readonly clockMs: number
}
/** Describes a snapshot at (index, term). The snapshot's data is transferred on a separate stream. */
export type SnapshotMessage = Addressed & {
  readonly type: 'snapshot'
  readonly snapshot: SnapshotMark
}
export type TimeoutNowMessage = Addressed & { readonly type: 'timeout-now' }
/** Requests a read index. With `quorum: false` (read level `weak`), the leader need not confirm its leadership. */
export type ReadIndexMessage = Addressed & {
  readonly type: 'read-index'
  readonly context: number
  readonly quorum: boolean
}
/** An `index` of 0 is a refusal: the sender is not, or no longer, the leader, or has too many pending reads. */
export type ReadIndexResponseMessage = Addressed & {
  readonly type: 'read-index-response'
  readonly context: number
  readonly index: Index
}
/** Forwarded by a follower that was asked to hand over leadership. */
export type TransferMessage = Addressed & { readonly type: 'transfer'; readonly target: NodeId }

export type Message =
  | VoteMessage
  | VoteResponseMessage
  | AppendMessage
  | AppendResponseMessage
  | HeartbeatMessage
  | HeartbeatResponseMessage
  | SnapshotMessage
  | TimeoutNowMessage
  | ReadIndexMessage
  | ReadIndexResponseMessage
  | TransferMessage

/** A snapshot's position in the log: the last entry that it covers, and the committed membership at that entry. */
export type SnapshotMark = {
  readonly index: Index
  readonly term: Term
  readonly timeMs: number
  readonly membership: Membership
}

/**
 * The result of the ReadIndex request with the id `context`. The read may be served once `index` is applied. An `index`
 * of 0 means that the request was refused and should be retried.
 */
export type ReadState = { readonly context: number; readonly index: Index }

/**
 * One disk write, and the messages that may be sent only after it. The driver has one Write in flight at a time, and
 * reports its completion with `persisted(write)`. If `entries` is empty and `mustSync` is false, nothing has to be
 * written, and the messages may be sent as soon as the previous Write has finished.
 */
export type Write = {
  /** Counts up by one; `persisted` asserts the order. */
  readonly sequence: number
  readonly hardState: HardState
  /** To be appended in order. Whatever the log holds at entries[0].index and beyond is deleted in the same batch. */
  readonly entries: readonly Entry[]
  /** Whether an fsync is required: for entries, a snapshot, or a new term or vote, but not for a new commit index. */
  readonly mustSync: boolean
  /** A snapshot to install instead of entries. */
  readonly snapshot: SnapshotMark | null
  /** The messages to send once this Write is on disk, such as vote and append responses. */
  readonly messages: readonly Message[]
}

/** The work that the core has produced for the driver since the previous call of `ready`. */
export type Ready = {
  /** Messages that need not wait for `write`: appends, heartbeats, and vote requests for a term that is on disk. */
  readonly messages: readonly Message[]
  /** null if there is nothing to write, or if the driver did not ask for a Write. */
  readonly write: Write | null
  /** Entries to apply, in order. They are committed and on this node's disk. Empty if the driver asked for none. */
  readonly committed: readonly Entry[]
  readonly readStates: readonly ReadState[]
  /** Set when role, term or known leader changed. */
  readonly status: { readonly role: Role; readonly term: Term; readonly leaderId: NodeId } | null
}
