// Raft's public interface, implemented by raft-driver.ts.
import type { Log } from '../lib/index.js'
import type {
  Index,
  MembershipChange,
  NodeId,
  PeerProgress,
  RaftNodeStatus,
  Role,
  Term,
} from './core/index.js'
import type { SeenConflicts } from './disk-rollback/history-watch.js'

export type RaftDriverOptions = {
  readonly nodeId: NodeId
  /** Length of one tick. Ticks are derived from elapsed time, not from counting timer callbacks. */
  readonly tickMs: number
  readonly heartbeatMs: number
  /**
   * If more than this many ticks pass between two checks of the clock, the process has stalled. Queued messages are
   * then handled before any ticks.
   */
  readonly stallTicksMax: number
  /** The most entries applied at once, so that the event loop is blocked for less than 10 ms. */
  readonly applyEntriesMax: number
  /**
   * While this much is committed but not applied, the node accepts no more entries. The log is in memory, and cannot be
   * compacted beyond what is applied.
   */
  readonly unappliedBytesMax: number
  /** The log is compacted once this many entries can be dropped. */
  readonly compactEntries: number
  /** Entries retained after compaction for slow followers. */
  readonly tailEntries: number
  /** Above this log size, compaction no longer waits for followers that are receiving a snapshot. */
  readonly logBytesMax: number
  /**
   * A log store call that takes longer than this counts as a stalled disk, and a leader hands over if others can lead.
   */
  readonly diskStallMs: number
  /** A main thread that is silent for this long is stalled. Its node then neither campaigns nor stays the leader. */
  readonly mainStallMs: number
}

export type RoleStatus = { readonly role: Role; readonly term: Term; readonly leaderId: NodeId }

/** Why a read or membership change failed. A change that fails after being appended may still be applied. */
export class RaftError extends Error {
  override readonly name = 'RaftError'
  constructor(
    readonly code: 'no-leader' | 'deadline' | 'stopped' | 'overloaded' | 'change-refused',
    message: string,
  ) {
    super(message)
  }
}

export function notRunning(): RaftError {
  return new RaftError('stopped', 'this node is not running')
}

export function logFatalError(log: Log, error: Error): void {
  log.error(
    { err: error },
    'fatal error: this node cannot continue and has stopped acknowledging entries',
  )
}

/** What the leader knows about one member's log. */
export type MemberProgress = Omit<PeerProgress, 'waitTicks' | 'writeTicks'> & {
  /** How long the oldest entry that it lacks has waited for it; 0 if it has them all. */
  readonly waitMs: number
  /** About the longest time that it has recently needed to receive and store entries. */
  readonly writeMs: number
  /** It has reported that a write has taken too long even for a slow disk. */
  readonly isDiskStuck: boolean
  /** It has reported that it cannot serve clients, for example because it applies entries late. */
  readonly cannotServe: boolean
  /** It has reported that its main thread is stalled. It then also cannot serve. */
  readonly isStalled: boolean
}

export type RaftStatus = Omit<RaftNodeStatus, 'progress'> & {
  /** Leader only, sorted by id, self included; else empty. */
  readonly progress: readonly MemberProgress[]
  /** The time since a quorum last proved that this node had applied everything committed; null if none has. */
  readonly stateAgeMs: number | null
  /** The age of the newest commit index that a quorum has confirmed to this node, applied or not; null if none has. */
  readonly confirmationAgeMs: number | null
  /** How long the oldest entry that is known to be committed has waited to be applied here; 0 if none is waiting. */
  readonly applyWaitMs: number
  /** The age of the facts that come from the Raft thread. It is included in `leaderHeardMs`. */
  readonly copyAgeMs: number
  /** Monotonic ms since this node last heard from a leader; null if never. On the leader, 0 while a quorum responds. */
  readonly leaderHeardMs: number | null
  /** The leader that Raft follows, if it does not answer this node. `leaderId` is 0 then. */
  readonly silentLeaderId?: NodeId | undefined
  /**
   * The highest commit index heard from the leader; on the leader, its own commit index. On a follower it may be far
   * too low, because the commit index in a heartbeat is capped at what that follower is known to have stored. Use
   * `readIndex` to get the leader's real commit index.
   */
  readonly leaderCommit: Index
  /** Difference between the fastest and slowest known clock of a voter; only on the leader. */
  readonly clockSkewMs?: number | undefined
  /** How far the voters' clocks are ahead of cluster time; null until a majority are known. Only on the leader. */
  readonly clocksAheadMs?: number | null | undefined
  /** Duration of the current call to the log store; 0 when there is none. */
  readonly diskWaitMs: number
  /** The current log store call has exceeded `diskStallMs`. */
  readonly diskStalled: boolean
  /** The disk is stalled, and either is not known to be slow or has taken too long even for a slow disk. */
  readonly diskHung: boolean
  /** The disk has stalled repeatedly and has not recovered yet. Unlike `diskStalled`, it stays set between writes. */
  readonly diskSlow: boolean
  /** The median duration of recent synced writes to the log; null before the first. */
  readonly fsyncMs: number | null
  /** Nodes, possibly including this one, whose disk was rolled back or whose history differs. */
  readonly conflicts?: SeenConflicts | undefined
}

/** The part of Raft that request handling (the gateway) uses. Implemented by RaftDriver. */
export interface Raft {
  /** Resolves when the change is applied here. @throws RaftError change-refused, no-leader, deadline */
  changeMembership(change: MembershipChange, deadlineMs: number): Promise<void>
  /**
   * The index a read must wait for. With `quorum` it uses ReadIndex (Raft thesis, 6.4); otherwise the leader answers
   * without confirming its leadership. Callers in one event loop turn share a request, which is retried across
   * elections until `deadlineMs` (monotonic).
   * @throws RaftError
   */
  readIndex(quorum: boolean, deadlineMs: number): Promise<Index>
  /** Resolves once `index` is applied here. @throws RaftError deadline, stopped */
  waitApplied(index: Index, deadlineMs: number): Promise<void>
  /** Normally at most 50 ms old. A change of role, term or leader arrives at once. */
  status(): RaftStatus
  /** A cheap subset of `status`. */
  roleStatus(): RoleStatus
  /** The log's disk is stalled, so this node applies nothing new. */
  readonly diskStalled: boolean
  /**
   * This node's state may be wrong: a ledger rule threw an exception here, and no quorum has yet been confirmed to have
   * the same history as this node.
   */
  readonly isInDoubt: boolean
  /** Called after role, term or leader changed. Returns a function that unsubscribes. */
  onStatus(listener: (status: RoleStatus) => void): () => void
  /**
   * Declares that no leader has answered since `sinceMs` (monotonic), or with null, that one has answered again.
   * Meanwhile a node that does not lead reports that it has no leader. `readIndex` keeps asking.
   */
  setLeaderSilentSince(sinceMs: number | null): void
  /**
   * Supplies the check of whether this node can serve clients, which is then called a few times per second and must not
   * throw. The leader is told of a failure, so that it prefers other nodes as its successor.
   */
  setServingCheck(canServe: () => boolean): void
  transferLeadership(target: NodeId): void
  /**
   * On the leader, appends an empty entry unless the last one is younger than `maxAgeMs`. An idle cluster has no other
   * way to find out whose disk works.
   * @returns the last index of the log, which `status` then includes
   */
  probeDisks(maxAgeMs: number): Promise<Index>
  /** Sends a non-Raft message, such as forwarded commands, to a peer or to this node itself. It may be lost. */
  sendApplication(to: NodeId, frame: Uint8Array): void
}
