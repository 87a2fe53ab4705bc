// The interfaces that the Raft driver depends on. Each has a real implementation and a fake in test/support, and both
// pass the same tests.
import type {
  Entry,
  HardState,
  Index,
  Membership,
  Message,
  NodeId,
  SnapshotMark,
  Term,
} from './core/index.js'

/** One atomic, durable write to the log. */
export type LogBatch = {
  readonly hardState: HardState
  /** Everything at entries[0].index and beyond is deleted in the same batch; empty = only the hard state. */
  readonly entries: readonly Entry[]
  /** False only when nothing but the commit index changed. */
  readonly sync: boolean
}

/** The verified contents of the log at startup. */
export type LoadedLog = {
  readonly hardState: HardState
  /** The last compacted entry; index 0 if the log was never compacted. */
  readonly compacted: { readonly index: Index; readonly term: Term; readonly timeMs: number }
  /** Contiguous from compacted.index + 1. */
  readonly entries: readonly Entry[]
}

/** The log on disk. Calls do not overlap, and any rejection is fatal to the process. */
export interface LogStore {
  /** Resolves once the batch is on disk (fsynced when `sync`). */
  append(batch: LogBatch): Promise<void>
  /** Deletes entries up to and including `mark.index`. The mark is written to disk before anything is deleted. */
  compact(mark: {
    readonly index: Index
    readonly term: Term
    readonly timeMs: number
  }): Promise<void>
  /** Entries from `first` to `last`, both included, with the same integrity checks as at startup. */
  read(first: Index, last: Index): Promise<Entry[]>
  close(): Promise<void>
}

export type PeerAddress = {
  readonly nodeId: NodeId
  readonly raftAddress: string
  /** Fallback addresses, tried in turn while the peer is unreachable. */
  readonly otherAddresses?: readonly string[]
  /** It has joined by invitation and was not started yet, so its silence is no fault. */
  readonly isAwaited?: boolean
}

export interface Transport {
  /** The peers to stay connected to. Called at startup and whenever the member list changes. */
  setPeers(peers: readonly PeerAddress[]): void
  /** Fire and forget; dropped when the peer is unreachable or its queue is full. Never throws. */
  send(to: NodeId, messages: readonly Message[]): void
  /** Like `send`, for non-Raft messages such as forwarded commands. Delivered at most once. */
  sendApplication(to: NodeId, frame: Uint8Array): void
  /** Set once before start. */
  handlers: TransportHandlers
  start(): Promise<void>
  close(): Promise<void>
}

export type TransportHandlers = {
  /** Messages of one peer, in the order it sent them on one connection. */
  readonly onMessages: (from: NodeId, messages: readonly Message[]) => void
  readonly onApplication: (from: NodeId, frame: Uint8Array) => void
  /** Called at intervals while a large frame from this peer is arriving. */
  readonly onReceiving?: (from: NodeId) => void
  /** `connected`: our messages can reach it. `disconnected`: the link to or from it broke. */
  readonly onPeer: (nodeId: NodeId, state: 'connected' | 'disconnected') => void
}

/** A committed entry to apply. On membership entries, `membership` is the resulting configuration. */
export type ApplyEntry = Entry & { readonly membership: Membership | null }

/** The replicated state. As a rule synchronous: it runs between two turns of the event loop. */
export interface StateMachine {
  /** The last applied entry and the membership at that point; index 0 for a new state. */
  readonly applied: SnapshotMark
  /**
   * Applies entries in order in one transaction with the applied index. Entries at or below `applied.index`
   * are skipped (replay after a crash). A throw or rejection stops the process.
   * @returns a promise if it cannot finish at once; Raft goes on meanwhile, but applies and installs nothing
   */
  apply(entries: readonly ApplyEntry[]): Promise<void> | undefined
  /** The last entry that was refused because it threw, which this node's own damage could have caused. */
  readonly failedIndex?: Index
  /**
   * A 32-byte hash of everything applied up to `index`. It is equal on two nodes only if they applied the same entries.
   * null if it is unknown, or if `index` has not been applied yet.
   */
  historyAt(index: Index): Uint8Array | null
  /** Highest applied index that survives a power failure. The log is never compacted past it. */
  durableIndex(): Index
  /** The corrections that commands have made to cluster time; absent if there are none. */
  readonly time?: StateTime
}

