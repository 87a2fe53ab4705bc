// The state, inputs and outputs of the transition function.
import type { Address, OwnCluster, Peer } from './peers.js'
import type { IdentityChange, RecoveredNode, StoredIdentity } from './stored-identity.js'

/** Facts that other parts of the node own. They accompany every event. */
export type View = {
  /** Monotonic time. */
  readonly nowMs: number
  /** null until the cluster's first entry has been applied here, except on a node that is founding it alone. */
  readonly cluster: OwnCluster | null
  /** Every address at which another member may be listening. */
  readonly peerAddresses: readonly Address[]
}

/**
 * The former member at whose address this node listens, or null if there is none. `unconfirmed`: the configuration names
 * such an address, but a call to it does not arrive here. That happens behind NAT, and in a drill with a copied file.
 */
export type Place = Address | 'unconfirmed' | null

export type GuardEvent =
  /** The state is loaded, and the node asks whether it may start Raft. */
  | { readonly type: 'start' }
  /** The time that `nextTickMs` returned has come. */
  | { readonly type: 'tick' }
  /** A handshake in either direction was refused because the peer belongs to another cluster. */
  | {
      readonly type: 'met'
      readonly peer: Peer
      /** Set if the peer dialed this node as the member with this ID. */
      readonly calledAs?: number | undefined
    }
  /** The result of one `ask`. If the peer belongs to another cluster, `met` comes first. */
  | { readonly type: 'answer'; readonly round: number; readonly peer: Peer | null }
  /** The result of `locate`. */
  | { readonly type: 'located'; readonly place: Place }
  /** A member of this cluster has connected, or has announced a change. */
  | { readonly type: 'member-report'; readonly peer: Pick<Peer, 'ignoredRecoveries'> }
  | {
      readonly type: 'leader'
      readonly hasLeader: boolean
      /** Whether this node is a Raft learner. That can change only while it has a leader. */
      readonly isNonVoter?: boolean
    }
  /** A member has refused this process as a copy. */
  | {
      readonly type: 'called-copy'
      readonly refusal: string
      readonly peer: Pick<Peer, 'activity'>
    }
  /** The write may enter the log if `isServing` holds, once everything has been stored. */
  | { readonly type: 'client-write' }

export type StopCause =
  | { readonly type: 'copy'; readonly refusal: string }
  | { readonly type: 'cluster'; readonly node: RecoveredNode }

/** Effects run in order. Those that follow a `store` wait until it is durable. */
export type GuardEffect =
  | { readonly type: 'store'; readonly change: IdentityChange }
  /** Ask who is at the address. Exactly one `answer` must follow. */
  | { readonly type: 'ask'; readonly round: number; readonly address: Address }
  /** Find out at which of these addresses this node listens. `located` must follow. */
  | { readonly type: 'locate'; readonly former: readonly Address[] }
  /** Send the current report to the connected members. */
  | { readonly type: 'announce' }
  /** Start Raft and serve clients. */
  | { readonly type: 'serve' }
  /** Stay up without Raft, and tell the administrator why. It is repeated if the cause changes. */
  | { readonly type: 'refuse'; readonly cause: StopCause }
  /** Close the node and open it again, passing `copyRefusal` to `initialState`. */
  | { readonly type: 'reopen'; readonly copyRefusal: string | null }
  /** End the process with an error. */
  | { readonly type: 'exit'; readonly cause: StopCause }

export type Phase = 'opening' | 'checking' | 'serving' | 'closing' | 'refusing'

export type Meeting = {
  /** The earlier process that this peer seemed to have replaced by a restart. */
  readonly replacedRunId?: string | undefined
  readonly peer: Peer
  readonly atMs: number
  /** When the peer last dialed this node as a member, and which member it expected. */
  readonly call: { readonly nodeId: number; readonly atMs: number } | null
}

/** The search for a cluster that was recovered from this node's. */
export type RecoveryCheck =
  | { readonly type: 'idle' }
  | { readonly type: 'scheduled'; readonly dueMs: number }
  | {
      readonly type: 'asking'
      readonly round: number
      readonly pending: number
      /** null once a recovered node has answered. */
      readonly dueMs: number | null
      readonly recovered: readonly RecoveredNode[]
      readonly ignoredByMembers: readonly string[]
    }
  | { readonly type: 'found'; readonly recovered: RecoveredNode }

/** The polling of the old cluster's addresses by a restored or recovered node. */
export type FormerPoll =
  | { readonly type: 'off' }
  | { readonly type: 'locating' }
  | { readonly type: 'unconfirmed' }
  | {
      readonly type: 'asking'
      readonly place: Address
      readonly round: number
      readonly pending: number
    }
  | { readonly type: 'scheduled'; readonly place: Address; readonly dueMs: number }

export type GuardState = {
  /** This node as it is configured now. */
  readonly self: Address
  /** False on a standalone node, which can neither call nor be called. */
  readonly hasPeerPort: boolean
  /** Includes the changes that are still being written. */
  readonly identity: StoredIdentity
  readonly phase: Phase
  /** The latest handshake with each node of another cluster. */
  readonly meetings: readonly Meeting[]
  readonly hasLeader: boolean
  readonly hasHadLeader: boolean
  /** When this node last met another cluster while its own had a leader. A non-voter forgets it with the leader. */
  readonly ranBesideAtMs: number | null
  /** Why this process counts as a copy; null if it does not. */
  readonly copyRefusal: string | null
  readonly recovery: RecoveryCheck
  readonly poll: FormerPoll
  /** Until when the first poll may delay the start; null once it no longer does. */
  readonly firstPollDueMs: number | null
  /** Until when an unused node waits at startup for calls from a cluster that counts it as a member. */
  readonly callsDueMs: number | null
  /** Until when it waits for such a cluster to elect a leader. */
  readonly electionDueMs: number | null
  /** Numbers the rounds of questions, so that late answers are recognized. */
  readonly lastRound: number
}

export type Transition = { readonly state: GuardState; readonly effects: readonly GuardEffect[] }

/** A transition in progress. Its state is a shallow copy, so the rules replace fields and never change their contents. */
export type Step = {
  readonly state: { -readonly [Field in keyof GuardState]: GuardState[Field] }
  readonly effects: GuardEffect[]
  readonly view: View
}
