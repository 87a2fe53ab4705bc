// What a node's main loop (core-loop.ts) needs, and the events that it reports.
import type { Index, RaftNode, ReadState } from './core/index.js'
import type { RoleStatus } from './driver.js'
import type { RaftMetrics } from './metrics.js'
import type { ApplyEntry, Clock, Log, LogStore, Random, StateMachine, Transport } from './ports.js'
import type { SnapshotPorts } from './snapshots/snapshot-traffic.js'

export type CoreLoopDependencies = {
  readonly core: RaftNode
  readonly logStore: LogStore
  readonly transport: Transport
  readonly stateMachine: StateMachine
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly metrics: RaftMetrics
  /** If omitted, no snapshots are sent and only entries that every member has are compacted. */
  readonly snapshots?: SnapshotPorts
}

/** Called inside a turn, where a throw is fatal. */
export type CoreLoopEvents = {
  /** Called after messages and ticks are processed. Requests made to the core here are handled in the same turn. */
  readonly onTurn: () => void
  readonly onTime: (nowMs: number) => void
  readonly onRole: (role: RoleStatus) => void
  readonly onReadState: (readState: ReadState) => void
  readonly onEntry: (entry: ApplyEntry) => void
  readonly onApplied: (index: Index) => void
  readonly onTurnEnd: () => void
  /** The disk, the state machine or an assertion failed, and the loop has ended. Called once, outside any turn. */
  readonly onFailed: (error: Error) => void
}
