// Assembles the next disk write (`Write`) and tracks its completion. At most one write is in flight at a time.
import { assert } from '../../lib/index.js'
import type { Outbox } from './outbox.js'
import type { RaftLog } from './raft-log.js'
import type { HardState, NodeId, Term, Write } from './types.js'

export class Writes {
  #sequence = 0
  #inFlight: Write | null = null
  /** The term, vote and commit index in the most recent Write, which may not be on disk yet. */
  #lastHardState: HardState
  /** The term on disk. */
  durableTerm: Term
  /** The vote on disk. */
  durableVote: NodeId

  constructor(onDisk: HardState) {
    this.#lastHardState = onDisk
    this.durableTerm = onDisk.term
    this.durableVote = onDisk.vote
  }

  /**
   * Whether a new Write should start: none is in flight, and there is something to store or a message that waits for a
   * write. A changed commit index alone does not justify a write, since a node can learn it again from the leader.
   */
  isDue(
    vote: { readonly term: Term; readonly vote: NodeId },
    log: RaftLog,
    outbox: Outbox,
  ): boolean {
    if (this.#inFlight !== null) return false
    return (
      outbox.hasPromises || log.hasUnwritten || log.snapshot !== null || this.#voteChanged(vote)
    )
  }

  /** Returns the next Write and marks it as in flight, or returns null if none is due. */
  take(
    vote: { readonly term: Term; readonly vote: NodeId },
    log: RaftLog,
    outbox: Outbox,
  ): Write | null {
    if (!this.isDue(vote, log, outbox)) return null
    const entries = log.takeUnwritten()
    const mustSync = entries.length > 0 || log.snapshot !== null || this.#voteChanged(vote)
    this.#lastHardState = { term: vote.term, vote: vote.vote, commit: log.commit }
    this.#sequence++
    this.#inFlight = {
      sequence: this.#sequence,
      hardState: this.#lastHardState,
      entries,
      mustSync,
      snapshot: log.snapshot,
      messages: outbox.takePromises(),
    }
    return this.#inFlight
  }

  /** @throws AssertionError when `write` is not the one in flight */
  persisted(write: Write): void {
    assert(
      write.sequence === this.#inFlight?.sequence,
      `Write ${write.sequence} is the one in flight`,
    )
    this.#inFlight = null
    this.durableTerm = write.hardState.term
    this.durableVote = write.hardState.vote
  }

  #voteChanged(vote: { readonly term: Term; readonly vote: NodeId }): boolean {
    return vote.term !== this.#lastHardState.term || vote.vote !== this.#lastHardState.vote
  }
}
