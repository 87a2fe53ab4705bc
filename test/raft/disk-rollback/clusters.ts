// Helpers for the tests of disks restored from older backups: start a cluster, write to it, and list the nodes that
// stopped because of a history conflict.
import type { HistoryConflict } from '../../../src/raft/index.js'
import { type ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import type { ClusterOptions } from '../../support/sim-cluster.js'

/** Long enough for every node to send its history report, which it does once a second. */
export const REPORT_WAIT_MS = 1_500

export async function clusterOf(
  count: number,
  options: Partial<ClusterOptions> = {},
): Promise<RaftCluster> {
  const nodeIds = Array.from({ length: count }, (_, at) => at + 1)
  const cluster = await new RaftCluster({ nodeIds, ...options }).start()
  await cluster.leader()
  return cluster
}

/** Proposes each text at the leader, and waits until every running node without a conflict has applied it. */
export async function write(cluster: RaftCluster, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    const proposeIfLeader = (node: ClusterNode) =>
      node.alive && node.driver.roleStatus().role === 'leader' && node.propose(text) === 'accepted'
    await cluster.clock.runUntil(() => cluster.nodes.some(proposeIfLeader), 10_000)
    await cluster.clock.runUntil(() =>
      cluster.nodes.every(
        ({ alive, record, state }) =>
          !alive || record.conflicts.length > 0 || state.texts.includes(text),
      ),
    )
  }
}

/** The history conflicts by node id, across restarts; empty if no node stopped. */
export function conflictsOf(cluster: RaftCluster): Record<number, HistoryConflict[]> {
  const stopped = cluster.nodes.filter(({ record }) => record.conflicts.length > 0)
  return Object.fromEntries(stopped.map(({ nodeId, record }) => [nodeId, record.conflicts]))
}
