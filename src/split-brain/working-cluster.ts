// An unused node yields to a working cluster whose member it would displace, as when a backup is restored on the one
// machine that has failed, or when a cluster's first node starts with an empty data directory and founds a new cluster.
// Yielding loses nothing, whereas serving would allocate that cluster's addresses again.
import { type Descent, isRunning } from './peers.js'
import type { RecoveredNode } from './stored-identity.js'
import type { Meeting } from './types.js'

export type UnusedNode = {
  readonly nodeId: number
  readonly clusterUuid: string
  /** null if the node founded its cluster, and so has no data from an older one. */
  readonly descent: Descent | null
}

type Claimant = Meeting & { readonly peer: { readonly clusterUuid: string } }

/** @returns a node of the cluster to which this node yields; null if there is none */
export function findWorkingCluster(
  own: UnusedNode,
  meetings: readonly Meeting[],
): RecoveredNode | null {
  const claimants = claimantsAmong(own, meetings)
  // A restored node may be the cure for a cluster without a quorum. A founder has no data, so it never is. It may even be
  // the cause: a cluster of two voters has no leader once its first node has lost its data.
  const isDialledWithoutQuorum = ({ peer, call }: Claimant): boolean =>
    own.descent === null && call !== null && peer.activity === 'leaderless'
  const claimant =
    claimants.find(each => isRunning(each.peer)) ?? claimants.find(isDialledWithoutQuorum)
  const peer = claimant?.peer
  if (peer === undefined) return null
  const { clusterUuid, nodeId, raftAddress, apiAddress } = peer
  const { formerId, highestId } = own.descent ?? { formerId: own.nodeId, highestId: own.nodeId }
  const ofCluster = claimants.filter(each => each.peer.clusterUuid === clusterUuid)
  // A node without a leader may have an outdated member list, and must not get a healthy member replaced.
  const calledIds = ofCluster
    .filter(each => isRunning(each.peer))
    .flatMap(({ call }) => call?.nodeId ?? [])
  const replaces = calledIds.includes(formerId) ? formerId : calledIds[0]
  const usedIds = ofCluster.map(each => each.peer.highestId ?? each.peer.nodeId)
  // Adding the old ID gives each of several yielding nodes a different new one.
  const freeId = Math.max(highestId, ...usedIds, ...calledIds) + (replaces ?? formerId)
  const working = { apiAddress, freeId, ...(replaces !== undefined && { replaces }) }
  const node = { clusterUuid, nodeId, raftAddress, working }
  return own.descent === null ? { ...node, yieldedAsFounder: true } : node
}

/** Whether such a cluster has no leader but may be about to elect one, because at least two of its nodes are up. */
export function isElectionLikely(own: UnusedNode, meetings: readonly Meeting[]): boolean {
  const peers = claimantsAmong(own, meetings).map(({ peer }) => peer)
  if (peers.some(isRunning)) return false
  const clusterUuids = peers
    .filter(peer => peer.activity === 'leaderless')
    .map(peer => peer.clusterUuid)
  return new Set(clusterUuids).size < clusterUuids.length
}

/**
 * The nodes of clusters that dial this node as a member, and of the cluster from which its data came. The order does not
 * depend on who called last, so that the printed instructions stay the same.
 */
function claimantsAmong(own: UnusedNode, meetings: readonly Meeting[]): Claimant[] {
  const calling = meetings.filter(({ call }) => call !== null).map(({ peer }) => peer.clusterUuid)
  const clusterUuids = new Set([...calling.sort(), own.descent?.oldClusterUuid ?? null])
  return [...clusterUuids]
    .filter(clusterUuid => clusterUuid !== null && clusterUuid !== own.clusterUuid)
    .flatMap(clusterUuid =>
      meetings
        .filter((each): each is Claimant => each.peer.clusterUuid === clusterUuid)
        .sort((left, right) => left.peer.nodeId - right.peer.nodeId),
    )
}
