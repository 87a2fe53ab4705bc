// Holds a peer's history report until the main thread has supplied the hash to compare it with.
//
// Only the report of a peer that is behind has to wait. The hash at this node's own applied index is known here, and a
// peer that is ahead makes the comparison itself. A stalled node soon has no peer behind it, so it keeps its links.
import type { Index, NodeId } from '../core/index.js'
import type { ConfirmationDependencies } from './confirmation.js'
import type { HistoryReport } from './report.js'

export type ReportQueueDependencies = Pick<ConfirmationDependencies, 'withHistoryAt'> & {
  readonly appliedIndex: () => Index
  /** @param ours this node's history hash at the report's index; null if it is unknown or not applied yet */
  readonly onReport: (from: NodeId, report: HistoryReport, ours: Uint8Array | null) => void
}

/** `current` waits for its hash, and is null if it was superseded. `next` is the newest report that came since. */
type Waiting = { current: HistoryReport | null; next: HistoryReport | null }

export class ReportQueue {
  readonly #dependencies: ReportQueueDependencies
  /** Each peer has at most one question in the channel, however long the main thread is stalled. */
  readonly #waiting = new Map<NodeId, Waiting>()

  constructor(dependencies: ReportQueueDependencies) {
    this.#dependencies = dependencies
  }

  add(from: NodeId, report: HistoryReport): void {
    const { appliedIndex, withHistoryAt, onReport } = this.#dependencies
    const { index } = report.applied
    if (index >= appliedIndex()) {
      this.discard(from)
      withHistoryAt(index, ours => onReport(from, report, ours))
      return
    }
    const earlier = this.#waiting.get(from)
    if (earlier !== undefined) {
      earlier.next = report
      return
    }
    const waiting: Waiting = { current: report, next: null }
    this.#waiting.set(from, waiting)
    withHistoryAt(index, ours => {
      this.#waiting.delete(from)
      if (waiting.current !== null) onReport(from, waiting.current, ours)
      if (waiting.next !== null) this.add(from, waiting.next)
    })
  }

  /** Also called when the link breaks, since a report must not vouch for the peer's next process. */
  discard(from: NodeId): void {
    const waiting = this.#waiting.get(from)
    if (waiting === undefined) return
    waiting.current = null
    waiting.next = null
  }
}
