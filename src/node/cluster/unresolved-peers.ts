// Tells a node that is not ready which of its peers' names do not resolve.
import type { PeerLinkHealth } from '../../raft/index.js'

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
