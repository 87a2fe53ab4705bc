// A command that threw here was refused. If the cause was a bug, every node did the same; if it was damage, only this
// one did. So the node doubts its own state until others have reported the same history for that entry or a later one.
import { type Index, jointVote, type Membership, type NodeId } from '../core/index.js'
import type { StateMachine } from '../ports.js'
import type { HistoryReport } from './report.js'

type Evidence = Pick<HistoryReport, 'applied' | 'history' | 'leads'>

export class Confirmation {
  readonly #stateMachine: Pick<StateMachine, 'applied' | 'historyAt' | 'failedIndex'>
  /** Each peer's report that is ahead of this node. Under load every new one would be ahead too. */
  readonly #ahead = new Map<NodeId, Evidence>()
  /** The highest index at which each peer had this node's history. */
  readonly #agreed = new Map<NodeId, Index>()
  #confirmedIndex: Index = 0

  constructor(stateMachine: Pick<StateMachine, 'applied' | 'historyAt' | 'failedIndex'>) {
    this.#stateMachine = stateMachine
  }

  get #failedIndex(): Index {
    return this.#stateMachine.failedIndex ?? 0
  }

  /** Cheap enough to ask for every request. */
  get isNeeded(): boolean {
    return this.#failedIndex > this.#confirmedIndex
  }

  onReport(from: NodeId, report: Evidence): void {
    if (!this.isNeeded) return
    if (report.applied.index <= this.#stateMachine.applied.index) this.#compare(from, report)
    else if (!this.#ahead.has(from)) this.#ahead.set(from, report)
  }

  /** Ends the doubt if a majority of the voters agrees, this node included. */
  review(nodeId: NodeId, membership: Membership): void {
    for (const [from, report] of this.#ahead) {
      if (report.applied.index > this.#stateMachine.applied.index) continue
      this.#ahead.delete(from)
      this.#compare(from, report)
    }
    const index = this.#failedIndex
    const agrees = (voter: NodeId) => voter === nodeId || (this.#agreed.get(voter) ?? 0) >= index
    if (jointVote(membership, agrees) === 'won') this.#confirm(index)
  }

  #compare(from: NodeId, { applied: { index }, history, leads }: Evidence): void {
    const ours = this.#stateMachine.historyAt(index)
    if (ours === null || Buffer.compare(ours, history) !== 0) return
    this.#agreed.set(from, Math.max(index, this.#agreed.get(from) ?? 0))
    // A leader that says it leads has no doubt of its own, and speaks for the majority.
    if (leads) this.#confirm(index)
  }

  #confirm(index: Index): void {
    this.#confirmedIndex = Math.max(this.#confirmedIndex, index)
  }
}
