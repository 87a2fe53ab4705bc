// Checks that a read with `freshness` includes every command that was acknowledged longer ago than its limit.
import { requireFreshness } from '../../../src/gateway/freshness.js'
import type { ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import { pick } from '../liveness/conditions.js'
import type { Findings } from '../watch/findings.js'

/** Pauses and partitions last about a second, so most limits are shorter. */
const LIMITS_MS = [60, 150, 400, 1_000]
const READ_TIMEOUT_MS = 3_000

export class FreshReads {
  count = 0
  /** The highest acknowledged index at each observation, by true time. */
  readonly #acknowledged: { readonly atMs: number; readonly index: number }[] = []

  constructor(
    private readonly cluster: RaftCluster,
    private readonly findings: Findings,
  ) {}

  noteAcknowledged(index: number): void {
    this.#acknowledged.push({ atMs: this.cluster.clock.nowMs, index })
  }

  async read(node: ClusterNode): Promise<void> {
    const { driver: raft, mainThread: clock, state, nodeId } = node
    const freshnessMs = pick(this.cluster.random, LIMITS_MS)
    const oldestMs = this.cluster.clock.nowMs - freshnessMs
    const indexMin = this.#acknowledged.findLast(({ atMs }) => atMs < oldestMs)?.index ?? 0
    try {
      await requireFreshness({ raft, clock }, freshnessMs, clock.monotonicMs() + READ_TIMEOUT_MS)
    } catch {
      return // A refusal is not a violation.
    }
    if (!node.alive || node.driver !== raft) return
    this.count += 1
    const { index } = state.applied
    if (index >= indexMin) return
    this.findings.report(
      `node ${nodeId} called ${index} fresh, more than ${freshnessMs} ms after ${indexMin} was acknowledged`,
    )
  }
}
