// An unencrypted connection never becomes a link. It still gets a handshake, because the refusal is how a node learns of
// a second cluster, or of an outdated member, that runs a release from before links were encrypted.
import type { NodeIdentity } from './identity.js'
import { type PeerPolicy, type PeerRefusal, peerRefusal } from './peer-policy.js'

/** Returns the policy for the handshake of an unencrypted connection, which refuses every peer. */
export function plaintextPolicy(policy: PeerPolicy): PeerPolicy {
  return { ...policy, checkPeer: peer => refusalOf(policy, peer) }
}

function refusalOf(policy: PeerPolicy, peer: NodeIdentity): PeerRefusal {
  const refusal = policy.checkPeer(peer)
  const problem = `node ${peer.nodeId} is refused as a plaintext peer`
  if (refusal === null)
    return peerRefusal('plaintext', `${problem}; start it with the same release as the other nodes`)
  // The code stays, because an earlier release knows it, and then gives up joining.
  if (refusal.code === 'program-too-old')
    return peerRefusal(refusal.code, `${problem}: ${refusal.message}`)
  return refusal
}
