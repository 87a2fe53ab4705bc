// What a node's main loop (core-loop.ts) needs, and the events that it reports.
import type { EntryBatch, StateCopy } from './channel/messages.js'
import type { Index, RaftNode, ReadState } from './core/index.js'
import type { RaftMetrics } from './metrics.js'
import type { ApplyEntry, Clock, Log, LogStore, Random, Transport } from './ports.js'
import type { SnapshotPorts } from './snapshots/snapshot-traffic.js'

export type CoreLoopDependencies = {
  readonly core: RaftNode
  readonly logStore: LogStore
  readonly transport: Transport
  /** The main thread's latest report of the state machine. */
  readonly state: () => StateCopy
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly metrics: RaftMetrics
  /** True on a standalone node, whose main thread reports the stalls of the one thread that both halves share. */
  readonly sharesMainThread: boolean
  /** If omitted, no snapshots are sent and only entries that every member has are compacted. */
  readonly snapshots?: SnapshotPorts
}

/** Called inside a turn, where a throw is fatal. */
export type CoreLoopEvents = {
  /** Called after messages and ticks are processed. Requests made to the core here are handled in the same turn. */
  readonly onTurn: () => void
  /** Called for each tick, before the core gets it. */
  readonly onTick: () => void
  readonly isMainThreadStalled: () => boolean
  readonly onTime: (nowMs: number) => void
  /** The role, the term or the leader has changed. */
  readonly onRole: () => void
  readonly onReadState: (readState: ReadState) => void
  /** The main thread must apply these entries. */
  readonly onCommitted: (batch: EntryBatch) => void
  /** The main thread has applied this entry. */
  readonly onEntry: (entry: ApplyEntry) => void
  /** A snapshot has replaced the state and the log. */
  readonly onInstalled: (index: Index) => void
  readonly onTurnEnd: () => void
  /** The disk, the state machine or an assertion failed, and the loop has ended. Called once, outside any turn. */
  readonly onFailed: (error: Error) => void
}
