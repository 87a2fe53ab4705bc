// The options of Raft.
import type { OptionSpec } from './option-table.js'

export const raftOptions = [
  {
    key: 'raft.heartbeat',
    type: 'duration',
    default: '50ms',
    min: 10,
    max: 10_000,
    help: "Interval between the leader's heartbeats. The default also suits nodes at distant sites",
  },
  {
    key: 'raft.election',
    type: 'duration',
    default: '400ms',
    min: 50,
    max: 60_000,
    help: 'Election timeout. A node starts an election when it has not heard from a leader for between one and two timeouts. The timeout doubles with each failed election, up to 16 times this value. Set it to at least eight heartbeat intervals',
  },
  {
    key: 'raft.priority',
    type: 'integer',
    default: 0,
    min: 0,
    help: 'Preference for this node as the leader. The leader transfers leadership to a healthy voter that has a higher priority. Any voter can still be elected. If the nodes share one configuration file, set the environment variable on each node instead',
  },
  {
    key: 'raft.uncommitted_bytes_max',
    type: 'bytes',
    default: '64MiB',
    min: 65_536,
    help: 'Maximum total size of the writes that are waiting for a quorum. Further writes are refused with 503',
  },
  {
    key: 'raft.compact_entries',
    type: 'integer',
    default: 50_000,
    min: 100,
    help: 'The Raft log is compacted when this many entries, or 32 MiB, can be removed',
  },
  {
    key: 'raft.tail_entries',
    type: 'integer',
    default: 10_000,
    min: 0,
    help: 'Number of Raft log entries retained for slow followers after a compaction. If the Raft log exceeds 32 MiB, at most a third of it is retained',
  },
  {
    key: 'raft.log_bytes_max',
    type: 'bytes',
    default: '256MiB',
    min: 1_048_576,
    help: 'Maximum size of the in-memory copy of the Raft log while a follower receives a snapshot',
  },
  {
    key: 'raft.disk_stall',
    type: 'duration',
    default: '1s',
    min: 100,
    max: 600_000,
    help: 'If a write to the Raft log takes longer than this, the node hands over leadership and fails /readyz until the disk responds',
  },
] as const satisfies readonly OptionSpec[]
