// What nodes report about themselves in a handshake, and how another cluster is related to this one.

export const ACTIVITIES = ['running', 'leaderless', 'stopped', 'copy'] as const
/**
 * `stopped`: the node serves nothing, because a restored or recovered cluster serves in its place. `copy`: it serves
 * nothing, because a member has told it that another process has its id.
 */
export type Activity = (typeof ACTIVITIES)[number]

/** What a restored or recovered node tells of the old cluster from which its own was made. */
export type Descent = {
  readonly oldClusterUuid: string
  /** The last entry that it took over. */
  readonly term: number
  readonly index: number
  /** The id that the old cluster's member at its address had. */
  readonly formerId: number
  /** The highest id that the old cluster ever had. */
  readonly highestId: number
  /** After a recovery the old ids are retired. After a restore they are free. */
  readonly isRecovered: boolean
  /** It has taken no client's write. */
  readonly isUnused: boolean
}

export type Address = { readonly nodeId: number; readonly raftAddress: string }

/** The handshake fields that these rules produce. Earlier releases omit some of them. */
export type Report = {
  readonly activity?: Activity
  readonly descent?: Descent
  /** The sender founded its cluster alone, and that cluster has had neither a client write nor a second member. */
  readonly isUnusedFounder?: true
  /** The highest node ID that the sender's cluster has used. */
  readonly highestId?: number
  /** UUIDs of clusters that must not stop the sender's cluster. */
  readonly ignoredRecoveries?: readonly string[]
}

/** The handshake fields that these rules read. */
export type Peer = Address &
  Report & {
    readonly clusterUuid: string | null
    readonly dataUuid: string
    readonly runId?: string
    readonly apiAddress: string
    /** The initial members of its cluster. */
    readonly beginning: readonly { readonly dataUuid: string }[] | null
  }

export type OwnCluster = {
  readonly clusterUuid: string
  /** After a restore or recovery, the UUID of the cluster in which the data originated. */
  readonly idSpace?: string | undefined
  readonly removed?: readonly number[] | undefined
  readonly members: readonly {
    readonly nodeId?: number
    readonly dataUuid: string | null
    readonly raftAddress?: string
  }[]
}

/** A node that knows the cluster secret but belongs to another cluster. */
export type ForeignNode = {
  readonly nodeId: number
  readonly raftAddress: string
  readonly clusterUuid: string
  /**
   * `recovered`: its cluster was recovered from ours. `former`: ours was restored or recovered from its. `stopped`: it
   * serves nothing, because of a recovery. `other`: most likely it was restored from a backup of ours.
   */
  readonly kind: (typeof foreignKinds)[number]
  /** Its cluster and ours were made from the same old one. It is no kind, as earlier releases refuse unknown kinds. */
  readonly isSibling?: true
  /** It was unused, and has stopped in favour of a working cluster. */
  readonly hasYielded?: true
}
export const foreignKinds = ['recovered', 'former', 'stopped', 'other'] as const

/**
 * @param oldClusterUuid of the cluster from which this node was restored or recovered
 * @returns null if the peer belongs to our cluster, or to none yet
 */
export function asForeignNode(
  peer: Peer,
  own: OwnCluster,
  oldClusterUuid?: string,
): ForeignNode | null {
  const { nodeId, raftAddress, clusterUuid } = peer
  if (clusterUuid === null || clusterUuid === own.clusterUuid) return null
  const isSibling = peer.descent !== undefined && peer.descent.oldClusterUuid === oldClusterUuid
  const isUnused = peer.descent?.isUnused === true || peer.isUnusedFounder === true
  const hasYielded = peer.activity === 'stopped' && isUnused
  if (!isSibling)
    return {
      nodeId,
      raftAddress,
      clusterUuid,
      kind: kindOf(peer, own, oldClusterUuid),
      ...(hasYielded && { hasYielded }),
    }
  const kind = peer.activity === 'stopped' ? 'stopped' : 'other'
  return { nodeId, raftAddress, clusterUuid, kind, isSibling }
}

/**
 * A recovered cluster begins with one member of the old one, in that member's data directory; a restore makes a new
 * directory. Every node of every release tells how its cluster began, so nothing more need be stored or sent.
 */
function kindOf(peer: Peer, own: OwnCluster, oldClusterUuid?: string): ForeignNode['kind'] {
  if (peer.activity === 'stopped') return 'stopped'
  // This comes first: if the survivor had also founded the old cluster, both began with the same directory.
  const wasLeftOut = own.idSpace !== undefined && own.removed?.includes(peer.nodeId) === true
  const ancestors = [own.idSpace, oldClusterUuid].filter(uuid => uuid !== own.clusterUuid)
  if (ancestors.some(uuid => uuid === peer.clusterUuid) || wasLeftOut) return 'former'
  // A cloned or reverted disk can found several clusters, so the peer's own account of its origin takes precedence.
  const { descent } = peer
  const hasOtherOrigin =
    descent !== undefined && (!descent.isRecovered || ancestors.includes(descent.oldClusterUuid))
  if (hasOtherOrigin) return 'other'
  const [founder, ...others] = peer.beginning ?? []
  const wasOurMember = own.members.some(({ dataUuid }) => dataUuid === founder?.dataUuid)
  return wasOurMember && others.length === 0 ? 'recovered' : 'other'
}

/** An earlier release does not say whether it has a leader, so it may have one. */
export function isRunning({ activity = 'running' }: Peer): boolean {
  return activity === 'running'
}
