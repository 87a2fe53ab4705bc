// The interface that the HTTP API uses to submit a command, or to wait until a read may be served by this node.
import type {
  ActionLink,
  Command,
  IdempotencyKey,
  Origin,
  Outcome,
  Principal,
} from '../ledger/index.js'
import type { CertificateEnd, LogProgress } from '../lib/index.js'
import type { PeerLinkHealth } from '../raft/index.js'
import type { ForeignNode, RefusedCopy } from '../split-brain/index.js'

/**
 * `linearizable`: the leader confirms its commit index with a quorum first.
 * `weak`: the leader's commit index is used without that confirmation.
 * `none`: this node's state is read as it is.
 */
export type ReadLevel = 'linearizable' | 'weak' | 'none'

export type SubmitContext = {
  /** The caller, as recorded in history. */
  readonly origin: Origin
  /** The signed-in caller, checked again when the command is applied. */
  readonly principal?: Principal | null
  readonly idempotency: IdempotencyKey | null
  /** Joins the command to the action of earlier commands. */
  readonly action?: ActionLink | undefined
  /** Minimum command version for the request. Defaults to the version that introduced the command. */
  readonly version?: number
  /**
   * How many of this caller's commands of this type may hit a bug in a ledger rule before this node refuses further
   * ones for a while. Defaults to 1.
   */
  readonly failuresMax?: number
  /** How long the caller waits for an outcome, from now. */
  readonly timeoutMs: number
}

export type ReadContext = {
  readonly level: ReadLevel
  /** For level `none`: refuse if the last contact with a leader is older than this. null accepts any age. */
  readonly freshnessMs: number | null
  /** Wait until this revision is applied here; 0 = no wait. */
  readonly minRevision: number
  readonly timeoutMs: number
}

/**
 * A request failed without an outcome. `known` means it had no effect and never will. `unknown` means it may still be
 * applied, so retry with the same idempotency key.
 */
export class GatewayError extends Error {
  override readonly name = 'GatewayError'
  constructor(
    readonly code:
      | 'no-leader'
      | 'timeout'
      | 'overloaded'
      /** The leader's release does not know this command. */
      | 'not-understood'
      /** Some member's release may not know this command. */
      | 'version-gate'
      /** This node's disk is stalled and it is not the leader. */
      | 'disk-stalled'
      /** The same caller's last command of this type hit a bug in a ledger rule. */
      | 'recently-failed'
      | 'stopping'
      /** The last contact with a leader is older than the read's `freshnessMs`. */
      | 'too-stale'
      /** This node has not been added to a cluster yet. */
      | 'waiting'
      | 'removed'
      /** This node's state differs from the majority's. */
      | 'diverged',
    readonly outcome: 'known' | 'unknown',
    message: string,
  ) {
    super(message)
  }
}

/** Why this node refuses requests; null if it accepts them. */
export type Availability = null | 'waiting' | 'removed' | 'diverged' | 'stopping'

/** What the leader knows of the members and their clocks. */
export type LeaderView = {
  readonly leaderId: number
  readonly term: number
  readonly lastIndex: number
  readonly voters: readonly number[]
  /** Not empty while a joint change is under way. */
  readonly votersOutgoing: readonly number[]
  readonly learners: readonly number[]
  readonly progress: readonly (LogProgress & {
    readonly state: 'probe' | 'replicate' | 'snapshot'
  })[]
  /** How far the voters' clocks are ahead of the cluster's time; null until a majority of their clocks is known. */
  readonly clocksAheadMs: number | null
}

export type LeaderViewOptions = {
  /** Has the leader append an empty entry first, so that later views show who has stored the entry at `lastIndex`. */
  readonly probesDisks?: boolean
}

/** Information about a node's machine. Unknown fields are null. */
export type MachineFacts = {
  readonly name: string | null
  /** Usage of the disk that holds the data directory. */
  readonly diskUsedBytes: number | null
  readonly diskTotalBytes: number | null
  /** How much the node can still write to that disk and keep room to copy its state. */
  readonly diskRoomBytes?: number
  /** When the first of its certificates expires. Absent without TLS. */
  readonly certificateEndMs?: number
  /** The node has checked its own state, and found damage. */
  readonly isStateDamaged?: true
  /** Its state differs from the majority's, so it refuses all requests. */
  readonly hasDiverged?: true
  /** The foreign nodes that it has encountered in the last few seconds. */
  readonly foreignNodes?: readonly ForeignNode[]
  /**
   * The address at which a restored or recovered node could not reach itself. Only the sole member of a cluster has
   * this field, so it is never sent to another node.
   */
  readonly unconfirmedAddress?: string
  /** Duplicate processes with a member's id that it has recently refused. */
  readonly copies?: readonly RefusedCopy[]
  /** The options that control sign-in, each with its value or a digest of it. */
  readonly signIn?: readonly (readonly [key: string, value: string])[]
  /** How long it retains idempotency keys. Present only if its `idempotency.keys_max` shortens that time. */
  readonly keyLifeMs?: number
  /** Since when its `upgrade.hold` option has been holding back an upgrade. */
  readonly heldSinceMs?: number
  /** From a leader: the members that need a snapshot which their older program cannot open. */
  readonly tooOldIds?: readonly number[]
  /** When each of its certificate files expires. */
  readonly certificateEnds?: readonly CertificateEnd[]
  /** The addresses in `dns.listen` that it cannot bind yet, each with the system's error code. */
  readonly dnsWaiting?: readonly (readonly [address: string, code: string])[]
  /** Whether its disk is persistently slow. */
  readonly diskSlow?: boolean
  /** How long its recent log syncs took. Absent before the first one. */
  readonly fsyncMs?: number
  /** Its `raft.priority`. */
  readonly priority?: number
  /** Whether it can answer requests in time, whatever the state of the other nodes. False while it stops. */
  readonly canServe?: boolean
  /** Its connections with each of its peers. */
  readonly links?: readonly PeerLinkHealth[]
  /** How many state comparisons in a row have not finished for it. */
  readonly comparisonFailures?: number
  /** A state comparison has found a break in the hash chain of its history. */
  readonly isHistoryDamaged?: true
}

/** `clockAheadMs` is the node's clock minus the requesting node's clock. */
export type NodeFacts = MachineFacts & { readonly clockAheadMs: number }

/** The part of the gateway that the HTTP API uses. */
export interface GatewayView {
  /** @throws GatewayError */
  submit(command: Command, context: SubmitContext): Promise<Outcome>
  /**
   * Resolves when local state is fresh enough to serve the read. Read the state before the next await.
   * @returns the applied revision
   * @throws GatewayError
   */
  read(context: ReadContext): Promise<number>
  /**
   * Asks the leader what it knows of the members. The result is at most one round trip old.
   * @throws GatewayError no-leader, overloaded, stopping
   */
  leaderView(timeoutMs: number, options?: LeaderViewOptions): Promise<LeaderView>
  /** This node's connections with its peers. Absent if the transport does not track them. */
  readonly peerLinks?: (() => readonly PeerLinkHealth[]) | undefined
  /** Returns the facts of the nodes that answer in time. */
  memberFacts(
    nodeIds: readonly number[],
    timeoutMs: number,
  ): Promise<ReadonlyMap<number, NodeFacts>>
}
