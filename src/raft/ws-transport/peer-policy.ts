// The interface through which the transport gets this node's identity and decides which peers to accept.
import type { NodeId } from '../core/index.js'
import type { NodeIdentity } from './identity.js'

/** Why a connection was refused. */
export type PeerRefusalCode =
  | 'malformed'
  | 'protocol-version'
  | 'wrong-secret'
  | 'wrong-cluster'
  // The node that answered is not the one that was dialed.
  | 'wrong-node'
  | 'self-connection'
  | 'same-node-id'
  | 'unknown-node'
  | 'removed'
  // The node id is a member's, but the data directory is not the one that member had.
  | 'other-data'
  | 'program-too-old'
  // The connection is unencrypted, although the peer's program should be able to encrypt.
  | 'plaintext'
  // Another process with the same id and data directory is the member.
  | 'copy'

/** `message` is a full sentence for the log of both sides, with the remedy where there is one. */
export type PeerRefusal = { readonly code: PeerRefusalCode; readonly message: string }

export type PeerPolicy = {
  /** This node's current identity. Called for each handshake. */
  readonly self: () => NodeIdentity
  /** Returns null to accept the peer. Called once it has authenticated and passed `checkSameCluster`. */
  readonly checkPeer: (peer: NodeIdentity) => PeerRefusal | null
  /** The link is up. Also called when a connected peer announces that its identity changed. */
  readonly onAccepted: (peer: NodeIdentity) => void
  /**
   * Called when the peer has authenticated but either side refuses the connection.
   * @param calledAs the member that the peer expected here, if it dialed this node as one
   */
  readonly onRefused: (
    peer: NodeIdentity,
    refusal: PeerRefusal,
    by: 'us' | 'them',
    calledAs?: NodeId,
  ) => void
  /** Called when a link to the peer breaks. What is known of the peer may be stale until it reconnects. */
  readonly onLinkLost: (nodeId: NodeId) => void
}

/**
 * Checks that apply under any policy: the peer must be a different node in the same cluster.
 * @returns null if the peer passes, in which case the policy decides
 */
export function checkSameCluster(self: NodeIdentity, peer: NodeIdentity): PeerRefusal | null {
  if (peer.clusterId !== self.clusterId)
    return peerRefusal(
      'wrong-cluster',
      `node ${peer.nodeId} belongs to cluster ${peer.clusterId} and node ${self.nodeId} to cluster ${self.clusterId}`,
    )
  if (peer.clusterUuid !== null && self.clusterUuid !== null)
    if (peer.clusterUuid !== self.clusterUuid)
      return peerRefusal(
        'wrong-cluster',
        `node ${peer.nodeId} holds data of another cluster (${peer.clusterUuid}) than node ${self.nodeId} (${self.clusterUuid}), though both are labelled ${self.clusterId}; if one of the two was restored or recovered, choose which to keep and stop the other; see docs/operate/split-brain.md`,
      )
  // This comes after the cluster checks, because a recovered clone has the same IDs as its original.
  if (peer.nodeId === self.nodeId && peer.dataUuid === self.dataUuid)
    return peerRefusal(
      'self-connection',
      `node ${self.nodeId} dialed itself; correct the raft address of the node it meant`,
    )
  if (peer.nodeId === self.nodeId)
    return peerRefusal(
      'same-node-id',
      `two nodes are started as node ${self.nodeId}; a copied data directory or a wrong --node`,
    )
  return null
}

export function peerRefusal(code: PeerRefusalCode, message: string): PeerRefusal {
  return { code, message }
}
