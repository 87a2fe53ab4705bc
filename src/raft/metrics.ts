// Callbacks through which the Raft driver reports its metrics. All are optional.

/** A call to `…Seconds` or `…Entries` records one observation; a call to `…Total` counts one event. */
export type RaftMetrics = {
  /** From handing a batch to the log store until it was on disk. */
  readonly logWriteSeconds?: (seconds: number) => void
  /** The number of entries in one batch, which shows how well writes are grouped. */
  readonly logWriteEntries?: (entries: number) => void
  readonly applySeconds?: (seconds: number) => void
  readonly applyEntries?: (entries: number) => void
  /** This node heard of the leader of a new term. */
  readonly electionsTotal?: () => void
  /** How long it took to send a snapshot to a follower and have it installed. */
  readonly snapshotSentSeconds?: (seconds: number) => void
  /** A snapshot could not be sent, or was abandoned. */
  readonly snapshotsFailedTotal?: () => void
  /** This node installed a snapshot. */
  readonly snapshotsInstalledTotal?: () => void
  /** A call to the log store takes longer than allowed. */
  readonly diskStallsTotal?: () => void
  /** Another node's history differs from this one's, or this node has lost entries it had acknowledged. */
  readonly historyConflictsTotal?: () => void
  /** How late the timer of a tick fired. */
  readonly loopLagSeconds?: (seconds: number) => void
  /** How long the Raft thread was held up, which can cause an election. */
  readonly threadStallSeconds?: (seconds: number) => void
  /** How long the main thread or the whole process was stalled. */
  readonly loopStallSeconds?: (seconds: number) => void
}
