// Tracks when this node last heard from a leader, and the indexes that the leader reported.
import type { Index, Message, NodeId, Term } from './core/index.js'

export class LeaderContact {
  #nodeId: NodeId = 0
  #term: Term = 0
  #heardMs: number | null = null
  #commit: Index = 0
  /** The highest commit index from this leader in this term. */
  #commitInTerm: Index = 0
  #compactable: Index = 0

  /** Ignores messages from older terms, and types that only followers and candidates send. */
  recordMessage(message: Message, nowMs: number): void {
    if (message.type !== 'append' && message.type !== 'heartbeat' && message.type !== 'snapshot')
      return
    if (message.term < this.#term) return
    if (message.term > this.#term) {
      this.#compactable = 0
      this.#commitInTerm = 0
    }
    this.#nodeId = message.from
    this.#term = message.term
    this.#heardMs = nowMs
    // A heartbeat's commit index never goes beyond the follower's log. For a follower that needs a snapshot, only the
    // snapshot's index shows how far behind it is.
    const commit = message.type === 'snapshot' ? message.snapshot.index : message.commit
    this.#commit = Math.max(this.#commit, commit)
    this.#commitInTerm = Math.max(this.#commitInTerm, commit)
    if (message.type === 'heartbeat') this.#compactable = message.compactable
  }

  /** The monotonic time at which a leader was last heard; null when never. */
  get heardMs(): number | null {
    return this.#heardMs
  }

  /** Monotonic ms since a leader was heard; null when never. */
  ageMs(nowMs: number): number | null {
    return this.#heardMs === null ? null : nowMs - this.#heardMs
  }

  /** Highest commit index heard from a leader. */
  get commit(): Index {
    return this.#commit
  }

  /** Highest commit index heard from this leader in this term; 0 when none. */
  commitOf(leaderId: NodeId, term: Term): Index {
    return this.#nodeId === leaderId && this.#term === term ? this.#commitInTerm : 0
  }

  /** The last entry that every member has, according to this leader; 0 when it has not said. */
  compactable(leaderId: NodeId, term: Term): Index {
    return this.#nodeId === leaderId && this.#term === term ? this.#compactable : 0
  }
}
