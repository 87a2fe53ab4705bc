// Decides which peers to accept: before bootstrap any node that knows the secret, afterwards only cluster members.
import type { NodeId } from '../core/index.js'
import type { BootstrapMember } from '../data-directory/identity.js'
import type { NodeIdentity } from '../ws-transport/identity.js'
import { type PeerPolicy, type Refusal, refuse } from '../ws-transport/peer-policy.js'
import type { ClusterBootstrap } from './cluster-bootstrap.js'
import { otherDataReason } from './decide.js'
import { sameMembers } from './same-members.js'

/** What the state knows about the members. */
export type AddressBook = {
  /** null until the state has a membership. `dataUuid` is null for a member that has never connected. */
  readonly members: () => readonly { nodeId: NodeId; dataUuid: string | null }[] | null
  /** Ids are never used again. */
  readonly isRemoved: (nodeId: NodeId) => boolean
  /** null until the cluster's first entry was applied here. */
  readonly clusterUuid: () => string | null
  /** The command version in use. A node that does not support it can no longer be a member. */
  readonly commandVersion: () => number
}

export function createPeerPolicy(
  own: Pick<NodeIdentity, 'clusterId' | 'program' | 'commandVersion'>,
  beginning: ClusterBootstrap,
  addressBook: AddressBook,
): PeerPolicy {
  return {
    self: () => ({ ...own, clusterUuid: addressBook.clusterUuid(), ...beginning.own() }),
    judge: peer => judgePeer(beginning.own().beginning, addressBook, peer),
    accepted: peer => beginning.onPeer(peer),
    refused: (peer, refusal, by) => beginning.onPeerRefused(peer, refusal, by),
    lost: nodeId => beginning.onPeerLost(nodeId),
  }
}

/** @param begun the recorded initial members; if null, any node that was not removed is accepted */
export function judgePeer(
  begun: readonly BootstrapMember[] | null,
  addressBook: Pick<AddressBook, 'members' | 'isRemoved' | 'commandVersion'>,
  peer: NodeIdentity,
): Refusal | null {
  const { nodeId } = peer
  if (addressBook.isRemoved(nodeId))
    return refuse(
      'removed',
      `node ${nodeId} was removed from the cluster; an id is never used again, so add it under a new one`,
    )
  if (begun === null) return null
  const needed = addressBook.commandVersion()
  if (peer.commandVersion < needed)
    return refuse(
      'program-too-old',
      `the program of node ${nodeId} applies commands up to version ${peer.commandVersion}, and the cluster is at version ${needed}; start node ${nodeId} with a newer program`,
    )
  const members = addressBook.members() ?? begun
  const known = members.find(member => member.nodeId === nodeId)
  if (known !== undefined) {
    const same = known.dataUuid === null || known.dataUuid === peer.dataUuid
    return same ? null : refuse('other-data', otherDataReason(nodeId))
  }
  // Our state may be too far behind to list this member. It has our bootstrap record, so a member has accepted it.
  if (peer.beginning !== null && sameMembers(peer.beginning, begun)) return null
  return refuse(
    'unknown-node',
    `node ${nodeId} is not a member of the cluster; add it first: ipam cluster add ${nodeId} ADDRESS`,
  )
}
