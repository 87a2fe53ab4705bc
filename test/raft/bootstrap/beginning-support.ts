// Node identities and member lists for the tests of cluster bootstrap.
import type { NodeId } from '../../../src/raft/core/index.js'
import type { BootstrapMember } from '../../../src/raft/data-directory/identity.js'
import type { ListedNode, NodeIdentity } from '../../../src/raft/ws-transport/identity.js'

/** The nodes as a configuration file lists them. */
export function listedNodesOf(...nodeIds: readonly NodeId[]): ListedNode[] {
  return nodeIds.map(nodeId => ({
    nodeId,
    raftAddress: `node${nodeId}:5000`,
    apiAddress: `node${nodeId}:8080`,
  }))
}

/** The UUID of the node's data directory. */
export function dataUuidOf(nodeId: NodeId): string {
  return `data-${nodeId}`
}

/** @param data data UUIDs that differ from `data-<id>` */
export function membersOf(
  nodeIds: readonly NodeId[],
  data: Readonly<Record<NodeId, string>> = {},
): BootstrapMember[] {
  return listedNodesOf(...nodeIds).map(node => ({
    ...node,
    dataUuid: data[node.nodeId] ?? dataUuidOf(node.nodeId),
  }))
}

/** An empty node of a new cluster of the nodes 1, 2 and 3. */
export function emptyPeer(nodeId: NodeId, changes: Partial<NodeIdentity> = {}): NodeIdentity {
  return {
    clusterId: 100,
    clusterUuid: null,
    nodeId,
    dataUuid: dataUuidOf(nodeId),
    raftAddress: `node${nodeId}:5000`,
    apiAddress: `node${nodeId}:8080`,
    logEmpty: true,
    program: '1.0.0',
    commandVersion: 2,
    listed: listedNodesOf(1, 2, 3),
    beginning: null,
    ...changes,
  }
}

/** A node of a cluster that has already bootstrapped. `beginning` lists its initial members. */
export function bootstrappedPeer(
  nodeId: NodeId,
  changes: Partial<NodeIdentity> = {},
): NodeIdentity {
  return emptyPeer(nodeId, { logEmpty: false, beginning: membersOf([1, 2, 3]), ...changes })
}
