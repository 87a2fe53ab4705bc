// The rules for unencrypted connections, which exist only for peers of a release that cannot encrypt without
// certificates. Such a peer gets a link until the upgrade is final. After that it still gets a handshake, because the
// refusal is how each side learns of a second cluster or of an outdated node.
import type { WebSocket } from 'ws'
import type { NodeIdentity } from './identity.js'
import { type PeerPolicy, type PeerRefusal, peerRefusal } from './peer-policy.js'

/** Every program that supports this command version encrypts. A cluster that uses it refuses all earlier programs. */
export const ENCRYPTED_LINKS_VERSION = 21

export class PlaintextLinks {
  /** The policy for the handshake of an unencrypted connection. */
  readonly policy: PeerPolicy
  readonly #open = new Map<WebSocket, NodeIdentity>()

  constructor(policy: PeerPolicy) {
    this.policy = { ...policy, checkPeer: peer => checkPlaintextPeer(policy, peer) }
  }

  /** Call it when a handshake is done. @returns false if the upgrade has become final since the peer was checked */
  adopt(socket: WebSocket, peer: NodeIdentity): boolean {
    if (this.#isOutdated(peer)) return false
    if (socket.readyState === socket.CLOSED) return true
    this.#open.set(socket, peer)
    socket.once('close', () => this.#open.delete(socket))
    return true
  }

  /** Closes the links and streams, in both directions, that the cluster's command version no longer allows. */
  recheck(): void {
    for (const [socket, peer] of this.#open) if (this.#isOutdated(peer)) socket.terminate()
  }

  #isOutdated(peer: NodeIdentity): boolean {
    return this.policy.checkPeer(peer)?.code === 'program-too-old'
  }
}

function checkPlaintextPeer(policy: PeerPolicy, peer: NodeIdentity): PeerRefusal | null {
  const refusal = policy.checkPeer(peer)
  const problem = `node ${peer.nodeId} is refused as a plaintext peer`
  // The code stays, because an earlier release knows it, and then gives up joining.
  if (refusal?.code === 'program-too-old')
    return peerRefusal(refusal.code, `${problem}: ${refusal.message}`)
  if (refusal !== null || peer.commandVersion < ENCRYPTED_LINKS_VERSION) return refusal
  return peerRefusal('plaintext', `${problem}; start it with the same release as the other nodes`)
}
