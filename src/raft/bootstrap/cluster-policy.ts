// Decides which peers to accept: before bootstrap any node that knows the secret, afterwards only cluster members.
import type { NodeId } from '../core/index.js'
import type { BootstrapMember } from '../data-directory/identity.js'
import type { NodeIdentity } from '../ws-transport/identity.js'
import { type PeerPolicy, type PeerRefusal, peerRefusal } from '../ws-transport/peer-policy.js'
import { wrongDataDirectoryMessage } from './bootstrap-decision.js'
import { sameMembers } from './same-members.js'

/** The member list in the replicated state. */
export type AddressBook = {
  /**
   * null until the state has a membership. `dataUuid` identifies the member's data directory; it is null if the member
   * has never connected.
   */
  readonly members: () => readonly { nodeId: NodeId; dataUuid: string | null }[] | null
  /** Whether the node was removed. Its id is never reused. */
  readonly isRemoved: (nodeId: NodeId) => boolean
  /** The command version that a peer must support: the one in use, or the minimum if that is higher. */
  readonly commandVersion: () => number
}

/** All that a handshake needs to know about this node. It is plain data, so that the Raft thread can have a copy. */
export type Admission = {
  readonly self: NodeIdentity
  readonly members: ReturnType<AddressBook['members']>
  readonly removedIds: readonly NodeId[]
  readonly commandVersion: number
}

export function createPeerPolicy(
  admission: () => Admission,
  listeners: Omit<PeerPolicy, 'self' | 'checkPeer'>,
): PeerPolicy {
  const addressBook: AddressBook = {
    members: () => admission().members,
    isRemoved: nodeId => admission().removedIds.includes(nodeId),
    commandVersion: () => admission().commandVersion,
  }
  return {
    ...listeners,
    self: () => admission().self,
    checkPeer: peer => checkPeerMembership(admission().self.beginning, addressBook, peer),
  }
}

/** @param initialMembers the recorded initial members; if null, any node that was not removed and is new enough is accepted */
export function checkPeerMembership(
  initialMembers: readonly BootstrapMember[] | null,
  addressBook: AddressBook,
  peer: NodeIdentity,
): PeerRefusal | null {
  const { nodeId } = peer
  if (addressBook.isRemoved(nodeId))
    return peerRefusal(
      'removed',
      `node ${nodeId} was removed from the cluster; an id is never used again, so add it under a new one`,
    )
  const requiredVersion = addressBook.commandVersion()
  if (peer.commandVersion < requiredVersion)
    return peerRefusal(
      'program-too-old',
      `the program of node ${nodeId} applies commands up to version ${peer.commandVersion}, and the cluster needs version ${requiredVersion}; start node ${nodeId} with a newer program`,
    )
  if (initialMembers === null) return null
  const members = addressBook.members() ?? initialMembers
  const known = members.find(member => member.nodeId === nodeId)
  if (known !== undefined) {
    const isSameData = known.dataUuid === null || known.dataUuid === peer.dataUuid
    return isSameData ? null : peerRefusal('other-data', wrongDataDirectoryMessage(nodeId))
  }
  // Our state may be too far behind to list this node. If it knows the same initial members (`beginning`) as we do,
  // some member has already accepted it.
  if (peer.beginning !== null && sameMembers(peer.beginning, initialMembers)) return null
  return peerRefusal(
    'unknown-node',
    `node ${nodeId} is not a member of the cluster; add it first: ipam cluster add ${nodeId} ADDRESS`,
  )
}
