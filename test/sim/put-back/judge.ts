// The final checks of the simulation in which disks are restored from older backups ("put back").
import type { GatewayNode } from '../../support/gateway-cluster.js'
import type { RestoreSimulation } from './put-back-simulation.js'

/** @param takesWrites whether a final write through the leader completed */
export function findRestoreViolations(
  world: RestoreSimulation,
  takesWrites: boolean,
): readonly string[] {
  const { nodes } = world.cluster
  const working = nodes.filter(node => node.alive && !world.hasStopped(node))
  const leader = working.find(({ driver }) => driver.status().role === 'leader')
  return [
    ...nodes.flatMap(falseAlarms(world)),
    ...nodes.flatMap(({ nodeId, record }) =>
      record.fatal.map(error => `node ${nodeId} had to stop: ${error.stack}`),
    ),
    ...(leader === undefined ? [] : checkHistories(leader, working)),
    ...(leader === undefined ? [] : checkLosses(world, leader)),
    ...checkProgress(world, working, takesWrites),
    ...(world.kind === 'all-at-once' ? checkAllRestored(world, leader) : []),
  ]
}

/** A node must not report a history conflict if no disk was restored, nor lost data if its own disk was not. */
function falseAlarms({ restoredNodes }: RestoreSimulation) {
  return (node: GatewayNode): string[] => {
    const suspected = node.record.conflicts.filter(
      ({ type }) => restoredNodes.size === 0 || (type === 'forgot' && !restoredNodes.has(node)),
    )
    return suspected.map(
      conflict => `node ${node.nodeId} was never put back: ${JSON.stringify(conflict)}`,
    )
  }
}

/** The leader and its followers must not serve different histories. */
function checkHistories(leader: GatewayNode, working: readonly GatewayNode[]): string[] {
  return working.flatMap(node => {
    if (node.driver.status().leaderId !== leader.nodeId) return []
    if (!haveDiverged(node, leader)) return []
    return [`nodes ${node.nodeId} and ${leader.nodeId} serve different histories`]
  })
}

/** Whether the two histories differ at the highest index that both nodes have applied. */
function haveDiverged(one: GatewayNode, other: GatewayNode): boolean {
  const index = Math.min(one.store.appliedIndex(), other.store.appliedIndex())
  const [oneHash, otherHash] = [one, other].map(({ store }) => store.historyAt(index))
  return oneHash != null && otherHash != null && Buffer.compare(oneHash, otherHash) !== 0
}

/** An acknowledged write that some disk still has must not be lost, unless a node stopped to report a conflict. */
function checkLosses(world: RestoreSimulation, leader: GatewayNode): string[] {
  const { cluster, acknowledged } = world
  if (cluster.nodes.some(node => world.hasStopped(node))) return []
  const hostnamesOn = (node: GatewayNode) =>
    new Set(node.allocations().map(({ hostname }) => hostname))
  const kept = hostnamesOn(leader)
  const lost = acknowledged.filter(hostname => !kept.has(hostname))
  if (lost.length === 0) return []
  const holder = cluster.nodes.find(node => lost.some(hostname => hostnamesOn(node).has(hostname)))
  return holder === undefined
    ? []
    : [`${lost[0]} was silently lost, although node ${holder.nodeId} has it`]
}

/**
 * If fewer than half the disks were restored, the other nodes must keep accepting writes or report why not: committed
 * entries exist nowhere any more, or an undetected restored node helped to commit a conflicting history.
 */
function checkProgress(
  { cluster, restoredNodes }: RestoreSimulation,
  working: readonly GatewayNode[],
  takesWrites: boolean,
): string[] {
  const { length } = cluster.nodes
  const isMinority = restoredNodes.size < length / 2 && working.length > length / 2
  const isReported = working.some(node => {
    const { missing, conflicts } = node.driver.status()
    const others = working.filter(({ nodeId }) => conflicts?.get(nodeId) === 'another-history')
    return missing !== null || others.some(other => haveDiverged(node, other))
  })
  return isMinority && !takesWrites && !isReported ? ['the other nodes make no progress'] : []
}

/** If all disks were restored together, everything in the newest backup survives and no node stops. */
function checkAllRestored(world: RestoreSimulation, leader?: GatewayNode): string[] {
  const { fullRestoreBackups: backups, cluster } = world
  const stopped = cluster.nodes.filter(node => world.hasStopped(node)).map(({ nodeId }) => nodeId)
  if (stopped.length > 0) return [`nodes ${stopped} stopped though the newest copy was there`]
  if (leader === undefined) return ['all copies are there, and nobody leads']
  const kept = new Set(leader.allocations().map(({ hostname }) => hostname))
  const newest = [...backups].sort((a, b) => b.applied.index - a.applied.index)[0]
  const lost = newest?.hostnames.filter(hostname => !kept.has(hostname)) ?? []
  return lost.length > 0 ? [`${lost[0]} was in the newest copy, and is lost`] : []
}
