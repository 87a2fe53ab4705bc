// Connects a handshake policy directly to a node's bootstrap, without the channel that is between them in the daemon.
import type { ClusterBootstrap } from '../../../src/raft/bootstrap/cluster-bootstrap.js'
import { type AddressBook, createPeerPolicy } from '../../../src/raft/bootstrap/cluster-policy.js'
import type { PeerPolicy } from '../../../src/raft/index.js'

export function policyOf(
  bootstrap: ClusterBootstrap,
  members: AddressBook['members'] = () => null,
): PeerPolicy {
  const own = { clusterId: 100, clusterUuid: null, program: '1.0.0', commandVersion: 2 }
  return createPeerPolicy(
    () => ({
      self: { ...own, ...bootstrap.localIdentity() },
      members: members(),
      removedIds: [],
      commandVersion: 1,
    }),
    {
      onAccepted: peer => bootstrap.onPeer(peer),
      onRefused: (peer, refusal, by) => bootstrap.onPeerRefused(peer, refusal, by),
      onLinkLost: nodeId => bootstrap.onPeerLost(nodeId),
    },
  )
}
