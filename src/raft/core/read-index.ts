// Tracks pending ReadIndex requests (Raft thesis 6.4). On the leader they wait for a quorum to acknowledge a round of
// heartbeats, and on a follower they wait for the leader's response.
import type { Index, NodeId } from './types.js'

/** `from` is the requesting node, which may be the leader itself, and `context` is that node's request id. */
export type WaitingRead = { readonly from: NodeId; readonly context: number }

type Round = {
  readonly number: number
  /** The commit index when the round began. */
  readonly index: Index
  readonly reads: readonly WaitingRead[]
}

/**
 * The reads that wait on the leader. One round of heartbeats serves all reads that arrived before it began, and later
 * reads are queued for the next round. Once a quorum acknowledges a round, no newer leader can have existed when the
 * round began, so the commit index of that moment is the read index of its reads.
 */
export class ReadRounds {
  #queued: WaitingRead[] = []
  /** The rounds in progress, oldest first. */
  #rounds: Round[] = []
  #lastNumber = 0

  get waitingCount(): number {
    return this.#rounds.reduce((count, { reads }) => count + reads.length, this.#queued.length)
  }

  get hasQueued(): boolean {
    return this.#queued.length > 0
  }

  /** The number of the newest round in progress, which heartbeats carry; 0 if there is none. */
  get round(): number {
    return this.#rounds.at(-1)?.number ?? 0
  }

  add(read: WaitingRead): void {
    this.#queued.push(read)
  }

  begin(commit: Index): void {
    this.#rounds.push({ number: ++this.#lastNumber, index: commit, reads: this.#queued })
    this.#queued = []
  }

  /**
   * Removes and returns the rounds up to `answered`, the newest one that a quorum has acknowledged. That confirms the
   * earlier rounds too, even if the responses to them were lost.
   */
  finish(answered: number): readonly Round[] {
    return this.#rounds.splice(0, this.#rounds.findLastIndex(round => round.number <= answered) + 1)
  }

  /** Removes and returns all reads, so that a node that is no longer the leader can refuse them. */
  drop(): readonly WaitingRead[] {
    const reads = [...this.#rounds.flatMap(round => round.reads), ...this.#queued]
    this.#rounds = []
    this.#queued = []
    return reads
  }
}

/**
 * The ids ("contexts") of the reads that a follower has forwarded to its leader. A response may be lost, so a read
 * expires at the second call of `sweep` after it was added.
 */
export class ForwardedReads {
  #recent = new Set<number>()
  #old = new Set<number>()

  get count(): number {
    return this.#recent.size + this.#old.size
  }

  add(context: number): void {
    this.#recent.add(context)
  }

  /** @returns whether the read was still awaited */
  answered(context: number): boolean {
    return this.#recent.delete(context) || this.#old.delete(context)
  }

  /** Expires the reads that were added before the previous sweep. @returns their contexts */
  sweep(): readonly number[] {
    if (this.count === 0) return []
    const overdue = [...this.#old]
    this.#old = this.#recent
    this.#recent = new Set()
    return overdue
  }

  /** Removes all reads. @returns their contexts */
  drop(): readonly number[] {
    if (this.count === 0) return []
    const contexts = [...this.#old, ...this.#recent]
    this.#old = new Set()
    this.#recent = new Set()
    return contexts
  }
}
