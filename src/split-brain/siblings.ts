// Siblings are clusters that were restored or recovered from the same old one, as when a backup is restored on every
// machine. These are the rules by which one yields to another.
import type { Descent, Peer } from './peers.js'
import type { OldCluster, RecoveredNode } from './stored-identity.js'

export type Sibling = Pick<Peer, 'nodeId'> & {
  readonly clusterUuid: string
  readonly descent: Descent
}

/** @param self this node as it is configured now */
export function descentOf(
  { clusterUuid, members, ...rest }: OldCluster,
  self: Pick<Peer, 'nodeId' | 'raftAddress'>,
  isUnused: boolean,
): Descent {
  const former = members.find(({ raftAddress }) => raftAddress === self.raftAddress) ?? self
  return { ...rest, oldClusterUuid: clusterUuid, formerId: former.nodeId, isUnused }
}

function isSiblingOf(
  own: Pick<Sibling, 'clusterUuid' | 'descent'>,
  peer: Peer,
): peer is Peer & Sibling {
  const isOtherCluster = peer.clusterUuid !== null && peer.clusterUuid !== own.clusterUuid
  return isOtherCluster && peer.descent?.oldClusterUuid === own.descent.oldClusterUuid
}

/**
 * Two never yield to each other, also if each has only heard what the other was a moment ago: one that is used stays
 * used, and yields to nobody.
 * @returns the best of the peers to which this node yields; null if it goes on
 */
export function findBetterSibling(own: Sibling, peers: readonly Peer[]): RecoveredNode | null {
  if (!own.descent.isUnused) return null
  const [best] = peers
    .filter(peer => isSiblingOf(own, peer))
    .filter(peer => peer.activity !== 'stopped' && compareClaims(peer, own) > 0)
    .sort((left, right) => compareClaims(right, left))
  if (best === undefined) return null
  const { clusterUuid, nodeId, raftAddress, apiAddress } = best
  return { clusterUuid, nodeId, raftAddress, sibling: { apiAddress, freeId: freeIdIn(best, own) } }
}

/** Positive if `left` has the better claim to serve. Data is compared as Raft compares logs. */
function compareClaims(left: Sibling, right: Sibling): number {
  return (
    left.descent.term - right.descent.term ||
    left.descent.index - right.descent.index ||
    Number(right.descent.isUnused) - Number(left.descent.isUnused) ||
    right.descent.formerId - left.descent.formerId ||
    (left.clusterUuid < right.clusterUuid ? 1 : -1)
  )
}

/** Each of those that yield gets another one. Its former id fits the configuration that it has, so it comes first. */
function freeIdIn(serving: Sibling, { descent: { formerId } }: Sibling): number {
  const { highestId, isRecovered } = serving.descent
  const isFormerIdFree = !isRecovered && formerId !== serving.nodeId
  return isFormerIdFree ? formerId : Math.max(highestId, serving.nodeId) + formerId
}
