// Tells the administrator why a node serves nothing.
import type { RecoveredNode } from './stored-identity.js'

/** A clause, for messages that go on after it. */
export function describeStop(
  { nodeId, raftAddress, sibling, working, yieldedAsFounder }: RecoveredNode,
  directory: string,
): string {
  if (yieldedAsFounder)
    return `this node started a new cluster in an empty data directory, but found another cluster with node ${nodeId} at ${raftAddress}, which expects a member at this node's address. This node serves nothing, so that no address is allocated twice. If its data is in another directory or on a disk that is not mounted, start it with that data. Otherwise, make it a member of that cluster again with the commands that it prints when it starts; if that cluster has lost its quorum, first recover it from a surviving node. If this node is meant to start a new cluster, stop it and all nodes of the other one, and run: ipam cluster resume --data-dir ${directory}`
  if (working !== undefined)
    return `this node was restored or recovered, but found a working cluster with node ${nodeId} at ${raftAddress}. This node serves nothing, so that no address is allocated twice, and keeps its data. To make it a member of that cluster, run the commands that it prints when it starts. If this node is meant to replace that cluster, stop all nodes of both, and run: ipam cluster resume --data-dir ${directory}`
  if (sibling !== undefined)
    return `node ${nodeId} at ${raftAddress} was restored or recovered from the same cluster, and lacks nothing that this node has. This node serves nothing, so that no address is handed out twice, and keeps its data. Make it a member of that cluster, by the lines that it prints when it starts. If this node is to serve instead, stop both, and run: ipam cluster resume --data-dir ${directory}`
  return `its cluster was recovered without it, and goes on with node ${nodeId} at ${raftAddress}. This node serves nothing, so that no address is handed out twice, and keeps its data. Stop it, and take it out of the balancer. If the recovery was a mistake, stop the recovered cluster too, and run: ipam cluster resume --data-dir ${directory}`
}

/** A clause, for messages that go on after it. */
export function describeCopy(refusal: string): string {
  return `${refusal}. This process serves nothing until it is restarted: stop it. Make a cluster for tests with ipam restore, not from copied disks. If the other process is the copy, stop that one, and restart this one`
}
