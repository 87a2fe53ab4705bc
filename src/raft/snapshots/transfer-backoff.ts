// Exponential backoff for failed snapshot transfers, so that a follower with a full disk is not retried constantly.
import type { NodeId } from '../core/index.js'
import { RETRY_MAX_MS, RETRY_MIN_MS } from './limits.js'

export class TransferBackoff {
  readonly #byPeer = new Map<NodeId, { readonly atMs: number; readonly delayMs: number }>()

  /** Records a failed transfer. @returns how long to wait before the next attempt, ms */
  failed(peer: NodeId, nowMs: number): number {
    const previousDelayMs = this.#byPeer.get(peer)?.delayMs
    const delayMs = Math.min(
      previousDelayMs === undefined ? RETRY_MIN_MS : 2 * previousDelayMs,
      RETRY_MAX_MS,
    )
    this.#byPeer.set(peer, { atMs: nowMs + delayMs, delayMs })
    return delayMs
  }

  isTooEarly(peer: NodeId, nowMs: number): boolean {
    return nowMs < (this.#byPeer.get(peer)?.atMs ?? 0)
  }

  /** Resets the peer's backoff. */
  forget(peer: NodeId): void {
    this.#byPeer.delete(peer)
  }

  clear(): void {
    this.#byPeer.clear()
  }
}