export type StateTime = {
  /** Cluster time = time of the entry + this. */
  readonly addedMs: number
  /** Entry time at which the clock was last set back; null = never. */
  readonly setBackMs: number | null
  /** The pauses of expiry, each with the entry time at which it ends. */
  readonly pauses?: readonly { readonly untilMs: number }[] | undefined
}

/**
 * Snapshot metadata. `mark` is the last entry it includes, with the membership at that point. The hash covers all of
 * the snapshot's bytes.
 */
export type SnapshotHeader = {
  readonly mark: SnapshotMark
  readonly bytes: number
  /** SHA-256, in hex. */
  readonly sha256: string
}

/** A snapshot of this node's state, readable in chunks. It does not change until `release`. */
export interface SnapshotSource {
  readonly header: SnapshotHeader
  /** Up to `bytes` from `offset`; fewer only at the end. */
  read(offset: number, bytes: number): Promise<Uint8Array>
  release(): void
}

/** An incoming snapshot. If its stream breaks, the next one continues from what was received. */
export interface SnapshotSink {
  /** Bytes received so far. */
  readonly received: number
  write(bytes: Uint8Array): Promise<void>
  /**
   * Verifies the complete snapshot against its header.
   * @throws a readable error, after discarding everything received
   */
  finish(): Promise<void>
  /** Called when the stream has ended; no more writes follow. */
  release(): Promise<void>
}

/** Snapshots of the state machine. A rejection from `install` or `installed` is fatal to the process. */
export interface SnapshotStore {
  /** Takes a snapshot of the current state, or reuses an earlier one at or after `leastIndex`. */
  take(leastIndex: Index): Promise<SnapshotSource>
  /** Only one snapshot is received at a time: starting on a different one discards what was received before. */
  receive(header: SnapshotHeader): Promise<SnapshotSink>
  /**
   * Atomically and durably replaces the state with the finished snapshot, so that `StateMachine.applied` equals its
   * mark. The caller then compacts the log to the mark and calls `installed`.
   */
  install(mark: SnapshotMark): Promise<void>
  /** Called once the log is compacted to the mark. */
  installed(): Promise<void>
}

/** A dedicated connection to a peer, separate from Raft messages. Frames arrive whole and in order, or it fails. */
export interface PeerStream {
  /** Has no backpressure: send only a few frames before waiting for the other side to respond. */
  send(frame: Uint8Array): void
  /** Next frame; one reader at a time. @throws when the stream broke, was closed, or nothing came for `timeoutMs` */
  receive(timeoutMs: number): Promise<Uint8Array>
  close(): void
}

/** Streams for snapshots have their own sockets, so that heartbeats never wait behind them. */
export interface SnapshotStreams {
  /** @throws when the peer cannot be reached */
  open(to: NodeId): Promise<PeerStream>
  /** Called with every stream that a peer opens. Set once before start. */
  onStream: (from: NodeId, stream: PeerStream) => void
}

export interface Clock {
  /** Monotonic milliseconds, for elapsed time. */
  monotonicMs(): number
  /** Time since boot, including suspend. Absent on systems that do not provide it. */
  uptimeMs?(): number
  /** Milliseconds since 1970. It is put into messages and entries, but Raft's safety never depends on it. */
  wallMs(): number
  /** Calls once after about `delayMs`; returns a function that cancels. */
  after(delayMs: number, callback: () => void): () => void
  /** Calls as soon as messages that have already arrived were handled (setImmediate). */
  soon(callback: () => void): void
}

/** Uniform in [0, 1). */
export type Random = () => number

export type { Log } from '../lib/index.js'
