// Decides which nodes this node dials, and at which addresses.
import type { ClusterIdentity, Member } from '../ledger/index.js'
import type { ClusterBootstrap, PeerAddress } from '../raft/index.js'

export type AddressSources = {
  readonly self: PeerAddress
  readonly bootstrap: Pick<ClusterBootstrap, 'peers'>
  /** null until the replicated state has a member list. */
  readonly cluster: ClusterIdentity | null
  /** The `nodes` option. */
  readonly configured: readonly PeerAddress[]
  /** Addresses of the cluster that this node was restored from. */
  readonly formerAddresses: readonly string[]
}

export function peersToDial(sources: AddressSources): PeerAddress[] {
  const { self, bootstrap, cluster, formerAddresses } = sources
  // The configuration of a restored node may still list the old cluster, whose ids its new members get.
  const configured = sources.configured.filter(node => !formerAddresses.includes(node.raftAddress))
  return peerAddresses(bootstrap.peers(), cluster, configured).filter(
    // Skip a member that this node replaces at the same address, or this node would dial itself.
    ({ nodeId, raftAddress }) => nodeId !== self.nodeId && raftAddress !== self.raftAddress,
  )
}

/**
 * Takes peer addresses from the replicated member list, falling back to configured or discovered addresses. The
 * fallbacks are also tried as alternatives: if many nodes move at once, there is no leader to update the list.
 */
function peerAddresses(
  listedOrDiscovered: readonly PeerAddress[],
  cluster: ClusterIdentity | null,
  configured: readonly PeerAddress[],
): readonly PeerAddress[] {
  const addresses = new Map(listedOrDiscovered.map(peer => [peer.nodeId, peer.raftAddress]))
  for (const { nodeId, raftAddress } of cluster?.members ?? [])
    if (raftAddress !== '') addresses.set(nodeId, raftAddress)
  for (const nodeId of cluster?.removed ?? []) addresses.delete(nodeId)
  for (const nodeId of displacedNodeIds(cluster?.members ?? [])) addresses.delete(nodeId)
  return [...addresses].map(([nodeId, raftAddress]) => {
    const others = [...configured, ...listedOrDiscovered]
      .filter(other => other.nodeId === nodeId && other.raftAddress !== raftAddress)
      .map(other => other.raftAddress)
    const member = cluster?.members.find(each => each.nodeId === nodeId)
    const isAwaited = member?.invited === true && member.dataUuid === null
    return { nodeId, raftAddress, otherAddresses: [...new Set(others)], isAwaited }
  })
}

/** Members whose replacement has connected from the same address, as after losing the disk of a machine. */
function displacedNodeIds(members: readonly Member[]): readonly number[] {
  // An added member has no `dataUuid` until it first connects.
  const contactedMembers = members.filter(({ dataUuid }) => dataUuid !== null)
  return members
    .filter(({ nodeId, leaving, raftAddress }) => {
      const isSuccessor = (other: Member) =>
        other.replaces === nodeId && other.raftAddress === raftAddress
      return leaving === true && contactedMembers.some(isSuccessor)
    })
    .map(({ nodeId }) => nodeId)
}
