// Tracks followers that have installed a snapshot but not yet reached the recent entries that compaction always
// keeps. Compaction waits for them; under load they would otherwise fall behind again and need another snapshot.
import type { Index, NodeId, PeerProgress } from '../core/index.js'
import type { Clock } from '../ports.js'
import { NON_VOTER_SILENCE_MS } from './limits.js'

/** This follower needs the log after `index`. */
export type LogHold = { readonly nodeId: NodeId; readonly index: Index }

export class CatchUpTracker {
  /** When each follower was last active. */
  readonly #activeMs = new Map<NodeId, number>()

  constructor(
    private readonly clock: Clock,
    private readonly isNonVoter: (nodeId: NodeId) => boolean,
  ) {}

  add(nodeId: NodeId): void {
    this.#activeMs.set(nodeId, this.clock.monotonicMs())
  }

  delete(nodeId: NodeId): void {
    this.#activeMs.delete(nodeId)
  }

  clear(): void {
    this.#activeMs.clear()
  }

  /**
   * Forgets the followers that have caught up, gone quiet or left, and returns the rest.
   * @param tailStart the index at which a follower counts as caught up
   */
  holds(progress: readonly PeerProgress[], tailStart: Index): LogHold[] {
    const holds: LogHold[] = []
    for (const [nodeId, activeMs] of this.#activeMs) {
      const peer = progress.find(candidate => candidate.nodeId === nodeId)
      if (peer?.active) this.add(nodeId)
      const silentMs = this.clock.monotonicMs() - activeMs
      const isAwaited = peer?.active || (this.isNonVoter(nodeId) && silentMs < NON_VOTER_SILENCE_MS)
      if (peer === undefined || !isAwaited || peer.match >= tailStart) this.delete(nodeId)
      else holds.push({ nodeId, index: peer.match })
    }
    return holds
  }
}
