// Tracks followers that have installed a snapshot but not yet reached the recent entries that compaction always
// keeps. Compaction waits for them; under load they would otherwise fall behind again and need another snapshot.
import type { Index, NodeId, PeerProgress } from '../core/index.js'

export class CatchUpTracker {
  readonly #peers = new Set<NodeId>()

  add(nodeId: NodeId): void {
    this.#peers.add(nodeId)
  }

  clear(): void {
    this.#peers.clear()
  }

  /**
   * Forgets the followers that have caught up, gone quiet or left, and returns the lowest match index among the rest;
   * null if there are none.
   * @param tailStart the index at which a follower counts as caught up
   */
  lowestMatch(progress: readonly PeerProgress[], tailStart: Index): Index | null {
    for (const nodeId of this.#peers) {
      const peer = progress.find(candidate => candidate.nodeId === nodeId)
      if (peer === undefined || !peer.active || peer.match >= tailStart) this.#peers.delete(nodeId)
    }
    const matches = progress.filter(peer => this.#peers.has(peer.nodeId)).map(peer => peer.match)
    return matches.length === 0 ? null : Math.min(...matches)
  }
}
