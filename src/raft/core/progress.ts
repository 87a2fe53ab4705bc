// The leader's view of one follower's log, and the flow control for that follower. Modelled on etcd-io/raft's tracker.
import { Inflights, type InflightsOptions } from './inflights.js'
import type { PeerProgress } from './options.js'
import type { Index, NodeId } from './types.js'

/**
 * probe: the last index at which the logs agree is unknown, and the leader searches for it one append at a time.
 * replicate: that index is known, and appends are pipelined without waiting for responses, up to the window's size.
 * snapshot: the follower needs entries that were compacted, and gets no appends until a snapshot has reached it.
 */
export type ProgressState = 'probe' | 'replicate' | 'snapshot'

/**
 * No commit waits for a learner, so it gets a small window. This limits what piles up in the leader's socket when the
 * learner freezes, and how long pings wait behind entries: 16 MiB would occupy a 2 Mbit/s link for over a minute.
 */
const LEARNER_INFLIGHT_BYTES_MAX = 1 << 20

/** Each write forgets a quarter of the longest earlier one, so that one quick write does not make a disk look fast. */
const WRITE_TIME_DECAY = 0.75

export class Progress {
  state: ProgressState = 'probe'
  /** The highest index known to be on the follower's disk. Invariant: match < next. */
  match: Index = 0
  /** First index to send next. */
  next: Index
  /** Index of the snapshot on its way, in state snapshot. */
  pendingSnapshot: Index = 0
  /** How many quorum checks the leader has made since this follower last responded. */
  silentChecks: number
  /** Its connection has closed, and it has not responded since. */
  disconnected = false
  /** No append is sent until a response arrives, because a probe is in flight or the window is full. */
  paused = false
  /** An append must be sent even if it carries no entries. */
  appendDue = false
  /** The highest index that a request on the follower is known to wait for. */
  awaitedIndex: Index = 0
  /** Last ReadIndex round it answered in this term. */
  round = 0
  /** How long the oldest entry that it lacks has waited for it; 0 if it has them all. */
  waitTicks = 0
  /** How long it has lacked entries without storing any, not counting the time in which it did not respond. */
  currentWriteTicks = 0
  /** About the longest time that it has recently needed to receive and store entries. */
  writeTicks = 0
  readonly inflights: Inflights
  /** The highest commit index sent so far. It avoids empty appends that would only repeat that index. */
  #sentCommit: Index = 0

  constructor(
    readonly nodeId: NodeId,
    window: InflightsOptions,
    start: { readonly next: Index; readonly active: boolean },
    public learner: boolean,
  ) {
    this.inflights = new Inflights(window)
    this.next = start.next
    this.silentChecks = start.active ? 0 : Number.POSITIVE_INFINITY
  }

  /** Whether the follower has responded since the quorum check before last: within one to two election timeouts. */
  get recentlyActive(): boolean {
    return this.silentChecks <= 1
  }

  markActive(): void {
    this.silentChecks = 0
    this.disconnected = false
  }

  /** @param oldestTicks the age of the oldest entry that it lacks; null if it has them all */
  tick(oldestTicks: number | null): void {
    // Entries have not waited for a new member before it was added.
    this.waitTicks = Math.min(oldestTicks ?? 0, this.waitTicks + 1)
    const isWriting = oldestTicks !== null && this.recentlyActive
    this.currentWriteTicks = isWriting ? this.currentWriteTicks + 1 : 0
  }

  /** Whether appends may not be sent now. */
  get blocked(): boolean {
    return this.state === 'snapshot' || this.paused
  }

  get isWindowFull(): boolean {
    const { full, bytes } = this.inflights
    return full || (this.learner && bytes >= LEARNER_INFLIGHT_BYTES_MAX)
  }

  becomeProbe(): void {
    const after = this.state === 'snapshot' ? this.pendingSnapshot : 0
    this.#enter('probe')
    this.next = Math.max(this.match, after) + 1
    this.#forgetSentCommit()
  }

  becomeReplicate(): void {
    this.#enter('replicate')
    this.next = this.match + 1
  }

  becomeSnapshot(index: Index): void {
    this.#enter('snapshot')
    this.pendingSnapshot = index
    this.next = index + 1
    this.#sentCommit = index
  }

  /** After a failed transfer, probing restarts from `match`, but only once the follower responds again. */
  snapshotFailed(): void {
    this.pendingSnapshot = 0
    this.becomeProbe()
    this.paused = true
  }

  /** Records that the follower has stored all entries up to `index`. @returns false if that was already known */
  acknowledge(index: Index): boolean {
    if (index <= this.match) return false
    this.match = index
    this.writeTicks = Math.max(this.currentWriteTicks, this.writeTicks * WRITE_TIME_DECAY)
    this.currentWriteTicks = 0
    this.next = Math.max(this.next, index + 1)
    this.paused = false
    return true
  }

  /**
   * Records that the follower rejected an append whose previous entry was `rejectedIndex`. `hintIndex` is the highest
   * index at which the logs may agree.
   * @returns false if the response is stale
   */
  reject(rejectedIndex: Index, hintIndex: Index): boolean {
    if (this.state === 'replicate') {
      if (rejectedIndex <= this.match) return false
      this.becomeProbe()
      return true
    }
    if (this.next - 1 !== rejectedIndex) return false
    this.next = Math.max(Math.min(rejectedIndex, hintIndex + 1), this.match + 1)
    this.#forgetSentCommit()
    this.paused = false
    return true
  }

  /**
   * An append was sent. While replicating, `next` moves ahead without waiting for the response, so that appends are
   * pipelined. A probe leaves it alone, because the follower may well reject the probe.
   */
  sent(entryCount: number, bytes: number, commit: Index): void {
    this.#sentCommit = commit
    if (this.state === 'replicate') {
      if (entryCount > 0) {
        this.next += entryCount
        this.inflights.add(this.next - 1, bytes)
      }
      this.paused = this.isWindowFull
    } else if (entryCount > 0) {
      this.paused = true
    }
  }

  /** Whether sending `commit` could advance the follower's commit index. */
  canAdvanceCommit(commit: Index): boolean {
    return commit > this.#sentCommit && this.#sentCommit < this.next - 1
  }

  /** Whether the follower has been sent a commit index that includes this index. */
  wasToldCommitted(index: Index): boolean {
    return this.#sentCommit >= index
  }

  /** A copy of the figures that the node's status shows. */
  report(): PeerProgress {
    const { nodeId, state, match, next, learner, recentlyActive: active } = this
    const { messageCount: inflightMessages, bytes: inflightBytes } = this.inflights
    const { waitTicks, writeTicks } = this
    return {
      nodeId,
      state,
      match,
      next,
      learner,
      active,
      inflightMessages,
      inflightBytes,
      waitTicks,
      writeTicks,
    }
  }

  #enter(state: ProgressState): void {
    this.state = state
    this.paused = false
    this.pendingSnapshot = 0
    this.inflights.clear()
  }

  #forgetSentCommit(): void {
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1)
  }
}
