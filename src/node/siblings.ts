// Siblings are clusters that were restored or recovered from the same old one, as when a backup is restored on every
// machine. These are the rules by which one yields to another.
import { assert } from '../lib/index.js'
import type { Descent, NodeIdentity, OldCluster, RecoveredNode } from '../raft/index.js'
import type { OfflineState } from '../store/index.js'

export type Sibling = Pick<NodeIdentity, 'nodeId'> & {
  readonly clusterUuid: string
  readonly descent: Descent
}

export function oldClusterOf(
  { cluster, applied }: OfflineState,
  how: 'restored' | 'recovered',
): OldCluster {
  assert(cluster !== null, 'a new cluster is made from the state of an old one')
  return {
    clusterUuid: cluster.clusterUuid,
    term: applied.term,
    index: applied.index,
    members: cluster.members.map(({ nodeId, raftAddress }) => ({ nodeId, raftAddress })),
    highestId: Math.max(
      1,
      ...cluster.members.map(({ nodeId }) => nodeId),
      ...(cluster.removed ?? []),
    ),
    isRecovered: how === 'recovered',
  }
}

/** @param self this node as it is configured now */
export function descentOf(
  { clusterUuid, members, ...rest }: OldCluster,
  self: Pick<NodeIdentity, 'nodeId' | 'raftAddress'>,
  isUnused: boolean,
): Descent {
  const former = members.find(({ raftAddress }) => raftAddress === self.raftAddress) ?? self
  return { ...rest, oldClusterUuid: clusterUuid, formerId: former.nodeId, isUnused }
}

export function isSiblingOf(
  own: Pick<Sibling, 'clusterUuid' | 'descent'>,
  peer: NodeIdentity,
): peer is NodeIdentity & Sibling {
  const isOtherCluster = peer.clusterUuid !== null && peer.clusterUuid !== own.clusterUuid
  return isOtherCluster && peer.descent?.oldClusterUuid === own.descent.oldClusterUuid
}

/**
 * Two never yield to each other, also if each has only heard what the other was a moment ago: one that is used stays
 * used, and yields to nobody.
 * @returns the best of the peers to which this node yields; null if it goes on
 */
export function findBetterSibling(
  own: Sibling,
  peers: readonly NodeIdentity[],
): RecoveredNode | null {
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
