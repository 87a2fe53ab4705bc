// What the two halves of Raft say to each other. `RaftDriver` runs in the main thread, beside the state machine.
// `Replicator` runs in the Raft thread, with the core, the log and the peer links. Both read the same monotonic clock.
import type {
  Index,
  Membership,
  MembershipChange,
  NodeId,
  ReadState,
  SnapshotMark,
} from '../core/index.js'
import type { Forgotten } from '../disk-rollback/check-report.js'
import type { HistoryConflict } from '../disk-rollback/conflict.js'
import type { RaftStatus } from '../driver.js'
import type { ClockReading } from '../ledger-clock.js'
import type { StateMachine, StateTime } from '../ports.js'
import type { SnapshotsUnderWay } from '../snapshots/snapshot-traffic.js'
import { ownBytes } from './channel.js'

/** How often the main thread reports its progress, and gets the status in return. */
export const PROGRESS_EVERY_MS = 50

/** What the Raft thread knows about the state machine. All fields describe the same moment. */
export type StateCopy = {
  readonly applied: SnapshotMark
  /** The history hash at `applied`. */
  readonly history: Uint8Array | null
  readonly durableIndex: Index
  readonly failedIndex: Index
  readonly time: StateTime | undefined
}

export function stateCopyOf(stateMachine: StateMachine): StateCopy {
  const { applied, failedIndex = 0, time } = stateMachine
  const history = stateMachine.historyAt(applied.index)
  const durableIndex = stateMachine.durableIndex()
  return { applied, history: history && ownBytes(history), durableIndex, failedIndex, time }
}

/** The main thread's report, which is also its sign of life. */
export type Progress = {
  readonly state: StateCopy
  /** The last of the entries from the Raft thread that is applied. After a snapshot, the state is further. */
  readonly acknowledged: Index
  readonly canServe: boolean
  /** The nodes that are meant never to vote. Raft cannot tell them from learners that are about to become voters. */
  readonly nonVoterIds: readonly NodeId[]
}

/** The part of the status that the Raft thread knows. The main thread measures the age of its state itself. */
export type ReplicatorStatus = Omit<RaftStatus, MeasuredInMainThread>
type MeasuredInMainThread = 'stateAgeMs' | 'confirmationAgeMs' | 'applyWaitMs' | 'copyAgeMs'

/** What the main thread knows about the Raft thread. */
export type StatusCopy = {
  /** When the copy was made, by the monotonic clock and by the wall clock. */
  readonly atMs: number
  readonly atWallMs: number
  readonly status: ReplicatorStatus
  /** Cluster time, without the corrections that commands have made to it. */
  readonly stampMs: number
  /** The corrections that the Raft thread knew of. */
  readonly addedMs: number
  /** null unless this node leads and can issue timestamps. */
  readonly clockReading: ClockReading | null
  /** A majority has confirmed this node's history up to this index. */
  readonly confirmedIndex: Index
  readonly snapshots: SnapshotsUnderWay
}

/** Committed entries in the encoding of the log, and the membership after each membership entry among them. */
export type EntryBatch = {
  /** One character for each byte. A string crosses between threads in a third of the time that a buffer takes. */
  readonly latin1: string
  readonly memberships: readonly Membership[]
}

/** What `Replicator` serves. */
export type ToReplicator = {
  start(): void
  /** The Raft thread answers with `status`. */
  progress(progress: Progress): void
  /** A frame for this node itself is handled like one from a peer. */
  sendFrame(to: NodeId, frame: Uint8Array): void
  /** The Raft thread answers with `readState`. */
  requestReadIndex(context: number, quorum: boolean): void
  /** Resolves when the main thread has applied the change. */
  changeMembership(change: MembershipChange, deadlineMs: number): Promise<void>
  transferLeadership(target: NodeId): void
  probeDisks(maxAgeMs: number): Index
  retire(): void
  /** The state shows that this node's disk was rolled back. */
  progressLost(forgot: Forgotten): void
  /** The state machine has failed, so nothing more may be acknowledged. */
  halt(): void
  /** Resolves when the current write has finished and the log store is closed. */
  stop(): Promise<void>
}

/** What `RaftDriver` serves. */
export type ToDriver = {
  entries(batch: EntryBatch): void
  status(copy: StatusCopy): void
  readState(readState: ReadState): void
  /** A message from a node that is not for Raft itself. */
  frame(from: NodeId, frame: Uint8Array): void
  snapshotInstalled(index: Index): void
  historyAt(index: Index): Uint8Array | null
  /** The Raft thread has stopped taking part in its cluster. */
  withdrawn(conflict: HistoryConflict): void
  /** The Raft thread has logged a fatal error, and acknowledges nothing more. */
  failed(error: Error): void
}
