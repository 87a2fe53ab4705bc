// Raft's public interface, implemented by raft-driver.ts.
import type { Index, MembershipChange, NodeId, RaftNodeStatus, Role, Term } from './core/index.js'
import type { SeenConflicts } from './history/history-watch.js'

export type RaftDriverOptions = {
  readonly nodeId: NodeId
  /** Length of one tick. Elapsed time is measured, not counted in timers. */
  readonly tickMs: number
  /**
   * A longer gap between two clock checks is a stall: messages that arrived meanwhile are handled before time
   * passes.
   */
  readonly stallTicksMax: number
  /** Entries applied at once, so that a turn stays below 10 ms. */
  readonly applyEntriesMax: number
  /** The log is cut when it has this many entries more than needed. */
  readonly compactEntries: number
  /** Entries kept below the cut for slow followers. */
  readonly tailEntries: number
  /** Bytes. A larger log no longer waits for a follower that receives a snapshot. */
  readonly logBytesMax: number
  /** A longer call to the log store counts as a stalled disk, and a leader hands over if others can lead. */
  readonly diskStallMs: number
}

export type RoleStatus = { readonly role: Role; readonly term: Term; readonly leaderId: NodeId }

/** Why a read or a change got no answer. Nothing happened. */
export class RaftError extends Error {
  override readonly name = 'RaftError'
  constructor(
    readonly code: 'no-leader' | 'deadline' | 'stopped' | 'overloaded' | 'change-refused',
    message: string,
  ) {
    super(message)
  }
}

export type RaftStatus = RaftNodeStatus & {
  /** Monotonic ms since this node last heard a leader (0 on the leader itself); null when never. */
  readonly leaderHeardMs: number | null
  /** Highest commit index heard from the leader; the own one on the leader itself. */
  readonly leaderCommit: Index
  /** Difference between the fastest and slowest known clock of a voter; only on the leader. */
  readonly clockSkewMs?: number
  /** The voters' clocks minus the cluster's time; null while fewer than a majority are known. Only on the leader. */
  readonly clocksAheadMs?: number | null
  /** Duration of the current call to the log store; 0 when there is none. */
  readonly diskWaitMs: number
  /** That call takes longer than allowed. */
  readonly diskStalled: boolean
  /** Nodes, including this one, whose disk was put back to an older copy, or whose history differs. */
  readonly conflicts?: SeenConflicts
}

/** What the gateway sees of Raft. Implemented by RaftDriver. */
export interface Raft {
  /**
   * Appends the command at the leader. 'accepted' is no promise: the command is done when it is applied, and
   * lost when a new leader overwrites it. The caller recognises its own command as it is applied, and proposes again.
   */
  propose(command: Uint8Array): 'accepted' | 'not-leader' | 'overloaded'
  /** Resolves when the change is applied here. @throws RaftError change-refused, no-leader, deadline */
  changeMembership(change: MembershipChange, deadlineMs: number): Promise<void>
  /**
   * The index a read must wait for. quorum: true = ReadIndex (thesis 6.4), false = the leader's own word. Shared by all
   * callers of one turn; retried across elections until `deadlineMs` (monotonic). @throws RaftError
   */
  readIndex(quorum: boolean, deadlineMs: number): Promise<Index>
  /** Resolves once `index` is applied here. @throws RaftError deadline, stopped */
  waitApplied(index: Index, deadlineMs: number): Promise<void>
  status(): RaftStatus
  /** Part of `status`, and costs nothing. */
  roleStatus(): RoleStatus
  /** The log's disk does not answer, so nothing new is applied here. */
  readonly diskStalled: boolean
  /** Called after role, term or leader changed. Returns a function that unsubscribes. */
  onStatus(listener: (status: RoleStatus) => void): () => void
  transferLeadership(target: NodeId): void
  sendApplication(to: NodeId, frame: Uint8Array): void
}
