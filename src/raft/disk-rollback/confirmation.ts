// A command that threw here was refused. If the cause was a bug, every node did the same; if it was damage, only this
// one did. So the node doubts its own state until others have reported the same history for that entry or a later one.
import type { StateCopy } from '../channel/messages.js'
import { type Index, jointVote, type Membership, type NodeId } from '../core/index.js'
import type { HistoryReport } from './report.js'

type Evidence = Pick<HistoryReport, 'applied' | 'history' | 'leads'>

export type ConfirmationDependencies = {
  readonly state: () => Pick<StateCopy, 'applied' | 'failedIndex'>
  /** Calls back with this node's history hash at the index, which is null if it is unknown. */
  readonly withHistoryAt: (index: Index, use: (hash: Uint8Array | null) => void) => void
}

export class Confirmation {
  readonly #dependencies: ConfirmationDependencies
  /** Each peer's report that is ahead of this node. Under load every new one would be ahead too. */
  readonly #ahead = new Map<NodeId, Evidence>()
  /** The highest index at which each peer had this node's history. */
  readonly #agreed = new Map<NodeId, Index>()
  #confirmedIndex: Index = 0

  constructor(dependencies: ConfirmationDependencies) {
    this.#dependencies = dependencies
  }

  get #failedIndex(): Index {
    return this.#dependencies.state().failedIndex
  }

  get confirmedIndex(): Index {
    return this.#confirmedIndex
  }

  get isNeeded(): boolean {
    return this.#failedIndex > this.#confirmedIndex
  }

  /** @param ours this node's history hash at the report's index; null if it is unknown or not applied yet */
  onReport(from: NodeId, report: Evidence, ours: Uint8Array | null): void {
    if (!this.isNeeded) return
    if (ours !== null) this.#compare(from, report, ours)
    else if (!this.#ahead.has(from)) this.#ahead.set(from, report)
  }

  /** Ends the doubt if a majority of the voters agrees, this node included. */
  review(nodeId: NodeId, membership: Membership): void {
    const { state, withHistoryAt } = this.#dependencies
    for (const [from, report] of this.#ahead) {
      if (report.applied.index > state().applied.index) continue
      this.#ahead.delete(from)
      withHistoryAt(report.applied.index, ours => this.#compare(from, report, ours))
    }
    const index = this.#failedIndex
    const agrees = (voter: NodeId) => voter === nodeId || (this.#agreed.get(voter) ?? 0) >= index
    if (jointVote(membership, agrees) === 'won') this.#confirm(index)
  }

  #compare(
    from: NodeId,
    { applied: { index }, history, leads }: Evidence,
    ours: Uint8Array | null,
  ): void {
    if (ours === null || Buffer.compare(ours, history) !== 0) return
    this.#agreed.set(from, Math.max(index, this.#agreed.get(from) ?? 0))
    // A leader that says it leads has no doubt of its own, and speaks for the majority.
    if (leads) this.#confirm(index)
  }

  #confirm(index: Index): void {
    this.#confirmedIndex = Math.max(this.#confirmedIndex, index)
  }
}
