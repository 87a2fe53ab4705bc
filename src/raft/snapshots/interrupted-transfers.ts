// Keeps the snapshots of interrupted transfers, so that the transfers can resume.
//
// A follower can resume only if it is offered the very same bytes again. The store's cache cannot promise that: it is
// short-lived, and a backup replaces it. For example, if the link breaks after 15 of 35 MB and a backup runs before it
// returns, the follower would be offered the backup's snapshot, and would discard its 15 MB.
import type { Index, NodeId } from '../core/index.js'
import type { Clock, SnapshotSource } from '../ports.js'
import type { LogHold } from './catch-up-tracker.js'
import { INTERRUPTED_MAX, NON_VOTER_SILENCE_MS, RESUME_WITHIN_MS } from './limits.js'

type Kept = {
  readonly source: SnapshotSource
  readonly sinceMs: number
  readonly cancelExpiry: () => void
}

export class InterruptedTransfers {
  readonly #clock: Clock
  readonly #isNonVoter: (nodeId: NodeId) => boolean
  /** Ordered from the oldest interruption to the newest. */
  readonly #byPeer = new Map<NodeId, Kept>()

  constructor(clock: Clock, isNonVoter: (nodeId: NodeId) => boolean) {
    this.#isNonVoter = isNonVoter
    this.#clock = clock
  }

  /** Takes over the duty to release `source`. */
  keep(peer: NodeId, source: SnapshotSource): void {
    const cancelExpiry = this.#clock.after(RESUME_WITHIN_MS, () => this.#release(peer))
    this.#byPeer.set(peer, { source, sinceMs: this.#clock.monotonicMs(), cancelExpiry })
    if (this.#byPeer.size <= INTERRUPTED_MAX) return
    const peers = [...this.#byPeer.keys()]
    this.#release(peers.find(this.#isNonVoter) ?? (peers[0] as NodeId))
  }

  /** The non-voters whose transfer broke so recently that the log is still kept for them. */
  holds(): LogHold[] {
    const earliestMs = this.#clock.monotonicMs() - NON_VOTER_SILENCE_MS
    return [...this.#byPeer]
      .filter(([nodeId, { sinceMs }]) => sinceMs > earliestMs && this.#isNonVoter(nodeId))
      .map(([nodeId, { source }]) => ({ nodeId, index: source.header.mark.index }))
  }

  /** Returns the snapshot that was kept for this peer, if any. The caller must release it or keep it again. */
  take(peer: NodeId): SnapshotSource | null {
    const kept = this.#byPeer.get(peer)
    this.#byPeer.delete(peer)
    kept?.cancelExpiry()
    return kept?.source ?? null
  }

  /**
   * Releases the snapshots that the log no longer reaches. A follower that installs a snapshot at index 100 needs
   * entry 101 next, so once the log is compacted up to 101 it would need a second snapshot straight away. Compaction
   * does not wait long for an interrupted transfer, because the log is in memory and the follower may never return.
   */
  releaseOlderThan(compactedIndex: Index): void {
    for (const [peer, { source }] of this.#byPeer) {
      if (source.header.mark.index < compactedIndex) this.#release(peer)
    }
  }

  releaseAll(): void {
    for (const peer of this.#byPeer.keys()) this.#release(peer)
  }

  #release(peer: NodeId): void {
    this.take(peer)?.release()
  }
}
