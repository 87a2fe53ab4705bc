// Keeps leadership from returning again and again to a node that cannot hold it.
//
// Every node keeps this record, not only the leader. Suppose that node 1 is preferred, but crashes whenever it leads.
// Each transfer to it succeeds, and nodes 2 and 3 may win the following elections in turn. Both saw every failure as
// followers, so the delay grows whichever of them leads.

const MINUTE_MS = 60_000
const HOUR_MS = 60 * MINUTE_MS

const FIRST_DELAY_MS = MINUTE_MS
const DELAY_FACTOR = 4
const DELAY_MS_MAX = 4 * HOUR_MS
/** A node that has led for this long has proved stable, and its earlier failures are forgotten. */
const PROVEN_AFTER_MS = HOUR_MS
const FORGOTTEN_AFTER_MS = 24 * HOUR_MS

type Failure = { readonly atMs: number; readonly delayMs: number }

/** All times are monotonic. */
export class LeadershipBackoff {
  readonly #lastFailures = new Map<number, Failure>()
  #leader: { readonly nodeId: number; readonly sinceMs: number } | null = null

  /**
   * Counts a change of leader against the previous leader. A follower cannot tell a deliberate transfer from one that a
   * stalled disk caused, so both count.
   * @param nodeId 0 if no leader is known, which may be the fault of this node and counts against nobody
   */
  noteLeader(nodeId: number, nowMs: number): void {
    const previous = this.#leader
    if (nodeId === 0 || nodeId === previous?.nodeId) return
    this.#leader = { nodeId, sinceMs: nowMs }
    if (previous === null) return
    if (nowMs - previous.sinceMs >= PROVEN_AFTER_MS) this.#lastFailures.delete(previous.nodeId)
    this.noteFailure(previous.nodeId, nowMs)
  }

  noteFailure(nodeId: number, nowMs: number): void {
    const last = this.#lastFailures.get(nodeId)
    // A burst of elections is one incident, and must not exclude a node for hours.
    if (last !== undefined && nowMs - last.atMs < FIRST_DELAY_MS) return
    const isRepeated = last !== undefined && nowMs - last.atMs < FORGOTTEN_AFTER_MS
    const delayMs = isRepeated ? last.delayMs * DELAY_FACTOR : FIRST_DELAY_MS
    this.#lastFailures.set(nodeId, { atMs: nowMs, delayMs: Math.min(delayMs, DELAY_MS_MAX) })
  }

  /** How much longer the node's priority is ignored. */
  remainingMs(nodeId: number, nowMs: number): number {
    const last = this.#lastFailures.get(nodeId)
    return last === undefined ? 0 : Math.max(0, last.atMs + last.delayMs - nowMs)
  }

  /** Whether the node is backed off after more than one failure. A single one is usually a planned restart. */
  isUnstable(nodeId: number, nowMs: number): boolean {
    const delayMs = this.#lastFailures.get(nodeId)?.delayMs ?? 0
    return delayMs > FIRST_DELAY_MS && this.remainingMs(nodeId, nowMs) > 0
  }
}
