// Tells a node that is not ready which of its peers' names do not resolve.
import { type PeerLinkHealth, WsTransport } from '../../raft/index.js'

/** Empty for a node without a peer port. */
export function peerLinksOf(transport: unknown): readonly PeerLinkHealth[] {
  return transport instanceof WsTransport ? transport.linkHealth : []
}

/** @returns clauses to append to a reason for not being ready; empty if every name resolves */
export function describeUnresolvedPeers(links: readonly PeerLinkHealth[]): string {
  return links
    .map(({ nodeId, failure }) =>
      failure?.code === 'unknown-name'
        ? `; node ${nodeId} (${failure.address}): ${failure.reason}`
        : '',
    )
    .join('')
}
