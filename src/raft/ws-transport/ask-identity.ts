// Asks who is at an address, by a handshake on which nothing follows.
import { deferred } from '../../lib/index.js'
import type { PeerAddress } from '../ports.js'
import { dialPeer } from './dial.js'
import { IDENTITY_CHANNEL } from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { closeGracefully, type LinkContext } from './link-context.js'
import type { PeerPolicy } from './peer-policy.js'

export type IdentityQuestion = {
  /** null unless a node there has proved that it knows the secret. */
  readonly answer: Promise<NodeIdentity | null>
  readonly abort: () => void
}

export function askIdentity(context: LinkContext, address: PeerAddress): IdentityQuestion {
  const { policy, limits } = context
  const target = { ...address, channel: IDENTITY_CHANNEL, frameBytesMax: limits.handshakeBytesMax }
  const answer = deferred<NodeIdentity | null>()
  const onRefused: PeerPolicy['onRefused'] = (peer, refusal, by) => {
    if (refusal.code === 'wrong-cluster') policy.onRefused(peer, refusal, by)
    answer.resolve(peer)
  }
  let cancel = (): void => {}
  const abort = (): void => {
    cancel()
    answer.resolve(null)
  }
  try {
    cancel = dialPeer({ ...context, policy: { ...policy, onRefused } }, target, {
      onOpen: (socket, peer) => {
        void closeGracefully(socket, context)
        answer.resolve(peer)
      },
      onFailed: abort,
    })
  } catch {
    // The address is invalid, which the peer's link reports.
    abort()
  }
  return { answer: answer.promise, abort }
}
